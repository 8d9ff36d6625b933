import { expect, it } from 'vitest';
import type { Fact } from '#engine/cluster/types.ts';
import { CUSTOM_RULE_NAMES } from '#engine/custom-rules/definitions.ts';
import { NAIVE_RULES } from '#features/rules/model/exercises.ts';
import type { Visit } from '#languages/code/model/language/interpreter.ts';
import { isChangedLine } from '#languages/code/model/language/lines.ts';
import { getListing } from '#languages/code/model/listing.ts';
import { findLineHits } from '#languages/code/model/paths/line-scan.ts';
import { findPathAt, traceEvent } from '#languages/code/model/paths/path.ts';
import { findVoteObjection } from '#raft/rules/votes.ts';
import { compileRules } from '#scenario/conditions/rule.ts';
import { listDecisionsAt, toFlippingAction } from '#timeline/decisions.ts';
import { insertActions } from '#timeline/editing/edit.ts';
import { runTimeline } from '../../../run-timeline.ts';
import { createRandomRun, listInputs } from './random-inputs.ts';

const flatten = (visit: Visit): Visit[] => [
  visit,
  ...[...visit.calls, ...visit.passes.flatMap(({ visits }) => visits)].flatMap(flatten),
];

it('claims no diff and no path where two broken rules collide', () => {
  const timeline = createRandomRun(1, { broken: ['trustHeartbeats', 'skipConsistencyCheck'] });
  expect(getListing({}, timeline.spec).lines.filter(isChangedLine)).toEqual([]);

  const { hits, unjudged } = findLineHits(timeline, { id: 'append.check', servers: [] }, 1, timeline.steps);
  expect(hits).toEqual([]);
  expect(unjudged).toBeGreaterThan(0);
});

/** The engine's own trace says independently when each of these lines must have run. */
const FACTS_BY_LINE: Record<string, (fact: Fact) => boolean> = {
  'append.delete': ({ type }) => type === 'LogTruncated',
  'append.reject': (fact) => fact.type === 'ConsistencyChecked' && !fact.matched,
  'mayVote.behind': (fact) => fact.type === 'VoteDecided' && /Log$/.test(findVoteObjection(fact.decision.values) ?? ''),
  'count.win': (fact) => fact.type === 'RoleChanged' && fact.to === 'leader',
  'stepDown.timer': (fact) => fact.type === 'RoleChanged' && fact.from === 'leader',
  'ack.back': ({ type }) => type === 'NextIndexLowered',
  'apply.entry': ({ type }) => type === 'Applied',
  start: ({ type }) => type === 'Restarted',
};

it.each(Object.entries(FACTS_BY_LINE))('a breakpoint at %s hits exactly the events that ran it', (id, matches) => {
  let total = 0;
  for (const seed of [11, 12, 13]) {
    const timeline = createRandomRun(seed);
    const servers = seed === 12 ? [2, 3] : [];
    const expected: number[] = [];
    timeline.visitEvents(1, timeline.steps, (step, events) => {
      const watched = events.filter(({ server }) => servers.length === 0 || servers.includes(server ?? 0));
      if (watched.some(({ fact }) => matches(fact))) expected.push(step);
    });

    const { hits, unjudged } = findLineHits(timeline, { id, servers }, 1, timeline.steps);
    expect({ steps: hits.map(({ step }) => step), unjudged }).toEqual({ steps: expected, unjudged: 0 });
    total += hits.length;
  }
  expect(total).toBeGreaterThan(0);
});

it('finds no hits while the rules are hidden', () => {
  const timeline = createRandomRun(1, { broken: ['voteTwice'], secret: true });
  expect(findLineHits(timeline, { id: 'timer', servers: [] }, 1, timeline.steps)).toEqual({ hits: [], unjudged: 0 });
});

it.each(CUSTOM_RULE_NAMES)('the custom rule %s decides at its own line', (name) => {
  const timeline = createRandomRun(11, compileRules({ [name]: NAIVE_RULES[name] }));
  const paths = listInputs(timeline).map((handled) => traceEvent([handled]));
  const visits = paths.flatMap((path) =>
    'handlers' in path ? path.handlers.flatMap(({ visit }) => flatten(visit)) : [],
  );

  expect(paths.filter((path) => 'reason' in path)).toEqual([]);
  expect(visits.some(({ block }) => block.addedBy?.kind === 'custom' && block.addedBy.name === name)).toBe(true);
});

it('shows each overridden decision of an election and a commit at its line', () => {
  const actions = [{ at: 400, do: 'submit', client: 'C1', command: 'set x 1' }];
  const timeline = runTimeline({ raftlight: 1, servers: 3, actions }, { atUs: 550_000 });
  const overridden = new Set<string>();

  for (let step = 1; step <= timeline.steps; step++) {
    for (const check of listDecisionsAt(timeline, step).filter(({ canBeFlipped }) => canBeFlipped)) {
      const whatIf = insertActions(timeline, step - 1, [toFlippingAction(check, false)]);
      whatIf.extendTo({ steps: step + 1 });

      const path = findPathAt(whatIf, step + 1);
      const visits = 'handlers' in path ? path.handlers.flatMap(({ visit }) => flatten(visit)) : [];
      for (const { block } of visits.filter(({ isOverridden }) => isOverridden)) {
        expect(block.rule).toBe(check.decision.rule);
        overridden.add(block.id);
      }
    }
  }

  expect([...overridden].sort().join(' ')).toMatchInlineSnapshot(
    `"ack.newer ack.stale append.candidate append.check append.checkCommit append.known append.newer append.stale commit.checkTerm count.majority timeout.follower vote.check vote.newer vote.stale voteReply.newer voteReply.stale"`,
  );
});
