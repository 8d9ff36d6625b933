import { findHiddenValues, NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { hash64 } from '#base/hash.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { isServerHost } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import {
  computeCorrectAnswer,
  type DisplayedQuestion,
  getDisplayedQuestion,
  getPlaylistPosition,
  skipsQuestions,
  toSceneStopIndex,
} from '#page/api/scene.ts';
import {
  type AppState,
  createSceneTextLocalizer,
  currentTimeline,
  type FeatureQuestion,
  findStopByIndex,
  getHostNamer,
  getStopFinder,
} from '#page/api/state.ts';
import type { Server } from '#raft/server.ts';
import { getChoiceLabels } from '#scenario/choice-labels.ts';
import { canonicalScenario } from '#scenario/format.ts';
import { getChoiceText, type StopJson } from '#scenario/types.ts';
import { toCorrectGuess } from '#texts/describe/guess.ts';
import {
  computePercentCorrect,
  encodeGuessAsPhoneAnswer,
  getPeerInstructionAdvice,
  hasAnswers,
  type PeerInstructionAdvice,
  type PollTally,
} from '../model/poll.ts';
import { CLASS_SERVER_LIMITS, type PhoneLogTable, type PhoneQuestionView } from '../model/protocol.ts';
import { getClassTexts } from '../texts/index.ts';
import { type ClassroomState, type PollProgress, updateClassroomState } from './class-store.ts';

/** Peer instruction: students answer alone, optionally discuss and answer again, then see the results and the run. */

/** The current question, as presented to the class. */
export interface ClassPoll extends Pick<DisplayedQuestion, 'stage'>, PollProgress {
  /** Null for a feature's question. */
  readonly stopIndex: number | null;
  readonly question: string;
  /** The opaque ID of the current round. */
  readonly name: string;
  /** The ID of the first round. */
  readonly firstRound: string;
  readonly isOpen: boolean;
  readonly view: PhoneQuestionView;
  /** One tally for each round so far. */
  readonly tallies: readonly PollTally[];
}

/** A phone displays only the last log entries, and their commands only if there are few entries. */
const MAX_LOG_CELLS = 10;
const MAX_CELLS_WITH_COMMANDS = 5;

export function listServerStates({ hosts }: World): { readonly raft: Server; readonly up: boolean }[] {
  return hosts.filter(isServerHost).map(({ state, up }) => ({ raft: state.raft, up }));
}

/** Builds the table of roles, terms and log entries for phones. It reveals no commit index, no timer, and nothing that is `hidden`. */
export function buildPhoneLogTable(
  state: AppState,
  servers: ReturnType<typeof listServerStates>,
  hidden = NOTHING_HIDDEN,
): PhoneLogTable | null {
  if (servers.length === 0) return null;

  const { theClass, common } = getClassTexts(state.language);
  // The length of a hidden log must not show in the others' cells either.
  const shownLogs = servers.flatMap(({ raft }) => (hidden.log.includes(raft.id) ? [] : raft.log));
  const firstIndex = Math.max(1, ...shownLogs.map(({ lastIndex }) => lastIndex - MAX_LOG_CELLS + 1));
  const isShort = shownLogs.every(({ lastIndex }) => lastIndex - firstIndex < MAX_CELLS_WITH_COMMANDS);

  const listCells = ({ log }: Server): PhoneLogTable['rows'][number]['cells'] =>
    Array.from({ length: Math.max(0, log.lastIndex - firstIndex + 1) }, (_, index) => {
      const entry = log.entryAt(firstIndex + index);
      return entry === undefined ? [0, '…'] : [entry.term, isShort ? formatCommandLabel(entry.command) : ''];
    });
  const describeState = ({ id, role, currentTerm }: Server): string => {
    if (hidden.role.includes(id)) return '?';
    return hidden.term.includes(id) ? common.roles[role] : theClass.inTerm(common.roles[role], currentTerm);
  };

  const rows = servers.map(({ raft, up }) => ({
    name: getHostNamer(state.scenario)(raft.id),
    state: up ? describeState(raft) : common.down,
    cells: hidden.log.includes(raft.id) ? [[0, '?'] as const] : listCells(raft),
  }));
  return { firstIndex, rows };
}

function buildQuestionView(state: AppState, { stopIndex, json }: DisplayedQuestion): PhoneQuestionView {
  const localize = createSceneTextLocalizer(state.language, state.scenario.about);
  const world = currentTimeline(state).worldAt(findStopByIndex(getStopFinder(state), stopIndex)?.step ?? 0);
  const servers = listServerStates(world);
  const view = {
    title: '',
    above: localize(json.text),
    question: localize(json.question ?? ''),
    logs: buildPhoneLogTable(state, servers, findHiddenValues(json, world)),
  };

  if (json.tap === undefined) {
    const choices = (json.choices ?? []).map((choice) => localize(getChoiceText(choice)));
    return { ...view, kind: getChoiceLabels(state.scenario), options: choices };
  }
  if ('servers' in json.tap) {
    return { ...view, kind: 'many', options: servers.map(({ raft }) => getHostNamer(state.scenario)(raft.id)) };
  }

  const { noEntry } = getClassTexts(state.language).theClass;
  const count = Math.max(0, ...servers.map(({ raft }) => raft.log.lastIndex)) + 1;
  const options = Array.from({ length: count > CLASS_SERVER_LIMITS.options ? 0 : count }, (_, index) =>
    String(index || noEntry),
  );
  return { ...view, kind: 'one', options };
}

