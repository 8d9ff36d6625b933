import { US_PER_SECOND } from '#base/time.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { isServerHost } from '#engine/cluster/hosts.ts';
import { formatMessageRef } from '#engine/cluster/names.ts';
import type { ClusterPlacedAction, ClusterRun, ClusterSpec } from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { runActionStep } from '#engine/simulation/actions.ts';
import type { MessageRef } from '#engine/simulation/types.ts';
import { commitValues, storedBy } from '#raft/basic/leader.ts';
import type { AppendEntriesRequest, RequestVoteRequest } from '#raft/messages.ts';
import { evaluate, rules } from '#raft/rules.ts';
import type { Server } from '#raft/server.ts';
import { listOverruledSteps } from '#timeline/editing/edit.ts';
import type { Timeline } from '#timeline/timeline.ts';

/**
 * Logic for the mode in which groups of students play the servers: which decisions they get, how their answers change
 * the run, and which answers caused a violation.
 */

type DecisionSubject =
  | { readonly kind: 'vote'; readonly request: RequestVoteRequest }
  | { readonly kind: 'entries'; readonly request: AppendEntriesRequest }
  | {
      readonly kind: 'commit';
      readonly index: number;
      readonly entryTerm: number;
      readonly holders: readonly number[];
    };

/** A yes/no decision that a server has to make when a message arrives. */
export type ServerDecision = DecisionSubject & {
  readonly step: number;
  readonly atUs: number;
  readonly message: MessageRef;
  readonly sentStep: number;
  /** The receiver's state before it handles the message. */
  readonly server: Server;
  /** The answer that Raft gives. */
  readonly raft: boolean;
};

/** The indexes of "yes" and "no" among the options shown on a phone. */
export const YES_OPTION = 0;
export const NO_OPTION = 1;

/** Returns the group's majority answer. A tie, or no answers at all, falls back to Raft's answer. */
export function resolveGroupVote(yes: number, no: number, raft: boolean): boolean {
  return yes === no ? raft : yes > no;
}

/**
 * Returns the decision made in the last step of a run with explanations enabled. Null for heartbeats and repeated
 * messages.
 */
function findDecisionInLastStep({ record, events }: ClusterRun): ServerDecision | null {
  const { envelope, before, after, step, atUs } = record;
  if (envelope === null || !isServerHost(before) || !isServerHost(after)) return null;
  const { message: sent, from, to, ordinal, copy, sentStep } = envelope;
  const server = before.state.raft;
  const base = { step, atUs, message: { from, to, ordinal, copy }, sentStep, server };
  for (const { fact } of events) {
    if (fact.type === 'VoteDecided' && sent.type === 'RequestVoteRequest') {
      if (server.currentTerm === sent.term && server.votedFor === from) return null;
      return { ...base, kind: 'vote', request: sent, raft: evaluate('voteRule', fact.decision.values) };
    }
    if (fact.type === 'ConsistencyChecked' && sent.type === 'AppendEntriesRequest') {
      if (!hasNewEntries(sent, server)) return null;
      return { ...base, kind: 'entries', request: sent, raft: evaluate('logMatchingCheck', fact.decision.values) };
    }
    if (fact.type === 'MatchAdvanced') return createCommitDecision(base, after.state.raft, fact.to);
  }
  return null;
}

function hasNewEntries({ entries }: AppendEntriesRequest, { log }: Server): boolean {
  const last = entries.first + entries.count - 1;
  return entries.count > 0 && last > log.baseIndex && log.termAt(last) !== entries.log.termAt(last);
}

function createCommitDecision(
  base: Omit<ServerDecision, keyof DecisionSubject | 'raft'>,
  leader: Server,
  index: number,
): ServerDecision | null {
  const { commitIndex } = base.server;
  if (leader.role !== 'leader' || index <= commitIndex) return null;
  const values = { ...commitValues(leader, index, storedBy), commitIndex };
  const holders = leader.configuration.voters.filter((id) => storedBy(leader, id) >= index);
  return { ...base, kind: 'commit', index, entryTerm: values.entryTerm, holders, raft: rules.commitRule(values) };
}

/** How far past the current position to search for the next decision. */
const LOOKAHEAD_US = 3 * US_PER_SECOND;
const STEPS_PER_BATCH = 64;

/**
 * Caches the step range already searched in each timeline, because the page searches on every event during playback.
 */
const searchCache = new WeakMap<Timeline, { readonly from: number; to: number; readonly choices: ServerDecision[] }>();

/** Returns the first decision after `step` that satisfies `isWanted`, extending the timeline as needed. */
function findNextDecision(
  timeline: Timeline,
  step: number,
  isWanted: (choice: ServerDecision) => boolean,
): ServerDecision | null {
  timeline.extendTo({ steps: step });
  const cached = searchCache.get(timeline);
  const seen =
    cached !== undefined && cached.from <= step && step <= cached.to ? cached : { from: step, to: step, choices: [] };
  searchCache.set(timeline, seen);

  const untilUs = timeline.index.atUs(step) + LOOKAHEAD_US;
  const collect = (run: ClusterRun): undefined => {
    const choice = findDecisionInLastStep(run);
    if (choice !== null) seen.choices.push(choice);
  };

  for (;;) {
    const found = seen.choices.find((choice) => choice.step > step && isWanted(choice));
    if (found !== undefined) return found;

    timeline.extendTo({ atUs: untilUs, steps: seen.to + STEPS_PER_BATCH });
    const to = Math.min(timeline.steps, seen.to + STEPS_PER_BATCH);
    if (to === seen.to || timeline.index.atUs(seen.to) > untilUs) return null;
    timeline.visitRuns(seen.to + 1, to, collect, () => true);
    seen.to = to;
  }
}

