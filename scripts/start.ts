// npm start [-- --port N]: serves the page, prints its address, and opens it if there is a display.
//
// If dist/ is stale, a quick build of the app alone is served first, while `npm run build` runs in the background.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants, setPriority } from 'node:os';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { build, type Plugin, preview } from 'vite';
import type * as LaunchPage from '#package/cli/launch-page.ts';
import { checkBuild, PAGE_INPUTS } from './lib/build-stamp.ts';
import { bundleForNode } from './lib/bundle.ts';
import { serveFullBuild } from './lib/serve-full-build.ts';

const QUICK_BUILD = '.cache/quick';
const REUSING = 'Nothing has changed since the last build.';
const MAX_PORT = 65_535;

function exitWithUsage(error: unknown): never {
  console.error(
    `${(error as Error).message}\nUsage: npm start -- --port N, with a free port. Without --port, one is chosen.`,
  );
  process.exit(2);
}

/** Returns undefined if the command line names no port. */
function readPort(): number | undefined {
  try {
    const { port } = parseArgs({ options: { port: { type: 'string' } } }).values;
    if (port === undefined) return undefined;
    if (/^\d+$/.test(port) && Number(port) <= MAX_PORT) return Number(port);
    throw new Error(`--port: expected a number up to ${MAX_PORT}, found "${port}"`);
  } catch (error) {
    return exitWithUsage(error);
  }
}

async function buildApp(): Promise<void> {
  const { isFresh, markFresh } = checkBuild(QUICK_BUILD, PAGE_INPUTS);
  console.log(isFresh ? REUSING : 'Building the page, which takes a few seconds…');
  if (isFresh) return;

  await build({ mode: 'quick', logLevel: 'warn', build: { outDir: QUICK_BUILD } });
  markFresh();
}

/** Resolves to whether the build succeeded. It has a process of its own, so that it does not block the server. */
async function buildInBackground(): Promise<boolean> {
  console.log('Building the article, the manual and the single file in the background…');
  const child = spawn(process.execPath, ['scripts/build.ts'], { stdio: ['ignore', 'ignore', 'inherit'] });
  if (child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_LOW);
  process.once('exit', () => child.kill());

  await once(child, 'exit');
  const status = child.exitCode;
  if (status === 0) console.log('The article, the manual and the single file are ready, and dist/ is up to date.');
  else console.error('The article, the manual and the single file could not be built. `npm run build` tries again.');
  return status === 0;
}

const port = readPort();
const isComplete = checkBuild('dist', PAGE_INPUTS).isFresh;
if (isComplete) console.log(REUSING);
else await buildApp();

const launcher = pathToFileURL(await bundleForNode('src/package/cli/launch-page.ts'));
const { launchPage } = (await import(launcher.href)) as typeof LaunchPage;
const fullBuild = isComplete ? null : buildInBackground();
const routes: Plugin = {
  name: 'start-routes',
  configurePreviewServer({ middlewares }) {
    middlewares.use('/open', (_, response) => response.setHeader('content-type', 'text/html').end(launchPage('')));
    if (fullBuild !== null) middlewares.use(serveFullBuild('dist', fullBuild));
  },
};

const hasDisplay = process.platform !== 'linux' || Boolean(process.env['DISPLAY']);
const isInteractive = process.stdout.isTTY && !process.env['CI'] && hasDisplay;
const server = await preview({
  logLevel: 'warn',
  plugins: [routes],
  build: { outDir: isComplete ? 'dist' : QUICK_BUILD },
  preview: { open: isInteractive ? '/open' : false, ...(port !== undefined && { port, strictPort: true }) },
}).catch(exitWithUsage);
console.log(`Raftlight is at ${server.resolvedUrls?.local[0] ?? ''}open (Ctrl+C stops it)`);
