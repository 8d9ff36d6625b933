import { describe, expect, test } from 'vitest';
import { canonicalJson } from '#base/canonical.ts';
import { encodeMessage, encodeVolatileState } from '#engine/cluster/encode.ts';
import { configurationOfVoters, type ServerId } from '#raft/configuration.ts';
import { mayBeReplacedByOrder } from '#raft/extensions/transfer.ts';
import type { Leader, Server } from '#raft/server.ts';
import type { RaftConfig } from '#raft/switches.ts';
import {
  append,
  appendFailure,
  appendSuccess,
  baseSettings,
  candidate,
  command,
  deepFreeze,
  follower,
  heartbeat,
  leader,
  receive,
  requestVote,
  type StepResult,
  set,
  stepWith,
  timeoutNow,
} from '../support.ts';
import { type ClusterOptions, ledByS1, manualCluster, type TestCluster } from '../test-cluster.ts';

const MS = 1000;
const transferSettings = { ...baseSettings, leadershipTransfer: true };
const on = { leadershipTransfer: true };

/** S1 leads from 120 ms on, and the others start no election while they hear from it. A message takes 10 ms. */
function ledWithTransfers(options: ClusterOptions = {}): TestCluster {
  return ledByS1({ ...options, raft: { ...on, ...options.raft } });
}

/** A manually stepped cluster in which S1 leads term 1 with its no-op on all servers. */
function manualWithLeader(options: ClusterOptions = {}): TestCluster {
  return manualCluster({ ...options, raft: { ...on, ...options.raft } })
    .elect(1, 2, 3)
    .settle(1, 2, 3);
}

function order(server: Server, to: ServerId, ms = 0, config: RaftConfig = transferSettings): StepResult {
  return stepWith(
    server,
    { type: 'OrderReceived', order: { type: 'TransferLeadership', to }, localUs: ms * MS },
    config,
  );
}

const heartbeatAt = (server: Server, ms: number, config = transferSettings) => heartbeat(server, config, ms);

/** Returns the servers to which a step sent TimeoutNow. */
function timeoutNowTargets({ sent }: StepResult): ServerId[] {
  return sent.filter(({ message }) => message.type === 'TimeoutNowRequest').map(({ to }) => to);
}

function notes(server: Server, to: ServerId, config: RaftConfig = transferSettings) {
  return order(server, to, 0, { ...config, explain: true }).effects.flatMap((effect) =>
    effect.type === 'Note' ? [effect.note] : [],
  );
}

/** S1 leads term 2; S2 stores its whole log, S3 all but the last entry. */
const uneven = leader({ term: 2, log: [1, 2], match: [0, 2, 1], next: [3, 3, 2] });

