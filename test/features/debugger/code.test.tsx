import { act, fireEvent, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it, vi } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import BreakpointsPane from '#features/debugger/breakpoints/breakpoints-pane.tsx';
import CodePane from '#features/debugger/code/code-pane.tsx';
import { toggleLineBreakpoint } from '#features/debugger/code/line-breakpoints.ts';
import MistakeDiff from '#features/debugger/code/mistake-diff.tsx';
import { openMistake } from '#features/debugger/code/open-mistake.ts';
import EventCard from '#features/debugger/event/event-card.tsx';
import { openExercise } from '#features/rules/state/editor.ts';
import { BUG_PATCHES } from '#languages/code/model/source/bugs.ts';
import { READ_BUG_PATCHES } from '#languages/code/model/source/reads.ts';
import { compileIfValid } from '#languages/script/model/transcription/transcribe.ts';
import { listEventCommands } from '#page/commands/event-commands.ts';
import { runToBreakpointHit } from '#page/commands/stepping.ts';
import { showRuleInCode, toggleDebugger } from '#page/layout/panes.ts';
import { isAwaitingAnswer } from '#page/scene/quiz.ts';
import { restoreTab, serializeTab } from '#page/sharing/history-entry.ts';
import { createCommandContext } from '#page/store/command.ts';
import { lineBreakpointsPort } from '#page/store/ports.ts';
import { followServers, jumpToStep } from '#page/store/view/view-actions.ts';
import { DEMONSTRATIONS } from '#scenario/library/demonstrations.ts';
import type { Scenario } from '#scenario/types.ts';
import { en } from '../../english.ts';
import {
  app,
  factTypesAt,
  factTypesAtCursor,
  getFirstPaletteResult,
  goToNextStop,
  openDefaultRun,
  openSceneAt,
  playUntilPaused,
  seekStep,
  seekToFirstEvent,
  timeline,
  world,
} from '../../page/page.tsx';

beforeEach(async () => {
  await lineBreakpointsPort.load();
});

const { listing } = en;
const find = (selector: string) => document.querySelector<HTMLElement>(selector);
const row = (id: string) => find(`[data-row="${id}"]`) as HTMLElement;
const called = (id: string) => find(`.code-path [data-row$="/${id}"]`) as HTMLElement;
const clickPart = (line: HTMLElement, part: string) => userEvent.click(line.querySelector(part) as HTMLElement);
const compile = (script: string) => runToCompletion(compileIfValid(script))?.scenario as Scenario;

function showScript(...lines: string[]) {
  act(() => app().openScenario(compile(['servers: A B C', ...lines].join('\n')), { kind: 'custom' }));
  seekStep(0);
  render(<CodePane />);
}

async function runTo(id: string) {
  await clickPart(row(id), '.code-margin');
  await userEvent.click(screen.getByText(listing.nextHit));
  await expect.poll(() => app().progress).toBeNull();
}

it('shows the start of a run although one of its trace events is selected', () => {
  openDefaultRun();
  act(() => app().select({ kind: 'event', step: 0, i: 0 }));
  render(<CodePane />);
  expect(screen.getByText(en.inspector.startHint)).toBeInTheDocument();
});

it('says how many events a search could not check, and why', async () => {
  showScript('A wins', 'A commits p=1', 'A removes C');
  await runTo('append.delete');
  expect(app().notice?.text).toMatch(/but \d+ events? could not be checked\. .*membership/);
});

it('has no comment that a diff makes untrue', () => {
  showScript('break: resetTimerOnAnyVoteRequest', 'A wins');
  expect(row('vote.earlyTimer')).toBeInTheDocument();
  expect(row('vote.refuse')).not.toHaveTextContent('timer');
  expect(row('vote.timer')).not.toHaveTextContent('only');
});

it('stops where a follower deletes entries, and shows the values that led there', async () => {
  showScript('A wins', 'A appends p=1', 'B wins', 'B appends q=2', 'B replicates to A');
  await runTo('append.delete');

  expect(factTypesAtCursor()).toContain('LogTruncated');
  expect(row('append.conflict')).toHaveTextContent('1 != 2 yes');
  expect(row('append.delete')).toHaveTextContent('− [p=1]');
  expect(row('append.delete')).toHaveAttribute('data-mark', 'decisive');
  expect(row('append.accept')).toHaveTextContent(`(2, true, 1) ${listing.sentTo('B')}`);
  expect(row('append.reject')).not.toHaveAttribute('data-mark');
});

