import { createWeakCache } from '#base/memoize.ts';
import { listServerHosts } from '#engine/cluster/hosts.ts';
import { formatAddress, parseAddress } from '#engine/cluster/names.ts';
import type { ClusterHost, ClusterRun } from '#engine/cluster/types.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';
import type { Query } from '#scenario/conditions/compile.ts';
import type { ProtocolQueryFunction, QueryScope, RunQueryScope } from '#scenario/conditions/scope.ts';
import { type ParsedQuestion, parseQuestionOfStop } from '#scenario/question.ts';
import type { StopJson } from '#scenario/types.ts';
import { formatVectorClock, getLogicalClocks } from '#timeline/causality/causality.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { computeSafeLogIndex } from '../logs/entry-verdict.ts';
import { couldWinElection } from '../logs/winners.ts';
import type { Instruction } from './instructions.ts';

/** The correct answer to a question, as determined by the run. */
export type CorrectAnswer =
  /**
   * `right` is the index of the only true choice, or null if none or several are true. `holding` is how many are true.
   */
  | { readonly kind: 'choice'; readonly right: number | null; readonly holding: number }
  | { readonly kind: 'index'; readonly index: number }
  | { readonly kind: 'servers'; readonly servers: readonly Address[] };

/** A stop as it is shown: one that a scenario stores, or one that is derived from a line of its script. */
export interface RunStop extends StopJson {
  readonly line?: number;
  /** What a step's verdict says. */
  readonly outcome?: string;
  /** Whether Raft has refused the step. */
  readonly isAttempt?: boolean;
  /** The line's own answer, which takes the place of `answer` and of the query in `tap`. */
  readonly key?: CorrectAnswer;
  readonly parts?: LineParts;
  /** Whether it is the last stop of homework, which shows the student's score. */
  readonly isResult?: boolean;
}

/** What a line's headline is made of. An export has no picture, and so needs all of it. A text that is absent is empty. */
export interface LineParts {
  /** The line, if it changes the run or tries to. */
  readonly action: string;
  /** The `say:` before it. */
  readonly said: string;
  readonly question: string;
  readonly asked: readonly Instruction[];
  /** Which continuations of the run the question is about. Null if it is about the present. */
  readonly future: 'any' | 'sameFaults' | null;
  /** Whether the line leaves the cluster to its timers. */
  readonly letsTimePass: boolean;
}

/** The user's answer: a choice index, a log index or a list of servers. */
export type QuestionGuess = number | readonly Address[];

/**
 * Determines a question's answer from a run. It is asked after step `asked` and resolved after step `resolved`; both
 * must have been simulated. Null for an open-ended question.
 */
export function evaluateQuestion(
  timeline: Timeline,
  question: ParsedQuestion,
  asked: number,
  resolved: number,
): CorrectAnswer | null {
  const scope = createSceneScope(timeline, asked, resolved);
  switch (question.kind) {
    case 'open':
      return null;
    case 'typed':
      return { kind: 'choice', right: question.right, holding: 1 };
    case 'choice': {
      const holds = question.claims.map((claim) => claim.read(scope) === true);
      const holding = holds.filter(Boolean).length;
      return { kind: 'choice', right: holding === 1 ? holds.indexOf(true) : null, holding };
    }
    case 'index': {
      const index = question.index.read(scope);
      return { kind: 'index', index: typeof index === 'number' ? index : 0 };
    }
    case 'servers':
      return { kind: 'servers', servers: listMatchingServers(question.holds, scope) };
  }
}

/** Several views ask for the displayed answer on every change of the page's state. */
const cacheAnswer = createWeakCache<Timeline, CorrectAnswer | null>();

/** Evaluates the question of a stop that has been validated. Null if it has none, or an open-ended one. */
export function evaluateStop(
  timeline: Timeline,
  stop: StopJson,
  asked: number,
  resolved: number,
): CorrectAnswer | null {
  return cacheAnswer(timeline, [stop, asked, resolved], () => {
    const question = parseQuestionOfStop(stop, timeline.spec.servers);
    return question && evaluateQuestion(timeline, question, asked, resolved);
  });
}