describe('a transfer of leadership', () => {
  test('transferReadyRule: goes to a target that is up to date within two round trips, in the next term, without a timeout', () => {
    const stage = ledWithTransfers().transfer(1, 3).until(440);
    expect(stage.leaders).toEqual([3]);
    expect(stage.raft(3)).toMatchObject({ role: 'leader', currentTerm: 2 });
    expect(stage.of('TransferDone')).toMatchObject([{ server: 3, fact: { term: 2 } }]);
    const fired = stage.of('TimerFired').filter(({ fact, atUs }) => fact.timer === 0 && atUs >= 400 * MS);
    expect(fired).toEqual([]);
    stage.ask(3).until(600);
    expect(stage.finished).toMatchObject([{ outcome: 'ok', term: 2 }]);
    expect(stage.broken).toEqual([]);
  });

  test('transferReadyRule: first brings the target up to date, by the replication that there is anyway', () => {
    const began = order(uneven, 3);
    expect(timeoutNowTargets(began)).toEqual([]);
    expect(began.server).toMatchObject({ role: 'leader', transfer: { to: 3, startedUs: 0 } });
    const other = receive(began.server, 2, appendSuccess(2, 2), transferSettings);
    expect(timeoutNowTargets(other)).toEqual([]);
    const caughtUp = receive(other.server, 3, appendSuccess(2, 2), transferSettings);
    expect(timeoutNowTargets(caughtUp)).toEqual([3]);
    const [timeoutNowSent] = caughtUp.sent.filter(({ message }) => message.type === 'TimeoutNowRequest');
    expect(timeoutNowSent?.message).toEqual({ type: 'TimeoutNowRequest', term: 2, leaderId: 1, lastLogIndex: 2 });
    // Acknowledging only part of the missing entries is not enough.
    const long = leader({ term: 2, log: [1, 1, 2], match: [0, 3, 1], next: [4, 4, 2] });
    expect(timeoutNowTargets(receive(order(long, 3).server, 3, appendSuccess(2, 2), transferSettings))).toEqual([]);
    expect(timeoutNowTargets(order(uneven, 2))).toEqual([2]);
  });

  test('transferReadyRule: asks a target that was brought up to date by a snapshot alone', () => {
    const stage = manualWithLeader().crash(3).command(1).settle(1, 2, 3);
    stage.act({ do: 'tell', address: 1, order: { type: 'TakeSnapshot' } });
    expect(stage.raft(1).log.baseIndex).toBe(2);
    stage.restart(3).transfer(1, 3).heartbeat(1);
    stage.deliver(1, 3, 'InstallSnapshotRequest').deliver(3, 1, 'InstallSnapshotResponse');
    expect(stage.raft(3).log.lastIndex).toBe(2);
    expect(stage.between(1, 3, 'TimeoutNowRequest')).toHaveLength(1);
    stage.settle(1, 2, 3);
    expect(stage.leaders).toEqual([3]);
    expect(stage.broken).toEqual([]);
  });

  test('transferReadyRule: the target stands at once: next term, its own vote, requests that say why', () => {
    const target = follower({ term: 2, log: [1, 2], knows: 2, id: 3 });
    const stands = receive(target, 2, timeoutNow({ term: 2, lastLogIndex: 2 }));
    expect(stands.server).toMatchObject({ role: 'candidate', currentTerm: 3, votedFor: 3, byTransfer: true });
    expect(stands.effects[0]).toEqual({ type: 'Persist' });
    expect(stands.sent.map(({ to, message }) => [to, message.type])).toEqual([
      [1, 'RequestVoteRequest'],
      [2, 'RequestVoteRequest'],
    ]);
    expect(stands.resetsTimer).toBe(true);
  });

  test('transferReadyRule: is off unless switched on: the order is refused with a sentence, and nothing changes', () => {
    const lead = leader({ term: 2, log: [1, 2], match: [0, 2, 2] });
    const refusal = order(lead, 3, 0, baseSettings);
    expect(refusal.server).toBe(lead);
    expect(refusal.effects).toEqual([]);
    const stage = ledWithTransfers({ raft: { leadershipTransfer: false } })
      .transfer(1, 3)
      .until(600);
    expect(stage.leaders).toEqual([1]);
    expect(stage.of('OrderRefused')).toMatchObject([
      { server: 1, fact: { decision: { rule: 'transferTargetRule', outcome: false } } },
    ]);
    expect(stage.of('OrderRefused')[0]?.fact.decision.values).toMatchObject({ enabled: false, isLeader: true });
  });
});

