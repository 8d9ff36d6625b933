import { assert, beforeEach, expect, it } from 'vitest';
import { messagesInFlight, toMessageRef } from '../../../src/engine/simulation/world.ts';
import { performActions } from '../../../src/page/commands/action-command.ts';
import { listEditCommands } from '../../../src/page/commands/edit-commands.ts';
import { canDragStep } from '../../../src/page/debugger/use-story-drag.ts';
import { applyEdit, findFirstDepartedLine, moveToLine, openText } from '../../../src/page/script/editing.ts';
import { scriptRuntime } from '../../../src/page/script/open.ts';
import { goToLine } from '../../../src/page/script/stepping.ts';
import { createCommandContext } from '../../../src/page/store/command.ts';
import { getWorldAtCursor } from '../../../src/page/store/hooks.ts';
import { closeScriptEditor, getScriptLine, getStepAfterLine } from '../../../src/page/store/script.ts';
import { getDraft } from '../../../src/page/store/script-drafts.ts';
import { restoreSession, serializeSession } from '../../../src/page/store/session.ts';
import { appStore, currentBranch, currentTimeline } from '../../../src/page/store/store.ts';
import { findReceivedAt } from '../../../src/run/timeline/move.ts';
import { resetAppStore } from '../reset-store.ts';

const { getState } = appStore;
const STALE =
  'servers: A B C\nwith: reads=local\nA wins\nA commits x=1\nA is isolated\nB wins\nB commits x=2\nA reads x';

const getText = (): string => getState().scenario.script?.text ?? '';
const listSteps = (): string => getText().split('\n').slice(1).join(' / ');

beforeEach(async () => {
  await scriptRuntime.load();
  resetAppStore({ raftlight: 1, servers: 5 });
  appStore.playhead.reducedMotion = () => true;
  openText(STALE);
});

/** Returns the step in which the last message of a type, such as "RequestVoteRequest 1 2", arrives. */
function findArrival(message: string): number {
  const timeline = currentTimeline(getState());
  for (let step = timeline.steps; step > 0; step--) {
    const envelope = findReceivedAt(timeline, step);
    if (`${envelope?.message.type} ${envelope?.from} ${envelope?.to}` === message) return step;
  }
  assert.fail(`no ${message}`);
}

function runStoryCommand(step: number, id: string): void {
  getState().seekStep(step);
  const context = createCommandContext(getWorldAtCursor(getState()), getState());
  const command = listEditCommands(step, context).find((other) => other.id === id);
  assert(command !== undefined, id);
  command.run();
}

it.each([true, false])('writes a crash as a line, and undoes it (editor open: %s)', (isOpen) => {
  goToLine(4);
  if (!isOpen) closeScriptEditor();
  performActions({ do: 'crash', server: 3 });

  expect(getState().scriptDraft).toBe(STALE.replace('x=1', 'x=1\nC crashes'));
  expect(currentBranch(getState()).parent).toBeNull();
  expect(getDraft(getText()).script?.lines.at(-1)).toMatchObject({ text: 'B wins', status: 'refused' });
  expect(getState().notice?.text).toContain('line 7: “B wins”');

  getState().undo();
  expect([getState().scriptDraft, getText(), getState().branches.length]).toEqual([isOpen ? STALE : null, STALE, 1]);
});

it('writes the cut of one connection as just that', () => {
  goToLine(3);
  performActions({ do: 'cut', from: 1, to: 2 }, { do: 'cut', from: 2, to: 1 });
  expect(getText()).toContain('A wins\nA is cut off from B\n');
});

