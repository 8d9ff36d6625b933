import { hash64 } from '#base/hash.ts';
import { weakMemoize } from '#base/memoize.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { formatMessageRef } from '#engine/cluster/names.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { findLatestViolation, hasSceneMovedOn, takeWindowSyncLead } from '#page/api/scene.ts';
import {
  type AppState,
  appStore,
  continueOnNewBranch,
  currentTimeline,
  type Feature,
  getCurrentBranch,
  getHostNamer,
  getStopAtCursor,
  getWorldAtCursor,
  replaceBranchTimeline,
} from '#page/api/state.ts';
import { entriesOf } from '#raft/log.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { formatListWithAnd } from '#texts/describe/events/event-context.ts';
import { describeViolationDetails } from '#texts/describe/violations.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import type { Timeline } from '#timeline/timeline.ts';
import {
  applyGroupAnswers,
  findDecisionsCausingViolation,
  findNextDecisionRound,
  getRoundPosition,
  NO_OPTION,
  resolveGroupVote,
  type ServerDecision,
  YES_OPTION,
} from '../model/decisions.ts';
import { getTermOrIndex, groupMistakes, type Mistake } from '../model/mistakes.ts';
import type { PhoneQuestionView } from '../model/protocol.ts';
import { getClassTexts } from '../texts/index.ts';
import { type ClassroomState, type GroupVerdict, updateClassroomState } from './class-store.ts';
import { buildPhoneLogTable, listServerStates } from './questions.ts';

/** The mode in which groups of students play the servers: the run pauses at each decision and follows their answers. */

export function canClassPlayServers(state: AppState): boolean {
  const { recorded, broken, code } = currentTimeline(state).spec;
  return !isSmallProtocol(state.scenario) && recorded === undefined && broken.length === 0 && code === undefined;
}

/** Whether the scene is written for a class, with texts that stay true whatever the groups decide. */
function isSceneForClass({ scenario }: AppState): boolean {
  return scenario.view?.panels?.includes('class') === true;
}

export function isClassPlayingServers(state: AppState, classState: ClassroomState): boolean {
  return classState.salt !== null && (classState.playsServers ?? isSceneForClass(state)) && canClassPlayServers(state);
}

/** Returns the groups' next round of decisions after the current position. */
export function getUpcomingDecisions(state: AppState, classState: ClassroomState): readonly ServerDecision[] {
  if (!isClassPlayingServers(state, classState)) return [];
  return findNextDecisionRound(
    currentTimeline(state),
    state.cursor.step,
    classState.decided?.verdicts.map(({ message }) => message),
  );
}

/** Returns the decisions that the paused run is waiting for. Empty if there are none. */
export function getPendingDecisions(state: AppState, classState: ClassroomState): readonly ServerDecision[] {
  const round = state.playing ? [] : getUpcomingDecisions(state, classState);
  const position = getRoundPosition(round);
  return position !== null && compareCursors(position, state.cursor) === 0 ? round : [];
}

export function getDecisionPollId({ salt, attempt }: ClassroomState, round: readonly ServerDecision[]): string {
  return hash64(JSON.stringify([salt, attempt, round.map(({ message, step }) => [message, step])]));
}

/** Returns the decisions that the groups have just made, or null once the run has moved on. */
export function getDisplayedVerdicts(state: AppState, { decided }: ClassroomState): ClassroomState['decided'] {
  return decided !== null && !state.playing && compareCursors(decided.at, state.cursor) === 0 ? decided : null;
}

function computeVerdict({ deciding, heard }: ClassroomState, { message, raft }: ServerDecision): GroupVerdict {
  const server = message.to;
  const known = { message: formatMessageRef(message), server, raft };
  const entered = deciding?.hands[server];
  if (entered !== undefined) return { ...known, answer: entered, votes: null };
  const { [YES_OPTION]: yes = 0, [NO_OPTION]: no = 0 } = heard[deciding?.poll ?? '']?.[server - 1] ?? {};
  return { ...known, answer: resolveGroupVote(yes, no, raft), votes: [yes, no] };
}

