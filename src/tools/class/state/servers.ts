import { hash64 } from '../../../base/hash.ts';
import { weakMemoize } from '../../../base/memoize.ts';
import { formatCommandLabel } from '../../../engine/cluster/command-text.ts';
import { formatMessageRef } from '../../../engine/cluster/names.ts';
import type { Violation } from '../../../engine/safety/invariants.ts';
import { findLatestViolation } from '../../../page/headline/headline-content.ts';
import { takeWindowSyncLead } from '../../../page/state/audience.ts';
import { withNewBranch } from '../../../page/state/branching.ts';
import { appStore, getWorldAtCursor } from '../../../page/state/hooks.ts';
import { compareCursors } from '../../../page/state/quiz.ts';
import { getStopAtCursor } from '../../../page/state/scene-stops.ts';
import { currentBranch, currentTimeline } from '../../../page/state/store.ts';
import { getHostNamer } from '../../../page/state/text.ts';
import type { ToolPlugin } from '../../../page/state/tool.ts';
import type { AppState } from '../../../page/state/types.ts';
import { entriesOf } from '../../../raft/log.ts';
import type { Timeline } from '../../../run/timeline/timeline.ts';
import { getMessages } from '../../../texts/index.ts';
import {
  answerOfGroup,
  type Choice,
  culpritsOf,
  NO,
  nextRound,
  placeOfRound,
  withAnswers,
  YES,
} from '../model/decisions.ts';
import type { View } from '../model/wire.ts';
import { logsOf, serversIn } from './questions.ts';
import { change, type Shared, type Verdict } from './shared.ts';

/** The class is the cluster: the run waits where servers have to decide, and goes on as their groups say. */

/** With fewer answers, people in the room could tell who has given which. */
const SMALLEST_NAMED_GROUP = 5;

export function canPlayServers(state: AppState): boolean {
  const { lesson, recorded, broken } = currentTimeline(state).spec;
  return lesson === undefined && recorded === undefined && broken.length === 0;
}

/** Such a scene has texts that stay true whatever the class decides. */
function isSceneForClass({ scenario }: AppState): boolean {
  return scenario.view?.panels?.includes('class') === true;
}

export function playsServers(state: AppState, now: Shared): boolean {
  return now.salt !== null && (now.playsServers ?? isSceneForClass(state)) && canPlayServers(state);
}

/** The next decisions of the groups, from the moment on show. */
export function comingRound(state: AppState, now: Shared): readonly Choice[] {
  if (!playsServers(state, now)) return [];
  return nextRound(
    currentTimeline(state),
    state.cursor.step,
    now.decided?.verdicts.map(({ message }) => message),
  );
}

/** The decisions for which the run waits right now. */
export function openRound(state: AppState, now: Shared): readonly Choice[] {
  const round = state.playing ? [] : comingRound(state, now);
  const place = placeOfRound(round);
  return place !== null && compareCursors(place, state.cursor) === 0 ? round : [];
}

export function pollNameOf({ salt, attempt }: Shared, round: readonly Choice[]): string {
  return hash64(JSON.stringify([salt, attempt, round.map(({ message, step }) => [message, step])]));
}

/** What the groups have just decided, until the run goes on. */
export function shownVerdicts(state: AppState, { decided }: Shared): Shared['decided'] {
  return decided !== null && !state.playing && compareCursors(decided.at, state.cursor) === 0 ? decided : null;
}

function verdictOf({ deciding, heard }: Shared, { message, raft }: Choice): Verdict {
  const server = message.to;
  const known = { message: formatMessageRef(message), server, raft };
  const entered = deciding?.hands[server];
  if (entered !== undefined) return { ...known, answer: entered, votes: null, isNamed: true };
  const { [YES]: yes = 0, [NO]: no = 0 } = heard[deciding?.poll ?? '']?.[server - 1] ?? {};
  const isNamed = yes + no === 0 || yes + no >= SMALLEST_NAMED_GROUP;
  return { ...known, answer: answerOfGroup(yes, no, raft), votes: [yes, no], isNamed };
}

/** The servers do what their groups have said. */
export function settle(now: Shared, round: readonly Choice[]): void {
  const state = appStore.getState();
  const verdicts = round.map((choice) => verdictOf(now, choice));
  const named = now.named.filter((name) => !verdicts.some(({ message }) => message === name));
  change({
    attempt: now.attempt + 1,
    deciding: null,
    decided: { at: state.cursor, kind: round[0]?.kind ?? 'vote', verdicts },
    named: [...named, ...verdicts.filter(({ isNamed }) => isNamed).map(({ message }) => message)],
  });
  const timeline = withAnswers(
    currentTimeline(state),
    round,
    verdicts.map(({ answer }) => answer),
  );
  if (timeline !== currentTimeline(state)) show(state, timeline);
}

/** The first decision against Raft starts a what-if, so Raft's own run stays for comparison. Later ones go into it. */
function show(state: AppState, timeline: Timeline): void {
  const { cursor } = state;
  const branch = currentBranch(state);
  takeWindowSyncLead();
  if (branch.parent !== null) {
    appStore.setState({ branches: state.branches.map((one) => (one === branch ? { ...one, timeline } : one)) });
    return;
  }
  const fresh = { timeline, forkStep: cursor.step, name: getMessages(state.language).theClass.servers, cursor };
  appStore.setState(withNewBranch(state, fresh, isSceneForClass(state) ? undefined : []));
}