it.each([
  [
    'A commits x=1',
    'drop',
    'AppendEntriesRequest 1 3',
    'A appends x=1 / A replicates x=1 to B / A replicates x=1 to C, lost',
  ],
  ['A commits x=1 with B', 'hold', 'AppendEntriesResponse 2 1', 'A appends x=1 / A replicates x=1 to B, reply delayed'],
  ['A appends y\nA commits y with C', 'hold', 'AppendEntriesRequest 1 3', 'A appends y / A replicates y to C, delayed'],
  ['A sends a heartbeat to B # ping', 'drop', 'AppendEntriesRequest 1 2', 'A sends a heartbeat to B, lost # ping'],
  ['B wins', 'drop', 'RequestVoteRequest 2 1', 'B becomes leader with C'],
  ['B wins with C', 'drop', 'RequestVoteResponse 3 2', 'B becomes candidate'],
  ['B times out\nC votes for B', 'drop', 'RequestVoteRequest 2 3', 'B times out / # C votes for B'],
  ['A crashes and B wins', 'drop', 'RequestVoteRequest 2 3', 'A crashes / B becomes candidate'],
])('rewrites "%s" for %s of %s', (lines, id, message, expected) => {
  openText(`servers: A B C\nA wins\n${lines}`);
  runStoryCommand(findArrival(message), id);

  expect(listSteps()).toBe(`A wins / ${expected}`);
  const { script, problems } = getDraft(getText());
  expect([problems, script?.lines.at(-1)?.status]).toEqual([[], 'done']);
});

it('keeps the later lines when a message is dropped', () => {
  runStoryCommand(findArrival('AppendEntriesRequest 2 3'), 'drop');
  expect(getText()).toBe(STALE.replace('B commits x=2', 'B appends x=2\nB replicates x=2 to C, lost'));
  expect(getState().scenario.script?.lines.at(-1)?.line).toBe(9);
});

it('writes the arrival of a delayed message', () => {
  openText('servers: A B C\nA wins\nA appends x=1\nA replicates to B, delayed\nC crashes');
  goToLine(4);
  const held = messagesInFlight(getWorldAtCursor(getState())).find((envelope) => envelope.held);
  assert(held !== undefined);
  performActions({ do: 'release', message: toMessageRef(held) });
  expect(getDraft(getText()).script?.lines.at(-2)).toMatchObject({
    text: 'the delayed message from A arrives at B',
    status: 'done',
  });
});

it('moves and deletes a line from the menu of its row', () => {
  runStoryCommand(getStepAfterLine(getState(), 4) + 1, 'moveUp');
  expect(getText()).toContain('A wins\nA is isolated\nA commits x=1');
  runStoryCommand(getStepAfterLine(getState(), 3) + 1, 'removeLine');
  expect(getText()).toBe(STALE.replace('A is isolated\n', ''));
});

it('starts a what-if for an action that no line can say, and tells from which line on it departs', () => {
  goToLine(4);
  const step = findArrival('AppendEntriesRequest 1 2');
  expect(canDragStep(currentTimeline(getState()), step)).toBe(true);

  performActions({ do: 'setClock', server: 1, ratePpm: 500_000 });
  expect([getText(), currentBranch(getState()).parent]).toEqual([STALE, 1]);
  expect(findFirstDepartedLine(STALE, getState())).toBe(5);
  expect(canDragStep(currentTimeline(getState()), step)).toBe(false);
});

function typeLine(line: number, texts: readonly string[]): void {
  moveToLine(line);
  for (const typed of texts) {
    const lines = (getState().scriptDraft ?? '').split('\n');
    applyEdit({ text: lines.with(line - 1, typed).join('\n'), line, isTyping: true });
  }
}

it('keeps one earlier version for a typed change, and shows the text of the version in view', () => {
  const { length } = getState().undoStack;
  typeLine(2, ['with: reads=l', 'with: reads=log', 'with: reads=lease', 'with: reads=readIndex']);
  expect([getState().branches.length, getState().undoStack.length]).toEqual([2, length + 1]);

  const session = restoreSession(JSON.parse(JSON.stringify(serializeSession(getState(), getState().cursor))));
  assert(session !== null);
  getState().openSession(session);
  getState().switchBranch(1);
  expect([getState().scriptDraft, getScriptLine(getState())]).toEqual([STALE, 2]);
});

it('keeps no version for a continued script, and only a few for many edits', () => {
  performActions({ do: 'crash', server: 3 });
  expect(getState().branches).toHaveLength(1);

  for (let value = 3; value < 10; value++) typeLine(4, [`A commits x=${value}`]);
  expect(getState().branches.map(({ name }) => name)).toEqual(['main', 'version 6', 'version 7', 'version 8']);
});
