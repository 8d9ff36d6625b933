import { getGuaranteeCaveatsAt } from '#analysis/broken-rules/deviations.ts';
import { BROKEN_RULE_GROUPS, BROKEN_RULE_NAMES, type BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterRun, ClusterSpec, TraceEvent } from '#engine/cluster/types.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { listFaults } from '#features/debugger/event/event-faults.ts';
import type { Decision } from '#raft/rules.ts';
import { getValuesByName } from '#raft/rules.ts';
import type { Switches } from '#raft/switches.ts';
import { traceEventToJson } from '#scenario/json/trace-json.ts';
import { explainEvent } from '#texts/describe/events/decisions.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { evaluateReferenceRule } from '../../../engine/cluster/trace/reference-rules.ts';
import { en } from '../../../english.ts';
import { runTimeline } from '../../../run-timeline.ts';
import { anyOf, patternOf } from '../../../text-patterns.ts';
import { type Reading, readMessage } from '../truth/reading.ts';
import { type DecisionContext, EXPLANATION_CLAIMS } from './claims.ts';

/**
 * Checks the Details panel's explanation of every decision in a run against the servers' states and an independent
 * implementation of Raft's rules.
 */

export interface ReasonCheckResult {
  readonly decisions: number;
  /** The number of decisions that a broken rule has changed. */
  readonly overruled: number;
  /** Whether the broken rule has changed anything in the run. */
  readonly departs: boolean;
  /** Each kind of mistake, with the step of its first occurrence. */
  readonly mistakes: ReadonlyMap<string, number>;
}

/** Returns the switches that a broken rule needs in order to have any effect. */
export function switchesFor(rule: BrokenRuleName, random: RandomStream): Partial<Switches> {
  const isAbout = (group: keyof typeof BROKEN_RULE_GROUPS): boolean => rule in BROKEN_RULE_GROUPS[group];
  const changes = isAbout('membership') || /Outsider|outsider|OpenConf/.test(rule);
  return {
    ...(/preVote|preCandidate/.test(rule) && { preVote: true }),
    ...(/NextIndex|rewind|RollBack|Window/.test(rule) && { pipelining: true }),
    ...((isAbout('snapshots') || rule.includes('Covered')) && { snapshotEntries: 2 }),
    ...(changes && {
      membership: /joint|Joint|OldVote/.test(rule) ? 'joint' : random.pick(['single', 'joint'] as const),
    }),
    ...((isAbout('transfers') || rule.includes('Transfer')) && { leadershipTransfer: true }),
    ...(isAbout('reads') && { reads: /Lease|Clock/.test(rule) ? 'lease' : 'readIndex' }),
    ...(isAbout('clients') && { sessions: 'sessions', clientRetries: 3 }),
  };
}

/** How many clusters are sampled to find one in which the broken rule changes something. */
const ATTEMPTS = 8;

/** Simulates a random cluster with random faults and one broken rule. Consecutive seeds cycle through all rules. */
export function sampleBrokenRuleRun(seed: number): Timeline {
  const rule = BROKEN_RULE_NAMES[(37 * seed) % BROKEN_RULE_NAMES.length] ?? 'voteTwice';
  const breaking = (spec: ClusterSpec): ClusterSpec => ({
    ...spec,
    raft: { ...spec.raft, ...switchesFor(rule, new RandomStream(seed, 81)) },
    broken: [rule],
  });
  for (let attempt = 1; ; attempt++) {
    const { spec, faultySteps: steps } = runSwarm(ATTEMPTS * seed + attempt, breaking);
    const hashOf = (variant: ClusterSpec): string => {
      const run = openClusterRun(variant);
      while (run.step < steps && run.advance());
      return stateHash(run.world());
    };
    if (attempt === ATTEMPTS || hashOf(spec) !== hashOf({ ...spec, broken: [] })) return runTimeline(spec, { steps });
  }
}

const SERVERS = /^(candidateId|votedFor|transferTo)$/;

const { behaviours, endangered, endangeredSomehow } = en.departures;
const AGAINST_RAFT = anyOf(...Object.values(behaviours));
const DOUBT = anyOf(endangered, endangeredSomehow);
const RAFTS_LEAD_IN = patternOf(en.departures.underRaft, { why: /(?=.)/ });
const BLAMED_RULES = patternOf(endangered, { labels: /(?<labels>.+)/ });

const CLAIMS = EXPLANATION_CLAIMS.flatMap(([messages, holds]) => messages.map((message) => ({ message, holds })));

/** Caches the claims whose message occurs in a text, regardless of its numbers. */
const BY_SHAPE = new Map<string, typeof CLAIMS>();

function statesComparedValues({ words }: Reading, { v, is }: DecisionContext): boolean {
  return Object.entries(words).every(([name, stated]) => {
    if (name === 'who') return stated === `S${is.id}`;
    if (name.endsWith('Us')) return Math.round(Number.parseFloat(stated) * 1000) === v(name);
    return stated === `${SERVERS.test(name) ? 'S' : ''}${v(name)}`;
  });
}