/** Caches each question's view, because the page requests it on every event while playing to the answer. */
const viewCache = new WeakMap<
  StopJson,
  { readonly language: string; readonly question: string; readonly view: PhoneQuestionView }
>();

type AskedQuestion = Pick<ClassPoll, 'stage' | 'stopIndex' | 'question' | 'view'>;

function getSceneQuestion(state: AppState): AskedQuestion | null {
  const shown = getDisplayedQuestion(state);
  if (shown === null || skipsQuestions(state)) return null;
  const { language, scenario } = state;
  let cached = viewCache.get(shown.json);
  if (cached?.language !== language) {
    cached = {
      language,
      // Returning from a what-if changes the order of the scenario's members.
      question: hash64(JSON.stringify([canonicalScenario(scenario), toSceneStopIndex(state, shown.stopIndex)])),
      view: buildQuestionView(state, shown),
    };
    viewCache.set(shown.json, cached);
  }
  // A playlist may have a scene twice, and each item has its own polls.
  const question = `${cached.question} ${getPlaylistPosition(state)?.index ?? ''}`;
  return { stage: shown.stage, stopIndex: shown.stopIndex, question, view: cached.view };
}

function fromFeatureQuestion({ above, question, options, isRevealed }: FeatureQuestion): AskedQuestion {
  return {
    stage: isRevealed ? 'resolved' : 'asked',
    stopIndex: null,
    question: hash64(JSON.stringify([above, question])),
    view: { title: '', above, question, kind: 'letters', options, logs: null },
  };
}

export function getCurrentPoll(state: AppState, { salt, progress, typed, heard }: ClassroomState): ClassPoll | null {
  if (salt === null) return null;
  const shown =
    state.overlay.question === undefined ? getSceneQuestion(state) : fromFeatureQuestion(state.overlay.question);
  if (shown === null) return null;
  const { question } = shown;
  const { round, hasBars } = progress[question] ?? { round: 1, hasBars: false };
  const getRoundId = (roundNumber: number): string => hash64(`${salt} ${question} ${roundNumber}`);
  const tallies = [1, 2].slice(0, round).map((roundNumber) => ({
    typed: typed[getRoundId(roundNumber)] ?? {},
    heard: heard[getRoundId(roundNumber)]?.[0] ?? {},
  }));
  const isOpen = shown.stage === 'asked' && !hasBars;
  return { ...shown, round, hasBars: !isOpen, isOpen, name: getRoundId(round), firstRound: getRoundId(1), tallies };
}

/** Returns the correct answer, encoded as a phone would send it. Null if no answer is correct. */
export function getCorrectPollAnswer(state: AppState, { stopIndex }: ClassPoll): number | null {
  if (stopIndex === null) return state.overlay.question?.right ?? null;
  const guess = toCorrectGuess(computeCorrectAnswer(state, stopIndex));
  return guess === null ? null : encodeGuessAsPhoneAnswer(guess);
}

/** Returns the percentage of correct answers in the current round and the recommended next step, or null if unknown. */
export function evaluatePollRound(
  state: AppState,
  poll: ClassPoll,
): { readonly percent: number; readonly advice: PeerInstructionAdvice } | null {
  const tally = poll.tallies[poll.round - 1];
  const percent =
    tally === undefined ? null : computePercentCorrect(poll.view, tally, getCorrectPollAnswer(state, poll));
  return percent === null ? null : { percent, advice: poll.round === 2 ? 'goOn' : getPeerInstructionAdvice(percent) };
}

export function setPollProgress(
  { progress }: ClassroomState,
  { question }: ClassPoll,
  round: 1 | 2,
  hasBars: boolean,
): true {
  updateClassroomState({ progress: { ...progress, [question]: { round, hasBars } } });
  return true;
}

/** Moves an open poll one stage forward or back. Returns false if the arrow key should move the run instead. */
export function stepPoll(state: AppState, classState: ClassroomState, poll: ClassPoll, direction: 1 | -1): boolean {
  if (poll.stage !== 'asked') return false;
  if (direction === -1)
    return (
      (poll.hasBars || poll.round === 2) && setPollProgress(classState, poll, poll.hasBars ? poll.round : 1, false)
    );
  if (poll.hasBars || !poll.tallies.some(hasAnswers)) return false;
  const asksAgain = (evaluatePollRound(state, poll)?.advice ?? 'goOn') !== 'goOn';
  return setPollProgress(classState, poll, asksAgain ? 2 : poll.round, !asksAgain);
}
