import { assert, beforeEach, expect, it } from 'vitest';
import type { ServerEdit } from '#engine/cluster/edit.ts';
import { messagesInFlight, toMessageRef } from '#engine/simulation/world.ts';
import { canDragStep } from '#features/debugger/story/use-story-drag.ts';
import { applyEdit, findFirstDepartedLine, moveToLine, openText } from '#languages/script/page/editing.ts';
import { getDraft } from '#languages/script/page/script-drafts.ts';
import { goToLine } from '#languages/script/page/stepping.ts';
import { performActions } from '#page/commands/action-command.ts';
import { listEditCommands } from '#page/commands/edit-commands.ts';
import { createCommandContext } from '#page/store/command.ts';
import { getCurrentBranch } from '#page/store/current-run.ts';
import { getWorldAtCursor } from '#page/store/hooks.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { closeScriptEditor, getScriptLine, getStepAfterLine } from '#page/store/script/script.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore, changePlace } from '#page/store/store.ts';
import { findReceivedAt } from '#timeline/editing/move.ts';
import { copyPlaceThroughJson, openRun } from '../../../page/page.tsx';

const { getState } = appStore;
const STALE =
  'servers: A B C\nwith: reads=local\nA wins\nA commits x=1\nA is isolated\nB wins\nB commits x=2\nA reads x';

const getText = (): string => getState().scenario.script?.text ?? '';
const listSteps = (): string => getText().split('\n').slice(1).join(' / ');

beforeEach(async () => {
  await scriptRuntimePort.load();
  openRun({ raftlight: 1, servers: 5 });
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
  expect(getCurrentBranch(getState()).parent).toBeNull();
  expect(getDraft(getText()).script?.lines.at(-1)).toMatchObject({ text: 'B wins', status: 'refused' });
  expect(getState().notice?.text).toContain('line 7: “B wins”');

  getState().undo();
  expect([getState().scriptDraft, getText(), getState().branches.length]).toEqual([isOpen ? STALE : null, STALE, 1]);
});

it('writes the cut of one connection as just that', () => {
  goToLine(3);
  performActions({ do: 'cut', from: 1, to: 2 }, { do: 'cut', from: 2, to: 1 });
  expect(getText()).toContain('A wins\nA is cut off from B\n');

  performActions({ do: 'cut', from: 3, to: 1 });
  expect(getText()).toContain('A is cut off from B\nC cannot reach A\n');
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
  [
    'B wins',
    'drop',
    'RequestVoteRequest 2 1',
    'B becomes candidate / B requests votes from A, lost / B becomes leader with C',
  ],
  ['B wins with C', 'drop', 'RequestVoteResponse 3 2', 'B becomes candidate / C votes for B, reply lost'],
  ['B times out\nC votes for B', 'drop', 'RequestVoteRequest 2 3', 'B times out / B requests votes from C, lost'],
  [
    'B times out\nC votes for B',
    'duplicate',
    'RequestVoteResponse 3 2',
    'B times out / C votes for B, reply duplicated',
  ],
  [
    'A crashes and B wins',
    'hold',
    'RequestVoteRequest 2 3',
    'A crashes / B becomes candidate / B requests votes from C, delayed',
  ],
  [
    'A appends y\nA replicates to B',
    'duplicate',
    'AppendEntriesRequest 1 2',
    'A appends y / A replicates to B, duplicated',
  ],
  ['a client sets x=1.', 'drop', 'ClientResponse 1 101', "a client sets x=1, client's reply lost"],
  ['A reads x', 'duplicate', 'ClientResponse 1 101', "A reads x, client's reply duplicated"],
  ['A hands over to B', 'hold', 'TimeoutNowRequest 1 2', 'A hands over to B, delayed'],
  ['B wins with C', 'decide.voteRule.false', 'RequestVoteRequest 2 3', 'B becomes candidate / C refuses B anyway'],
  [
    'A commits x=1 with B\nC wins with B',
    'decide.voteRule.false',
    'RequestVoteRequest 3 2',
    'A commits x=1 with B / C becomes candidate / B votes for C anyway',
  ],
  [
    'A appends y\nB wins with C\nA replicates to C',
    'decide.staleRequestRule.false',
    'AppendEntriesRequest 1 3',
    'A appends y / B wins with C / A replicates to C anyway',
  ],
  [
    'A appends y\nA restarts\nA wins\nA replicates to B',
    'decide.commitRule.false',
    'AppendEntriesResponse 2 1',
    'A appends y / A restarts / A wins / A commits y with B anyway',
  ],
  [
    'A commits x=1 with C\nA snapshots\nA sends its snapshot to B, duplicated\nthe late message arrives',
    'decide.oldSnapshotRule.false',
    'InstallSnapshotRequest 1 2',
    'A commits x=1 with C / A snapshots / A sends its snapshot to B, duplicated / B installs the snapshot from A anyway',
  ],
])('rewrites "%s" for %s of %s', (lines, id, message, expected) => {
  openText(`servers: A B C\nA wins\n${lines}`);
  runStoryCommand(findArrival(message), id);

  expect(listSteps()).toBe(`A wins / ${expected}`);
  const { script, problems } = getDraft(getText());
  expect([problems, script?.lines.at(-1)?.status]).toEqual([[], 'done']);
});

