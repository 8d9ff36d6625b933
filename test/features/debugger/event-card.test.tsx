import { act, render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import ArrivalCard from '#features/debugger/event/arrival-card.tsx';
import EventCard from '#features/debugger/event/event-card.tsx';
import { compileIfValid } from '#languages/script/model/transcription/transcribe.ts';
import { isAwaitingAnswer } from '#page/scene/quiz.ts';
import type { Scenario } from '#scenario/types.ts';
import { findStoryStep } from '#story/rows.ts';
import { findReceivedAt } from '#timeline/editing/move.ts';
import { en } from '../../english.ts';
import {
  app,
  goToNextStop,
  openDefaultRun,
  openSceneAt,
  seekStep,
  seekToFirstEvent,
  timeline,
} from '../../page/page.tsx';

const find = (selector: string) => document.querySelector(selector);
const listChanges = () => [...document.querySelectorAll('.event-changes > *')].map((each) => each.textContent.trim());

function openScript(lines: readonly string[], changes: Partial<Scenario> = {}): void {
  const scenario = runToCompletion(compileIfValid(lines.join('\n')))?.scenario as Scenario;
  act(() => app().openScenario({ ...scenario, ...changes }, { kind: 'custom' }));
  timeline().extendTo({ steps: 200 });
}

const REPAIR = ['servers: A B C', 'A wins', 'A appends p=1', 'B wins', 'B appends q=2', 'B replicates to A'];
const COMMIT_GOES_BACK = [
  ...['5 servers', 'break: commitGoesBack', 'S1 becomes leader', 'S1 commits x=1', 'S1 commits x=2'],
  ...['S1 sends a heartbeat to S2', 'partition S1 S2 | S3 S4 S5', 'S3 becomes leader', 'the partition heals'],
  'S3 sends a heartbeat to S2',
];

function seekToViolation(): void {
  seekStep(timeline().violations[0]?.step ?? 0);
}

it('gives the reason, the message, the changes with the entries first, and what was sent', () => {
  openScript(REPAIR);
  seekToFirstEvent('LogTruncated');
  render(<EventCard />);

  expect(screen.getByRole('heading')).toHaveTextContent(en.workbench.receives('A', 'AppendEntries', 'B'));
  expect(find('.event-reason > b')).toHaveTextContent('B replaces p=1 with q=2 on A.');
  expect(find('.event-reason > strong')).toHaveTextContent(/^The leader has an entry from term 2 .* term 1\.$/);
  expect(find('.event-message')).toHaveTextContent('term 2prevLogIndex 0prevLogTerm 0entries 2 q=2leaderCommit 0');
  expect(listChanges()[0]).toBe('− log[1] 1 p=1+ log[1] 2 q=2');
  expect(find('.event-consequences')).toHaveTextContent(/success to B.*also resets election timer, writes to disk/);
});

it('says that a crash empties the state machine, and not that it sets a key', () => {
  openScript(['servers: A B C', 'A wins', 'A commits x=1', 'A crashes']);
  seekToFirstEvent('Crashed');
  render(<EventCard />);
  expect(listChanges()).toContain(`${en.card.clears} x`);
});

it('merges the followers that change alike, and claims no write where there is none', () => {
  openScript(REPAIR);
  seekToFirstEvent('RoleChanged');
  render(<EventCard />);
  while (!listChanges().includes('role candidate → leader')) seekStep(app().cursor.step + 1);

  expect(listChanges()).toEqual([
    'role candidate → leader',
    'matchIndex[all] 0',
    'nextIndex[all] 1',
    'leaderId none → A',
  ]);
  expect(find('.event-consequences')).not.toHaveTextContent(en.card.sideEffects.written);
});

it('explains a follower’s new entries by the log matching check, unless its commit is selected', () => {
  openScript(['servers: A B C', 'A wins', 'A commits p=1 with B', 'A replicates to C']);
  const isCatchUp = (step: number) => {
    const types = timeline()
      .eventsOf(step)
      .map(({ fact }) => fact.type);
    return types.includes('EntriesAppended') && types.includes('CommitDecided');
  };
  let step = 1;
  while (step < timeline().steps && !isCatchUp(step)) step++;
  seekStep(step);
  render(<EventCard />);
  expect(find('.event-reason')).toHaveTextContent(/^A copies p=1 to C\. No entry comes before index 1/);
  expect(listChanges()).toContain('sets p=1');

  const i = timeline()
    .eventsOf(step)
    .findIndex(({ fact }) => fact.type === 'CommitDecided');
  act(() => app().select({ kind: 'event', step, i }));
  expect(find('.event-reason')).toHaveTextContent(/^C learns that index 1 is committed\. The leader has committed/);
});

it('says why a candidate’s timer has run out, and gives it no heartbeat timer', () => {
  openDefaultRun();
  seekToFirstEvent('RoleChanged');
  render(<EventCard />);
  expect(find('.event-reason')).toHaveTextContent(/has not heard from a leader in time/);
  expect(find('.event-consequences')).toHaveTextContent(en.card.sideEffects.resendTimer);
  expect(find('.event-consequences')).not.toHaveTextContent(en.card.sideEffects.heartbeatTimer);
});

it('says once what a server has done, also where the reason is borrowed from standard Raft', () => {
  openScript(['3 servers', 'break: voteTwice', 'S1 wins', 'S1 commits x=1']);
  render(<EventCard />);
  for (let step = 1; step <= 40; step++) {
    seekStep(step);
    const sentences =
      find('.event-reason')
        ?.textContent.trim()
        .split(/(?<=\.)\s+/) ?? [];
    expect(sentences).toEqual([...new Set(sentences)]);
  }
  seekStep(0);
  seekToFirstEvent('VoteDecided');
  expect(find('.event-reason > strong')).toHaveTextContent(/^What standard Raft checks here/);
});

it('puts Raft’s value beside one that departs from it, and names the violation', () => {
  openScript(COMMIT_GOES_BACK);
  seekToViolation();
  render(<EventCard />);

  expect(find('.event-change[data-against-raft]')).toHaveTextContent('commitIndex 2 → 1 (Raft: 2)');
  expect(document.body).toHaveTextContent(/Under Raft, the commitIndex on S2 would be 2, not 1/);
  expect(find('.event-card')).toHaveAttribute('data-violation');
});

it('shows what a follower fails to commit as Raft’s values, and not as changes', () => {
  const lines = ['servers: A B C', 'rule followerCommit: 0', 'A wins', 'A commits x=1', 'A sends a heartbeat to B'];
  openScript(lines);
  const missesCommit = (step: number) => findStoryStep(timeline(), step)?.differsFromEngine === true;
  seekStep(Array.from({ length: timeline().steps }, (_, index) => index + 1).find(missesCommit) ?? 0);
  render(<EventCard />);

  expect(listChanges()).toEqual(['commitIndex 0 (Raft: 1)', 'lastApplied 0 (Raft: 1)', 'sets nothing (Raft: x=1)']);
});

it('keeps Raft’s values to itself while the broken rule is a secret', () => {
  openScript(COMMIT_GOES_BACK, { secret: true });
  seekToViolation();
  render(<EventCard />);
  expect(listChanges()).toContain('commitIndex 2 → 1');
  expect(find('.event-raft')).toBeNull();
});

it('shows no reason and no change while a question is open', async () => {
  await openSceneAt('old-term-trap', 'off');
  while (!isAwaitingAnswer(app())) goToNextStop();
  render(<EventCard />);
  expect(screen.getByText(en.workbench.checksHidden)).toBeInTheDocument();
  expect(find('.event-reason, .event-changes, .event-consequences')).toBeNull();
});

it('shows the event in which an earlier message has arrived', () => {
  openDefaultRun();
  seekToFirstEvent('VoteDecided');
  const { step } = app().cursor;
  const { from = 0, to = 0, ordinal = 0 } = findReceivedAt(timeline(), step) ?? {};
  seekStep(step + 5);

  const { rerender } = render(<ArrivalCard {...{ from, to, ordinal }}>in flight</ArrivalCard>);
  expect(find('.event-number')).toHaveTextContent(en.workbench.event(step));
  expect(find('.event-message')).toHaveTextContent('lastLogIndex 0');

  rerender(<ArrivalCard {...{ from, to, ordinal: 999 }}>in flight</ArrivalCard>);
  expect(document.body).toHaveTextContent(/^in flight$/);
});
