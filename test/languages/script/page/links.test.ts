import { expect, it } from 'vitest';
import { openScenarioFile } from '#page/sharing/open-file.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { findScriptEnd } from '#timeline/source-map.ts';
import { openRun } from '../../../page/page.tsx';
import { startTestPage } from '../../../page/test-page.ts';

const TEXT = '# <b>100% & more</b>\nS1 wins\nS1 commits x=1\nS2 appends x=2';

it.each([
  ['file', () => openScenarioFile(new File([TEXT], 'mine.raft'))],
  ['link', () => openUrlHash(`#/run?${new URLSearchParams({ script: TEXT }).toString()}`)],
])('a script from a %s opens at its last line, and its link replays it', async (_, open) => {
  openRun({ raftlight: 1, servers: 5 });
  await open();
  expect(appStore.getState().scriptDraft).toBe(TEXT);

  const hash = await buildLinkHash();
  await startTestPage();
  expect(await openUrlHash(hash)).toEqual({ kind: 'fine' });
  const state = appStore.getState();
  expect(state.scenario.script?.text).toBe(TEXT);
  expect(state.cursor.step).toBe(findScriptEnd(currentTimeline(state).spec));
});
