import { beforeEach, expect, it } from 'vitest';
import { moveToLine, openText } from '#languages/script/page/editing.ts';
import { getDraft } from '#languages/script/page/script-drafts.ts';
import { en } from '#languages/script/texts/english.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { getRunStops } from '#page/store/scene/scene-stops.ts';
import { appStore } from '#page/store/store.ts';
import { fillTemplate } from '#texts/template.ts';
import { openRun } from '../../../page/page.tsx';

const { getState } = appStore;
const { outdated } = en.scriptTexts.stops;

beforeEach(async () => {
  await scriptRuntimePort.load();
  openRun({ raftlight: 1, servers: 3 });
});

/** Opens a run that was saved when `line` changed nothing. */
function openSavedRun(line: string) {
  const write = (second: string): string => `S2 wins\n${second}\nsay: The end.\nS3 crashes`;
  const { scenario } = getDraft(write('S1 tries to resume'));
  const saved = { ...scenario, script: { lines: [], losses: [], ...scenario.script, text: write(line) } };
  getState().openScenario(saved, { kind: 'link' });
  return saved;
}

it('keeps a saved run that plays differently today, says so, and gives it none of today’s verdicts', async () => {
  const saved = openSavedRun('S2 reads k');
  expect(getRunStops(getState()).map(({ outcome }) => outcome)).toEqual(['', outdated, outdated]);
  await expect.poll(() => getState().notice?.text).toBe(fillTemplate(en.scriptEditor.outdated, { line: 2 }));

  moveToLine(4);
  expect(getState().scenario.actions).toEqual(saved.actions);
});

it('keeps the stops after a line that is an error today', () => {
  openSavedRun('S2 dances');
  expect(getRunStops(getState()).map(({ text }) => text.en)).toEqual(['S2 wins', 'S2 dances', 'The end.']);
});

it('links to a script by a version that makes older pages update', async () => {
  openText('say: Watch S1.\nS1 wins');
  const hash = await buildLinkHash();
  expect(hash).toMatch(/^#\/run\/v7\./);
  expect(await openUrlHash(hash)).toEqual({ kind: 'fine' });
  expect(await openUrlHash('#/run?script=S1+wins&v=8')).toMatchObject({ problem: { kind: 'newer' } });
});