function listMatchingServers(holds: Query, scope: QueryScope): Address[] {
  const servers = listServerHosts(scope);
  return servers.filter((server) => holds.read(scope, server) === true).map(({ address }) => address);
}

/** Returns the scope of a scene query after step `resolved`. `times` counts the events since step `asked`. */
export function createSceneScope(timeline: Timeline, asked: number, resolved: number): QueryScope {
  const world = timeline.worldAt(resolved);
  const { nowUs, hosts } = world;
  const view = new ClusterView(timeline.spec, world);
  const run: RunQueryScope = {
    times: (holds) => countMatchingEvents(timeline, asked, resolved, holds),
    timesInAll: (holds) => countMatchingEvents(timeline, 0, resolved, holds),
    couldWin: (server) => couldWinElection(view, server),
    safeIndex: (server) => computeSafeLogIndex({ spec: timeline.spec, world, committed: null }, server),
    lesson: (what, about) => evaluateProtocolQuery(timeline, resolved, what, about),
  };
  const broken = timeline.violations.filter(({ step }) => step <= resolved).map(({ invariant }) => invariant);
  return { nowUs, step: resolved, hosts, event: null, broken, run };
}

/** Counts the events after `asked`, up to and including `resolved`, that satisfy a condition. */
function countMatchingEvents(
  timeline: Timeline,
  asked: number,
  resolved: number,
  holds: (scope: QueryScope) => boolean,
): number {
  let count = 0;
  if (resolved <= asked) return 0;
  const visit = ({ hosts, nowUs, step, events }: ClusterRun): undefined => {
    for (const event of events) if (holds({ nowUs, step, hosts, event, broken: [] })) count++;
  };
  timeline.visitRuns(asked + 1, resolved, visit, () => true);
  return count;
}

/** Evaluates a small protocol-specific query right after a step. Null if the named event or value does not exist. */
export function evaluateProtocolQuery(
  timeline: Timeline,
  step: number,
  what: ProtocolQueryFunction,
  about: string,
): string | number | null {
  if (what === 'remembers') return readProcessValue(timeline, step, about);
  const clocks = getLogicalClocks(timeline);
  const [a, b] = about.split(' ').map((name) => findNamedEvent(timeline, name, step));
  if (a === null || a === undefined) return null;
  if (what === 'order') return b === null || b === undefined ? null : clocks.compare(a, b);
  const stamp = clocks.getTimestamp(a);
  if (stamp === null) return null;
  const { hosts } = timeline.worldAt(a);
  const servers = hosts.map(({ address }) => address).filter((address) => !isClient(address));
  return what === 'lamport' ? stamp.lamport : formatVectorClock(stamp, servers);
}

/** Returns the step of the first event with this name, up to and including `until`. */
function findNamedEvent(timeline: Timeline, name: string, until: number): number | null {
  const found: number[] = [];
  timeline.visitEvents(0, until, (step, events) => {
    if (events.some(({ fact }) => fact.type === 'Did' && fact.event === name)) found.push(step);
  });
  return found[0] ?? null;
}

type ProcessValue = Extract<ClusterHost['state'], { readonly kind: 'process' }>['values'][string];

/** The fields whose values are process addresses. */
const ADDRESS_FIELDS: readonly string[] = ['coordinator', 'holder', 'predecessor', 'successors'];

/**
 * Reads a path like `S5.election` from a process's state. Addresses become names, and lists become `S1 S2` or `2=5
 * 7=3`.
 */
function readProcessValue(timeline: Timeline, step: number, path: string): string | number | null {
  const [host = '', field = ''] = path.split('.');
  const address = parseAddress(host);
  const state = timeline.worldAt(step).hosts.find((other) => other.address === address)?.state;
  const value = state?.kind === 'process' ? state.values[field] : undefined;
  const named = (item: ProcessValue): string | number | null => {
    if (Array.isArray(item)) return item.join('=');
    if (typeof item === 'number') return ADDRESS_FIELDS.includes(field) ? formatAddress(item) : item;
    return item === null ? null : String(item);
  };
  if (value === undefined) return null;
  return Array.isArray(value) ? value.map(named).join(' ') : named(value);
}
