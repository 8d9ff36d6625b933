import { describe, expect, test } from 'vitest';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { flowOf } from '#raft/extensions/state.ts';
import type { Leader, Server } from '#raft/server.ts';
import {
  appendFailure,
  appendSuccess,
  appendTo,
  baseSettings,
  command,
  heartbeat,
  leader,
  receive,
  set,
} from '../support.ts';
import { ledByS1 } from '../test-cluster.ts';

const piped = { ...baseSettings, pipelining: true, maxInFlight: 3, maxEntriesPerAppend: 1 };

function broken(name: BrokenRuleName) {
  return { ...piped, broken: [name] };
}

/** A leader of term 1 with one entry that everybody stores, in a pipeline to S2. */
function streaming(config = piped): Leader {
  const start = leader({ log: [1], match: [0, 0, 0], next: [2, 2, 2] });
  return receive(start, 2, appendSuccess(1, 1), config).server as Leader;
}

/** The leader after `count` commands, none of which is answered. */
function busy(count: number, from: Server = streaming(), config = piped): Leader {
  let server = from;
  for (let nth = 1; nth <= count; nth++) server = command(server, set('x', nth), config).server;
  return server as Leader;
}

describe('pipelineRollbackRule: a pipeline', () => {
  test('pipelineRollbackRule: begins when the leader knows where the log of the follower ends, and does not wait for answers', () => {
    const server = streaming();
    expect(flowOf(server, 2)).toBe('replicate');
    expect(flowOf(server, 3)).toBe('probe');
    const first = command(server, undefined, piped);
    const second = command(first.server, undefined, piped);
    expect(appendTo(first, 2)).toMatchObject({ prevLogIndex: 1, entries: { first: 2, count: 1 } });
    expect(appendTo(second, 2)).toMatchObject({ prevLogIndex: 2, entries: { first: 3, count: 1 } });
    expect(second.server).toMatchObject({ inFlight: [undefined, undefined, [2, 3]] });
    expect((second.server as Leader).nextIndex[2]).toBe(4);
    // A probed follower gets one request, and no more until it responds.
    expect(first.sent.map(({ to }) => to)).toEqual([2, 3]);
    expect(second.sent.map(({ to }) => to)).toEqual([2]);
    const plain = command(command(streaming(baseSettings), undefined, baseSettings).server, undefined, baseSettings);
    expect(plain.sent).toEqual([]);
  });

  test('pipelineRollbackRule: a rejection of what is not acknowledged rolls it back, and it is sent again after a probe', () => {
    const server = receive(busy(3), 2, appendSuccess(1, 2), piped).server as Leader;
    const back = receive(server, 2, appendFailure(1, 3), piped);
    expect(flowOf(back.server as Leader, 2)).toBe('probe');
    expect((back.server as Leader).nextIndex[2]).toBe(3);
    expect(appendTo(back, 2)).toMatchObject({ prevLogIndex: 2, entries: { first: 3, count: 1 } });
    const found = receive(back.server, 2, appendSuccess(1, 3), piped);
    expect(flowOf(found.server as Leader, 2)).toBe('replicate');
    expect(appendTo(found, 2)).toMatchObject({ prevLogIndex: 3, entries: { first: 4, count: 1 } });
    // A rejection of entries that are already acknowledged is ignored.
    const late = receive(server, 2, appendFailure(1, 2), piped);
    expect(late.server).toBe(server);
    expect(late.sent).toEqual([]);
    expect(receive(server, 2, appendFailure(1, 3), broken('neverRollBack')).server).toBe(server);
  });

  test('pipelineRollbackRule: a lost request is noticed with the next heartbeat', () => {
    const server = busy(2);
    const stop = heartbeat(server, piped);
    expect(appendTo(stop, 2)).toMatchObject({ prevLogIndex: 3, entries: { count: 0 } });
    const back = receive(stop.server, 2, appendFailure(1, 3), piped);
    expect(appendTo(back, 2)).toMatchObject({ prevLogIndex: 1, entries: { first: 2, count: 1 } });
  });

  test('pipelineRollbackRule: a late success never takes nextIndex back, nor is it taken for more than it says', () => {
    const server = receive(busy(3), 2, appendSuccess(1, 3), piped).server as Leader;
    expect(receive(busy(3), 2, appendSuccess(1, 3), piped).sent).toEqual([]);
    const late = receive(server, 2, appendSuccess(1, 2), piped);
    expect(late.server).toBe(server);
    expect([server.matchIndex[2], server.nextIndex[2]]).toEqual([3, 5]);
    const early = receive(busy(3), 2, appendSuccess(1, 2), broken('rewindOnSuccess')).server as Leader;
    expect(early.nextIndex[2]).not.toBe(5);
    expect(
      (receive(busy(3), 2, appendSuccess(1, 2), broken('matchFromNextIndex')).server as Leader).matchIndex[2],
    ).toBe(4);
  });
});

