import { beforeEach, expect, it } from 'vitest';
import { getSolution } from '#features/build-raft/model/solution.ts';
import { applyEdit, findFirstDepartedLine, getExample, moveToLine, openText } from '#languages/script/page/editing.ts';
import { hasUnreadLine } from '#languages/script/page/log-answer-state.ts';
import { prepareEditor } from '#languages/script/page/opening.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { appStore } from '#page/store/store.ts';
import { interpreterPort } from '#scenario/code.ts';
import { openRun } from '../../../page/page.tsx';

const { getState } = appStore;

beforeEach(async () => {
  await scriptRuntimePort.load();
  openRun({ raftlight: 1, servers: 5 });
});

it.each(['5: 1 3', 'Sever 5: 1 3', '1 3', 'S5 - 1 3'])('gives no answer while the last log is written “%s”', (row) => {
  const logs = 'S1: 1 1\nS2: 1 2\nS3: 1\nS4: 1 3';
  openText(logs);
  expect(hasUnreadLine(getState())).toBe(false);

  applyEdit({ text: `${logs}\n${row}`, line: 5, isTyping: true });
  expect(hasUnreadLine(getState())).toBe(true);
});

it('does not call the picture a what-if while any line is half typed', () => {
  const lines = getExample('figure8').split('\n');
  for (let line = 3; line <= lines.length; line++) {
    openText(lines.join('\n'));
    moveToLine(line);
    const text = lines.with(line - 1, 'S5 carsh').join('\n');
    applyEdit({ text, line, isTyping: true });

    expect(findFirstDepartedLine(text, getState()), `line ${line}`).toBeNull();
  }
});

it('runs the first example under Raft, although the code is edited', async () => {
  await interpreterPort.load();
  openRun({ raftlight: 1, servers: 3, code: getSolution(1) });
  (await prepareEditor({ kind: 'run' }))();

  expect(getState().scriptDraft).toBe(getExample('takeover'));
  expect(getState().scenario.code).toBeUndefined();
});
