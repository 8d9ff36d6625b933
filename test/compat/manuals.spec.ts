import { spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { serveStaticFiles } from '../browser/serve.ts';
import { splitArguments } from '../split-arguments.ts';
import { CURRENT, manualBlocks, RELEASES, releaseFolder } from './releases.ts';

/** What the manuals of released versions tell people to type or write must work with the current build. */

interface Manifest {
  readonly scripts: Record<string, string>;
  readonly exports: Record<string, unknown>;
}

const manifestIn = (folder: string) => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest;

const crash = (server: string) => ({ at: 1000, do: 'crash', server });
/** The files that the manuals assume their readers have. */
const SCENARIOS = {
  'cluster.json': { raftlight: 1, servers: 5 },
  'outage.json': { raftlight: 1, servers: 5, actions: ['S1', 'S2', 'S3'].map(crash) },
};

/** A user's project, in which the version in `packageFolder` is installed. */
function createProject(name: string, packageFolder: string): string {
  const folder = test.info().outputPath(name);
  mkdirSync(join(folder, 'node_modules'), { recursive: true });
  symlinkSync(packageFolder, join(folder, 'node_modules/raftlight'), 'junction');
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  for (const [file, scenario] of Object.entries(SCENARIOS)) writeFileSync(join(folder, file), JSON.stringify(scenario));
  cpSync('plugins/diagnose/test/logs/hashicorp-cluster', folder, { recursive: true });
  return folder;
}

function node(cwd: string, ...args: string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--no-warnings', ...args], {
    cwd,
    encoding: 'utf8',
    maxBuffer: 1e8,
  });
  return { status, stdout, stderr };
}

const raftlight = (project: string, ...args: string[]) =>
  node(project, 'node_modules/raftlight/lib/raftlight.js', ...args);

/** Makes commands that play thousands of runs quick, by an option that both versions have. */
function shortened(args: readonly string[]): string[] {
  if (args[0] === 'experiment' && !args.includes('--runs')) return [...args, '--runs', '2'];
  if (args[0] === 'search') return [...args, '--seconds', '5'];
  return args.map((arg) => arg.replace(/^1\.\.\d{3,}$/, '1..20'));
}