describe('the end of a transfer that does not succeed', () => {
  /** S1 hands over to S3, which is down. */
  function toDeadS3(): TestCluster {
    return ledWithTransfers().crash(3).transfer(1, 3);
  }

  test('transferTimeoutRule: is given up after an election timeout, and the leader takes commands again', () => {
    const stage = toDeadS3().until(500).ask(1).until(700).ask(1).until(800);
    const [aborted] = stage.of('TransferAborted');
    expect(aborted).toMatchObject({
      server: 1,
      fact: { to: 3, reason: 'timeout', decision: { rule: 'transferTimeoutRule' } },
    });
    // The leader checks the timeout at every heartbeat.
    expect(aborted?.atUs).toBeGreaterThanOrEqual(550 * MS);
    expect(aborted?.atUs).toBeLessThanOrEqual(600 * MS);
    expect(stage.finished.map(({ outcome, reason }) => [outcome, reason])).toEqual([
      ['failed', 'transferInProgress'],
      ['ok', 'applied'],
    ]);
    expect(stage.raft(1)).toMatchObject({ role: 'leader', currentTerm: 1, transfer: null });
    expect(stage.broken).toEqual([]);
  });

  test('transferTimeoutRule: the same order again does not give it more time', () => {
    const first = order(uneven, 3, 100).server;
    const again = order(first, 3, 200);
    expect(again.server).toBe(first);
    expect(timeoutNowTargets(again)).toEqual([]);
    expect((heartbeatAt(again.server, 249).server as Leader).transfer).toEqual({ to: 3, startedUs: 100 * MS });
    expect((heartbeatAt(again.server, 250).server as Leader).transfer).toBeNull();
    expect(notes(first, 3)).toMatchObject([
      { type: 'OrderRefused', decision: { rule: 'transferTimeoutRule', outcome: false } },
    ]);
  });

  test('transferTimeoutRule: until then the target is told again with every heartbeat, once it is up to date', () => {
    const ready = order(uneven, 2).server;
    expect(timeoutNowTargets(heartbeatAt(ready, 50))).toEqual([2]);
    expect(timeoutNowTargets(heartbeatAt(ready, 150))).toEqual([]);
    const behind = order(uneven, 3).server;
    expect(timeoutNowTargets(heartbeatAt(behind, 50))).toEqual([]);
    expect(timeoutNowTargets(heartbeatAt(uneven, 50))).toEqual([]);
    // A lost TimeoutNow costs a heartbeat, not the transfer.
    const stage = ledWithTransfers().transfer(1, 3);
    const [lost] = stage.between(1, 3, 'TimeoutNowRequest');
    if (lost === undefined) throw new Error('S3 was not told');
    stage.act({ do: 'drop', message: lost }).until(520);
    expect(stage.leaders).toEqual([3]);
  });
});

describe('while a leader hands over', () => {
  test('transferTargetRule: a command is refused with a reason of its own, and certainly not appended', () => {
    const handingOver = order(uneven, 3).server;
    const refusal = command(handingOver, set('x', 3), transferSettings);
    expect(refusal.server).toBe(handingOver);
    expect(refusal.effects).toEqual([
      { type: 'Refuse', tag: { client: 101, request: 1 }, leaderHint: null, reason: 'transferInProgress' },
    ]);
    expect(command(uneven, set('x', 3), transferSettings).server.log.lastIndex).toBe(3);
    const stage = manualWithLeader().transfer(1, 2).command(1).deliver(1, 101);
    expect(stage.finished).toMatchObject([{ outcome: 'failed', reason: 'transferInProgress' }]);
    expect(stage.terms(1)).toEqual([1]);
  });

  test('transferTargetRule: another target takes the place of the one before', () => {
    const first = order(uneven, 3, 10).server;
    const second = order(first, 2, 90);
    expect(second.server).toMatchObject({ transfer: { to: 2, startedUs: 90 * MS } });
    expect(timeoutNowTargets(second)).toEqual([2]);
    expect(notes(first, 2).map(({ type }) => type)).toEqual(['TransferAborted', 'TransferStarted', 'TargetCaughtUp']);
    expect(notes(first, 2)[0]).toMatchObject({ to: 3, reason: 'replaced' });
    // The first target catching up does not trigger a TimeoutNow to it.
    expect(timeoutNowTargets(receive(second.server, 3, appendSuccess(2, 2), transferSettings))).toEqual([]);
  });

  test('transferTargetRule: told to hand over to itself a leader keeps its leadership, and takes commands again', () => {
    const first = order(uneven, 3).server;
    expect(order(first, 1).server).toMatchObject({ role: 'leader', currentTerm: 2, transfer: null });
    expect(notes(first, 1)).toMatchObject([{ type: 'TransferAborted', to: 3, reason: 'ordered' }]);
    expect(order(uneven, 1).server).toBe(uneven);
    expect(notes(uneven, 1)).toMatchObject([{ type: 'OrderRefused', decision: { values: { targetIsSelf: true } } }]);
  });

  test('transferTargetRule: nobody without a vote is a target, and only a leader hands over', () => {
    const first = order(uneven, 3).server;
    for (const server of [uneven, first]) {
      expect(order(server, 7).server).toBe(server);
      expect(notes(server, 7)).toMatchObject([
        { type: 'OrderRefused', decision: { values: { targetIsVoter: false } } },
      ]);
    }
    for (const server of [follower({ id: 2, log: [1] }), candidate({ id: 2, log: [1] })]) {
      expect(order(server, 3).server).toBe(server);
      expect(notes(server, 3)).toMatchObject([{ type: 'OrderRefused', decision: { values: { isLeader: false } } }]);
    }
  });

  test('transferTargetRule: a target that loses its vote is none any more', () => {
    const began = order(uneven, 3, 0).server as Leader;
    const without = deepFreeze({ ...began, configuration: configurationOfVoters([1, 2]) });
    const looked = heartbeatAt(without, 50, { ...transferSettings, explain: true });
    expect(looked.server).toMatchObject({ role: 'leader', transfer: null });
    expect(looked.effects).toContainEqual({
      type: 'Note',
      note: expect.objectContaining({ type: 'TransferAborted', to: 3, reason: 'targetRemoved' }) as unknown,
    });
  });

  test('transferPauseRule: commands wait for the outcome also after TimeoutNow, so that the target cannot miss an entry', () => {
    const ordered = order(uneven, 2);
    expect(timeoutNowTargets(ordered)).toEqual([2]);
    expect(command(ordered.server, set('x', 3), transferSettings).server).toBe(ordered.server);
    const later = heartbeatAt(ordered.server, 100).server;
    expect(command(later, set('x', 3), transferSettings).server).toBe(later);
    // With a command just before the TimeoutNow arrives the target would ignore it.
    const stage = manualWithLeader().transfer(1, 3).command(1);
    expect(stage.terms(1)).toEqual([1]);
    stage.deliver(1, 3, 'TimeoutNowRequest').exchange(3, 2);
    expect(stage.leaders).toContain(3);
  });

  test('transferPauseRule: a leader that takes commands meanwhile never gets rid of its office', () => {
    const play = (acceptsWhileTransferring: boolean): TestCluster => {
      const stage = ledWithTransfers({ brokenRules: { acceptsWhileTransferring } });
      for (let ms = 401; ms < 700; ms += 4) {
        stage.until(ms).ask(1);
        if (ms === 413) stage.transfer(1, 3);
      }
      return stage.until(800);
    };
    expect(play(false).of('TransferDone')).toHaveLength(1);
    const broken = play(true);
    expect(broken.of('TransferDone')).toEqual([]);
    expect(broken.of('TransferAborted')).toMatchObject([{ fact: { reason: 'timeout' } }]);
    expect(broken.broken).toEqual([]);
  });
});

