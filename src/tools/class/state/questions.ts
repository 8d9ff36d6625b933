import { hash64 } from '../../../base/hash.ts';
import { formatCommandLabel } from '../../../engine/cluster/command-text.ts';
import type { World } from '../../../engine/cluster/types.ts';
import { toCorrectGuess } from '../../../page/headline/headline-content.ts';
import { computeCorrectAnswer, type DisplayedQuestion, getDisplayedQuestion } from '../../../page/state/quiz.ts';
import { findStopByIndex, getStopFinder } from '../../../page/state/scene-stops.ts';
import { currentTimeline } from '../../../page/state/store.ts';
import { createSceneTextLocalizer, getHostNamer } from '../../../page/state/text.ts';
import type { AppState } from '../../../page/state/types.ts';
import type { Server } from '../../../raft/server.ts';
import { getChoiceText, type StopJson } from '../../../run/scenario/types.ts';
import { getMessages } from '../../../texts/index.ts';
import { type Advice, adviceFor, answerOfGuess, hasAnswers, percentRight, type Tally } from '../model/poll.ts';
import { LIMITS, type Logs, type View } from '../model/wire.ts';
import { change, type Progress, type Shared } from './shared.ts';

/** Peer instruction: the class answers alone, perhaps talks and answers again, sees the bars, and then sees the run. */

/** The question on show, as the class gets it. */
export interface Poll extends DisplayedQuestion, Progress {
  readonly question: string;
  /** The name of the round that is on. */
  readonly name: string;
  readonly isOpen: boolean;
  readonly view: View;
  /** One for each round so far. */
  readonly tallies: readonly Tally[];
}

/** A phone shows the last entries only, and their commands only if there are few. */
const MOST_CELLS = 10;
const MOST_WITH_COMMANDS = 5;

export function serversIn({ hosts }: World): { readonly raft: Server; readonly up: boolean }[] {
  return hosts.flatMap(({ state, up }) => (state.kind === 'server' ? [{ raft: state.raft, up }] : []));
}

/** Roles, terms and entries. Nothing in it tells what is committed, or when a timer runs out. */
export function logsOf(state: AppState, servers: ReturnType<typeof serversIn>): Logs | null {
  if (servers.length === 0) return null;
  const { theClass, common } = getMessages(state.language);
  const firstIndex = Math.max(1, ...servers.map(({ raft }) => raft.log.lastIndex - MOST_CELLS + 1));
  const isShort = servers.every(({ raft }) => raft.log.lastIndex - firstIndex < MOST_WITH_COMMANDS);
  const rows = servers.map(({ raft: { id, role, currentTerm, log }, up }) => ({
    name: getHostNamer(state.scenario)(id),
    state: up ? theClass.inTerm(common.roles[role], currentTerm) : common.down,
    cells: Array.from({ length: Math.max(0, log.lastIndex - firstIndex + 1) }, (_, nth) => {
      const entry = log.entryAt(firstIndex + nth);
      return entry === undefined
        ? ([0, '…'] as const)
        : ([entry.term, isShort ? formatCommandLabel(entry.command) : ''] as const);
    }),
  }));
  return { firstIndex, rows };
}

function viewOf(state: AppState, { beat, json }: DisplayedQuestion): View {
  const say = createSceneTextLocalizer(state.language);
  const servers = serversIn(currentTimeline(state).worldAt(findStopByIndex(getStopFinder(state), beat)?.step ?? 0));
  const view = { title: '', above: say(json.text), question: say(json.question ?? ''), logs: logsOf(state, servers) };
  if (json.tap === undefined) {
    return { ...view, kind: 'letters', options: (json.choices ?? []).map((choice) => say(getChoiceText(choice))) };
  }
  if ('servers' in json.tap) {
    return { ...view, kind: 'many', options: servers.map(({ raft }) => getHostNamer(state.scenario)(raft.id)) };
  }
  const { noEntry } = getMessages(state.language).theClass;
  const count = Math.max(0, ...servers.map(({ raft }) => raft.log.lastIndex)) + 1;
  const options = Array.from({ length: count > LIMITS.options ? 0 : count }, (_, index) => String(index || noEntry));
  return { ...view, kind: 'one', options };
}

/** The page asks at every event while the run plays to the answer. */
const known = new WeakMap<StopJson, { readonly language: string; readonly question: string; readonly view: View }>();

export function pollOf(state: AppState, { salt, progress, typed, heard }: Shared): Poll | null {
  const shown = getDisplayedQuestion(state);
  if (salt === null || shown === null) return null;
  const { language, scenario } = state;
  let seen = known.get(shown.json);
  if (seen?.language !== language) {
    seen = { language, question: hash64(JSON.stringify([scenario, shown.beat])), view: viewOf(state, shown) };
    known.set(shown.json, seen);
  }
  const { question, view } = seen;
  const { round, hasBars } = progress[question] ?? { round: 1, hasBars: false };
  const nameOf = (nth: number): string => hash64(`${salt} ${question} ${nth}`);
  const tallies = [1, 2]
    .slice(0, round)
    .map((nth) => ({ typed: typed[nameOf(nth)] ?? {}, heard: heard[nameOf(nth)]?.[0] ?? {} }));
  const isOpen = shown.stage === 'asked' && !hasBars;
  return { ...shown, question, view, round, hasBars: !isOpen, isOpen, name: nameOf(round), tallies };
}

/** The right answer as a phone would send it. Null where nobody can be right. */
export function rightOf(state: AppState, { beat }: Poll): number | null {
  const guess = toCorrectGuess(computeCorrectAnswer(state, beat));
  return guess === null ? null : answerOfGuess(guess);
}

/** How many of the round are right, and what to do about it. Null while that is not known. */
export function judge(state: AppState, poll: Poll): { readonly percent: number; readonly advice: Advice } | null {
  const tally = poll.tallies[poll.round - 1];
  const percent = tally === undefined ? null : percentRight(poll.view, tally, rightOf(state, poll));
  return percent === null ? null : { percent, advice: poll.round === 2 ? 'goOn' : adviceFor(percent) };
}

export function moveTo({ progress }: Shared, { question }: Poll, round: 1 | 2, hasBars: boolean): true {
  change({ progress: { ...progress, [question]: { round, hasBars } } });
  return true;
}

/** What an arrow does to an open question. False if it is the run's turn. */
export function turnPoll(state: AppState, now: Shared, poll: Poll, direction: 1 | -1): boolean {
  if (poll.stage !== 'asked') return false;
  if (direction === -1)
    return (poll.hasBars || poll.round === 2) && moveTo(now, poll, poll.hasBars ? poll.round : 1, false);
  if (poll.hasBars || !poll.tallies.some(hasAnswers)) return false;
  const asksAgain = (judge(state, poll)?.advice ?? 'goOn') !== 'goOn';
  return moveTo(now, poll, asksAgain ? 2 : poll.round, !asksAgain);
}
