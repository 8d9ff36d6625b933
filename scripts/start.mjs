// npm start: builds the page, serves the build, prints its address, and opens it if there is a display.
import { pathToFileURL } from 'node:url';
import { preview } from 'vite';
import { bundleForNode } from './lib/bundle.mjs';

console.log('Building the page…');
await import('./build.mjs');

const { launchPage } = await import(pathToFileURL(await bundleForNode('src/package/cli/launch-page.ts')));
const launcher = {
  name: 'launch-page',
  configurePreviewServer({ middlewares }) {
    middlewares.use('/open', (_, response) => response.setHeader('content-type', 'text/html').end(launchPage('')));
  },
};

const isInteractive = process.stdout.isTTY && !process.env.CI && (process.platform !== 'linux' || process.env.DISPLAY);
const server = await preview({
  logLevel: 'warn',
  plugins: [launcher],
  preview: { open: isInteractive ? '/open' : false },
});
console.log(`Raftlight is at ${server.resolvedUrls?.local[0]}open (Ctrl+C stops it)`);