describe('the target of a transfer', () => {
  test('transferVoteRequest: says that it was told to stand, so that loyal voters hear it', () => {
    const sticky = { ...transferSettings, stickiness: true };
    const hears = receive(follower({ log: [1] }), 2, append({ prev: [1, 1] }), sticky, 100).server;
    const asks = (byTransfer: boolean): StepResult => {
      const message = requestVote({ term: 2, candidateId: 3, lastLogIndex: 1, lastLogTerm: 1, byTransfer });
      return receive(hears, 3, message, sticky, 110);
    };
    expect(asks(true).server).toMatchObject({ currentTerm: 2, votedFor: 3 });
    expect(asks(false).server).toBe(hears);
    const stage = ledWithTransfers({ raft: { stickiness: true, checkQuorum: true } })
      .transfer(1, 3)
      .until(440);
    expect(stage.leaders).toEqual([3]);
    expect(stage.of('CandidateIgnored')).toEqual([]);
  });

  test('transferVoteRequest: an ordinary candidate says nothing of the kind, and nothing of it is encoded', () => {
    const plain = stepWith(follower({ id: 3 }), { type: 'ElectionTimerFired', localUs: 0 }, transferSettings);
    expect(plain.server).toMatchObject({ role: 'candidate', byTransfer: false });
    const again = stepWith(candidate({ id: 3 }), { type: 'ElectionTimerFired', localUs: 0 }, transferSettings);
    expect(again.server).toMatchObject({ byTransfer: false });
    for (const { message } of plain.sent) expect(canonicalJson(encodeMessage(message))).not.toContain('byTransfer');
    expect(canonicalJson(encodeVolatileState(plain.server))).not.toContain('byTransfer');
    const standing = receive(follower({ id: 3 }), 2, timeoutNow());
    for (const { message } of standing.sent) expect(canonicalJson(encodeMessage(message))).toContain('byTransfer');
    expect(canonicalJson(encodeVolatileState(standing.server))).toContain('byTransfer');
    // A target that is not elected in time starts its next election like any other candidate.
    const late = stepWith(standing.server, { type: 'ElectionTimerFired', localUs: 0 }, transferSettings);
    expect(late.server).toMatchObject({ role: 'candidate', currentTerm: 3, byTransfer: false });
  });

  test('transferVoteRequest: a target that forgets to say so is not heard where voters are loyal', () => {
    const options = { raft: { stickiness: true }, brokenRules: { transferForgetsFlag: true } };
    const stage = ledWithTransfers(options).transfer(1, 3).until(440);
    expect(stage.of('TransferDone')).toEqual([]);
    expect(stage.leaders).not.toContain(3);
    expect(stage.of('CandidateIgnored').map(({ server }) => server)).toContain(2);
  });

  test('timeoutNowRule: ignores TimeoutNow when it is not a member, and so does a leader', () => {
    const outsider = follower({ id: 4, voters: [1, 2, 3], knows: 2 });
    expect(receive(outsider, 2, timeoutNow()).server).toBe(outsider);
    const lead = leader({ id: 1 });
    expect(receive(lead, 2, timeoutNow()).server).toBe(lead);
    expect(receive(lead, 2, timeoutNow()).sent).toEqual([]);
    const noted = receive(outsider, 2, timeoutNow(), { ...transferSettings, explain: true });
    expect(noted.effects).toMatchObject([
      { note: { type: 'TimeoutNowIgnored', from: 2, decision: { rule: 'timeoutNowRule', outcome: false } } },
    ]);
  });

  test('staleTimeoutNowRule: ignores a TimeoutNow of an older term, or for another log', () => {
    const target = follower({ id: 3, term: 3, log: [1, 3], knows: 2 });
    for (const fields of [{ term: 2 }, { lastLogIndex: 1 }, { lastLogIndex: 3 }]) {
      const received = receive(target, 2, timeoutNow({ term: 3, lastLogIndex: 2, ...fields }), {
        ...transferSettings,
        explain: true,
      });
      expect(received.server).toBe(target);
      expect(received.effects).toMatchObject([
        { note: { type: 'TimeoutNowIgnored', from: 2, decision: { rule: 'staleTimeoutNowRule', outcome: true } } },
      ]);
    }
    expect(receive(target, 2, timeoutNow({ term: 3, lastLogIndex: 2 })).server.role).toBe('candidate');
    // A newer term is still adopted (newerTermRule).
    expect(receive(target, 2, timeoutNow({ term: 9, lastLogIndex: 7 })).server).toMatchObject({
      role: 'follower',
      currentTerm: 9,
    });
  });

  /** The TimeoutNow to S3 is still in flight when S1 aborts the transfer and resumes normal work. */
  function delayedPastTheAbort(brokenRules: { staleTimeoutNow?: boolean } = {}): TestCluster {
    return manualWithLeader({ brokenRules })
      .transfer(1, 3)
      .transfer(1, 1)
      .command(1)
      .exchange(1, 2)
      .deliver(1, 3, 'AppendEntriesRequest');
  }

  test('staleTimeoutNowRule: a TimeoutNow that is delayed past the end of the transfer deposes nobody', () => {
    const stage = delayedPastTheAbort().deliver(1, 3, 'TimeoutNowRequest');
    expect(stage.leaders).toEqual([1]);
    expect(stage.raft(3)).toMatchObject({ role: 'follower', currentTerm: 1 });
    expect(stage.of('TimeoutNowIgnored')).toHaveLength(1);
    const broken = delayedPastTheAbort({ staleTimeoutNow: true }).deliver(1, 3, 'TimeoutNowRequest');
    expect(broken.raft(3)).toMatchObject({ role: 'candidate', currentTerm: 2 });
    expect(broken.of('RoleChanged').at(-1)?.fact.decision).toMatchObject({ brokenBy: 'staleTimeoutNow' });
  });

  test('staleTimeoutNowRule: until the target has stored something newer the leader can rely on no lease', () => {
    const lease = (stage: TestCluster): boolean => {
      const lead = stage.raft(1);
      return lead.role === 'leader' && !mayBeReplacedByOrder(lead);
    };
    const stage = manualWithLeader();
    expect(lease(stage)).toBe(true);
    expect(lease(stage.transfer(1, 3))).toBe(false);
    expect(lease(stage.transfer(1, 1))).toBe(false);
    expect(stage.raft(1)).toMatchObject({ transfer: null, obeysBelow: [0, 0, 0, 2] });
    stage.command(1).exchange(1, 2);
    expect(lease(stage)).toBe(false);
    stage.deliver(1, 3, 'AppendEntriesRequest').deliver(3, 1);
    expect(lease(stage)).toBe(true);
    // A transfer in which no TimeoutNow was sent suspends the lease only while it lasts.
    expect(mayBeReplacedByOrder(order(uneven, 3).server as Leader)).toBe(true);
    expect(mayBeReplacedByOrder(order(order(uneven, 3).server, 1).server as Leader)).toBe(false);
  });
});

