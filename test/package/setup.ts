import { providePackagePorts } from '#package/ports.ts';

// The tests in Node have the ports of the library. That each entry point provides its own is tested on the builds.
providePackagePorts();
