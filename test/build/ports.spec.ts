import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { messages as chinese } from '#languages/script/texts/zh-Hans/index.ts';
import { interpreterPort } from '#scenario/code.ts';
import { fillTemplate } from '#texts/template.ts';
import { expect, test } from '../browser/fixture.ts';
import { createMomentLink, defaultScenarioWith } from '../browser/moments.ts';
import { getStateHash } from '../browser/raftlight.ts';
import { en } from '../english.ts';
import { editCode } from '../languages/code/programs.ts';

/** A port that nobody provides fails only at run time, so each entry point is tried as it is built. */

const UNSAVED_VOTE = defaultScenarioWith([], { code: editCode({ 'vote.persist': null }) });
const HARMLESS_EDIT = defaultScenarioWith([], { code: editCode({ 'vote.persist': 'persist()\npersist()' }) });
const FIRST_VOTES_MS = 175;
/** Only a note on a deviation cites the paper. */
const DEVIATION_NOTE = '§5.2';
const PROTOCOL_SCENE = 'bully';

async function createCodeLink(scenario = UNSAVED_VOTE) {
  await interpreterPort.load();
  return createMomentLink(scenario, FIRST_VOTES_MS);
}

/** A job whose worker fails runs on the page instead, so only the worker's own events show whether it works. */
async function recordWorkerEvents(page: Page): Promise<() => Promise<string[]>> {
  const events = new Set<string>();
  await page.exposeFunction('onWorkerEvent', (type: string) => events.add(type));
  await page.addInitScript(`
    window.Worker = class extends Worker {
      constructor(...args) {
        super(...args);
        for (const type of ['message', 'error']) this.addEventListener(type, () => onWorkerEvent(type));
      }
    };
  `);
  return () => Promise.resolve([...events]);
}

for (const [name, base] of [
  ['the page', './'],
  ['the single file', pathToFileURL('dist/raftlight.html').href],
] as const) {
  test.describe(name, () => {
    test.use({ expectedErrors: [/request to another origin: file:/], viewport: { width: 1366, height: 768 } });

    test('runs edited code, and notes its deviation', async ({ page }) => {
      const link = await createCodeLink();
      await page.goto(base + link.hash);
      await expect.poll(() => getStateHash(page).catch(() => null)).toBe(link.stateHash);

      await page.keyboard.press('p');
      await expect(page.getByRole('main')).toContainText(DEVIATION_NOTE);
    });

    test('searches for harm in a worker, once edited code has passed its tests', async ({ page }) => {
      const listWorkerEvents = await recordWorkerEvents(page);
      await page.goto(base + (await createCodeLink(HARMLESS_EDIT)).hash);
      await page.getByRole('button', { name: en.topbar.debug, exact: true }).click();
      await page.getByRole('tab', { name: en.shell.code }).click();

      await expect.poll(listWorkerEvents).not.toEqual([]);
      expect(await listWorkerEvents()).toEqual(['message']);
    });

    test('plays a script, with its verdicts in Chinese', async ({ page }) => {
      await page.goto(`${base}#/run?script=${encodeURIComponent('S2 appends x=1')}&language=zh-Hans`);

      const verdict = fillTemplate(chinese.scriptTexts.remarks.notLeader, { server: 'S2' });
      await expect(page.locator('.cm-editor')).toContainText(verdict);
    });
  });
}

function runNode(...args: string[]): string {
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(stderr).not.toContain('Error');
  return stdout;
}

test('the command line runs edited code, notes its deviation, and describes a small protocol', async () => {
  const { hash } = await createCodeLink();
  expect(runNode('lib/raftlight.js', 'story', hash)).toContain(DEVIATION_NOTE);
  expect(runNode('lib/raftlight.js', 'picture', hash, '--view', 'story')).toContain(DEVIATION_NOTE);

  expect(runNode('lib/raftlight.js', 'story', `scene:${PROTOCOL_SCENE}`)).toMatch(/ sends /);
});

test('the library runs edited code, and describes a small protocol', async () => {
  const link = await createCodeLink();

  const program = test.info().outputPath('program.mjs');
  writeFileSync(
    program,
    `import { openRun } from '${pathToFileURL('lib/index.js').href}';
    const run = await openRun(${JSON.stringify(UNSAVED_VOTE)});
    const protocol = await openRun('scene:${PROTOCOL_SCENE}');
    run.play({ step: ${link.step} });
    protocol.play({ ms: 100 });
    console.log(run.state().hash, JSON.stringify(protocol.story()));`,
  );
  const output = runNode(program);
  expect(output).toContain(link.stateHash);
  expect(output).toMatch(/ sends /);
});
