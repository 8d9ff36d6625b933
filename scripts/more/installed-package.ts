// npm run more -- installed-package: packs the built package, installs it in an empty folder, and uses it there as somebody
// who has nothing else, with npm, pnpm and Yarn 1: the command line, the engine, and the element in a plain page and in an app of React.
//
//   --apps all, --apps vue,next   builds these apps instead of that one; --apps none builds no app
//   --managers npm,pnpm           installs with only these of npm, pnpm and yarn
//   --git                         installs from git as well, which builds the last commit once for each package manager;
//                                 TEST_LEVEL=release implies it
import assert from 'node:assert/strict';
import { execSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempDisposableSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { inspect, parseArgs } from 'node:util';
import { type Locator, type Page, expect as quickly } from '@playwright/test';
// On Windows, npm and npx are batch files, which Node cannot start directly.
import { spawn, spawnSync } from 'cross-spawn';
import sirv from 'sirv';
import type { RaftLight } from '#package/element.ts';
import { readDocExample, SAMPLE_APPS, type ServerCommand } from '../lib/apps.ts';
import { startChromium } from '../lib/chromium.ts';

const { values: asked } = parseArgs({
  options: {
    git: { type: 'boolean', default: process.env['TEST_LEVEL'] === 'release' },
    apps: { type: 'string', default: 'react' },
    managers: { type: 'string', default: 'all' },
  },
});

/** Returns the names that an option selects, and exits if one of them is unknown. */
function selectNames<Name extends string>(option: 'apps' | 'managers', known: readonly Name[]): readonly Name[] {
  if (asked[option] === 'all') return known;
  const names = asked[option] === 'none' ? [] : asked[option].split(',');
  const selected = known.filter((name) => names.includes(name));
  if (selected.length === names.length) return selected;
  console.error(`--${option}: expected all, none, or some of ${known.join(', ')}; found ${asked[option]}`);
  process.exit(2);
}

const apps = selectNames('apps', Object.keys(SAMPLE_APPS));
const managers = selectNames('managers', ['npm', 'pnpm', 'yarn'] as const);

/** A generous timeout, because a development server compiles its app on the first request. */
const expect = quickly.configure({ timeout: 180_000 });
// Yarn 1 would otherwise ask a registry of its own.
const YARN_REGISTRY = execSync('npm config get registry', { encoding: 'utf8' }).trim();
const env = { ...process.env, YARN_REGISTRY, NEXT_TELEMETRY_DISABLED: '1', npm_config_loglevel: 'warn' };
using scratchFolder = mkdtempDisposableSync(join(tmpdir(), 'raftlight-'));
const scratch = scratchFolder.path;
await using browser = await startChromium();
const tally = { passed: 0, failed: 0 };

async function check(name: string, work: (page: Page) => void | Promise<void>): Promise<void> {
  await using page = await browser.newPage();
  page.setDefaultTimeout(180_000);
  try {
    await work(page);
    tally.passed++;
    console.log(`ok      ${name}`);
  } catch (error) {
    tally.failed++;
    console.log(`FAILED  ${name}\n${inspect(error)}`);
  }
}

/** Runs a command, asserts that it succeeds, and returns its stdout and stderr. */
function run(cwd: string, command: string, ...args: readonly string[]): string {
  const { status, stdout, stderr } = spawnSync(command, args, { cwd, env, encoding: 'utf8' });
  assert.equal(status, 0, `${command} ${args.join(' ')}\n${stdout}${stderr}`);
  return stdout + stderr;
}

const install = (folder: string, ...what: readonly string[]): string =>
  run(folder, 'npm', 'install', '--no-audit', '--no-fund', '--prefer-offline', ...what);

function write(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

async function withHttpServer<T>(
  listener: RequestListener | undefined,
  work: (address: string) => T | Promise<T>,
): Promise<T> {
  const server = createServer(listener);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    return await work(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  } finally {
    server.close();
    server.closeAllConnections();
  }
}

function killProcessTree(pid: number): void {
  if (process.platform === 'win32') execSync(`taskkill /pid ${pid} /t /f`);
  else process.kill(-pid);
}

/** Starts a server with npx on a free port, runs `work`, and then stops the server and its child processes. */
async function withNpxServer(
  cwd: string,
  command: ServerCommand,
  work: (address: string) => Promise<void>,
): Promise<void> {
  const address = await withHttpServer(undefined, (free) => free);
  const child = spawn('npx', ['--no', '--', ...command(new URL(address).port)], {
    cwd,
    env,
    detached: true,
    stdio: 'ignore',
  });
  const ended = once(child, 'exit');
  try {
    await expect
      .poll(() =>
        fetch(address).then(
          ({ ok }) => ok,
          () => false,
        ),
      )
      .toBe(true);
    await work(address);
  } finally {
    if (child.exitCode === null && child.pid !== undefined) killProcessTree(child.pid);
    await ended;
  }
}

const leaderButton = (page: Page): Locator =>
  page
    .frameLocator('raft-light iframe')
    .getByRole('button', { name: /^S\d, leader/ })
    .first();

const npx = (folder: string, ...args: readonly string[]): string => run(folder, 'npx', '--yes', ...args);

/**
 * How each package manager installs the package from a tarball or a git URL, as docs/guides/package.md describes it.
 */
const INSTALLERS: Record<(typeof managers)[number], (folder: string, source: string) => void> = {
  npm: (folder, source) => {
    const printed = install(folder, '--allow-git=root', source);
    if (source.endsWith('.tgz')) assert.doesNotMatch(printed, /^npm warn.*(raftlight|script)/m);
  },
  pnpm: (folder, source) => {
    const args = ['--yes', 'pnpm@10.34.10', 'add', source];
    const { status, stdout, stderr } = spawnSync('npx', args, { cwd: folder, env, encoding: 'utf8' });
    if (status === 0) return;
    const [, name = ''] =
      /^\s+(?:- )?"?(raftlight[^"\s]*?)"?(?:: true)?$/m.exec(stdout + stderr) ?? assert.fail(stdout + stderr);
    write(folder, { 'pnpm-workspace.yaml': `allowBuilds:\n  "${name}": true\n` });
    run(folder, 'npx', ...args);
  },
  // Yarn caches a tarball by its path and version, so each run gets a cache of its own.
  yarn: (folder, source) => npx(folder, 'yarn@1.22.22', 'add', source, '--cache-folder', join(scratch, 'yarn-cache')),
};

