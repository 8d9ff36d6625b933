import { findRaftState } from '#engine/cluster/hosts.ts';
import type { ClusterEnvelope, Fact } from '#engine/cluster/types.ts';
import { isVoter } from '#raft/configuration.ts';
import { isScaffoldingMessage } from '#timeline/scaffolding.ts';
import { isQuietStep } from '#timeline/step-index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { Subject } from './subject.ts';

/** The search for the other messages of a count happens during a render, so it goes no further than this. */
const MAX_SEARCHED_STEPS = 400;

/** Lists the delivered messages that have decided a subject: its event's own, and those that were counted with it. */
export function listDecidingMessages(timeline: Timeline, subject: Subject, step: number): ClusterEnvelope[] {
  // What holds such an entry back is the replies that are missing, and not the last one that came.
  if (subject.fact?.kind === 'tooFewCopies') return [];

  const steps =
    subject.fact?.kind === 'stores' ? listCopySteps(timeline, subject, step) : listCountedSteps(timeline, subject);
  return steps.flatMap((each) => listDelivered(timeline, each));
}

export function listDelivered(timeline: Timeline, step: number): ClusterEnvelope[] {
  return listFacts(timeline, step)
    .flatMap((fact) => (fact.type === 'MessageReceived' ? fact.envelope : []))
    .filter((envelope) => !isScaffoldingMessage(timeline.spec, envelope));
}

function listFacts(timeline: Timeline, step: number): Fact[] {
  return timeline.eventsOf(step).map(({ fact }) => fact);
}

/** The headline of a round of copies appears with the first, and tells of them all. */
function listCopySteps(timeline: Timeline, subject: Subject, lastStep: number): number[] {
  const { index } = timeline;
  const steps = [subject.step];

  for (let step = subject.step + 1; step <= Math.min(lastStep, subject.step + MAX_SEARCHED_STEPS); step++) {
    if (index.sendStep(step) !== index.sendStep(subject.step)) continue;
    if (listFacts(timeline, step).some(({ type }) => type === 'EntriesAppended')) steps.push(step);
  }
  return steps;
}

function readCount(
  timeline: Timeline,
  step: number,
): { readonly isWin: boolean; readonly committed: number | undefined } {
  const facts = listFacts(timeline, step);
  const [committed] = facts.flatMap((fact) =>
    fact.type === 'CommitDecided' && fact.decision.rule === 'commitRule' && fact.to > fact.from ? fact.to : [],
  );
  return { isWin: facts.some((fact) => fact.type === 'RoleChanged' && fact.to === 'leader'), committed };
}

/** Whether a candidate wins or a leader commits in this step. */
export function completesCount(timeline: Timeline, step: number): boolean {
  const { isWin, committed } = readCount(timeline, step);
  return isWin || committed !== undefined;
}

/** A win rests on every vote that was counted, and a commit on the first reply by which each follower reported the entry. */
function listCountedSteps(timeline: Timeline, { step: lastStep, host }: Subject): number[] {
  const { isWin, committed } = readCount(timeline, lastStep);
  if (!isWin && committed === undefined) return [lastStep];

  const counter = findRaftState(timeline.worldAt(lastStep - 1), host ?? 0);
  const mayCount = (server: number): boolean => counter !== null && isVoter(counter.configuration, server);
  const isCounted = (fact: Fact): boolean => {
    if (isWin || committed === undefined) return fact.type === 'VoteCounted' && fact.granted && mayCount(fact.voter);
    return fact.type === 'MatchAdvanced' && fact.from < committed && committed <= fact.to && mayCount(fact.follower);
  };

  // Both counts begin when the server takes its role in this term.
  const roleStep = timeline.laneChanges.findLast(({ address, step }) => address === host && step < lastStep)?.step ?? 0;
  const steps = [lastStep];
  for (let step = lastStep - 1; step > Math.max(roleStep, lastStep - MAX_SEARCHED_STEPS); step--) {
    if (timeline.index.server(step) !== host || isQuietStep(timeline, step)) continue;
    if (listFacts(timeline, step).some(isCounted)) steps.push(step);
  }
  return steps;
}
