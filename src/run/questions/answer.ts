import { formatAddress, parseAddress } from '../../engine/cluster/names.ts';
import type { ClusterHost, ClusterRun } from '../../engine/cluster/types.ts';
import { type Address, isClient } from '../../engine/simulation/types.ts';
import type { Query } from '../query/compile.ts';
import type { LessonQueryFunction, QueryScope, RunQueryScope } from '../query/scope.ts';
import type { ServerHost } from '../query/values.ts';
import { formatVectorClock, getLogicalClocks } from '../timeline/causality.ts';
import type { Timeline } from '../timeline/timeline.ts';
import { ClusterView } from '../why-not/cluster-view.ts';
import { computeSafeLogIndex, couldWinElection } from '../why-not/election.ts';
import type { ParsedQuestion } from './question.ts';

/** What is right, as the run has it. */
export type CorrectAnswer =
  /**
   * The place of the only choice that holds; null when none does or several do: then the run does not answer it. `holding`:
   * how many do.
   */
  | { readonly kind: 'choice'; readonly right: number | null; readonly holding: number }
  | { readonly kind: 'index'; readonly index: number }
  | { readonly kind: 'servers'; readonly servers: readonly Address[] };

/** What somebody said before it was shown. */
export type QuestionGuess = number | readonly Address[];

/**
 * Reads the answer off a run. `asked` is the step after which it is asked, `resolved` the one after which it is decided;
 * both have been played. Null for a question that nobody can be right about.
 */
export function evaluateQuestion(
  timeline: Timeline,
  question: ParsedQuestion,
  asked: number,
  resolved: number,
): CorrectAnswer | null {
  const scope = createScope(timeline, asked, resolved);
  switch (question.kind) {
    case 'open':
      return null;
    case 'typed':
      return { kind: 'choice', right: question.right, holding: 1 };
    case 'choice': {
      const holding = question.claims.flatMap((claim, index) => (claim.read(scope) === true ? [index] : []));
      const right = holding.length === 1 ? (holding[0] ?? null) : null;
      return { kind: 'choice', right, holding: holding.length };
    }
    case 'index': {
      const index = question.index.read(scope);
      return { kind: 'index', index: typeof index === 'number' ? index : 0 };
    }
    case 'servers':
      return { kind: 'servers', servers: listMatchingServers(question.holds, scope) };
  }
}

export function isGuessCorrect(answer: CorrectAnswer, guess: QuestionGuess): boolean {
  if (answer.kind === 'choice') return answer.right === guess;
  if (answer.kind === 'index') return answer.index === guess;
  return (
    typeof guess !== 'number' &&
    guess.length === answer.servers.length &&
    answer.servers.every((server) => guess.includes(server))
  );
}

function listMatchingServers(holds: Query, scope: QueryScope): Address[] {
  const servers = scope.hosts.filter((host: ClusterHost): host is ServerHost => host.state.kind === 'server');
  return servers.filter((server) => holds.read(scope, server) === true).map(({ address }) => address);
}

function createScope(timeline: Timeline, asked: number, resolved: number): QueryScope {
  const world = timeline.worldAt(resolved);
  const { nowUs, hosts } = world;
  const view = new ClusterView(timeline.spec, world);
  const run: RunQueryScope = {
    times: (holds) => countMatchingEvents(timeline, asked, resolved, holds),
    timesInAll: (holds) => countMatchingEvents(timeline, 0, resolved, holds),
    couldWin: (server) => couldWinElection(view, server),
    safeIndex: (server) => computeSafeLogIndex(view, server),
    lesson: (what, about) => evaluateLessonQuery(timeline, resolved, what, about),
  };
  const broken = timeline.violations.filter(({ step }) => step <= resolved).map(({ invariant }) => invariant);
  return { nowUs, step: resolved, hosts, event: null, broken, run };
}

/** How many events after `asked` up to and including `resolved` meet a condition. */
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

/** What a question about a lesson is answered by, right after a step; null for what is not there. */
export function evaluateLessonQuery(
  timeline: Timeline,
  step: number,
  what: LessonQueryFunction,
  about: string,
): string | number | null {
  if (what === 'remembers') return readProcessValue(timeline, step, about);
  const clocks = getLogicalClocks(timeline);
  const [one, other] = about.split(' ').map((name) => findNamedEvent(timeline, name, step));
  if (one === null || one === undefined) return null;
  if (what === 'order') return other === null || other === undefined ? null : clocks.compare(one, other);
  const stamp = clocks.getTimestamp(one);
  if (stamp === null) return null;
  const { hosts } = timeline.worldAt(one);
  const servers = hosts.flatMap(({ address }) => (isClient(address) ? [] : [address]));
  return what === 'lamport' ? stamp.lamport : formatVectorClock(stamp, servers);
}

/** The step of the first event with this name, up to and including `until`. */
function findNamedEvent(timeline: Timeline, name: string, until: number): number | null {
  const found: number[] = [];
  timeline.visitEvents(0, until, (step, events) => {
    if (events.some(({ fact }) => fact.type === 'Did' && fact.event === name)) found.push(step);
  });
  return found[0] ?? null;
}

type ProcessValue = Extract<ClusterHost['state'], { readonly kind: 'process' }>['values'][string];

/** Values that hold a process, or several. */
const ADDRESS_FIELDS: readonly string[] = ['coordinator', 'holder', 'predecessor', 'successors'];

/** `S5.election`: what a process remembers, or the name of a process that it remembers. Of a list: `S1 S2`, or `2=5 7=3`. */
function readProcessValue(timeline: Timeline, step: number, path: string): string | number | null {
  const [host = '', field = ''] = path.split('.');
  const address = parseAddress(host);
  const state = timeline.worldAt(step).hosts.find((other) => other.address === address)?.state;
  const value = state?.kind === 'process' ? state.values[field] : undefined;
  const named = (one: ProcessValue): string | number | null => {
    if (Array.isArray(one)) return one.join('=');
    if (typeof one === 'number') return ADDRESS_FIELDS.includes(field) ? formatAddress(one) : one;
    return one === null ? null : String(one);
  };
  if (value === undefined) return null;
  return Array.isArray(value) ? value.map(named).join(' ') : named(value);
}

/** A question of a scene with its key, in one language: what a course system, a spreadsheet or a sheet of paper needs. */
export interface QuizItem {
  readonly text: string;
  readonly question: string;
  /** Empty where it is answered on the picture or talked about. */
  readonly choices: readonly string[];
  /** Null where nobody can be right. */
  readonly key: QuizAnswerKey | null;
  /** The key in words. */
  readonly right: string | null;
  readonly because: string;
  /** The link to the moment at which it is asked; empty where the page has no address that others can open. */
  readonly link: string;
}

export type QuizAnswerKey =
  /** The place of the right choice. */
  | { readonly kind: 'choice'; readonly right: number }
  | { readonly kind: 'index'; readonly index: number }
  /** Everything that can be ticked. At least one is right: where no server is, that is "nobody". */
  | { readonly kind: 'servers'; readonly options: readonly QuizServerOption[] };

export interface QuizServerOption {
  readonly name: string;
  readonly isRight: boolean;
}