it('shows that a leader which refuses a vote starts its timer by stepping down', async () => {
  showScript('A wins', 'A appends p=1', 'B wins');
  await runTo('mayVote.behind');

  expect(called('stepDown.timer')).toHaveAttribute('data-mark');
  expect(row('vote.timer')).not.toHaveAttribute('data-mark');
  expect(find('.event-consequences')).toHaveTextContent(/vote refused to B.*resets election timer/);
});

it('folds the lines that an event has skipped, unless one has a breakpoint', async () => {
  showScript('A wins', 'A appends p=1', 'B wins');
  await runTo('mayVote.behind');
  expect(row('vote.timer')).not.toBeVisible();

  act(() => toggleLineBreakpoint('vote.timer'));
  expect(row('vote.timer')).toBeVisible();
  act(() => toggleLineBreakpoint('vote.timer'));
  await userEvent.click(screen.getByText(listing.skippedLines(4)));
  expect(row('vote.timer')).toBeVisible();
});

it('shows each round of a loop, and that the messages wait for a slow disk', async () => {
  openDefaultRun({ disks: { writeMs: [5, 5] } });
  seekToFirstEvent('TermChanged');
  render(<CodePane />);
  const first = called('request.send').textContent;
  expect(first).toContain(listing.waitsForDisk);

  await userEvent.click(screen.getByText(listing.round(1, 4)));
  expect(called('request.send').textContent).not.toBe(first);
});

it('says that a vote request does not wait for the write of the candidate’s own vote', () => {
  openDefaultRun({ disks: { writeMs: [5, 5] }, raft: { overlapVoteWrite: true } });
  seekToFirstEvent('TermChanged');
  render(<CodePane />);
  expect(document.body).toHaveTextContent(listing.leavesEarly.afterEarlierWrites);
});

it('a card cites the paper, and overrides the decision at its line', async () => {
  openDefaultRun();
  render(<CodePane />);
  await runTo('count.win');
  await clickPart(called('count.majority'), '.code-text');
  expect(find('.code-card')).toHaveTextContent('§5.2');

  await userEvent.click(screen.getByText(en.workbench.flip));
  expect(called('count.majority')).toHaveTextContent(listing.overridden);
  expect(called('count.win')).not.toHaveAttribute('data-mark');
});

it('a breakpoint is for the followed servers, and survives a reload', async () => {
  openDefaultRun();
  act(() => followServers([4]));
  act(() => toggleLineBreakpoint('append.timer'));

  const stored = JSON.stringify(serializeTab(app()));
  expect(stored).toContain('{"line":{"id":"append.timer","servers":[4]},"isOn":true,"fromHit":1}');
  await act(() => restoreTab(JSON.parse(stored) as never));

  act(() => app().play());
  playUntilPaused();
  expect(app().notice?.text).toContain(listing.ranOn('S4'));
});

it('a card narrows a breakpoint to the servers that are followed later', async () => {
  openDefaultRun();
  render(<CodePane />);
  await clickPart(row('vote.record'), '.code-margin');
  act(() => followServers([3]));

  await clickPart(row('vote.record'), '.code-text');
  await userEvent.click(screen.getByText(listing.stopHereOn('S3')));
  expect(app().breakpoints.map(({ trigger }) => trigger.stored.line?.servers)).toEqual([[3]]);
});

it('a search for a hit lets the run grow only up to that hit, and lists it', async () => {
  openDefaultRun();
  act(() => toggleLineBreakpoint('tick.heartbeats'));
  seekStep(timeline().steps);
  const end = timeline().steps;
  render(<BreakpointsPane />);

  act(() => runToBreakpointHit(1));
  await expect.poll(() => app().cursor.step).toBeGreaterThan(end);
  expect(timeline().steps).toBe(app().cursor.step);
  expect(await screen.findByText(`#${app().cursor.step}`)).toBeInTheDocument();
});

it.each([false, true])(
  'a breakpoint from another run interrupts a scene if the debugger is open: %s',
  async (isOpen) => {
    openDefaultRun();
    act(() => toggleLineBreakpoint('timer'));
    await openSceneAt('two-leaders');
    if (isOpen) act(() => toggleDebugger());

    act(() => app().play());
    playUntilPaused();
    expect(app().notice !== null).toBe(isOpen);
  },
);

