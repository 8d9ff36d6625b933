import { at } from '../../../../base/assert.ts';
import { RandomStream } from '../../../../engine/safety/swarm/random-stream.ts';
import { majorityOf } from '../../../../raft/configuration.ts';
import { type LogTerms, treeOf } from '../possible/tree.ts';
import {
  drawElection,
  type ElectionOutcome,
  type HistorySize,
  lastingIndex,
  rivalAt,
  sharedBy,
  sharedLength,
  votesFor,
  winners,
} from './election.ts';
import type {
  Belief,
  Level,
  LogChoice,
  RandomKind,
  RandomOrder,
  RandomQuestion,
  SafeBelief,
  VoteBelief,
} from './question.ts';

/**
 * What makes a question hard: more servers and terms, and entries of old leaders that most servers never received. Moments
 * of level 2 and 3 are chosen so that more and more of the rules that people believe in give wrong answers.
 */
const SIZES: Readonly<Record<Level, HistorySize>> = {
  1: { servers: 3, terms: 3, longest: 5 },
  2: { servers: 5, terms: 4, longest: 6 },
  3: { servers: 5, terms: 6, longest: 8 },
};

/** About one moment in a hundred has what the rarest question needs. */
const MOST_MOMENTS = 20_000;

export function drawQuestion({ kind, level, seed }: RandomOrder): RandomQuestion {
  const dice = new RandomStream(seed, STREAMS[kind] + level);
  for (let nth = 0; nth < MOST_MOMENTS; nth++) {
    const question = about[kind](drawElection(dice, SIZES[level]), level, dice);
    if (question !== null) return question;
  }
  throw new Error(`no question of ${kind} for seed ${seed}`);
}

/** So a question of one kind does not come from the same history as that of another. */
const STREAMS: Readonly<Record<RandomKind, number>> = { legalLog: 10, followerLog: 20, safeIndex: 30, winners: 40 };

/** What can be asked about a moment. Null if it is not worth asking. */
const about: Readonly<
  Record<RandomKind, (moment: ElectionOutcome, level: Level, dice: RandomStream) => RandomQuestion | null>
> = {
  legalLog: (moment, level, dice) => {
    const asked = legalLog(moment, level);
    const choices = asked && choicesFor(dice, moment, asked);
    return asked && choices && { kind: 'legalLog', moment, server: asked.server, choices };
  },
  followerLog: (moment, level, dice) => {
    const asked = followerLog(moment, level);
    const choices = asked && choicesFor(dice, moment, asked);
    return asked && choices && { kind: 'followerLog', moment, server: asked.server, choices };
  },
  safeIndex: (moment, level) => {
    const { logs, leader } = moment;
    const own = at(logs, leader - 1);
    const answer = lastingIndex(moment);
    const candidate = rivalAt(moment, answer);
    const onMajority = sharedBy(moment, majorityOf(logs.length));
    const hasGarbage = logs.some((log) => sharedLength(own, log) < log.length);
    const isTrap = onMajority > answer && onMajority < own.length;
    if (answer === 0 || candidate === null || (level > 1 && !hasGarbage) || isTrap !== (level === 3)) return null;
    const beliefs = othersThan<SafeBelief, number>(answer, [
      { name: 'onMajority', answer: onMajority },
      { name: 'allOfLeader', answer: own.length },
      { name: 'onAll', answer: sharedBy(moment, logs.length) },
    ]);
    return { kind: 'safeIndex', moment, answer, candidate, beliefs };
  },
  winners: (moment, level) => {
    const { logs } = moment;
    const answer = winners(logs);
    const beliefs = othersThan<VoteBelief, readonly number[]>(answer, [
      { name: 'longerLog', answer: winners(logs, (own, theirs) => theirs.length >= own.length) },
      { name: 'lastTermOnly', answer: winners(logs, (own, theirs) => lastOf(theirs) >= lastOf(own)) },
      { name: 'bestLogOnly', answer: logs.flatMap((log, place) => (isBest(log, logs) ? [place + 1] : [])) },
      { name: 'everybody', answer: logs.map((_, place) => place + 1) },
    ]);
    const names = beliefs.map(({ name }) => name);
    const isHard = names.includes('longerLog') && (level < 3 || names.includes('lastTermOnly'));
    if (answer.length === logs.length || isHard !== level > 1) return null;
    const votes = (server: number): number => logs.filter((own) => votesFor(own, at(logs, server - 1))).length;
    const [candidate] = answer.toSorted((a, b) => votes(a) - votes(b));
    if (candidate === undefined || votes(candidate) === logs.length) return null;
    return { kind: 'winners', moment, answer, candidate, beliefs };
  },
};

