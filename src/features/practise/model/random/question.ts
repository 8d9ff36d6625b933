import { openClusterRun } from '#engine/cluster/cluster.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterAction, ClusterPlacedAction } from '#engine/cluster/types.ts';
import type { LogContradiction, LogEntryTerms } from '#languages/driver/model/reachability/tree.ts';
import { buildRunFromTermPlans } from '#languages/script/model/writing/from-plan.ts';
import { scheduledActionToJson } from '#scenario/json/action-json.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario, ServerJson, StopJson, TranslatedTextJson } from '#scenario/types.ts';
import type { PostElectionState } from './election.ts';

export const RANDOM_QUESTION_KINDS = ['legalLog', 'followerLog', 'safeIndex', 'winners'] as const;
export type RandomQuestionKind = (typeof RANDOM_QUESTION_KINDS)[number];

export const DIFFICULTY_LEVELS = [1, 2, 3] as const;
export type DifficultyLevel = (typeof DIFFICULTY_LEVELS)[number];

/** The inputs for generating a question. The same inputs always give the same question. */
export interface RandomQuestionParams {
  readonly kind: RandomQuestionKind;
  readonly level: DifficultyLevel;
  readonly seed: number;
}

/** A log offered as an answer, and why no Raft run can produce it. `why` is null for the correct choice. */
export interface LogAnswerChoice {
  readonly log: LogEntryTerms;
  readonly why:
    | LogContradiction
    | { readonly because: 'newerThanTerm'; readonly index: number; readonly term: number }
    | null;
}

/** Asks which of these logs the server can have at the end of the history. */
interface LogQuestion {
  readonly moment: PostElectionState;
  readonly server: number;
  readonly choices: readonly LogAnswerChoice[];
}

/** A commonly believed wrong rule, and the answer that it leads to. */
export interface Misconception<Name extends string, Answer> {
  readonly name: Name;
  readonly answer: Answer;
}

export type SafeIndexMisconception = 'allOfLeader' | 'onMajority' | 'onAll';
export type VoteMisconception = 'longerLog' | 'lastTermOnly' | 'bestLogOnly' | 'everybody';

export type RandomQuestion =
  | ({ readonly kind: 'legalLog' | 'followerLog' } & LogQuestion)
  | {
      readonly kind: 'safeIndex';
      readonly moment: PostElectionState;
      readonly answer: number;
      /** A server that can become the next leader and would replace the entry after the answer. */
      readonly candidate: number;
      readonly beliefs: readonly Misconception<SafeIndexMisconception, number>[];
    }
  | {
      readonly kind: 'winners';
      readonly moment: PostElectionState;
      readonly answer: readonly number[];
      /** The possible winner with the fewest votes. */
      readonly candidate: number;
      readonly beliefs: readonly Misconception<VoteMisconception, readonly number[]>[];
    };

/** The texts of a random question in one language. */
export interface RandomQuestionTexts {
  readonly text: string;
  readonly question: string;
  /** One reply for each choice or misconception. Empty for the correct choice. */
  readonly replies: readonly string[];
  readonly because: string;
  /** The text shown after the next election has been won. Empty if the run shows nothing further. */
  readonly after: string;
}

/** The texts in every language. English is always present. */
export type QuestionTextsByLanguage = { readonly en: RandomQuestionTexts } & {
  readonly [language: string]: RandomQuestionTexts;
};

/** Formats a log as its terms, such as `1, 1, 3`. */
export function formatLogTerms(log: LogEntryTerms): string {
  return log.join(', ');
}

/** A letter per term, so that entries of different terms have different commands. */
const LETTER_BY_TERM = ' abcdefgh';
/** When the question is asked. At time 0, the page would show the scene's introduction first. */
const QUESTION_AT_MS = 1;
/** The election starts before the first heartbeat, and before any other server can time out. */
const ELECTION_AT_MS = 20;
/** The playback speed is chosen so that the run leading to the answer takes about this long. */
const PLAYBACK_SECONDS = 6;