it('an event without a path shows its checks, and a breakpoint says that it could not judge it', () => {
  showScript(
    'with: snapshotChunk=1',
    'A wins',
    'A commits p=1 with B',
    'A commits q=1 with B',
    'A takes a snapshot',
    'A sends its snapshot to C',
  );
  seekToFirstEvent('SnapshotInstalled');
  expect(screen.getByText(listing.noPath.noHandler)).toBeInTheDocument();
  expect(find('.handler [data-rule="oldSnapshotRule"]')).not.toBeNull();

  act(() => toggleLineBreakpoint('timer'));
  render(<BreakpointsPane />);
  expect(screen.getByRole('note')).toHaveTextContent(/^Could not check \d+ events/);
});

it('“Stop at events like this” keeps the outcome of a vote', () => {
  showScript('A wins', 'A appends p=1', 'B wins');
  timeline().extendTo({ steps: 40 });
  const events = Array.from({ length: 40 }, (_, step) => timeline().eventsOf(step)).flat();
  const { step = 0, i = 0 } = events.find(({ fact }) => fact.type === 'VoteDecided' && !fact.granted) ?? {};
  expect(factTypesAt(step)).toContain('VoteDecided');

  const commands = listEventCommands(step, i, createCommandContext(world(), app()));
  act(() => commands.find(({ id }) => id === 'stopAtSuch')?.run());
  expect(app().breakpoints[0]?.trigger.stored.source).toMatch(/ && event.granted != true$/);
});

it.each([
  ['follower deletes entries', 'append.delete'],
  ['vote refused because of the log', 'mayVote.behind'],
  ['lastNew =', 'append.lastNew'],
])('finds “%s”, and opens that line’s card', async (query, id) => {
  openDefaultRun();
  render(<CodePane />);
  await userEvent.click(screen.getByLabelText(listing.search));
  await userEvent.paste(query);
  expect(find('.code-results > .code-line')).toHaveAttribute('data-row', id);

  await clickPart(row(id), '.code-text');
  expect(row(id).nextElementSibling).toHaveClass('code-card');
});

it.each(['pseudocode', 'figure 2', 'persist'])('the palette leads from “%s” to the code', async (query) => {
  openDefaultRun();
  expect(await getFirstPaletteResult(query)).toContain(en.menus.code);
});

it('a link to a rule opens its line, or the sentence of an extension', () => {
  openDefaultRun();
  render(<CodePane />);
  act(() => showRuleInCode('commitRule'));
  expect(row('commit.checkTerm').nextElementSibling).toHaveClass('code-card');

  act(() => showRuleInCode('leaseRule'));
  expect(find('details[open] [aria-current]')).toHaveTextContent(en.summary.clauses.readLease);
});

it('marks the lines of a switch as its own, and a custom rule as wrong', () => {
  openDefaultRun({ raft: { preVote: true }, rules: { win: 'votes >= 2' } });
  render(<CodePane />);
  expect(row('poll')).toHaveAttribute('data-change', 'switch');
  expect(within(row('poll')).getByText(listing.switches.preVote)).toBeInTheDocument();
  expect(row('-count.majority')).toHaveAttribute('data-change', 'removed');
  expect(find('[data-change="wrong"]')).toHaveTextContent('if votes >= 2:');
});

it('calls the servers by their names in the values of a custom rule', () => {
  showScript('rule vote: votedFor == none', 'B wins');
  seekToFirstEvent('VoteDecided');
  expect(document.body).toHaveTextContent('candidateId B, lastLogIndex 0');
});

const CONCEALING = {
  secret: () => {
    openDefaultRun({ broken: ['voteTwice', 'refusalKeepsTimer'], secret: true });
    seekToFirstEvent('VoteDecided');
  },
  exercise: () => act(() => openExercise('vote')),
  question: async () => {
    await openSceneAt('old-term-trap', 'off');
    while (!isAwaitingAnswer(app())) goToNextStop();
  },
};

it.each(['secret', 'exercise', 'question'] as const)('gives nothing away: %s', async (reason) => {
  await CONCEALING[reason]();
  act(() => toggleLineBreakpoint('mayVote.checkVote'));
  render(<CodePane />);
  render(<BreakpointsPane />);

  expect(find('[data-change], [data-mark], .code-bug, .code-margin, .row-buttons li')).toBeNull();
  expect(find('.query')).not.toHaveTextContent('role != follower');
  expect(screen.getAllByText(listing.concealed[reason])).toHaveLength(2);
});

