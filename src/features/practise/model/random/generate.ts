import { countSafeEntries } from '#analysis/logs/future-leaders.ts';
import { at } from '#base/assert.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { buildLogPrefixTree, type LogEntryTerms } from '#languages/driver/model/reachability/tree.ts';
import { majorityOf } from '#raft/configuration.ts';
import {
  commonLogPrefixLength,
  findRivalCandidateAt,
  generateElectionHistory,
  getIndexReplicatedOn,
  isShieldedByMajority,
  listPossibleWinners,
  type PostElectionState,
  type RandomHistorySize,
  wouldVoteForLog,
} from './election.ts';
import type {
  DifficultyLevel,
  LogAnswerChoice,
  Misconception,
  RandomQuestion,
  RandomQuestionKind,
  RandomQuestionParams,
  SafeIndexMisconception,
  VoteMisconception,
} from './question.ts';

/**
 * Harder levels have more servers and terms, and so more unreplicated entries from old leaders. States for levels 2 and
 * 3 are chosen so that more of the common misconceptions give wrong answers.
 */
const HISTORY_SIZE_BY_LEVEL: Readonly<Record<DifficultyLevel, RandomHistorySize>> = {
  1: { servers: 3, terms: 3, longest: 5 },
  2: { servers: 5, terms: 4, longest: 6 },
  3: { servers: 5, terms: 6, longest: 8 },
};

/** About one sampled state in a hundred suits the rarest kind of question. */
const MAX_SAMPLED_STATES = 20_000;

export function generateRandomQuestion({ kind, level, seed }: RandomQuestionParams): RandomQuestion {
  const dice = new RandomStream(seed, RANDOM_STREAM_BY_KIND[kind] + level);
  for (let index = 0; index < MAX_SAMPLED_STATES; index++) {
    const question = QUESTION_BUILDERS[kind](generateElectionHistory(dice, HISTORY_SIZE_BY_LEVEL[level]), level, dice);
    if (question !== null) return question;
  }
  throw new Error(`no question of ${kind} for seed ${seed}`);
}

/** Each kind has its own random stream, so that different kinds do not share a history. */
const RANDOM_STREAM_BY_KIND: Readonly<Record<RandomQuestionKind, number>> = {
  legalLog: 10,
  followerLog: 20,
  safeIndex: 30,
  winners: 40,
};

/** For each kind, builds a question about a cluster state, or returns null if the state is unsuitable. */
const QUESTION_BUILDERS: Readonly<
  Record<
    RandomQuestionKind,
    (moment: PostElectionState, level: DifficultyLevel, dice: RandomStream) => RandomQuestion | null
  >
> = {
  legalLog: (moment, level, dice) => {
    const asked = pickLogForLegality(moment, level);
    const choices = asked && generateChoices(dice, moment, asked);
    return asked && choices && { kind: 'legalLog', moment, server: asked.server, choices };
  },
  followerLog: (moment, level, dice) => {
    const asked = pickFollowerLog(moment, level);
    const choices = asked && generateChoices(dice, moment, asked);
    return asked && choices && { kind: 'followerLog', moment, server: asked.server, choices };
  },
  safeIndex: (moment, level) => {
    const { logs, leader } = moment;
    const own = at(logs, leader - 1);
    const answer = countSafeEntries(logs, leader);
    if (!isShieldedByMajority(moment, answer)) return null;

    const candidate = findRivalCandidateAt(moment, answer);
    const onMajority = getIndexReplicatedOn(moment, majorityOf(logs.length));
    const hasGarbage = logs.some((log) => commonLogPrefixLength(own, log) < log.length);
    const isTrap = onMajority > answer && onMajority < own.length;
    if (answer === 0 || candidate === null || (level > 1 && !hasGarbage) || isTrap !== (level === 3)) return null;
    const beliefs = filterDistinctWrongBeliefs<SafeIndexMisconception, number>(answer, [
      { name: 'onMajority', answer: onMajority },
      { name: 'allOfLeader', answer: own.length },
      { name: 'onAll', answer: getIndexReplicatedOn(moment, logs.length) },
    ]);
    return { kind: 'safeIndex', moment, answer, candidate, beliefs };
  },
  winners: (moment, level) => {
    const { logs } = moment;
    const answer = listPossibleWinners(logs);
    const beliefs = filterDistinctWrongBeliefs<VoteMisconception, readonly number[]>(answer, [
      { name: 'longerLog', answer: listPossibleWinners(logs, (own, theirs) => theirs.length >= own.length) },
      {
        name: 'lastTermOnly',
        answer: listPossibleWinners(logs, (own, theirs) => getLastTerm(theirs) >= getLastTerm(own)),
      },
      {
        name: 'bestLogOnly',
        answer: logs.flatMap((log, position) => (isMostUpToDate(log, logs) ? [position + 1] : [])),
      },
      { name: 'everybody', answer: logs.map((_, position) => position + 1) },
    ]);

    const names = beliefs.map(({ name }) => name);
    const isHard = names.includes('longerLog') && (level < 3 || names.includes('lastTermOnly'));
    if (answer.length === logs.length || isHard !== level > 1) return null;

    const votes = (server: number): number => logs.filter((own) => wouldVoteForLog(own, at(logs, server - 1))).length;
    const [candidate] = answer.toSorted((a, b) => votes(a) - votes(b));
    if (candidate === undefined || votes(candidate) === logs.length) return null;
    return { kind: 'winners', moment, answer, candidate, beliefs };
  },
};

