import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { configurationOfVoters } from '#raft/configuration.ts';
import { Log } from '#raft/log.ts';
import {
  append,
  baseSettings,
  candidate,
  entries,
  follower,
  leader,
  logTerms,
  receive,
  requestVote,
  responseOf,
} from '../support.ts';
import { manualCluster } from '../test-cluster.ts';

/** All logs of up to three entries with non-decreasing terms from 1 to 2. */
const logs: readonly (readonly number[])[] = [
  [],
  [1],
  [2],
  [1, 1],
  [1, 2],
  [2, 2],
  [1, 1, 1],
  [1, 1, 2],
  [1, 2, 2],
  [2, 2, 2],
];

/** The log that the paper requires after accepting entries: rules 3 and 4 of Figure 3.1 of the dissertation, applied entry by entry. */
function stored(log: readonly number[], prev: number, terms: readonly number[]): number[] {
  const after = [...log];
  terms.forEach((term, offset) => {
    const place = prev + offset;
    if (after[place] !== undefined && after[place] !== term) after.length = place;
    if (after[place] === undefined) after.push(term);
  });
  return after;
}

/** Generates every request that a leader with one of the logs can send to a follower with another. */
function* requests() {
  for (const mine of logs) {
    for (const theirs of logs) {
      for (let prev = 0; prev <= theirs.length; prev++) {
        for (let end = prev; end <= theirs.length; end++) {
          const terms = theirs.slice(prev, end);
          yield { mine, theirs, prev, prevTerm: theirs[prev - 1] ?? 0, terms };
        }
      }
    }
  }
}

