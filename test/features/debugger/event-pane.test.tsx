import { act, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { isClient } from '#engine/simulation/types.ts';
import Inspector from '#features/debugger/inspector/inspector.tsx';
import FollowBar from '#features/debugger/story/follow-bar.tsx';
import { toggleDebugger } from '#page/layout/panes.ts';
import { type Feature, getFeatures, registerFeatures } from '#page/store/feature.ts';
import { appStore } from '#page/store/store.ts';
import { withoutIdleMessages } from '#picture/space-time/idle-messages.ts';
import { findReceivedAt } from '#timeline/editing/move.ts';
import { listMessageTransits } from '#timeline/history/message-transits.ts';
import { getOutcomeLabel } from '../../decision-outcome.ts';
import { en } from '../../english.ts';
import { app, openDefaultRun, openSceneAt, seekStep, seekToFirstEvent, select, timeline } from '../../page/page.tsx';
import { ANY, anyOf, inOrder, patternOf, startingWith } from '../../text-patterns.ts';

const { workbench } = en;
const checks = () => within(screen.getByRole('list', { name: workbench.checks })).getAllByRole('listitem');
const press = (name: string | RegExp) => userEvent.click(screen.getByRole('button', { name }));

function addFeature(feature: Feature): void {
  const before = getFeatures();
  registerFeatures([...before, feature]);
}

function showFirstVote(): number {
  openDefaultRun();
  seekToFirstEvent('VoteDecided');
  render(<Inspector />);
  return app().cursor.step;
}

/** Opens the trap of Figure 8 without its questions, at the event at which two servers have applied different entries. */
async function showOverwrite(changes: object): Promise<void> {
  const { beats: _, ...scenario } = await openSceneAt('old-term-trap', 'off');
  act(() => app().openScenario({ ...scenario, ...changes }, { kind: 'custom' }));
  act(() => app().openAt(125, 0));
  render(<Inspector />);
}

it('walks through the handler: the fields, each check with its values, and the reply', async () => {
  showFirstVote();
  expect(document.querySelector('.event-message')).toHaveTextContent('term 1lastLogIndex 0');
  expect(checks().map((line) => line.textContent)).toEqual([
    expect.stringMatching(inOrder(getOutcomeLabel('newerTermRule', 'yes'), /§5\.1.*term 1 > currentTerm 0/)),
    expect.stringMatching(inOrder(getOutcomeLabel('voteRule', 'yes'), /lastLogTerm 0 = myLastLogTerm 0/)),
  ]);
  expect(document.querySelector('.event-consequences')).toHaveTextContent(startingWith(en.marks.names.voteGranted));
  await press(patternOf(en.workbench.routine(ANY)));
  expect(checks()[1]).toHaveTextContent(/✓Request is current.*term 1 ≥ currentTerm 1/);
});

it('unfolds the routine checks of a step that changes nothing', () => {
  openDefaultRun();
  // The reply to a heartbeat of a leader without entries.
  timeline().extendTo({ atUs: 500_000 });
  let step = timeline().steps;
  while (findReceivedAt(timeline(), step)?.message.type !== 'AppendEntriesResponse') step--;
  seekStep(step);
  render(<Inspector />);
  expect(checks()[0]).toHaveTextContent(`·${getOutcomeLabel('newerTermRule', 'no')}`);
  expect(screen.queryByRole('button', { name: patternOf(workbench.routine(ANY)) })).toBeNull();
});

it('marks the fields of a reply that Figure 2 does not have', () => {
  openDefaultRun({ actions: [{ at: 300, do: 'submit', client: 'C1', command: 'set x 1' }] });
  seekToFirstEvent('MatchAdvanced');
  render(<Inspector />);
  expect(screen.getAllByTitle(workbench.notInFigure(2)).map((field) => field.textContent.trim())).toEqual([
    'matchIndex',
    'prevLogIndex',
  ]);
});

it('steps only through what the followed servers do and say to each other', async () => {
  await openSceneAt('repairing-logs');
  act(() => toggleDebugger());
  render(<FollowBar />);
  for (const server of ['L', 'a']) await userEvent.click(screen.getByLabelText(server));

  const visited: number[] = [];
  for (let presses = 0; presses < 8; presses++) {
    await press(workbench.nextEvent);
    visited.push(appStore.playhead.settle().step);
  }
  const senders = visited.flatMap((step) => findReceivedAt(timeline(), step)?.from ?? []);
  expect(new Set(visited.map((step) => timeline().index.server(step)))).toEqual(new Set([1, 2]));
  expect(new Set(senders.filter((sender) => !isClient(sender)))).toEqual(new Set([1, 2]));
  expect(visited.at(-1)).toBeGreaterThan(visited.length);

  await press(workbench.previousEvent);
  expect(app().cursor.step).toBe(visited.at(-2));
});

it('lists the checks in a scene whose actions wait for events', async () => {
  await openSceneAt('connected-majority');
  seekToFirstEvent('VoteDecided');
  render(<Inspector />);
  expect(checks().map((line) => line.dataset['rule'])).toEqual(['newerTermRule', 'voteRule']);
});

it('follows the cursor although an event is selected', () => {
  const step = showFirstVote();
  select({ kind: 'event', step, i: 0 });
  seekStep(step - 1);
  expect(document.querySelector('.event-number')).toHaveTextContent(workbench.event(step - 1));
});

it('decides otherwise in a what-if, and marks that decision', async () => {
  showFirstVote();
  await userEvent.click(within(checks()[1] as HTMLElement).getByRole('button', { name: workbench.flip }));
  expect(app().branches).toHaveLength(2);
  expect(checks()[1]).toHaveTextContent(inOrder(getOutcomeLabel('voteRule', 'no'), en.workbench.againstRaft));
});

it.each([
  ['a broken rule', {}],
  ['a custom rule', { broken: [], rules: { commit: 'copies > servers / 2' } }],
])('marks the wrong commit of %s', async (_, changes) => {
  await showOverwrite(changes);
  seekStep(91);
  expect(document.querySelector('.handler-wrong')).toHaveAttribute('data-rule', 'commitRule');
});

it('gives a red reason where the broken rule has replaced no check', () => {
  const actions = [
    { at: 200, do: 'submit', client: 'C1', server: 'S1', command: 'set k 1' },
    { at: 400, do: 'submit', client: 'C1', server: 'S1', command: 'get k' },
  ] as const;
  openDefaultRun({ raft: { reads: 'readIndex' }, broken: ['answerBeforeRound'], actions });
  seekToFirstEvent('ReadServed');
  render(<Inspector />);
  expect(document.querySelector('.event-reason[data-against-raft]')).toHaveTextContent(
    en.brokenRules.answerBeforeRound,
  );
});

it('neither marks the check nor names the broken rule in a lab', async () => {
  await showOverwrite({ secret: true });
  seekStep(91);
  expect(document.querySelector('.handler-wrong[data-rule]')).toBeNull();
  expect(document.body).not.toHaveTextContent(
    anyOf(
      ...Object.values(en.departures.behaviours),
      en.story.deviations.oldTerm,
      en.story.deviations.fewCopies,
      en.story.deviations.commits,
      en.story.deviations.keeps,
      en.story.deviations.winsWithCount,
    ),
  );
  expect(document.body).not.toHaveTextContent(en.brokenRules.commitOldTerm);
});

it('shows what a feature puts beside a decision', () => {
  addFeature({ slots: { decision: ({ rule }) => <i>rule {rule}</i> } });
  showFirstVote();
  expect(checks()[1]).toHaveTextContent('rule vote');
});

it('hides idle heartbeats, but not those by which followers learn of the leader', () => {
  openDefaultRun({}, 1000);
  const all = listMessageTransits(timeline(), 0, timeline().steps);
  const heartbeats = (transits: typeof all) =>
    transits.filter(({ envelope }) => envelope.message.type === 'AppendEntriesRequest').length;
  expect(heartbeats(all)).toBeGreaterThan(20);
  expect(heartbeats(withoutIdleMessages(all, timeline().index, -1))).toBe(4);
});

it('lists the values that a replaced rule was given, without Raft’s comparisons or reasons', () => {
  openDefaultRun({ broken: ['longerLogWins'], rules: { stepDown: 'term != currentTerm' } });
  seekToFirstEvent('VoteDecided');
  render(<Inspector />);
  expect(checks()[0]).toHaveTextContent(workbench.bareOutcome(en.ruleTitle('newerTermRule'), true));
  expect(checks()[1]).toHaveTextContent('lastLogTerm 0, myLastLogTerm 0');
});
