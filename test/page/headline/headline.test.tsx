import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { formatWholeMs } from '#base/time.ts';
import { InvariantStatus } from '#page/headline/safety-rules.tsx';
import LivePicture from '#page/shell/live-picture.tsx';
import { AppShell } from '#page/shell/shell.tsx';
import { appStore } from '#page/store/store.ts';
import { interpreterPort } from '#scenario/code.ts';
import type { Scenario } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { RAFT_CODE } from '../../languages/code/programs.ts';
import { TOO_MANY_ORDERS } from '../../scenario/too-many-orders.ts';
import { readLink } from '../../story/link-runs.ts';
import { ANY, consecutive, exactly, patternOf, startingWith } from '../../text-patterns.ts';
import { app, openDefaultRun, openRun, openSceneAt, seekStep, seekToMs, timeline } from '../page.tsx';

beforeEach(() => openDefaultRun());

it('describes the current event in one sentence', () => {
  render(<LivePicture />);
  act(() => app().jump(['roleChanged'], 1));
  expect(screen.getByRole('status')).toHaveTextContent(patternOf(en.story.elections.starts, { term: 1 }));
  expect(screen.getByText(en.narration.holds(19))).toBeInTheDocument();
});

it('shows the leader during fast playback, when rows pass too fast to read', () => {
  render(<LivePicture />);
  seekToMs(300);
  act(() => app().setSpeed(1));
  act(() => app().play());
  expect(screen.getByRole('heading', { name: en.narration.situation.idle('S1', 1) })).toBeInTheDocument();
});

it('does not call every server a follower where a run starts with a leader', () => {
  openDefaultRun(twoLeaders);
  render(<LivePicture />);
  expect(
    screen.getByRole('heading', {
      name: startingWith(consecutive(en.narration.startExplicit, en.narration.leads('S1', 2))),
    }),
  ).toBeInTheDocument();
});

it('announces upcoming recorded actions until they have happened', () => {
  openDefaultRun({
    actions: [
      { at: 200, do: 'crash', server: 'S1' },
      { at: 300, do: 'restart', server: 'S1' },
    ],
  });
  render(<LivePicture />);
  expect(screen.getByText(patternOf(en.narration.ahead(2)), { selector: '.headline *' })).toBeInTheDocument();
  seekToMs(250);
  expect(screen.getByText(/1 recorded action follows\.$/, { selector: '.headline *' })).toBeInTheDocument();
  seekToMs(350);
  expect(screen.queryByText(patternOf(en.narration.ahead(ANY)))).toBeNull();
});

it('shows a notice until it is closed', async () => {
  render(<AppShell />);
  act(() => app().setNotice({ kind: 'problem', text: 'The link is damaged.' }));
  expect(screen.getByRole('alert')).toHaveTextContent('The link is damaged.');
  await userEvent.click(screen.getByRole('button', { name: en.shell.dismiss }));
  expect(screen.queryByRole('alert')).not.toBeInTheDocument();
});

it('drops a notice when the user goes to another page', () => {
  app().setNotice({ kind: 'info', text: 'Link copied.' });
  appStore.setState({ route: { place: 'learn', part: '' } });
  expect(app().notice).toBeNull();
});

it('explains why a run that has become too large stops', () => {
  const scenario: Scenario = { raftlight: 1, servers: 9, raft: { heartbeatMs: 0.001 }, network: { latencyMs: 5000 } };
  app().openScenario(scenario, { kind: 'custom' });
  render(<LivePicture />);
  seekStep(4_000);
  expect(screen.getByRole('status')).toHaveTextContent(startingWith(en.narration.full));
  act(() => app().stepForward());
  expect(screen.getByRole('status')).toHaveTextContent(startingWith(en.narration.full));
});

/** Two servers both lead term 2, because votes were forgotten. */
const twoLeaders: Scenario = {
  raftlight: 1,
  servers: [
    { id: 'S1', state: { currentTerm: 2, votedFor: 'S1', role: 'leader', votes: ['S1', 'S2'] } },
    { id: 'S2', state: { currentTerm: 2, votedFor: 'S1' } },
    { id: 'S3', state: { currentTerm: 2, votedFor: 'S3', role: 'candidate', votes: ['S3'] } },
  ],
  broken: ['voteTwice'],
  messages: [{ type: 'RequestVoteResponse', from: 'S2', to: 'S3', term: 2, voteGranted: true }],
};

