import type { ServerMember } from '#engine/cluster/types.ts';
import type { Server } from '#raft/server.ts';
import { listNotes } from '#story/facts/notes.ts';
import { listUnusualArrivalFacts } from '#story/facts/step-facts.ts';
import { findStoryStep, listStoryRows } from '#story/rows.ts';
import { describeFact } from '#texts/describe/story/facts.ts';
import { describeNotes, describeViolations } from '#texts/describe/story/notes.ts';
import type { HostNamer } from '#texts/types.ts';
import { isAgainstRaft, isRoutineDecision, listDecisionsAt, type StepDecision } from '#timeline/decisions.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { DebuggerTexts } from '../texts/index.ts';
import { diffDisks, diffLogs, diffOtherVariables, diffStateMachines, diffVariables } from './server-diff.ts';

/** A line of the handler: a check with the changes that it made, or changes that needed no check. */
export type HandlerLine = { readonly changes: readonly string[] } & (
  | { readonly kind: 'check'; readonly check: StepDecision; readonly isRoutine: boolean }
  | { readonly kind: 'append' | 'update' | 'apply' }
);

function getMember(timeline: Timeline, step: number, id: number | null): ServerMember | null {
  const state = timeline.worldAt(step).hosts.find(({ address }) => address === id)?.state;
  return state?.kind === 'server' ? state : null;
}

/**
 * Lists what a server did in a step. What changed between a yes and the next check is the effect of that yes. The other
 * variables share one line, where the last of them changed, so that a long handler fits the pane.
 */
export function listHandlerLines(
  timeline: Timeline,
  step: number,
  texts: DebuggerTexts,
  name: HostNamer,
): HandlerLine[] {
  const checks = listDecisionsAt(timeline, step);
  const id = checks[0]?.server ?? timeline.index.server(step);
  const first = getMember(timeline, step - 1, id);
  const last = getMember(timeline, step, id);
  if (first === null || last === null) return [];

  const lines: HandlerLine[] = [];
  const explained: (readonly [Server, Server])[] = [];
  let updatePosition = Infinity;
  const addLines = (check: StepDecision | null, before: Server, after: Server): void => {
    const { removed, added } = diffLogs(before, after, texts, name);
    const isRoutine = check !== null && isRoutineDecision(check.decision);
    const isEffect = check?.decision.outcome === true && !isRoutine;
    if (isEffect) explained.push([before, after]);

    if (check !== null) {
      const changes = isEffect ? [...removed, ...diffVariables(before, after, texts, name)] : [];
      lines.push({ kind: 'check', check, changes, isRoutine });
    }
    if (!isEffect && diffVariables(before, after, texts, name).length > 0) updatePosition = lines.length;
    if (!isEffect && removed.length > 0) lines.push({ kind: 'update', changes: removed });
    if (added.length > 0) lines.push({ kind: 'append', changes: added });
  };

  addLines(null, first.raft, checks[0]?.state ?? last.raft);
  for (const [position, check] of checks.entries())
    addLines(check, check.state, checks[position + 1]?.state ?? last.raft);

  const others = [
    ...diffOtherVariables(first.raft, last.raft, explained, texts, name),
    ...diffDisks(first.raft, last.raft, texts),
  ];
  if (others.length > 0) lines.splice(updatePosition, 0, { kind: 'update', changes: others });
  const applied = diffStateMachines(first.machine, last.machine, texts);
  if (applied.length > 0) lines.push({ kind: 'apply', changes: applied });
  return lines;
}

/**
 * Says how a step goes against Raft, unless one of its checks shows that, and which safety rules it violates. Many
 * broken rules replace a part of the protocol that is no check.
 */
export function listFaults(
  timeline: Timeline,
  step: number,
  lines: readonly HandlerLine[],
  texts: DebuggerTexts,
  name: HostNamer,
): string[] {
  const isShown =
    timeline.spec.secret !== true && lines.some((line) => line.kind === 'check' && isAgainstRaft(line.check.decision));
  const steps = listStoryRows(timeline, step, step).flatMap((row) => row.steps);
  const own = steps.filter((other) => other.step === step && other.differsFromEngine && !isShown);
  const violations = timeline.violations.filter((violation) => violation.step === step);
  const context = { timeline, name, texts };
  // The event's sentence names a difference of edited code, and a deviation stands at its line.
  const notes = listNotes(own, timeline).filter(
    ({ kind }) => kind !== 'violation' && kind !== 'differs' && kind !== 'breaksPaper',
  );
  return [...describeNotes(notes, context), ...describeViolations(violations, context)];
}

/** Says what comes of a late, stale or duplicated message. Empty for any other step. */
export function describeUnusualArrival(
  timeline: Timeline,
  step: number,
  texts: DebuggerTexts,
  name: HostNamer,
): string {
  const arrival = findStoryStep(timeline, step);
  const facts = arrival === undefined ? [] : listUnusualArrivalFacts(arrival, timeline);
  return facts.map((fact) => describeFact(fact, { timeline, name, texts })).join(texts.betweenSentences);
}