/** Returns whether a text consists of messages that state the compared values, and whose claims all hold. */
function isTrue(text: string, decided: DecisionContext): boolean {
  if (text === '') return true;

  const shape = text.replace(/\d+/g, '1');
  const alike = BY_SHAPE.get(shape) ?? CLAIMS.filter(({ message }) => readMessage(message, shape).length > 0);
  BY_SHAPE.set(shape, alike);
  const opening = alike.flatMap(({ message, holds }) => {
    const [reading] = readMessage(message, text);
    return reading?.start === 0 && statesComparedValues(reading, decided) ? { length: reading.text.length, holds } : [];
  });
  if (opening.length === 0) return false;

  // One message may begin with the sentences of another.
  const longest = Math.max(...opening.map(({ length }) => length));
  const claims = opening.filter(({ length }) => length === longest);
  return claims.every(({ holds }) => holds(decided)) && isTrue(text.slice(longest).trimStart(), decided);
}

function buildDecisionContext(run: ClusterRun, { fact }: TraceEvent, decision: Decision): DecisionContext | null {
  const { rule, outcome } = decision;
  const values = getValuesByName(decision);
  const { before, after, envelope } = run.record;
  if (before?.state.kind !== 'server' || after?.state.kind !== 'server') return null;
  return {
    fact,
    v: (name) => Number(values[name] ?? 0),
    isNone: (name) => values[name] === null,
    yes: outcome,
    raft: evaluateReferenceRule(rule, values),
    was: before.state.raft,
    is: after.state.raft,
    message: envelope?.message ?? null,
    types: run.events.map((event) => event.fact.type),
  };
}

/** Returns the first step at which the run differs from the same run without its broken rules. */
function findDivergenceStep({ spec, steps }: Timeline): number | null {
  const broken = openClusterRun(spec, null, true);
  const raft = openClusterRun({ ...spec, broken: [] }, null, true);
  const serializeEvents = ({ events }: ClusterRun): string => JSON.stringify(events.map(traceEventToJson));
  while (broken.step < steps && broken.advance()) {
    if (!raft.advance() || serializeEvents(broken) !== serializeEvents(raft)) return broken.step;
  }
  return null;
}

export function checkDecisionReasons(timeline: Timeline): ReasonCheckResult {
  const labels = timeline.spec.broken.map((rule) => en.brokenRules[rule]);
  const mistakes = new Map<string, number>();
  const note = (mistake: string, step: number): void => {
    const kind = mistake.replace(/\d+/g, 'n');
    if (!mistakes.has(kind)) mistakes.set(kind, step);
  };
  const names = ({ step }: TraceEvent): boolean => listFaults(timeline, step, en, formatAddress).length > 0;
  const toBeNamed: TraceEvent[] = [];
  let decisions = 0;
  const visit = (run: ClusterRun): undefined => {
    for (const event of run.events) {
      const decision = 'decision' in event.fact ? event.fact.decision : undefined;
      const decided = decision === undefined ? null : buildDecisionContext(run, event, decision);
      if (decided === null) continue;
      decisions++;
      const why = explainEvent(event, formatAddress, en, getGuaranteeCaveatsAt(timeline, event)).ruling?.why ?? '';
      const explanation = why.slice(0, DOUBT.exec(why)?.index).replace(RAFTS_LEAD_IN, '').trimEnd();
      if (!isTrue(explanation, decided)) note(explanation, run.step);
      const blamed = BLAMED_RULES.exec(why)?.groups?.['labels'];
      if (blamed !== undefined && !labels.some((label) => blamed.includes(label))) note(why, run.step);
      if (decided.yes === decided.raft) continue;
      toBeNamed.push(event);
      if (!AGAINST_RAFT.test(why)) note(`Not said to be against Raft: ${why}`, run.step);
    }
  };
  timeline.visitRuns(1, timeline.steps, visit, () => true);
  const divergence = findDivergenceStep(timeline);
  const [first] = divergence === null ? [] : timeline.eventsOf(divergence);
  for (const event of toBeNamed) if (!names(event)) note('The step has no red check', event.step);
  // Some rules change a server without an event. Then an earlier step than the visible divergence names the rule.
  if (first !== undefined && !names(first) && !namedBefore(timeline, first.step, names))
    note('The first departure has no red check', first.step);
  return { decisions, overruled: toBeNamed.length, departs: divergence !== null, mistakes };
}

function namedBefore(timeline: Timeline, divergence: number, names: (event: TraceEvent) => boolean): boolean {
  for (let step = divergence - 1; step > 0; step--) if (timeline.eventsOf(step).slice(0, 1).some(names)) return true;
  return false;
}