it('shows an alert for a violated safety rule, and links to it', async () => {
  app().openScenario(twoLeaders, { kind: 'custom' });
  render(<LivePicture />);
  act(() => app().jump(['violation'], 1));
  const { step } = app().cursor;
  seekStep(step + 5);
  const alert = screen.getByRole('alert');
  expect(document.querySelector('.headline-main')).toHaveTextContent(
    exactly(patternOf(en.findings.electionSafety, { first: /S\d+/, second: /S\d+/, term: /\d+/ })),
  );
  expect(alert).toHaveTextContent(
    en.narration.brokenAt(en.invariants.electionSafety.title, formatWholeMs(timeline().index.atUs(step))),
  );
  await userEvent.click(screen.getByRole('button', { name: en.narration.goThere }));
  expect(app().cursor.step).toBe(step);
  expect(app().selection).toMatchObject({ kind: 'event', step });
  expect(app().selection).not.toMatchObject({ i: 0 });
  seekStep(step - 1);
  expect(screen.queryByRole('alert')).not.toBeInTheDocument();
});

it('tells a later event after the violation, not before it', () => {
  app().openScenario(twoLeaders, { kind: 'custom' });
  render(<LivePicture />);
  act(() => app().jump(['violation'], 1));
  const rule = en.narration.brokenAt(en.invariants.electionSafety.title, formatWholeMs(app().cursor.atUs));
  act(() => app().applyActions({ do: 'crash', server: 2 }));
  expect(document.querySelector('.headline-above')).toBeNull();
  expect(document.querySelector('.headline-below')).toHaveTextContent(`${rule} S2 crashes.`);
});

it('says why fewer safety rules count under edited code', async () => {
  render(<InvariantStatus />);
  expect(screen.queryByText(en.narration.fewerRules)).toBeNull();

  await interpreterPort.load();
  openDefaultRun({ code: RAFT_CODE });
  expect(screen.getByRole('button', { name: en.narration.holds(8) })).toBeInTheDocument();
  expect(screen.getByText(en.narration.fewerRules)).toBeInTheDocument();
});

it('reports a command that ran twice, and counts Exactly Once only with sessions', () => {
  openRun(readLink('servers=3&clientRetries=3&do=add-x-1@400ms,crash-leader@430ms'));
  render(<InvariantStatus />);
  expect(screen.queryByText(en.invariants.exactlyOnce.title)).toBeNull();
  seekToMs(1500);
  expect(screen.getByRole('button', { name: en.narration.repeatedCommands(1) })).toBeInTheDocument();
  expect(screen.getByText(en.allowances.noSessions, { exact: false })).toBeInTheDocument();

  openRun(readLink('preset=dissertation'));
  expect(screen.getByRole('button', { name: en.narration.holds(20) })).toBeInTheDocument();
});

it('does not follow a commit with an entry that its leader cannot know about', () => {
  openRun(readLink('servers=4&seed=817&membership=joint&do=set-x-1@400ms,remove-server-S4@500ms'));
  render(<LivePicture />);
  seekToMs(541);
  expect(document.querySelector('.headline-main')).toHaveTextContent(patternOf(en.story.logs.commits));
  expect(document.querySelector('.headline')).not.toHaveTextContent('does not know that yet');
});

it('does not say that all is well after a stale read that the settings allow', async () => {
  await openSceneAt('fast-clocks', 'off', 300);
  render(<InvariantStatus />);
  expect(screen.getByRole('button', { name: en.narration.holds(19) })).toBeInTheDocument();
  seekToMs(400);
  expect(timeline().violations).toEqual([]);
  expect(screen.getByRole('button', { name: en.narration.staleReads(1) })).toBeInTheDocument();
  expect(screen.getByText(en.narration.staleAllowed, { exact: false })).toBeInTheDocument();
});

it('does not say that all is well after an answer that could not be fully checked', () => {
  act(() => app().openScenario(TOO_MANY_ORDERS, { kind: 'custom' }));
  render(<InvariantStatus />);
  seekToMs(1600);
  expect(screen.getByRole('button', { name: en.narration.holds(19) })).toBeInTheDocument();
  seekToMs(2000);
  expect(screen.getByRole('button', { name: en.narration.unchecked(1) })).toBeInTheDocument();
  expect(screen.getByText(en.narration.uncheckedWhy, { exact: false })).toBeInTheDocument();
});