describe('a lease after an aborted transfer', () => {
  const told = order(leader({ log: [1], commit: 1, match: [1, 1, 1] }), 3).server;
  const aborted = order(told, 1).server;

  test('staleTimeoutNowRule: stays suspended if the target reports a lost log', () => {
    const { server } = receive(aborted, 3, { ...appendFailure(1, 1), logLost: true }, transferSettings);
    const caughtUp = receive(server, 3, appendSuccess(1, 1), transferSettings).server;

    expect(mayBeReplacedByOrder(caughtUp as Leader)).toBe(true);
  });

  test('staleTimeoutNowRule: stays suspended if the target is removed and added again without hearing of it', () => {
    const stage = manualWithLeader({ raft: { membership: 'single' } })
      .transfer(1, 3)
      .transfer(1, 1);
    stage.change(1, { kind: 'removeServer', server: 3 }).settle(1, 2);
    stage.change(1, { kind: 'addServer', server: 3 }).settle(1, 2);

    expect(mayBeReplacedByOrder(stage.raft(1) as Leader)).toBe(true);
    expect(stage.deliver(1, 3, 'TimeoutNowRequest').raft(3).role).toBe('candidate');
  });
});

test('staleTimeoutNowRule: a target obeys a fresh TimeoutNow although it has leftover entries of an older term', () => {
  const initial = [[1], [1, 1], [1]].map((log) => ({ currentTerm: 1, log }));
  const stage = manualCluster({ initial, raft: { ...on, noOpOnElection: false } })
    .elect(1, 3)
    .settle(1, 2, 3);
  expect(stage.terms(2)).toEqual([1, 1]);

  expect(stage.transfer(1, 2).settle(1, 2, 3).leaders).toEqual([2]);
  expect(stage.broken).toEqual([]);
});

test('staleTimeoutNow is not blamed for the election of a target with leftover entries', () => {
  const initial = [[1], [1, 1], [1]].map((log) => ({ currentTerm: 1, log }));
  const stage = manualCluster({
    initial,
    raft: { ...on, noOpOnElection: false },
    brokenRules: { staleTimeoutNow: true },
  });
  stage.elect(1, 3).settle(1, 2, 3).transfer(1, 2).deliver(1, 2, 'TimeoutNowRequest');

  expect(stage.raft(2).role).toBe('candidate');
  expect(stage.of('RoleChanged').at(-1)?.fact.decision).not.toHaveProperty('brokenBy');
});

test('transferPauseRule: a joint change that completes during a transfer can cost the target its election', () => {
  const raft = { membership: 'joint', noOpOnElection: true, leadershipTransfer: true } as const;
  const stage = ledByS1({ servers: 4, latency: [5, 5], raft }).until(400);

  stage
    .change(1, { kind: 'setVoters', voters: [1, 2, 3] })
    .until(401)
    .transfer(1, 3)
    .until(440);
  expect([stage.raft(3).role, stage.leaders]).toEqual(['candidate', []]);

  expect(stage.untilTrue(() => stage.leaders.length > 0).broken).toEqual([]);
});