function manualCommands(release: string): string[][] {
  const lines = manualBlocks(release)
    .filter(({ language, text }) => language === 'sh' || text.startsWith('$ '))
    .flatMap(({ text }) => [
      ...text.matchAll(/^(?:\$ )?(?:(?:npx )?raftlight|npm run --silent sim --) (.*?)(?: +#.*)?$/gm),
    ]);
  return [...new Set(lines.map(([, line = '']) => line))].map((line) => shortened(splitArguments(line)));
}

/** The paths of a JSON value's members, two levels deep. Deeper members depend on what was found. */
function memberPaths(value: unknown, depth = 2): string[] {
  if (typeof value !== 'object' || value === null || depth === 0) return [];
  if (Array.isArray(value)) return memberPaths(value[0], depth);
  return Object.entries(value).flatMap(([key, member]) => [
    key,
    ...memberPaths(member, depth - 1).map((path) => `${key}.${path}`),
  ]);
}

const flagsIn = (help: string) => help.match(/^raftlight [a-z]+|(?<= )--?[a-z][a-z-]*/gm) ?? [];

for (const release of RELEASES) {
  test.describe(`the manual of ${release}`, () => {
    test('its commands end with the same exit code, write the same files, and keep their JSON members', () => {
      const before = createProject('before', releaseFolder(release));
      const after = createProject('after', CURRENT);
      for (const { file, text } of manualBlocks(release)) {
        const isOwnScenario = /\.(?:json|raft)$/.test(file) && !existsSync(join(before, file));
        if (isOwnScenario) for (const project of [before, after]) writeFileSync(join(project, file), text);
      }

      const commands = manualCommands(release);
      expect(commands.length).toBeGreaterThan(6);
      for (const args of commands) {
        const line = args.join(' ');
        const hasJson = args[0] !== 'picture';
        const released = raftlight(before, ...args, ...(hasJson ? ['--json'] : []));
        expect(released.stderr, line).toBe('');
        expect(raftlight(after, ...args), line).toMatchObject({ status: released.status, stderr: '' });
        if (!hasJson) continue;
        const { stdout } = raftlight(after, ...args, '--json');
        expect(memberPaths(JSON.parse(stdout)), line).toEqual(
          expect.arrayContaining(memberPaths(JSON.parse(released.stdout))),
        );
        if (args[0] === 'run')
          expect(/"stateHash".*/.exec(stdout)?.[0]).toBe(/"stateHash".*/.exec(released.stdout)?.[0]);
      }
      expect(readdirSync(after)).toEqual(readdirSync(before));
      expect(flagsIn(raftlight(after, '--help').stdout)).toEqual(
        expect.arrayContaining(flagsIn(raftlight(before, '--help').stdout)),
      );
    });

    test('its programs print the same, and its modules keep their exports', () => {
      const projects = [createProject('before', releaseFolder(release)), createProject('after', CURRENT)] as const;
      const run = (program: string) => projects.map((project) => node(project, '--input-type=module', '-e', program));
      const programs = manualBlocks(release).filter(
        ({ language, text }) => language === 'js' && text.includes("from 'raftlight'"),
      );
      expect(programs).not.toEqual([]);
      for (const { text } of programs) {
        // The sentences of a story may be reworded, so print the kind of a row in place of its text.
        const [before, after] = run(text.replace(/(\.story\(.*)\.text\b/g, '$1.kind'));
        expect(after).toEqual({ ...before, status: 0 });
      }
      const entries = Object.keys(manifestIn(releaseFolder(release)).exports);
      expect(Object.keys(manifestIn(CURRENT).exports)).toEqual(expect.arrayContaining(entries));
      for (const entry of entries.filter((name) => !/\*|\.json$/.test(name))) {
        const listing = `console.log(JSON.stringify(Object.keys(await import('raftlight${entry.slice(1)}'))))`;
        const [before = [], after] = run(listing).map(({ stdout }) => JSON.parse(stdout) as string[]);
        expect(after, entry).toEqual(expect.arrayContaining(before));
      }
    });

    test('its pages show the element, which crashes a server and plays', async ({ page }) => {
      const pages = manualBlocks(release).filter(
        ({ language, text }) => language === 'html' && text.includes('<raft-light'),
      );
      expect(pages).not.toEqual([]);
      for (const { text } of pages) {
        const host = await serveStaticFiles(createProject('site', CURRENT), { 'index.html': text });
        const moment = page.waitForEvent('console', (message) => /^\d+ [\d.]+$/.test(message.text()));
        await page.goto(host.url);
        const frame = page.frameLocator('raft-light iframe');
        await expect(frame.getByRole('button', { name: /^S\d, .*crashed/ }).first()).toBeVisible();
        await moment;
        host.close();
      }
    });

    test('its npm scripts exist and point to existing programs', () => {
      const { scripts } = manifestIn(CURRENT);
      const readme = readFileSync(join(releaseFolder(release), 'README.md'), 'utf8');
      const named = [...readme.matchAll(/npm (?:run (?:--silent )?([\w:]+)|(start|test))/g)].map(
        ([, name, own]) => name ?? own ?? '',
      );
      const all = Object.keys(manifestIn(releaseFolder(release)).scripts).filter((name) => !/^(pre|post)/.test(name));
      const more = node(CURRENT, 'scripts/more.mjs').stdout;
      for (const name of [...named, ...all]) {
        expect(Object.keys(scripts)).toContain(name);
        const script = scripts[name] ?? '';
        for (const file of script.match(/\S+\.(?:mjs|ts)\b/g) ?? []) expect(existsSync(file), file).toBe(true);
        for (const [, command] of script.matchAll(/run more -- (\S+)/g)) expect(more).toContain(`\n  ${command} `);
      }
    });
  });
}

test('npm run build:single writes the page as a single file', { tag: '@release' }, () => {
  const folder = test.info().outputPath('single');
  expect(spawnSync(`npm run build:single -- --outDir "${folder}"`, { shell: true }).status).toBe(0);
  expect(readFileSync(join(folder, 'raftlight.html')).equals(readFileSync('dist/raftlight.html'))).toBe(true);
});

test('a scenario of 1.5 GB is refused before it is read', () => {
  const project = createProject('large', CURRENT);
  writeFileSync(join(project, 'large.json'), '');
  truncateSync(join(project, 'large.json'), 1.5e9); // a sparse file, which takes no space
  for (const args of [
    ['run', 'large.json'],
    ['logs', 'server-1.log', '--format', 'large.json'],
  ])
    expect(raftlight(project, ...args)).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(/^large\.json: .*too large/),
    });
  rmSync(join(project, 'large.json'));
});
