import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { serveStaticFiles } from '../browser/serve.ts';
import { atLevel, HAS_FULL_SAMPLES } from '../level.ts';
import {
  createProject,
  listExports,
  listFlags,
  type ManualRecord,
  manifestIn,
  observeCommand,
  raftlight,
  runProgram,
} from './manual.ts';
import { CURRENT, readRecords } from './releases.ts';

/** No manual has named these aliases of `npm run more`. */
const WITHDRAWN_ALIASES =
  'icons bench:beside bench:page bench:logs models harm rings swarm paxos pictures engines whynot viewers month outlook try:package';
/** The page "Upgrading" says that `test:core` is gone. */
const WITHDRAWN_SCRIPTS = new Set([...WITHDRAWN_ALIASES.split(' '), 'test:core']);

/** What the manuals of released versions tell people to type or write must work with the current build. */

const MANUALS = readRecords<ManualRecord>('manual');

const installCurrent = (inputs?: ManualRecord['inputs']): string =>
  createProject(test.info().outputPath('project'), CURRENT, inputs);

/** Most commands are in many manuals. Each runs them with `--json`, and the newest one also as they are written. */
function runsAsWritten(manual: ManualRecord, args: readonly string[]): boolean {
  const newest = MANUALS.findLast(({ commands }) => commands.some((other) => other.args.join() === args.join()));
  return atLevel('release') && (HAS_FULL_SAMPLES || manual === newest);
}

for (const manual of atLevel('release') ? MANUALS : MANUALS.slice(-1)) {
  test.describe(`the manual of ${manual.release}`, () => {
    test('its commands end with the same exit code, write the same files, and keep their JSON members', () => {
      const project = installCurrent(manual.inputs);

      expect(manual.commands.length).toBeGreaterThan(6);
      for (const released of manual.commands) {
        const { args, status, members } = released;
        expect(observeCommand(project, args)).toEqual({ ...released, members: expect.arrayContaining([...members]) });
        if (runsAsWritten(manual, args))
          expect(raftlight(project, ...args), args.join(' ')).toMatchObject({ status, stderr: '' });
      }
      expect(readdirSync(project)).toEqual(manual.files);
      expect(listFlags(project)).toEqual(expect.arrayContaining([...manual.flags]));
    });

    test('its programs print the same, and its modules keep their exports', () => {
      const project = installCurrent();

      expect(manual.programs).not.toEqual([]);
      for (const { text, stdout } of manual.programs) expect(runProgram(project, text), text).toBe(stdout);
      expect(listExports(project)).toEqual(expect.arrayContaining([...manual.exports]));
    });

    test('its pages show the element, which crashes a server and plays', async ({ page }) => {
      const project = installCurrent();

      expect(manual.pages).not.toEqual([]);
      for (const text of manual.pages) {
        const host = await serveStaticFiles(project, { 'index.html': text });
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
      for (const name of manual.npmScripts.filter((script) => !WITHDRAWN_SCRIPTS.has(script))) {
        expect(Object.keys(scripts)).toContain(name);
        const script = scripts[name] ?? '';
        for (const file of script.match(/\S+\.(?:mjs|ts)\b/g) ?? []) expect(existsSync(file), file).toBe(true);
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
  const project = installCurrent();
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
