// npm start [-- --port N]: serves the page, prints its address, and opens it if there is a display.
//
// If dist/ is stale, a quick build of the app alone is served first, while `npm run build` runs in the background.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants, setPriority } from 'node:os';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { build, preview } from 'vite';
import { checkBuild, PAGE_INPUTS } from './lib/build-stamp.mjs';
import { bundleForNode } from './lib/bundle.mjs';
import { serveFullBuild } from './lib/serve-full-build.mjs';

const QUICK_BUILD = '.cache/quick';
const REUSING = 'Nothing has changed since the last build.';
const MAX_PORT = 65_535;

function exitWithUsage({ message }) {
  console.error(`${message}\nUsage: npm start -- --port N, with a free port. Without --port, one is chosen.`);
  process.exit(2);
}

/** Returns undefined if the command line names no port. */
function readPort() {
  try {
    const { port } = parseArgs({ options: { port: { type: 'string' } } }).values;
    if (port === undefined) return undefined;
    if (/^\d+$/.test(port) && Number(port) <= MAX_PORT) return Number(port);
    throw new Error(`--port: expected a number up to ${MAX_PORT}, found "${port}"`);
  } catch (error) {
    return exitWithUsage(error);
  }
}

async function buildApp() {
  const { isFresh, markFresh } = checkBuild(QUICK_BUILD, PAGE_INPUTS);
  console.log(isFresh ? REUSING : 'Building the page, which takes a few seconds…');
  if (isFresh) return;

  await build({ mode: 'quick', logLevel: 'warn', build: { outDir: QUICK_BUILD } });
  markFresh();
}

/** Resolves to whether the build succeeded. It has a process of its own, so that it does not block the server. */
async function buildInBackground() {
  console.log('Building the article, the manual and the single file in the background…');
  const child = spawn(process.execPath, ['scripts/build.mjs'], { stdio: ['ignore', 'ignore', 'inherit'] });
  setPriority(child.pid, constants.priority.PRIORITY_LOW);
  process.once('exit', () => child.kill());

  const [status] = await once(child, 'exit');
  if (status === 0) console.log('The article, the manual and the single file are ready, and dist/ is up to date.');
  else console.error('The article, the manual and the single file could not be built. `npm run build` tries again.');
  return status === 0;
}

const port = readPort();
const isComplete = checkBuild('dist', PAGE_INPUTS).isFresh;
if (isComplete) console.log(REUSING);
else await buildApp();

const { launchPage } = await import(pathToFileURL(await bundleForNode('src/package/cli/launch-page.ts')));
const routes = {
  name: 'start-routes',
  configurePreviewServer({ middlewares }) {
    middlewares.use('/open', (_, response) => response.setHeader('content-type', 'text/html').end(launchPage('')));
    if (!isComplete) middlewares.use(serveFullBuild('dist', fullBuild));
  },
};

const fullBuild = isComplete || buildInBackground();
const isInteractive = process.stdout.isTTY && !process.env.CI && (process.platform !== 'linux' || process.env.DISPLAY);
const server = await preview({
  logLevel: 'warn',
  plugins: [routes],
  build: { outDir: isComplete ? 'dist' : QUICK_BUILD },
  preview: { open: isInteractive ? '/open' : false, port, strictPort: port !== undefined },
}).catch(exitWithUsage);
console.log(`Raftlight is at ${server.resolvedUrls?.local[0]}open (Ctrl+C stops it)`);