/**
 * Returns the next decisions after `step` that the groups make simultaneously. They are consecutive, share a kind and a
 * sender, go to different servers, and their messages are all in flight already. Messages listed in `decided` are
 * skipped.
 */
export function findNextDecisionRound(
  timeline: Timeline,
  step: number,
  decided: readonly string[] = [],
): readonly ServerDecision[] {
  const round: ServerDecision[] = [];
  for (;;) {
    const next = findNextDecision(
      timeline,
      step,
      (decision) => !round.includes(decision) && !decided.includes(formatMessageRef(decision.message)),
    );
    if (next === null) return round;

    const [first = next] = round;
    const isRepeatedServer = round.some(({ message }) => message.to === next.message.to);
    const isAlike = next.kind === first.kind && next.message.from === first.message.from;
    if (isRepeatedServer || !isAlike || next.sentStep >= first.step) return round;
    round.push(next);
  }
}

/** Returns the position at which the run pauses for a round: its first message has arrived but is not yet handled. */
export function getRoundPosition([first]: readonly ServerDecision[]): {
  readonly step: number;
  readonly atUs: number;
} | null {
  return first === undefined ? null : { step: first.step - 1, atUs: first.atUs };
}

/**
 * Returns the timeline in which the servers give these answers. Answers that agree with Raft add no action, so a class
 * that makes no mistake keeps the same timeline. Later decisions, made before the lecturer went back, are discarded.
 */
export function applyGroupAnswers(
  timeline: Timeline,
  round: readonly ServerDecision[],
  answers: readonly boolean[],
): Timeline {
  const from = getRoundPosition(round)?.step ?? 0;
  const taken = timeline.actionsUntil(from);
  const kept = timeline.spec.actions.filter((placed) => placed.action.do !== 'decide' || taken.includes(placed));
  let run = kept.length === timeline.spec.actions.length ? timeline : timeline.branchWithActionList(from, kept);

  round.forEach(({ message, raft }, position) => {
    const answer = answers[position] ?? raft;
    if (answer === raft) return;
    // Look up the decision's step again: an answer applied earlier in this round can change how many events precede it.
    const choice = findNextDecision(
      run,
      from,
      (candidate) => formatMessageRef(candidate.message) === formatMessageRef(message),
    );
    if (choice === null) return;

    const { step, atUs } = choice;
    const place = atUs > run.index.atUs(step - 1) ? { atUs } : { afterStep: step - 1 };
    run = run.branchWithActionList(step - 1, [
      ...run.spec.actions,
      { place, action: { do: 'decide', message, answer } },
    ]);
  });
  return run;
}

/**
 * Returns a minimal set of overridden decisions that causes the invariant violation. Each decision is reverted in turn,
 * latest first, and is dropped if the violation still occurs.
 */
export function findDecisionsCausingViolation(timeline: Timeline, violation: Violation): readonly ServerDecision[] {
  let culprits = listOverruledSteps(timeline, violation.step).flatMap(
    (step) => findNextDecision(timeline, step - 1, (decision) => decision.step === step) ?? [],
  );
  const others = timeline.spec.actions.filter(({ action }) => action.do !== 'decide');
  const spec = { ...timeline.spec, actions: others.map((placed) => rescheduleByTime(timeline, placed)) };
  for (const choice of [...culprits].reverse()) {
    const fewer = culprits.filter((other) => other !== choice);
    if (reproducesViolation(spec, fewer, violation)) culprits = fewer;
  }
  return culprits;
}

/** Reschedules an action by time instead of step number, because step numbers differ between runs. */
function rescheduleByTime(timeline: Timeline, placed: ClusterPlacedAction): ClusterPlacedAction {
  const { place } = placed;
  if (!('afterStep' in place) || place.afterStep > timeline.steps) return placed;
  return { ...placed, place: { atUs: timeline.index.atUs(place.afterStep) + 1 } };
}

function reproducesViolation(spec: ClusterSpec, wrong: readonly ServerDecision[], violation: Violation): boolean {
  const run = openClusterRun(spec);
  const monitor = createInvariantMonitor(spec, run.world());
  const isSame = ({ invariant, servers, atUs }: Violation): boolean =>
    invariant === violation.invariant && servers[0] === violation.servers[0] && atUs === violation.atUs;
  for (let remaining = wrong; run.nextAtUs() <= violation.atUs;) {
    const item = run.nextAction() === null ? run.queue.peek() : undefined;
    const isDue = item?.kind === 'envelope' && item.dueAtUs === run.nextAtUs();
    const choice = isDue
      ? remaining.find(({ message }) => formatMessageRef(message) === formatMessageRef(item))
      : undefined;
    if (choice === undefined) run.advance();
    else runActionStep(run, { do: 'decide', message: choice.message, answer: !choice.raft }, run.nextAtUs());
    remaining = remaining.filter((other) => other !== choice);
    if (monitor.observe(run).some(isSame)) return true;
  }
  return false;
}
