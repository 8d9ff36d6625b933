import { beforeEach, expect, it } from 'vitest';
import { performActions } from '../../../src/page/commands/action-command.ts';
import { buildHeadline } from '../../../src/page/headline/headline-content.ts';
import { getLayout } from '../../../src/page/layout/use-layout.ts';
import { openText } from '../../../src/page/script/editing.ts';
import { scriptRuntime, toggleScriptEditor } from '../../../src/page/script/open.ts';
import { goToLine, stepByLine } from '../../../src/page/script/stepping.ts';
import { createCommandContext } from '../../../src/page/store/command.ts';
import { getWorldAtCursor } from '../../../src/page/store/hooks.ts';
import { enterViewMode } from '../../../src/page/store/page-actions.ts';
import { isEditorShown } from '../../../src/page/store/script.ts';
import { appStore, currentTimeline } from '../../../src/page/store/store.ts';
import { resetAppStore } from '../reset-store.ts';

const { getState } = appStore;

beforeEach(async () => {
  await scriptRuntime.load();
  resetAppStore({ raftlight: 1, servers: 5 });
  appStore.playhead.reducedMotion = () => true;
});

function present(text: string): void {
  openText(text);
  enterViewMode('presentation');
  goToLine(0);
}

function readHeadline(): string {
  const state = getState();
  const texts = { ...createCommandContext(getWorldAtCursor(state), state), localize: String };
  const { main, below } = buildHeadline(state, texts, { timeline: currentTimeline(state), step: state.cursor.step });
  return `${main} | ${below}`;
}

function press(direction: 1 | -1): string {
  stepByLine(direction);
  return readHeadline();
}

it('takes one press for a line, and two where there is something to predict', () => {
  present('S1 wins\nS1 appends x=1\nS1 crashes\nwho is leader?');
  expect(readHeadline()).not.toContain('recorded');
  expect(Array.from({ length: 6 }, () => press(1))).toEqual([
    'S1 wins | What will Raft do?',
    'S1 wins | ✓ This happens.',
    'S1 appends x=1 | ',
    'S1 crashes | ',
    'who is leader? | What will Raft do?',
    expect.stringMatching(/^who is leader\? \| (?!What)\w/),
  ]);
  expect([press(-1), press(-1), press(-1)]).toEqual([
    'who is leader? | What will Raft do?',
    'S1 crashes | ',
    'S1 appends x=1 | ',
  ]);
});

it('tells the speaker the answer and the next line before the room', async () => {
  present('S1 wins\nS1 crashes');
  stepByLine(1);
  const { getScriptPreview } = await scriptRuntime.load();
  expect(getScriptPreview(getState())).toEqual({ answer: '✓ This happens.', next: 'S1 crashes' });
});

it('shows the answers of the lines after a violation', () => {
  present('S1 times out\nS3 times out\nS2 votes for S1\nS2 votes for S3 anyway\nwho is leader?');
  goToLine(5);
  expect(readHeadline()).toMatch(/^who is leader\? \| .*S3/);
});

it('hides the editor until the lecturer asks for it, and keeps its text after an action', () => {
  present('S1 wins');
  performActions({ do: 'crash', server: 3 });
  expect([isEditorShown(getState()), getState().scriptDraft]).toEqual([false, 'S1 wins']);
  toggleScriptEditor();
  expect(isEditorShown(getState())).toBe(true);
});

it('gives long logs the place of the cluster', () => {
  present('A: 1 1 1 1\nB: 1\nC: 1\nA wins\nA appends x=1');
  expect(getLayout(getState(), 'room').main.active).toBe('cluster');
  goToLine(5);
  expect(getLayout(getState(), 'room')).toMatchObject({ main: { active: 'logs' }, beside: [] });
});