/** Converts a question to a scene whose answer is determined by its run. */
export function buildRandomQuestionScenario(
  question: RandomQuestion,
  title: string,
  texts: QuestionTextsByLanguage,
): Scenario {
  const inAllLanguages = (selectText: (texts: RandomQuestionTexts) => string): TranslatedTextJson =>
    Object.fromEntries(
      Object.entries(texts).map(([language, text]) => [language, selectText(text)]),
    ) as TranslatedTextJson;
  const stop = {
    text: inAllLanguages(({ text }) => text),
    question: inAllLanguages(({ question }) => question),
    because: inAllLanguages(({ because }) => because),
  };
  const reply = (index: number): TranslatedTextJson => inAllLanguages(({ replies }) => replies[index] ?? '');
  const common = { raftlight: 1, title, network: { latencyMs: 15 } } as const;

  if ('choices' in question) {
    const { afterStep, ...run } = buildHistoryRun(question.moment);
    const choices = question.choices.map(({ log, why }, index) => ({
      says: { en: formatLogTerms(log) },
      log: [...log],
      holds: buildLogCondition(formatAddress(question.server), log),
      ...(why !== null && { reply: reply(index) }),
    }));
    // The question is asked at the end of the history, with only the log that its text names uncovered.
    const servers = question.kind === 'followerLog' ? [formatAddress(question.moment.leader)] : [];
    const focus: StopJson['focus'] = {
      servers,
      table: 'alone',
      columns: ['role', 'term'],
      cells: 'neutral',
      hides: 'logs',
    };
    return { ...common, ...run, beats: [{ afterStep, ...stop, focus, choices }] };
  }

  const server = formatAddress(question.candidate);
  const leads = { when: { type: 'RoleChanged', server, to: 'leader' }, text: inAllLanguages(({ after }) => after) };
  return {
    ...common,
    servers: buildServerStates(question.moment, question.kind === 'safeIndex'),
    actions: [{ at: ELECTION_AT_MS, do: 'fireTimer', server, timer: 'election' }],
    beats: [{ at: QUESTION_AT_MS, ...stop, tap: buildTapAnswer(question, reply) }, leads],
    view: { speed: 0.02 },
  };
}

function buildTapAnswer(
  question: Extract<RandomQuestion, { readonly beliefs: unknown }>,
  reply: (index: number) => TranslatedTextJson,
): NonNullable<StopJson['tap']> {
  if (question.kind === 'winners') {
    const replies = question.beliefs.map(({ answer }, position) => ({
      to: answer.map(formatAddress),
      says: reply(position),
    }));
    return { servers: 'couldWin', replies };
  }
  const replies = question.beliefs.map(({ answer }, position) => ({ to: answer, says: reply(position) }));
  return { index: `safeIndex(${formatAddress(question.moment.leader)})`, replies };
}

/** Builds the condition that a server has exactly this log. */
function buildLogCondition(server: string, log: LogEntryTerms): string {
  const entries = log.map((term, position) => `${server}.log[${position + 1}].term == ${term}`);
  return [`${server}.lastLogIndex == ${log.length}`, ...entries].join(' && ');
}

/**
 * Keeps a question's link short enough to share. A link packs only chosen steps, and the history needs no tidying up
 * between them.
 */
function compactActions(actions: readonly ClusterPlacedAction[]): ClusterPlacedAction[] {
  return actions
    .filter(({ action }) => !['drop', 'shorten', 'freezeTimer', 'unfreezeTimer'].includes(action.do))
    .map(({ action }): ClusterAction => (action.do === 'fireTimer' ? { ...action, do: 'takeTimer' } : action))
    .map((action, afterStep) => ({ place: { afterStep }, action }));
}

/** Builds a run from empty logs to the given state, and returns the step at which it gets there. */
function buildHistoryRun(
  moment: PostElectionState,
): Pick<Scenario, 'servers' | 'raft' | 'actions' | 'view'> & { afterStep: number } {
  const { logs, terms } = moment;
  // With one entry in each request, only those are shortened that the follower rejects anyway.
  const raft = { maxEntriesPerAppend: 1 };
  const start: Scenario = { raftlight: 1, raft, servers: logs.length, network: { latencyMs: 15 } };
  const spec = buildRunFromTermPlans(scenarioToSpec(start), terms, { logs });
  const actions = compactActions(spec.actions);
  const run = openClusterRun({ ...spec, actions });
  while (run.step < actions.length) run.advance();
  const speed = Math.min(1, Math.ceil(run.nowUs / PLAYBACK_SECONDS / 10_000) / 100);
  return {
    servers: logs.length,
    raft,
    actions: actions.map(scheduledActionToJson),
    view: { speed },
    afterStep: run.step,
  };
}

/**
 * Builds the servers as if all had restarted with only their persisted state. If `leads` is true, the leader is already
 * elected.
 */
function buildServerStates({ logs, leader, term, terms }: PostElectionState, leads: boolean): ServerJson[] {
  const voters = terms.at(-1)?.voters ?? [];
  return logs.map((log, position) => {
    const state = {
      currentTerm: term,
      ...(voters.includes(position + 1) && { votedFor: formatAddress(leader) }),
      log: log.map((entry, before) => ({ term: entry, command: `set x ${before + 1}${LETTER_BY_TERM[entry]}` })),
    };
    const role = { role: 'leader', votes: voters.map(formatAddress) } as const;
    return { id: formatAddress(position + 1), state: leads && position === leader - 1 ? { ...state, ...role } : state };
  });
}