/** Ends the round and applies the groups' answers to the run. */
export function applyGroupDecisions(classState: ClassroomState, round: readonly ServerDecision[]): void {
  const state = appStore.getState();
  const verdicts = round.map((choice) => computeVerdict(classState, choice));
  const mistakes = groupMistakes(round.filter(({ raft }, index) => verdicts[index]?.answer !== raft));
  updateClassroomState({
    attempt: classState.attempt + 1,
    deciding: null,
    decided: { at: state.cursor, kind: round[0]?.kind ?? 'vote', verdicts, mistakes },
  });
  const timeline = applyGroupAnswers(
    currentTimeline(state),
    round,
    verdicts.map(({ answer }) => answer),
  );
  if (timeline !== currentTimeline(state)) showTimeline(state, timeline);
}

/**
 * Shows the run with the class's decisions. The first deviation from Raft creates a branch, so the original run stays
 * available for comparison. Later deviations update that branch.
 */
function showTimeline(state: AppState, timeline: Timeline): void {
  const { cursor } = state;
  const branch = getCurrentBranch(state);
  takeWindowSyncLead();
  if (branch.parent !== null) {
    replaceBranchTimeline(branch.id, timeline);
    return;
  }
  const fresh = { timeline, forkStep: cursor.step, name: getClassTexts(state.language).theClass.servers, cursor };
  continueOnNewBranch(fresh, isSceneForClass(state) ? undefined : []);
}

/** Builds the phone view for each server's group: the server's own state and the decision it has to make. */
export function buildGroupPhoneViews(state: AppState, round: readonly ServerDecision[]): PhoneQuestionView[] {
  const messages = getClassTexts(state.language).theClass;
  return listServerStates(getWorldAtCursor(state)).map(({ raft, up }): PhoneQuestionView => {
    const choice = round.find(({ message }) => message.to === raft.id);
    const title = messages.youAre(getHostNamer(state.scenario)(raft.id));
    const own = {
      title,
      kind: 'one',
      logs: buildPhoneLogTable(state, [{ raft: choice?.server ?? raft, up }]),
    } as const;
    if (choice === undefined)
      return { ...own, above: '', question: up ? messages.idle : messages.crashed, options: [] };
    const above = describeSituation(state, choice).join(getClassTexts(state.language).betweenSentences);
    return { ...own, above, question: messages.ask[choice.kind], options: [messages.yes, messages.no] };
  });
}

function describeSituation(state: AppState, choice: ServerDecision): string[] {
  const { theClass: messages, common } = getClassTexts(state.language);
  const name = getHostNamer(state.scenario);
  const { id, log, votedFor, currentTerm, configuration } = choice.server;
  const sender = name(choice.message.from);

  if (choice.kind === 'commit') {
    const holders = choice.holders.map(name).join(common.signs.name);
    return [messages.stored(choice.index, choice.entryTerm, holders, configuration.voters.length)];
  }

  const yours = messages.yourLog(log.lastIndex, log.lastTerm);
  if (choice.kind === 'entries') {
    const { term, entries, prevLogIndex, prevLogTerm } = choice.request;
    const commands = entriesOf(entries).map(({ command }) => formatCommandLabel(command));
    const sent = [...commands.slice(0, 4), ...(commands.length > 4 ? ['…'] : [])].join(common.signs.name);
    return [messages.sends(sender, term, sent), messages.comesAfter(prevLogIndex, prevLogTerm), yours];
  }

  const { term, lastLogIndex, lastLogTerm } = choice.request;
  const voted =
    votedFor === id ? messages.votedForYourself(currentTerm) : messages.votedFor(name(votedFor ?? id), currentTerm);
  const vote = votedFor === null ? messages.notVoted(term) : voted;
  return [messages.wantsVote(sender, term), messages.itsLog(lastLogIndex, lastLogTerm), yours, vote];
}

