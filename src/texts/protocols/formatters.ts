import { lazyModule } from '#base/lazy-module.ts';

/** Only pages with a small protocol download these. `loadProtocolTexts` loads them. */
export const protocolFormatters = lazyModule(() => import('./describe.ts'));

export const getProtocolFormatters = protocolFormatters.get;