describe('pipelineWindowRule: flow control', () => {
  test('pipelineWindowRule: no more than the window is under way, and an answer makes room', () => {
    const server = busy(5);
    expect(server.inFlight[2]).toEqual([2, 3, 4]);
    expect(server.nextIndex[2]).toBe(5);
    const room = receive(server, 2, appendSuccess(1, 3), piped);
    expect((room.server as Leader).inFlight[2]).toEqual([4, 5, 6]);
    expect(room.sent).toHaveLength(2);
    const explained = command(server, undefined, { ...piped, explain: true }).effects;
    const decision = { rule: 'pipelineWindowRule', values: { underWay: 3, maxInFlight: 3 }, outcome: false };
    expect(explained).toContainEqual({ type: 'Note', note: { type: 'WindowFull', follower: 2, decision } });
    expect(busy(5, streaming(), broken('ignoreWindow')).inFlight[2]).toEqual([2, 3, 4, 5, 6]);
  });

  test('pipelineWindowRule: a full window still hears heartbeats, and their answer frees all of it', () => {
    const stop = heartbeat(busy(5), piped);
    expect(appendTo(stop, 2)).toMatchObject({ prevLogIndex: 4, entries: { count: 0 } });
    const free = receive(stop.server, 2, appendSuccess(1, 4, 4), piped);
    expect((free.server as Leader).inFlight[2]).toEqual([5, 6]);
  });

  test('pipelineWindowRule: a probe waits for its answer, and the heartbeat sends it again', () => {
    const server = busy(2);
    expect(flowOf(server, 3)).toBe('probe');
    expect(command(server, undefined, piped).sent.filter(({ to }) => to === 3)).toEqual([]);
    // A response that confirms the expected matchIndex also ends the probe.
    const known = receive(leader({ log: [1], match: [0, 1, 0], next: [2, 2, 2] }), 2, appendSuccess(1, 1), piped);
    expect(flowOf(known.server as Leader, 2)).toBe('replicate');
    const again = heartbeat(server, piped);
    expect(appendTo(again, 3)).toMatchObject({ prevLogIndex: 1, entries: { first: 2, count: 1 } });
    const found = receive(again.server, 3, appendSuccess(1, 2), piped);
    expect(flowOf(found.server as Leader, 3)).toBe('replicate');
    expect(appendTo(found, 3)).toMatchObject({ prevLogIndex: 2, entries: { first: 3, count: 1 } });
  });
});

test('a leader whose pipelining is switched off goes on with one request at a time', () => {
  const stage = ledByS1({ raft: { pipelining: true, maxInFlight: 2 } })
    .ask(1)
    .ask(1)
    .ask(1)
    .until(415);
  stage.drop(1, 2).act({ do: 'setSwitches', server: 1, switches: { pipelining: false } });
  for (let ms = 420; ms < 600; ms += 20) stage.until(ms).ask(1);
  stage.until(900);

  expect(stage.servers.map(({ commitIndex }) => commitIndex)).toEqual([13, 13, 13]);
  expect([2, 3].map((id) => flowOf(stage.raft(1) as Leader, id))).toEqual(['probe', 'probe']);
});

test('pipelineWindowRule: the window limits the awaited requests, and not those that a rollback has given up', () => {
  const stage = ledByS1({
    servers: 2,
    latency: [5, 15],
    raft: { pipelining: true, maxEntriesPerAppend: 1, maxInFlight: 10 },
  });

  const most = { awaited: 0, inNetwork: 0 };
  for (let ms = 400; ms < 700; ms++) {
    const leader = stage.until(ms).ask(1).raft(1);
    const awaited = leader.role === 'leader' ? (leader.inFlight[2]?.length ?? 0) : 0;
    most.awaited = Math.max(most.awaited, awaited);
    most.inNetwork = Math.max(most.inNetwork, stage.between(1, 2).length);
  }

  expect(most.awaited).toBe(10);
  expect(most.inNetwork).toBeGreaterThan(10);
});