/** Follows every relative link of every Markdown file in the package, and returns those that lead to no file in it. */
function listBrokenLinks(root: string): string[] {
  const shipped = readdirSync(root, { recursive: true, encoding: 'utf8' });
  assert.ok(shipped.includes('README.md'));
  const pages = shipped.filter((file) => file.endsWith('.md'));
  return pages.flatMap((page) => {
    const links = readFileSync(join(root, page), 'utf8').match(/(?<=\]\()(?!https?:)[^)#]+/g) ?? [];
    const broken = links.filter((link) => !shipped.includes(join(dirname(page), link)));
    return broken.map((link) => `${page}: ${link}`);
  });
}

async function checkInstallFrom(name: string, installInto: (folder: string) => void): Promise<void> {
  const folder = mkdtempSync(join(scratch, 'plain-'));
  write(folder, {
    'package.json': '{ "type": "module" }',
    'mine.json': '{ "raftlight": 1, "servers": 3, // mine\n }',
    'program.js': readDocExample('program.js', 'docs/guides/package.md'),
    'index.html': readDocExample('index.html'),
    'module.html': '<!doctype html><script type="module" src="node_modules/raftlight/lib/element.js"></script><body>',
  });
  await check(`${name}: is installed, brings nothing else, and has its whole manual`, () => {
    installInto(folder);
    const packages = readdirSync(join(folder, 'node_modules')).filter((entry) => !entry.startsWith('.'));
    assert.deepEqual(packages, ['raftlight']);
    assert.deepEqual(listBrokenLinks(join(folder, 'node_modules', 'raftlight')), []);
  });
  await check(`${name}: the command line plays a file`, () => {
    assert.match(
      run(folder, 'npx', '--no', 'raftlight', 'run', 'mine.json'),
      /^seed 1, step \d+, .* stateHash [0-9a-f]{16}$/m,
    );
  });
  await check(`${name}: the program of the manual prints what the manual says`, () => {
    assert.equal(run(folder, process.execPath, 'program.js'), readDocExample('printed', 'docs/guides/package.md'));
  });
  await check(`${name}: the page is served with a scenario, and undoes %23`, (page) =>
    withNpxServer(
      folder,
      (port) => ['raftlight', 'mine.json', '--no-open', '--port', port],
      async (address) => {
        await page.goto(`${address}open`);
        await page.waitForFunction(
          () => (window.raftlight?.scenario() as { servers?: number } | undefined)?.servers === 3,
        );
        await page.goto(`${address}%23/scene/first-election?m=embed`);
        await expect(page).toHaveURL(/\/#\/scene\/first-election\?m=embed/);
      },
    ),
  );
  await check(`${name}: the plain page of the manual works from a disk`, async (page) => {
    await page.goto(pathToFileURL(join(folder, 'index.html')).href);
    await expect(leaderButton(page)).toBeVisible();
  });
  // Like many sites, this server answers every unknown path with its index page.
  await withHttpServer(sirv(folder, { dev: true, single: true, ignores: false }), async (address) => {
    await check(`${name}: the plain page of the manual and the engine work from a server`, async (page) => {
      await page.goto(address);
      await expect(leaderButton(page)).toBeVisible();
      await expect(
        page
          .frameLocator('raft-light iframe')
          .getByRole('button', { name: /^S2, .*crashed/ })
          .first(),
      ).toBeVisible();
      const opened =
        "import('/node_modules/raftlight/lib/index.js').then((engine) => engine.openRun('scene:first-election'))";
      assert.match(await page.evaluate<string>(`${opened}.then((run) => run.state().hash)`), /^[0-9a-f]{16}$/);
    });
    await check(`${name}: the element does what it is told, and says what is wrong`, (page) =>
      checkElement(page, address),
    );
  });
}

async function checkElement(page: Page, address: string): Promise<void> {
  await page.goto(`${address}module.html`);
  const recorded = await page.evaluateHandle((): { type: string; ms?: number }[] => []);
  const listEvents = async (type: string) => (await recorded.jsonValue()).filter((event) => event.type === type);
  const show = (attributes: string): Promise<void> =>
    recorded.evaluate((events, html) => {
      document.body.innerHTML = `<raft-light ${html}></raft-light>`;
      events.length = 0;
      for (const type of ['moment', 'problem'])
        document.body.firstChild?.addEventListener(type, (event) =>
          events.push({ type, ...(event as CustomEvent<object>).detail }),
        );
    }, attributes);
  const element = page.locator('raft-light');
  const crashS1 = () => element.evaluate((cluster: RaftLight) => cluster.act({ do: 'crash', server: 'S1' }));
  const expectProblem = async (sentence: RegExp): Promise<void> => {
    await expect(page.getByRole('alert')).toHaveText(sentence);
    assert.deepEqual(await listEvents('problem'), [
      { type: 'problem', message: await page.getByRole('alert').textContent() },
    ]);
  };

  await show('scenario="mine.json" at="500 ms"');
  await expect.poll(async () => (await listEvents('moment')).at(-1)?.ms).toBe(500);
  await expect(page.frameLocator('raft-light iframe').locator('.server-node')).toHaveCount(3);
  await crashS1();
  await crashS1();
  await expectProblem(/crash.*S1/);
  await element.evaluate((cluster: RaftLight) => cluster.seek({ ms: 100 }));
  await expect.poll(async () => (await listEvents('moment')).at(-1)?.ms).toBe(100);

  await show('scene="first-election" at="soon"');
  await expectProblem(/^at="soon" is not valid/);
  for (const [attributes, sentence] of [
    ['scene="frist-election"', /frist-election.*first-election/],
    ['scenario="yours.json"', /yours\.json could not be loaded/],
    [`scenario='{ "raftlight": 1, "servers": 30 }'`, /servers/],
    ['page="/nowhere/index.html"', /is not responding at \/nowhere\/index\.html\. Copy/],
  ] as const) {
    await show(attributes);
    await expectProblem(sentence);
    await expect(page.locator('raft-light iframe')).toHaveCSS('opacity', '0');
  }
}

async function checkApp(name: string, packed: string): Promise<void> {
  const { creates, needs = [], files, builds, develops, built } = SAMPLE_APPS[name] ?? assert.fail(name);
  const folder = join(scratch, name);
  mkdirSync(folder);
  const seeLeader = (page: Page) => async (address: string) => {
    const errors: string[] = [];
    page.on('pageerror', ({ message }) => errors.push(message));
    page.on('console', (line) => /hydrat|raft-?light/i.test(line.text()) && errors.push(line.text()));
    await page.goto(address);
    await expect(leaderButton(page)).toBeVisible();
    await expect(page.getByText(/^Event [1-9]\d+$/)).toBeVisible();
    assert.deepEqual(errors, []);
  };
  const { failed } = tally;
  await check(`${name}: is built with the example of the manual`, () => {
    if (creates !== undefined) run(folder, 'npx', '--yes', ...creates);
    write(folder, files);
    install(folder, packed, ...needs);
    for (const command of builds) run(folder, 'npm', ...command);
  });
  if (tally.failed > failed) return;
  await check(`${name}: the build shows the leader`, (page) =>
    typeof built === 'function'
      ? withNpxServer(folder, built, seeLeader(page))
      : withHttpServer(sirv(join(folder, built)), seeLeader(page)),
  );
  await check(`${name}: development shows the leader`, (page) => withNpxServer(folder, develops, seeLeader(page)));
}

const tarball = run('.', process.execPath, 'scripts/more/tarball.ts', scratch).trim();
const sources = { 'a file': tarball, ...(asked.git && { git: `git+${pathToFileURL(resolve('.')).href}` }) };
for (const manager of managers) {
  for (const [kind, source] of Object.entries(sources))
    await checkInstallFrom(`${manager} from ${kind}`, (folder) => INSTALLERS[manager](folder, source));
}
for (const name of apps) await checkApp(name, tarball);
console.log(`${tally.passed} passed, ${tally.failed} failed`);
if (tally.failed > 0) process.exitCode = 1;
