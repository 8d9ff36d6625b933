import { expect, it } from 'vitest';
import { checkListing } from '#code/checks/check.ts';
import type { Visit } from '#code/language/interpreter.ts';
import { isChangedLine } from '#code/language/lines.ts';
import { listExpressions } from '#code/language/syntax.ts';
import { getListing } from '#code/listing.ts';
import { PROVIDED_FUNCTIONS, PROVIDED_VALUES } from '#code/runtime/builtins.ts';
import { BUG_PATCHES, BUG_PLACES } from '#code/source/bugs.ts';
import { LISTED_SWITCHES } from '#code/source/switches.ts';
import { findLineHits } from '#code-paths/line-scan.ts';
import { findPathAt, traceEvent } from '#code-paths/path.ts';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import type { Fact } from '#engine/cluster/types.ts';
import { CUSTOM_RULE_NAMES } from '#engine/custom-rules/definitions.ts';
import { NAIVE_RULES } from '#features/rules/model/exercises.ts';
import { findVoteObjection } from '#raft/rules/votes.ts';
import { compileRules } from '#scenario/conditions/rule.ts';
import { compileScript } from '#script/compile.ts';
import { listDecisionsAt, toFlippingAction } from '#timeline/decisions.ts';
import { insertActions } from '#timeline/editing/edit.ts';
import { en } from '../english.ts';
import { runTimeline } from '../run-timeline.ts';
import { createRandomRun, listInputs } from './random-inputs.ts';

const ALL_SWITCHES = Object.fromEntries(LISTED_SWITCHES.map((name) => [name, true]));
const ALL_IDS = [
  ...new Set([getListing({}), getListing(ALL_SWITCHES)].flatMap(({ lines }) => lines.map(({ id }) => id))),
];

const flatten = (visit: Visit): Visit[] => [
  visit,
  ...[...visit.calls, ...visit.passes.flatMap(({ visits }) => visits)].flatMap(flatten),
];

it('keeps the IDs that stored breakpoints name', async () => {
  await expect(`${ALL_IDS.toSorted().join('\n')}\n`).toMatchFileSnapshot('line-ids.txt');
});

it('has a sentence for each function, and names no line that does not exist', () => {
  const { sentences, comments } = en.listing;
  const named = [...Object.keys(sentences), ...Object.keys(comments), ...Object.values(BUG_PLACES).flat()];
  expect(named.filter((id) => !ALL_IDS.includes(id))).toEqual([]);
  expect(getListing(ALL_SWITCHES).blocks.filter(({ id }) => !(id in sentences))).toEqual([]);
});

it.each(Object.keys(BUG_PATCHES) as BrokenRuleName[])('the patch of %s applies, and leaves each ID unique', (name) => {
  const { lines, unwrittenBugs } = getListing(ALL_SWITCHES, { broken: [name] });
  const ids = lines.filter(({ removedBy }) => removedBy === undefined).map(({ id }) => id);
  expect(unwrittenBugs).toEqual([]);
  expect(ids).toEqual([...new Set(ids)]);
});

const VARIANTS = [
  ['basic Raft', getListing({})] as const,
  ...LISTED_SWITCHES.map((name) => [name, getListing({ [name]: true })] as const),
  ...(Object.keys(BUG_PATCHES) as BrokenRuleName[]).map(
    (name) => [name, getListing(ALL_SWITCHES, { broken: [name] })] as const,
  ),
];

it.each(VARIANTS)('the listing of %s declares every name that it uses', (_, listing) => {
  const statements = listing.lines.map(({ statement }) => statement);
  const declared = statements
    .flatMap((each) => (each.kind === 'declaration' ? (each.provided ?? []) : []))
    .map(({ name }) => name);

  const undeclared = statements.flatMap(listExpressions).filter((each) => {
    if (!('name' in each)) return false;
    if (each.kind === 'field')
      return !['entry', 'snapshot'].some((owner) => declared.includes(`${owner}.${each.name}`));
    const isProvided = PROVIDED_FUNCTIONS.has(each.name) || PROVIDED_VALUES.has(each.name) || each.name.includes('.');
    return isProvided && !declared.includes(each.name);
  });

  expect(undeclared).toEqual([]);
  expect(checkListing(listing, { errors: [], uncertainNames: new Set() }).errors).toEqual([]);
});

it('gives each reply as many values as its handler takes', () => {
  const replies = getListing({ conflictHint: true })
    .lines.filter(({ id }) => id.startsWith('append.'))
    .flatMap(({ statement }) => listExpressions(statement))
    .flatMap((each) => (each.kind === 'call' && each.name === 'reply' ? each.args.length : []));
  expect(replies).toEqual([4, 4, 4]);
});

it.each([
  ['election.persist', ['election.votes', 'election.answered', 'election.timer']],
  ['command.persist', ['command.client']],
])('sets what written() depends on before %s, in case a copy has a synchronous disk', (persist, needed) => {
  expect(ALL_IDS.slice(0, ALL_IDS.indexOf(persist))).toEqual(expect.arrayContaining(needed));
});

function listReasons(...lines: string[]) {
  const script = compileScript(['servers: A B C', 'A wins', ...lines].join('\n'));
  if (!script.ok) throw new Error('the script is invalid');
  const paths = listInputs(runTimeline(script.value.scenario, { steps: 200 })).map((handled) => traceEvent([handled]));
  return paths.flatMap((path) => ('reason' in path ? path.reason : []));
}

it('raises a nextIndex that was lowered by hand, as the engine does', () => {
  expect(listReasons('A commits k=1', 'A commits k=2', 'set A.nextIndex[C] = 2', 'A replicates to C')).toEqual([
    'byHand',
  ]);
});

it('has the lines for a snapshot that is only ordered', () => {
  expect(listReasons('A commits k=1 with B', 'A takes a snapshot', 'A sends its snapshot to C')).toEqual([]);
});

it('names the extension that an order lacks a path for', () => {
  expect(listReasons('A commits k=1', 'A removes C')[0]).toBe('membership');
});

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