/** What the group of each server sees: its own state, and what it has to decide. */
export function groupViews(state: AppState, round: readonly Choice[]): View[] {
  const words = getMessages(state.language).theClass;
  return serversIn(getWorldAtCursor(state)).map(({ raft, up }): View => {
    const choice = round.find(({ message }) => message.to === raft.id);
    const title = words.youAre(getHostNamer(state.scenario)(raft.id));
    const own = { title, kind: 'one', logs: logsOf(state, [{ raft: choice?.server ?? raft, up }]) } as const;
    if (choice === undefined) return { ...own, above: '', question: up ? words.idle : words.crashed, options: [] };
    const above = situationOf(state, choice).join(getMessages(state.language).betweenSentences);
    return { ...own, above, question: words.ask[choice.kind], options: [words.yes, words.no] };
  });
}

function situationOf(state: AppState, choice: Choice): string[] {
  const { theClass: words, common } = getMessages(state.language);
  const name = getHostNamer(state.scenario);
  const { id, log, votedFor, currentTerm, configuration } = choice.server;
  const sender = name(choice.message.from);
  if (choice.kind === 'commit') {
    const holders = choice.holders.map(name).join(common.signs.name);
    return [words.stored(choice.index, choice.entryTerm, holders, configuration.voters.length)];
  }
  const yours = words.yourLog(log.lastIndex, log.lastTerm);
  if (choice.kind === 'entries') {
    const { term, entries, prevLogIndex, prevLogTerm } = choice.request;
    const commands = entriesOf(entries).map(({ command }) => formatCommandLabel(command));
    const sent = [...commands.slice(0, 4), ...(commands.length > 4 ? ['…'] : [])].join(common.signs.name);
    return [words.sends(sender, term, sent), words.comesAfter(prevLogIndex, prevLogTerm), yours];
  }
  const { term, lastLogIndex, lastLogTerm } = choice.request;
  const voted =
    votedFor === id ? words.votedForYourself(currentTerm) : words.votedFor(name(votedFor ?? id), currentTerm);
  const vote = votedFor === null ? words.notVoted(term) : voted;
  return [words.wantsVote(sender, term), words.itsLog(lastLogIndex, lastLogTerm), yours, vote];
}

/** Finding them plays the run again several times. A violation belongs to one past, so its culprits never change. */
const culpritsFor = weakMemoize((violation: Violation) => culpritsOf(currentTimeline(appStore.getState()), violation));

/** Which decisions broke a safety rule. Null if none did, and empty if only small groups made them. */
export function blameOf(state: AppState, now: Shared, violation: Violation): string | null {
  const { theClass, betweenSentences } = getMessages(state.language);
  const name = getHostNamer(state.scenario);
  const culprits = culpritsFor(violation);
  const sentences = culprits
    .filter(({ message }) => now.named.includes(formatMessageRef(message)))
    .map((choice) => {
      const say = theClass.culprit[choice.kind][choice.raft ? 'no' : 'yes'];
      return say(name(choice.message.to), name(choice.message.from), numberIn(choice));
    });
  return culprits.length === 0 ? null : sentences.join(betweenSentences);
}

/** The term of a vote, or the index that a decision is about. */
function numberIn(choice: Choice): number {
  if (choice.kind === 'commit') return choice.index;
  return choice.kind === 'vote' ? choice.request.term : choice.request.prevLogIndex + 1;
}

export function serversHeadline(state: AppState, now: Shared): ReturnType<NonNullable<ToolPlugin['headline']>> {
  const { theClass: words, betweenSentences, common } = getMessages(state.language);
  const name = getHostNamer(state.scenario);
  const plain = { kind: 'question', tag: '', below: '' } as const;
  const [first] = openRound(state, now);
  if (first !== undefined) {
    const { from, to } = first.message;
    const main = words.deciding[first.kind](name(first.kind === 'commit' ? to : from), numberIn(first));
    return { ...plain, above: words.groupsDecide, main };
  }
  const decided = shownVerdicts(state, now);
  if (decided !== null) {
    const sentences = [true, false].flatMap((answer) => {
      const servers = decided.verdicts.filter(({ raft }) => raft === answer).map(({ server }) => name(server));
      return servers.length === 0
        ? []
        : words.raftWould[decided.kind][answer ? 'yes' : 'no'](servers.join(common.signs.name));
    });
    const wrong = decided.verdicts.filter(({ answer, raft }) => answer !== raft);
    const above = wrong.length === 0 ? words.likeRaft : wrong.some(({ isNamed }) => isNamed) ? words.unlikeRaft : '';
    return { ...plain, above, main: sentences.join(betweenSentences) };
  }
  const broken = playsServers(state, now) ? findLatestViolation(state) : null;
  const blame = broken === null ? null : blameOf(state, now, broken);
  // The page's own line below names the server at fault. The text of a stop stands there instead, and stays.
  return blame === null
    ? null
    : { above: blame, ...(blame === '' && getStopAtCursor(state) === null && { below: '' }) };
}