/**
 * Returns the decisions that have caused a violation. Memoised, because the search replays the run several times and
 * the result for a given violation never changes.
 */
const getCachedCulprits = weakMemoize((violation: Violation) =>
  findDecisionsCausingViolation(currentTimeline(appStore.getState()), violation),
);

/** Says which servers did what against Raft. */
function describeMistakes(state: AppState, mistakes: readonly Mistake[]): string {
  const texts = getClassTexts(state.language);
  const { culprit, votedTwice } = texts.theClass;
  const name = getHostNamer(state.scenario);
  const sentences = mistakes.map(({ kind, raft, servers, sender, termOrIndex, votedFor }) => {
    const who = formatListWithAnd(servers.map(name), texts);
    return !raft && votedFor !== null
      ? votedTwice(who, name(votedFor), name(sender), termOrIndex)
      : culprit[kind][raft ? 'no' : 'yes'](who, name(sender), termOrIndex);
  });
  return sentences.join(texts.betweenSentences);
}

/** Describes the decisions that caused an invariant violation, and others of its kind at that time. Empty if none did. */
export function describeViolationCause(state: AppState, { invariant, atUs, step }: Violation): string {
  const simultaneous = currentTimeline(state).violations.filter(
    (other) => other.invariant === invariant && other.atUs === atUs && other.step <= step,
  );
  return describeMistakes(state, groupMistakes(simultaneous.flatMap(getCachedCulprits)));
}

/** Says who did what and what came of it, until the scene's next stop. */
function getViolationHeadline(state: AppState): ReturnType<NonNullable<Feature['headline']>> {
  const broken = findLatestViolation(state);
  if (broken === null || hasSceneMovedOn(state, broken)) return null;
  const cause = describeViolationCause(state, broken);
  if (cause === '') return null;
  // At a stop, the line below the headline holds the stop's text.
  if (getStopAtCursor(state) !== null) return { above: cause };
  const texts = getClassTexts(state.language);
  const { theClass, invariants, betweenSentences } = texts;
  const outcome =
    broken.invariant === 'termsAndVotes'
      ? []
      : [theClass.outcome(describeViolationDetails(broken, getHostNamer(state.scenario), texts))];
  const below = theClass.breaks(invariants[broken.invariant].title);
  return { kind: 'broken', above: '', main: [cause, ...outcome].join(betweenSentences), below };
}

export function getGroupDecisionHeadline(
  state: AppState,
  classState: ClassroomState,
): ReturnType<NonNullable<Feature['headline']>> {
  const { theClass: messages, betweenSentences, common } = getClassTexts(state.language);
  const name = getHostNamer(state.scenario);
  const plain = { kind: 'question', tag: '', below: '' } as const;

  const [first] = getPendingDecisions(state, classState);
  if (first !== undefined) {
    const { from, to } = first.message;
    const main = messages.deciding[first.kind](name(first.kind === 'commit' ? to : from), getTermOrIndex(first));
    return { ...plain, above: messages.groupsDecide, main };
  }

  const decided = getDisplayedVerdicts(state, classState);
  if (decided !== null) {
    const sentences = [true, false].flatMap((answer) => {
      const servers = decided.verdicts.filter(({ raft }) => raft === answer).map(({ server }) => name(server));
      return servers.length === 0
        ? []
        : messages.raftWould[decided.kind][answer ? 'yes' : 'no'](servers.join(common.signs.name));
    });
    const { mistakes = [] } = decided;
    const raftWould = sentences.join(betweenSentences);
    if (mistakes.length === 0) return { ...plain, above: messages.likeRaft, main: raftWould };
    return { ...plain, above: messages.unlikeRaft, main: describeMistakes(state, mistakes), below: raftWould };
  }
  return isClassPlayingServers(state, classState) ? getViolationHeadline(state) : null;
}