function lastOf(log: LogTerms): number {
  return log.at(-1) ?? 0;
}

function isBest(log: LogTerms, logs: readonly LogTerms[]): boolean {
  return logs.every((own) => votesFor(own, log));
}

/** The beliefs that lead to wrong answers, each to one of its own. */
function othersThan<Name extends string, Answer extends number | readonly number[]>(
  right: Answer,
  beliefs: readonly Belief<Name, Answer>[],
): readonly Belief<Name, Answer>[] {
  const first = (text: string): number => beliefs.findIndex(({ answer }) => String(answer) === text);
  return beliefs.filter(({ answer }, place) => String(answer) !== String(right) && first(String(answer)) === place);
}

const WRONG_CHOICES = 3;
const TRIES = 400;

/** Whose log is asked for, and why it cannot be another one. */
interface Asked {
  readonly server: number;
  readonly whyNot: (log: LogTerms) => LogChoice['why'];
}

/** Whose log is worth asking for on its own: on higher levels one in which terms have passed without an entry. */
function legalLog({ logs, term }: ElectionOutcome, level: Level): Asked | null {
  const isGood = (log: LogTerms): boolean => {
    const passed = (log.at(-1) ?? 0) - new Set(log).size;
    return log.length >= 2 + level && new Set(log).size >= 2 && passed >= level - 1;
  };
  const whyNot = (log: LogTerms): LogChoice['why'] => {
    const place = log.findIndex((entry) => entry > term);
    const tree = treeOf([log]);
    if ('because' in tree) return tree;
    return place < 0 ? null : { because: 'newerThanTerm', index: place + 1, term: at(log, place) };
  };
  const place = logs.findIndex(isGood);
  return place < 0 ? null : { server: place + 1, whyNot };
}

/** Whose log is worth asking for beside the leader's: one with entries that the leader has not, or on level 1 a shorter one. */
function followerLog({ logs, leader }: ElectionOutcome, level: Level): Asked | null {
  const own = at(logs, leader - 1);
  const isGood = (log: LogTerms): boolean => {
    const shared = sharedLength(log, own);
    return own.length > 1 + level && log.length > level && shared > 0 && (level === 1) === (shared === log.length);
  };
  const place = logs.findIndex((log, place) => place !== leader - 1 && isGood(log));
  const whyNot = (log: LogTerms): LogChoice['why'] => {
    const tree = treeOf([own, log]);
    return 'because' in tree ? tree : null;
  };
  return place < 0 ? null : { server: place + 1, whyNot };
}

/** The right log among three impossible ones, for more than one reason. Null if there are too few that look like it. */
function choicesFor(
  dice: RandomStream,
  { logs, term }: ElectionOutcome,
  { server, whyNot }: Asked,
): readonly LogChoice[] | null {
  const right = at(logs, server - 1);
  const wrong: LogChoice[] = [];
  const isOther = ({ log, why }: LogChoice): boolean =>
    why !== null &&
    !wrong.some((other) => other.log.join() === log.join()) &&
    wrong.filter((other) => other.why?.because === why.because).length <= wrong.length / 2;
  for (let tries = 0; tries < TRIES && wrong.length < WRONG_CHOICES; tries++) {
    const log = changed(dice, dice.pick(logs.filter(({ length }) => length > 1)), term);
    const choice = { log, why: whyNot(log) };
    if (isOther(choice)) wrong.push(choice);
  }
  if (wrong.length < WRONG_CHOICES) return null;
  return wrong.toSpliced(dice.between(0, WRONG_CHOICES), 0, { log: right, why: null });
}

/** A log in which one entry has another term, is missing, or is there twice. */
function changed(dice: RandomStream, log: LogTerms, term: number): LogTerms {
  const place = dice.between(0, log.length - 1);
  const entry = at(log, place);
  const other = Math.max(1, entry + dice.pick([-1, 1, 1, 2]));
  return log.toSpliced(
    place,
    1,
    ...dice.pick([[other], [other], [], [entry, entry]]).map((one) => Math.min(one, term + 1)),
  );
}