it('gives a lost pre-vote a line of its own', () => {
  openText('with: preVote\nS1 wins');
  runStoryCommand(findArrival('PreVoteResponse 2 1'), 'drop');
  expect(listSteps()).toBe('S1 times out / S1 requests pre-votes from S2, reply lost / S1 becomes leader with S3');
});

it('writes the loss of a vote request that no line answers', () => {
  openText('servers: A B C\nA times out');
  performActions({ do: 'drop', message: { from: 1, to: 3, ordinal: 1, copy: 0 } });
  expect(listSteps()).toBe('A times out / A requests votes from C, lost');
});

it.each<[ServerEdit, string]>([
  [{ field: 'votedFor', value: 3 }, 'votedFor = C'],
  [{ field: 'role', value: 'follower' }, 'role = follower'],
  [{ field: 'votes', value: [1, 3] }, 'votes = A, C'],
  [{ field: 'nextIndex', of: 2, value: 1 }, 'nextIndex[B] = 1'],
  [{ field: 'log', index: 2, value: { term: 5, command: { kind: 'noop' } } }, 'log[2] = no-op of term 5'],
  [{ field: 'contents', key: 'x', value: 'none' }, 'machine["x"] = "none"'],
])('writes the edit %j as a line that makes the same edit', (edit, expected) => {
  openText('servers: A B C\nA wins\nA commits x=1');
  const action = { do: 'tell', address: 1, order: { type: 'Edit', edit } } as const;
  performActions(action);

  expect(listSteps()).toBe(`A wins / A commits x=1 / set A.${expected}`);
  expect(currentTimeline(getState()).spec.actions.map((placed) => placed.action)).toContainEqual(action);
});

it('starts a what-if for a decision that no line forces', () => {
  runStoryCommand(findArrival('AppendEntriesRequest 1 2'), 'decide.logMatchingCheck.false');
  expect([getText(), getCurrentBranch(getState()).parent]).toEqual([STALE, 1]);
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
  expect([getText(), getCurrentBranch(getState()).parent]).toEqual([STALE, 1]);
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

  changePlace({ place: copyPlaceThroughJson(), cause: 'navigation', history: 'skip' });
  getState().switchBranch(1);
  expect([getState().scriptDraft, getScriptLine(getState())]).toEqual([STALE, 2]);
});

it('keeps no version for a continued script, and only a few for many edits', () => {
  performActions({ do: 'crash', server: 3 });
  expect(getState().branches).toHaveLength(1);

  for (let value = 3; value < 10; value++) typeLine(4, [`A commits x=${value}`]);
  expect(getState().branches.map(({ name }) => name)).toEqual(['original', 'version 6', 'version 7', 'version 8']);
});
