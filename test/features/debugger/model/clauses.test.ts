import { describe, expect, it } from 'vitest';
import { runToCompletion } from '#base/work.ts';
import {
  CLAUSE_IDS,
  type ClauseId,
  findClauseForRule,
  listActiveClauses,
  listClauseBoxes,
} from '#engine/cluster/clauses.ts';
import { ClauseTally } from '#features/debugger/model/clause-tally.ts';
import { rules } from '#raft/rules.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { summary } from '#texts/en/summary.ts';
import { Timeline } from '#timeline/timeline.ts';
import { COVERAGE_STEP_EVENTS } from '../../../every-step.ts';
import { runTimeline } from '../../../run-timeline.ts';
import { loadScene, simulateScene } from '../../../scenes/support.ts';

/** Advances the tally to the end of the timeline, `steps` steps at a time. */
function finish(tally: ClauseTally, steps: number): void {
  runToCompletion(tally.scan(steps));
}

const NOBODY = (): boolean => false;

describe('the clauses of the rule summary', () => {
  it('are in one box each, and every deciding rule has a clause', () => {
    const all = listClauseBoxes(scenarioToSpec({ raftlight: 1, servers: 3 }).raft, () => true).flatMap(
      ({ clauses }) => clauses,
    );
    expect([...all].sort()).toEqual([...CLAUSE_IDS].sort());
    const boxes = listClauseBoxes(scenarioToSpec({ raftlight: 1, servers: 3 }).raft, () => true);
    // An election by a non-voter is covered by the clause on the election timeout.
    expect(Object.keys(rules).filter((rule) => findClauseForRule(rule, boxes) === null)).toEqual([
      'removedServerElectionRule',
    ]);
  });

  it('are each used in some run', () => {
    const seen = new Set(
      COVERAGE_STEP_EVENTS.flatMap((step) => step.flatMap((event) => listActiveClauses(event, step))),
    );
    expect(CLAUSE_IDS.filter((id) => !seen.has(id))).toEqual([]);
  });

  it('a mechanism has a box only if it is enabled or was triggered manually', () => {
    const boxes = (raft: object, wasAtWork: (id: ClauseId) => boolean = NOBODY): string[] =>
      listClauseBoxes(scenarioToSpec({ raftlight: 1, servers: 3, raft }).raft, wasAtWork).map(({ id }) => id);
    const basic = ['state', 'vote', 'append', 'all', 'followers', 'candidates', 'leaders'];
    expect(boxes({})).toEqual(basic);
    expect(boxes({ preVote: true })).toEqual([...basic, 'disruption']);
    expect(boxes({ sessions: 'sessions', reads: 'lease' })).toEqual([...basic, 'clients', 'reads']);
    expect(boxes({}, (id) => id === 'snapshotTake')).toEqual([...basic, 'snapshots']);
    expect(
      findClauseForRule('commitRule', listClauseBoxes(scenarioToSpec({ raftlight: 1, servers: 3 }).raft, NOBODY)),
    ).toBe('leaderCommit');
    expect(
      findClauseForRule('matchIndexRule', listClauseBoxes(scenarioToSpec({ raftlight: 1, servers: 3 }).raft, NOBODY)),
    ).toBe('leaderSuccess');
    expect(
      findClauseForRule(
        'retainedEntriesRule',
        listClauseBoxes(scenarioToSpec({ raftlight: 1, servers: 3 }).raft, NOBODY),
      ),
    ).toBeNull();
  });

  it('have texts', () => {
    for (const id of CLAUSE_IDS) expect(summary.clauses[id]).toMatch(/[.]$/);
  });
});

describe('the clause counts of a run', () => {
  it('include the two commits of the old-term trap with its rule broken', async () => {
    const { timeline } = await simulateScene('old-term-trap', 'off', 600);
    const tally = new ClauseTally(timeline);
    finish(tally, 7);
    const places = tally.slice('leaderCommit', 0, 10);
    const clauseEvents = places.map(({ step, i }) => timeline.eventsOf(step)[i]);
    expect(clauseEvents.map((event) => [event?.server, event?.fact.type])).toEqual([
      [1, 'CommitDecided'],
      [5, 'CommitDecided'],
    ]);
    expect(tally.countBefore('leaderCommit', places[0]?.step ?? 0)).toBe(0);
    expect(tally.countBefore('leaderCommit', (places[0]?.step ?? 0) + 1)).toBe(1);
    expect(tally.count('leaderElse')).toBe(0);
  });

  it('are the same in slices as in one pass, and grow with the run', async () => {
    const timeline = Timeline.of(scenarioToSpec(await loadScene('old-term-trap')));
    timeline.extendTo({ steps: 100 });
    const slices = new ClauseTally(timeline);
    const counts = (tally: ClauseTally): number[] => CLAUSE_IDS.map((id) => tally.count(id));
    slices.scan(33).next();
    expect(slices.upTo).toBe(32);
    expect(slices.isComplete).toBe(false);
    finish(slices, 33);
    timeline.extendTo({ steps: 200 });
    expect(slices.isComplete).toBe(false);
    finish(slices, 33);
    const whole = new ClauseTally(timeline);
    finish(whole, Infinity);
    expect(counts(slices)).toEqual(counts(whole));
    expect(Math.max(...counts(whole))).toBeGreaterThan(50);
  });
});

it('finds each use of a clause in a step with thousands of events', () => {
  const log = Array<number>(5000).fill(2);
  const leader = {
    currentTerm: 2,
    role: 'leader',
    votedFor: 'S1',
    votes: ['S1', 'S3'],
    log,
    matchIndex: { S3: 5000 },
  } as const;
  const servers = [
    { id: 'S1', state: leader },
    { id: 'S2' },
    { id: 'S3', state: { currentTerm: 2, votedFor: 'S1', log } },
  ];
  const timeline = runTimeline({ raftlight: 1, servers }, { steps: 1 });
  const tally = new ClauseTally(timeline);
  finish(tally, 1);
  const clause = CLAUSE_IDS.find((id) => tally.count(id) >= log.length) ?? 'leaderCommit';
  const uses = tally.slice(clause, log.length - 3, log.length);
  expect(uses.map(({ step, i }) => timeline.eventsOf(step)[i]?.fact)).toMatchObject([
    { index: 4998 },
    { index: 4999 },
    { index: 5000 },
  ]);
});