// One pane shows them in turn, because mounting its hundreds of rows costs more than a demonstration.
it('each demonstration leads to an event that shows its mistake', () => {
  openDefaultRun();
  render(<CodePane />);
  render(<EventCard />);

  for (const demonstration of DEMONSTRATIONS) {
    const { rule, script } = demonstration;
    const scenario = script === null ? demonstration.scenario : compile(script);
    act(() => openMistake(scenario));
    const diff = render(<MistakeDiff rule={rule} scenario={scenario} />);

    const hasDiff = rule in BUG_PATCHES || rule in READ_BUG_PATCHES;
    const changedLine = find('.code-path :is([data-mark][data-change="wrong"], [data-change="removed"])');
    expect.soft(find('.code-diff [data-change]') !== null, rule).toBe(hasDiff);
    expect.soft(changedLine !== null, rule).toBe(hasDiff);
    expect.soft(find('.event-reason[data-against-raft]')?.textContent, rule).toContain('Raft');
    diff.unmount();
  }
});

it('starts at the path, and leads by keyboard to the line that sent a message and back', async () => {
  showScript('A wins with C');
  seekToFirstEvent('VoteDecided');
  const { step } = app().cursor;

  act(() => screen.getByText(listing.editing.edit).focus());
  await userEvent.tab();
  expect(row('vote').querySelector('.code-text')).toHaveFocus();
  await userEvent.keyboard('{F9}');
  expect(screen.getByText(listing.breakpointSet)).toBeInTheDocument();

  await userEvent.keyboard('{Tab}{Enter}');
  expect(find('[data-key]')).toHaveTextContent(/send\(peer, RequestVote.*to C/);
  await userEvent.keyboard('{Tab}{Enter}');
  expect(app().cursor.step).toBe(step);
});

it('says that a message is lost, and stays at its line', async () => {
  openDefaultRun({ network: { lossPercent: 100 } });
  seekToFirstEvent('RoleChanged');
  const { step } = app().cursor;
  render(<CodePane />);

  await userEvent.click(screen.getByText(/^to S\d →$/));
  expect(app().notice?.action?.label).toBe(listing.jumps.toLoss);
  expect(app().cursor.step).toBe(step);
});

it('marks the assignment that a jump from a value is about', () => {
  showScript('A wins');
  seekToFirstEvent('VoteDecided');
  act(() => jumpToStep(app().cursor.step, { variable: 'currentTerm' }));
  expect(find('[data-key]')).toHaveTextContent('currentTerm = term');
});

it('copies selected rows as indented code, without values and open calls', () => {
  showScript('A wins');
  seekToFirstEvent('VoteDecided');
  getSelection()?.setBaseAndExtent(row('vote.persist'), 0, row('vote.timer'), 1);

  const setData = vi.fn();
  fireEvent.copy(row('vote.timer'), { clipboardData: { setData } });
  expect(setData.mock.lastCall?.[1]).toMatch(/^ {2}persist\(\)\n {2}resetElectionTimer\(\) {2}# .*\n$/);
});

it('offers the switch that a search names', async () => {
  openDefaultRun();
  render(<CodePane />);
  await userEvent.type(screen.getByRole('searchbox'), 'check quorum');
  await userEvent.click(screen.getByText(listing.turnOn(listing.switches.checkQuorum)));
  expect(timeline().spec.raft.checkQuorum).toBe(true);
});

it('offers a line for a breakpoint that is typed in words', async () => {
  openDefaultRun();
  render(<BreakpointsPane />);
  await userEvent.type(screen.getByRole('textbox'), 'back up');
  await userEvent.click(screen.getByText(/# back up/));
  expect(app().breakpoints[0]?.trigger.stored.line?.id).toBe('ack.back');
});

it('shows the line that answered a read, at the server’s event and when the reply arrives', () => {
  showScript('with: reads=local', 'A wins', 'A commits x=1', 'A commits x=2 with B', 'C reads x');
  seekToFirstEvent('ReadServed');
  const { step } = app().cursor;
  expect(called('answer.respond')).toHaveTextContent(/stateMachine\.read\(read\.command\)\).*1/);
  expect(find('.handler [data-rule="monotonicReadRule"]')).toBeNull();

  seekStep(step + 1);
  expect(factTypesAtCursor()).toContain('OperationFinished');
  expect(screen.getByText(listing.repliedIn('C', step))).toBeInTheDocument();
  expect(called('answer.respond')).toHaveAttribute('data-key');
});
