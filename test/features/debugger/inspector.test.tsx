import { render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import Inspector from '#features/debugger/inspector/inspector.tsx';
import { describeMenuTarget } from '#page/menus/target-name.ts';
import { createCommandContext } from '#page/store/command.ts';
import { getElectionTimerRemainingUs } from '#picture/cluster/hosts.ts';
import { fillTemplate } from '#texts/template.ts';
import { en } from '../../english.ts';
import { app, applyActions, openDefaultRun, seekToFirstEvent, seekToMs, select, world } from '../../page/page.tsx';
import { ANY, anyOf, consecutive, exactly, inOrder, patternOf } from '../../text-patterns.ts';

beforeEach(() => openDefaultRun());

const value = (region: HTMLElement, name: string): string => {
  const term = within(region).getAllByText(name)[0];
  return term?.nextElementSibling?.textContent ?? '';
};

it('says each thing about the current event once', () => {
  const { container } = render(<Inspector />);
  seekToFirstEvent('VoteDecided');
  expect(screen.getByText(exactly(en.workbench.receives(ANY, 'RequestVote', 'S1')))).toBeInTheDocument();
  for (const thing of [/→ S1/g, /§5\.4\.1/g, /currentTerm 0 → 1/g])
    expect(container.textContent.match(thing)).toHaveLength(1);
});

it('makes the current event the subject of the story', async () => {
  render(<Inspector />);
  seekToFirstEvent('VoteDecided');
  await userEvent.click(screen.getByRole('button', { name: en.menus.ledTo }));
  expect(app()).toMatchObject({ storySubject: { step: app().cursor.step }, panes: { isDebuggerOpen: true } });
});

it('shows a server’s persistent and volatile state separately, and a leader’s view of its followers', () => {
  render(<Inspector />);
  seekToMs(300);
  select({ kind: 'server', id: 1 });
  const disk = screen.getByRole('region', { name: en.inspector.disk });
  expect(value(disk, 'currentTerm')).toBe('1');
  expect(value(disk, 'votedFor')).toBe('S1');
  const memory = screen.getByRole('region', { name: en.inspector.memory });
  expect(value(memory, 'role')).toBe(en.common.roles.leader);
  const others = screen.getByRole('region', { name: en.inspector.followers });
  expect(within(others).getByRole('row', { name: 'matchIndex 0 0 0 0' })).toBeInTheDocument();
  expect(within(others).getByRole('row', { name: 'nextIndex 1 1 1 1' })).toBeInTheDocument();
});

it('shows every field of a message', () => {
  render(<Inspector />);
  seekToFirstEvent('VoteDecided');
  select({ kind: 'message', ref: { from: 2, to: 1, ordinal: 1, copy: 0 } });
  seekToFirstEvent('RoleChanged');
  select({ kind: 'message', ref: { from: 1, to: 2, ordinal: 1, copy: 0 } });
  const fields = screen.getByRole('region', { name: 'RequestVoteRequest' });
  expect(value(fields, 'candidateId')).toBe('S1');
  expect(value(fields, 'lastLogIndex')).toBe('0');
  expect(value(fields, 'lastLogTerm')).toBe('0');
});

it('shows that a message waits until its sender has finished processing', () => {
  openDefaultRun({ raft: { commandWorkMs: 50 } });
  render(<Inspector />);
  seekToMs(300);
  applyActions({ do: 'tell', address: 101, order: { operation: { kind: 'set', key: 'x', value: 3 }, server: 1 } });
  seekToMs(360);
  select({ kind: 'message', ref: { from: 1, to: 101, ordinal: 1, copy: 0 } });
  expect(value(screen.getByRole('region', { name: en.inspector.progress }), en.inspector.fate)).toBe(
    en.inspector.fates.working,
  );
});

it('shows who has an entry, and how a client’s request ended', () => {
  render(<Inspector />);
  seekToMs(300);
  const order = { operation: { kind: 'set', key: 'x', value: 3 }, server: 1 } as const;
  applyActions({ do: 'tell', address: 101, order });
  seekToMs(500);
  select({ kind: 'entry', index: 1, term: 1 });
  expect(screen.getByText(patternOf(en.inspector.committed))).toBeInTheDocument();
  expect(screen.getByText(en.inspector.storedBy(5, 5))).toBeInTheDocument();
  select({ kind: 'client', id: 101 });
  const finished = screen.getByRole('region', { name: en.inspector.finished });
  expect(finished).toHaveTextContent(consecutive(/x=3\s*History\s*ok/, en.inspector.at(1, 1)));
});

it('shows both directions of a link', () => {
  render(<Inspector />);
  applyActions({ do: 'cut', from: 1, to: 2 });
  select({ kind: 'link', from: 1, to: 2 });
  expect(screen.getByRole('region', { name: 'S1 → S2' })).toHaveTextContent(en.inspector.cut);
  expect(screen.getByRole('region', { name: 'S2 → S1' })).toHaveTextContent(en.inspector.open);
});

it('shows a leadership transfer only while it is in progress', () => {
  openDefaultRun({ raft: { leadershipTransfer: true } });
  render(<Inspector />);
  seekToMs(300);
  select({ kind: 'server', id: 1 });
  expect(screen.queryByRole('region', { name: en.inspector.transfer })).toBeNull();
  applyActions({ do: 'tell', address: 1, order: { type: 'TransferLeadership', to: 3 } });
  select({ kind: 'server', id: 1 });
  const region = screen.getByRole('region', { name: en.inspector.transfer });
  expect(value(region, 'to')).toBe('S3');
  expect(value(region, en.inspector.transferTarget)).toBe(en.inspector.transferReady);
});

it('shows a leader’s lease, its rounds, and the pending reads', () => {
  const raft = { reads: 'lease', stickiness: true } as const;
  render(<Inspector />);
  openDefaultRun({ raft });
  seekToMs(300);
  select({ kind: 'server', id: 1 });
  const region = () => screen.getByRole('region', { name: en.inspector.reads });
  expect(value(region(), en.inspector.lease)).toMatch(
    exactly(patternOf(en.inspector.leaseLeft(ANY), { any: /[\d.]+/ })),
  );
  expect(value(region(), 'round')).toMatch(/confirmed$/);
  applyActions({ do: 'partition', groups: [[1], [2, 3, 4, 5]] });
  seekToMs(600);
  const order = { operation: { kind: 'get', key: 'x' }, server: 1 } as const;
  applyActions({ do: 'tell', address: CLIENT_ADDRESS_BASE + 1, order });
  seekToMs(700);
  expect(value(region(), en.inspector.lease)).toBe(en.inspector.leaseOver);
  expect(region()).toHaveTextContent(
    inOrder(/C1 #\d+\)/, anyOf(en.inspector.readWaits.round(ANY), en.inspector.readWaits.commit)),
  );
  select({ kind: 'server', id: 2 });
  expect(screen.queryByRole('region', { name: en.inspector.reads })).not.toBeInTheDocument();
});

it('shows a clock only if it is skewed', () => {
  render(<Inspector />);
  select({ kind: 'server', id: 2 });
  expect(screen.queryByText(en.inspector.clock)).toBeNull();
  applyActions({ do: 'setClock', server: 2, ratePpm: 900_000 });
  select({ kind: 'server', id: 2 });
  expect(screen.getByText(en.inspector.clock).nextElementSibling).toHaveTextContent(
    exactly(en.inspector.clockReads(fillTemplate(en.clocks.slow, { percent: 10 }), ANY)),
  );
});

it('gives only a leader a heartbeat timer', () => {
  const { container } = render(<Inspector />);
  seekToFirstEvent('VoteDecided');
  select({ kind: 'server', id: 1 });
  expect(container).toHaveTextContent(en.inspector.retryTimer);
  expect(container).not.toHaveTextContent(en.inspector.heartbeatTimer);
  seekToMs(300);
  expect(container).toHaveTextContent(en.inspector.heartbeatTimer);
});

it('names the message in the menu of its arrival', () => {
  seekToFirstEvent('VoteDecided');
  const title = describeMenuTarget(
    { kind: 'event', step: app().cursor.step, i: 0 },
    createCommandContext(world(), app()),
  );
  expect(title).toMatch(exactly(en.workbench.receives(ANY, 'RequestVote', 'S1')));
});

it('says that a server with PreVote asks for pre-votes when its timer runs out', () => {
  openDefaultRun({ raft: { preVote: true } });
  seekToFirstEvent('RoleChanged');
  const { container } = render(<Inspector />);
  expect(container).not.toHaveTextContent(/starts? an election/i);
  expect(container).toHaveTextContent(/asks for pre-votes.*Ask for pre-votes/);
});

it.each(['running', 'frozen'])('reads the election timer of a %s server as the picture does', (status) => {
  seekToMs(300);
  if (status === 'frozen') applyActions({ do: 'pause', server: 3 });
  seekToMs(333);
  select({ kind: 'server', id: 3 });
  const { container } = render(<Inspector />);

  const remainingMs = Math.ceil(getElectionTimerRemainingUs(world(), 2, 333_000) / 1000);
  expect(value(container, en.inspector.electionTimer)).toBe(en.inspector.left(String(remainingMs)));
});