function getLastTerm(log: LogEntryTerms): number {
  return log.at(-1) ?? 0;
}

function isMostUpToDate(log: LogEntryTerms, logs: readonly LogEntryTerms[]): boolean {
  return logs.every((own) => wouldVoteForLog(own, log));
}

/** Keeps the misconceptions that lead to a wrong answer, one for each distinct answer. */
function filterDistinctWrongBeliefs<Name extends string, Answer extends number | readonly number[]>(
  right: Answer,
  beliefs: readonly Misconception<Name, Answer>[],
): readonly Misconception<Name, Answer>[] {
  const first = (text: string): number => beliefs.findIndex(({ answer }) => String(answer) === text);
  return beliefs.filter(
    ({ answer }, position) => String(answer) !== String(right) && first(String(answer)) === position,
  );
}

const WRONG_CHOICE_COUNT = 3;
const MAX_TRIES = 400;

/** The server whose log is asked for, and a function that explains why another log is impossible. */
interface AskedLog {
  readonly server: number;
  readonly whyNot: (log: LogEntryTerms) => LogAnswerChoice['why'];
}

/** Picks a log to ask about on its own. Higher levels require terms that passed without an entry. */
function pickLogForLegality({ logs, term }: PostElectionState, level: DifficultyLevel): AskedLog | null {
  const isGood = (log: LogEntryTerms): boolean => {
    const passed = (log.at(-1) ?? 0) - new Set(log).size;
    return log.length >= 2 + level && new Set(log).size >= 2 && passed >= level - 1;
  };
  const whyNot = (log: LogEntryTerms): LogAnswerChoice['why'] => {
    const position = log.findIndex((entry) => entry > term);
    const tree = buildLogPrefixTree([log]);
    if ('because' in tree) return tree;
    return position < 0 ? null : { because: 'newerThanTerm', index: position + 1, term: at(log, position) };
  };
  const position = logs.findIndex(isGood);
  return position < 0 ? null : { server: position + 1, whyNot };
}

/** Picks a follower's log to compare with the leader's: a prefix of it on level 1, otherwise a diverging one. */
function pickFollowerLog({ logs, leader }: PostElectionState, level: DifficultyLevel): AskedLog | null {
  const own = at(logs, leader - 1);
  const isGood = (log: LogEntryTerms): boolean => {
    const shared = commonLogPrefixLength(log, own);
    return own.length > 1 + level && log.length > level && shared > 0 && (level === 1) === (shared === log.length);
  };
  const position = logs.findIndex((log, position) => position !== leader - 1 && isGood(log));
  const whyNot = (log: LogEntryTerms): LogAnswerChoice['why'] => {
    const tree = buildLogPrefixTree([own, log]);
    return 'because' in tree ? tree : null;
  };
  return position < 0 ? null : { server: position + 1, whyNot };
}

/** Returns the correct log among three similar impossible ones, with varied reasons. Null if too few are found. */
function generateChoices(
  dice: RandomStream,
  { logs, term }: PostElectionState,
  { server, whyNot }: AskedLog,
): readonly LogAnswerChoice[] | null {
  const right = at(logs, server - 1);
  const wrong: LogAnswerChoice[] = [];
  const isOther = ({ log, why }: LogAnswerChoice): boolean =>
    why !== null &&
    !wrong.some((other) => other.log.join() === log.join()) &&
    wrong.filter((other) => other.why?.because === why.because).length <= wrong.length / 2;
  for (let tries = 0; tries < MAX_TRIES && wrong.length < WRONG_CHOICE_COUNT; tries++) {
    const log = mutateLog(dice, dice.pick(logs.filter(({ length }) => length > 1)), term);
    const choice = { log, why: whyNot(log) };
    if (isOther(choice)) wrong.push(choice);
  }
  if (wrong.length < WRONG_CHOICE_COUNT) return null;
  return wrong.toSpliced(dice.between(0, WRONG_CHOICE_COUNT), 0, { log: right, why: null });
}

/** Returns a copy of the log in which one entry has another term, is removed or is duplicated. */
function mutateLog(dice: RandomStream, log: LogEntryTerms, term: number): LogEntryTerms {
  const position = dice.between(0, log.length - 1);
  const entry = at(log, position);
  const other = Math.max(1, entry + dice.pick([-1, 1, 1, 2]));
  return log.toSpliced(
    position,
    1,
    ...dice.pick([[other], [other], [], [entry, entry]]).map((entryTerm) => Math.min(entryTerm, term + 1)),
  );
}