describe('AppendEntries', () => {
  test('appendResponse: the answer vouches for exactly what was asked', () => {
    const server = follower({ term: 2, log: [1, 1, 2, 2] });
    const answer = { type: 'AppendEntriesResponse', term: 2, success: true, conflict: null };
    const asked = (prev: readonly [number, number], terms: readonly number[]) =>
      responseOf(receive(server, 2, append({ term: 2, prev, terms })));
    expect(asked([0, 0], [])).toEqual({ ...answer, matchIndex: 0, prevLogIndex: 0 });
    expect(asked([0, 0], [1])).toEqual({ ...answer, matchIndex: 1, prevLogIndex: 0 });
    expect(asked([2, 1], [2])).toEqual({ ...answer, matchIndex: 3, prevLogIndex: 2 });
    expect(asked([4, 2], [2, 2])).toEqual({ ...answer, matchIndex: 6, prevLogIndex: 4 });
    expect(asked([9, 2], [2])).toEqual({ ...answer, success: false, matchIndex: 0, prevLogIndex: 9 });
  });

  test('staleAppendRequest: an older term is refused and leaves log, commit and timer as they were', () => {
    const server = follower({ term: 5, log: [1, 1], commit: 1, knows: 3 });
    const stale = receive(server, 2, append({ term: 4, prev: [1, 1], terms: [4, 4], commit: 3 }));
    expect(stale.server).toBe(server);
    expect(stale.resetsTimer).toBe(false);
    expect(responseOf(stale)).toMatchObject({ success: false, term: 5 });
    expect(responseOf(receive(server, 2, append({ term: 5 })))).toMatchObject({ success: true, term: 5 });
    expect(responseOf(receive(server, 2, append({ term: 7 })))).toMatchObject({ success: true, term: 7 });
  });

  test('logMatchingCheck: refused iff there is no entry of prevLogTerm at prevLogIndex', () => {
    let refusals = 0;
    for (const { mine, prev, prevTerm, terms } of requests()) {
      const fits = prev === 0 || mine[prev - 1] === prevTerm;
      const result = receive(follower({ term: 3, log: mine }), 2, append({ term: 3, prev: [prev, prevTerm], terms }));
      expect(responseOf(result)).toMatchObject({ success: fits });
      if (fits) continue;
      refusals++;
      expect(logTerms(result.server.log)).toEqual(mine);
      // A rejected request still counts as contact with the leader.
      expect(result.resetsTimer).toBe(true);
      expect(result.server.leaderId).toBe(2);
    }
    expect(refusals).toBeGreaterThan(100);
    // The slides' "AppendEntries consistency check".
    expect(
      responseOf(receive(follower({ term: 3, log: [1, 1, 1, 2] }), 2, append({ term: 3, prev: [4, 2], terms: [3] }))),
    ).toMatchObject({ success: true });
    expect(
      responseOf(receive(follower({ term: 3, log: [1, 1, 1, 1] }), 2, append({ term: 3, prev: [4, 2], terms: [3] }))),
    ).toMatchObject({ success: false });
  });

  test('snapshotMatchesLog: at the edge of a snapshot the check goes on, and below it nothing is a conflict', () => {
    const compacted = { ...follower({ term: 3, commit: 4 }), log: Log.after(4, 2, entries(3, 3)), durableIndex: 6 };
    const asked = (prev: readonly [number, number], terms: readonly number[]) => {
      const result = receive(compacted, 2, append({ term: 3, prev, terms }));
      return { ...responseOf(result), log: result.server.log };
    };
    expect(asked([4, 2], [3])).toMatchObject({ success: true, matchIndex: 5 });
    expect(asked([4, 2], [3]).log).toBe(compacted.log);
    expect(asked([4, 1], [3])).toMatchObject({ success: false });
    const refusing = { ...baseSettings, broken: ['refuseCoveredPrefix'] as const };
    const refused = receive(compacted, 2, append({ term: 3, prev: [2, 1], terms: [1, 2, 3, 3, 3] }), refusing);
    expect(responseOf(refused)).toMatchObject({ success: false });
    // The prefix covered by the snapshot is committed, whatever terms the leader names for it.
    for (const terms of [
      [1, 2],
      [1, 2, 3],
      [1, 2, 3, 3],
    ]) {
      const covered = asked([2, 1], terms);
      expect(covered).toMatchObject({ success: true, matchIndex: 2 + terms.length });
      expect(covered.log).toBe(compacted.log);
    }
    const beyond = asked([2, 1], [1, 2, 3, 3, 3]);
    expect(beyond.log.lastIndex).toBe(7);
    expect([4, 5, 6, 7].map((index) => beyond.log.termAt(index))).toEqual([2, 3, 3, 3]);
  });

  test('conflictRule: only a conflict removes anything, over all logs and requests up to three entries', () => {
    let truncations = 0;
    let kept = 0;
    for (const { mine, prev, prevTerm, terms } of requests()) {
      if (prev > 0 && mine[prev - 1] !== prevTerm) continue;
      const server = follower({ term: 3, log: mine });
      const { server: after } = receive(server, 2, append({ term: 3, prev: [prev, prevTerm], terms }));
      const expected = stored(mine, prev, terms);
      expect(logTerms(after.log)).toEqual(expected);
      if (expected.length < mine.length) truncations++;
      if (mine.length > prev + terms.length && expected.length === mine.length) {
        kept++;
        expect(after.log).toBe(server.log);
      }
    }
    expect(truncations).toBeGreaterThan(5);
    expect(kept).toBeGreaterThan(50);
  });

  test('conflictRule: what was removed is no longer counted as on disk', () => {
    const { server } = receive(follower({ term: 3, log: [1, 1, 1] }), 2, append({ term: 3, prev: [1, 1], terms: [2] }));
    expect(logTerms(server.log)).toEqual([1, 2]);
    expect(server.durableIndex).toBe(1);
  });

  test('committedEntriesStay: nothing committed is ever removed', () => {
    // Old requests that arrive again, late and out of order.
    const server = follower({ term: 3, log: [1, 1, 2, 3], commit: 3 });
    for (const [prev, terms] of [
      [[0, 0], [1]],
      [[0, 0], []],
      [
        [1, 1],
        [1, 2],
      ],
      [[3, 2], []],
    ] as const) {
      expect(receive(server, 2, append({ term: 3, prev, terms, commit: 1 })).server.log).toBe(server.log);
    }
    const conflict = receive(
      follower({ term: 4, log: [1, 1, 2, 3], commit: 3 }),
      2,
      append({ term: 4, prev: [3, 2], terms: [4] }),
    );
    expect(logTerms(conflict.server.log)).toEqual([1, 1, 2, 4]);
    // Such a request cannot come from a correct leader, and the monitor reports a violation.
    const rogue = { currentTerm: 2, role: 'leader', votedFor: 1, votesGranted: [1, 3], log: [2] } as const;
    const asked = manualCluster({ initial: [rogue, { currentTerm: 1, log: [1, 1], commitIndex: 2 }] });
    asked.heartbeat(1).settle(1, 2).command(1).settle(1, 2);
    expect(asked.broken).not.toEqual([]);
  });

  test('followerCommitRule: a follower commits up to min(leaderCommit, last new entry), and never goes back', () => {
    const log = [1, 1, 1, 1, 1];
    for (let commit = 0; commit <= 5; commit++) {
      for (let prev = 0; prev <= 5; prev++) {
        for (let count = 0; count <= 5 - prev; count++) {
          for (let leaderCommit = 0; leaderCommit <= 7; leaderCommit++) {
            const request = append({
              prev: [prev, prev === 0 ? 0 : 1],
              terms: log.slice(0, count),
              commit: leaderCommit,
            });
            const { server, applied } = receive(follower({ log, commit }), 2, request);
            const expected = Math.max(commit, Math.min(leaderCommit, prev + count));
            expect(server).toMatchObject({ commitIndex: expected, lastApplied: expected });
            expect(applied).toHaveLength(expected - commit);
          }
        }
      }
    }
    // The request proves nothing about the follower's own tail, which here differs from the leader's.
    const tail = receive(follower({ term: 3, log: [1, 2, 2] }), 2, append({ term: 3, prev: [1, 1], commit: 3 }));
    expect(tail.server.commitIndex).toBe(1);
  });

  test('configurationAfterTruncation: a truncation leaves the configuration that the rest of the log implies', () => {
    // No log entry changes the configuration, so the server keeps its initial one.
    const server = follower({ term: 3, log: [1, 2, 2], voters: [1, 2, 3, 4, 5] });
    const { server: after } = receive(server, 2, append({ term: 3, prev: [1, 1], terms: [3] }));
    expect(logTerms(after.log)).toEqual([1, 3]);
    expect(after.configuration).toEqual(configurationOfVoters([1, 2, 3, 4, 5]));
    const lead = { currentTerm: 3, role: 'leader', votedFor: 1, votesGranted: [1, 3], log: [1, 3] } as const;
    const stage = manualCluster({ initial: [lead, { currentTerm: 2, log: [1, 2, 2] }] })
      .heartbeat(1)
      .settle(1, 2);
    expect(stage.terms(2)).toEqual([1, 3]);
    expect(stage.reboot(2).raft(2).configuration).toEqual(configurationOfVoters([1, 2, 3]));
  });

  test('heartbeat: a heartbeat is checked like any other request and carries leaderCommit', () => {
    const divergent = follower({ term: 3, log: [1, 2, 2] });
    expect(responseOf(receive(divergent, 2, append({ term: 3, prev: [3, 3], commit: 3 })))).toMatchObject({
      success: false,
    });
    expect(receive(divergent, 2, append({ term: 3, prev: [3, 3], commit: 3 })).server.commitIndex).toBe(0);
    expect(responseOf(receive(divergent, 2, append({ term: 3, prev: [4, 2], commit: 3 })))).toMatchObject({
      success: false,
    });
    const same = receive(divergent, 2, append({ term: 3, prev: [3, 2], commit: 2 }));
    expect(same.server.commitIndex).toBe(2);
    expect(same.applied).toEqual([1, 2]);
    // It removes nothing: the two extra entries of follower (d) in Figure 3.6 of the dissertation stay.
    const d = follower({ term: 8, log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7] });
    expect(receive(d, 2, append({ term: 8, prev: [10, 6] })).server.log).toBe(d.log);
  });

  test('unreliableNetwork: a request that comes twice, or late, does no harm', () => {
    const first = append({ term: 2, terms: [1, 2] });
    const second = append({ term: 2, prev: [2, 2], terms: [2] });
    const both = receive(receive(follower({ term: 2 }), 2, first).server, 2, second).server;
    expect(logTerms(both.log)).toEqual([1, 2, 2]);
    for (const late of [first, second, first]) expect(receive(both, 2, late).server).toBe(both);
    const voted = receive(follower({ term: 1 }), 2, requestVote({ term: 2 })).server;
    expect(receive(voted, 2, requestVote({ term: 2 })).server).toBe(voted);
    const sender = leader({ term: 2, log: [2, 2], match: [0, 2, 0], next: [3, 3, 3] });
    const answer = responseOf(receive(follower({ id: 2, term: 2, log: [2, 2] }), 1, append({ term: 2, prev: [2, 2] })));
    expect(receive(sender, 2, answer).server).toBe(sender);
  });

  test('unreliableNetwork: any order and number of copies of one leader’s requests gives the leader’s log', async () => {
    const log = [1, 1, 2, 3, 3, 4];
    const pieces = log.map((_, prev) =>
      append({ term: 4, prev: [prev, log[prev - 1] ?? 0], terms: log.slice(prev, prev + 2), commit: prev }),
    );
    const some = fc.array(fc.nat(pieces.length - 1), { minLength: 10, maxLength: 40 });
    await fc.assert(
      fc.property(fc.constantFrom(...logs), some, (mine, order) => {
        let server = receive(candidate({ term: 4, log: mine }), 2, append({ term: 4 })).server;
        for (const place of [...order, ...log.keys()]) {
          const piece = pieces[place];
          if (piece === undefined) continue;
          const { server: next } = receive(server, 2, { ...piece, entries: fullRange(piece, log) }, baseSettings);
          expect(next.commitIndex).toBeGreaterThanOrEqual(server.commitIndex);
          server = next;
        }
        expect(logTerms(server.log)).toEqual(log);
      }),
      { seed: 38, numRuns: 200 },
    );
  });
});

/** Returns the request's entries as a range of the leader's own log. */
function fullRange(piece: ReturnType<typeof append>, log: readonly number[]) {
  return { log: Log.of(entries(...log)), first: piece.prevLogIndex + 1, count: piece.entries.count };
}
