import type { ClusterHost, TraceEvent } from '#engine/cluster/types.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** Checks rows, given as lists of step numbers, against a fully explained replay. It uses nothing from run/story. */

const SCHEDULING = ['takeMessage', 'takeTimer', 'takeWrite', 'hold', 'release', 'delay', 'deliver'];
const FAULTS =
  /^(Crashed|Restarted|Paused|Resumed|DiskWiped|Joined|Link\w+|Partitioned|NetworkHealed|Clock\w+|DiskChanged|SwitchesSet)$/;
const IMPORTANT =
  /^(TermChanged|RoleChanged|(Pre)?VoteDecided|EntriesAppended|LogTruncated|LogDiscarded|SnapshotInstalled|Configuration\w+|OperationFinished|Did)$/;

export interface TracedStep {
  readonly host: number | null;
  readonly after: ClusterHost | null;
  readonly matters: boolean;
  readonly isFault: boolean;
  /** The earlier steps that caused it, and the previous step of its host. */
  readonly predecessors: readonly number[];
}

function isImportant({ fact }: TraceEvent, isRecorded: boolean): boolean {
  if ('decision' in fact && fact.decision.brokenBy !== undefined) return true;
  if (fact.type === 'CommitDecided') return fact.decision.rule === 'commitRule' && fact.to > fact.from;
  if (fact.type === 'MessageSent') return fact.envelope.message.type === 'ClientResponse';
  return (!isRecorded && IMPORTANT.test(fact.type)) || FAULTS.test(fact.type);
}

function describeServer(host: ClusterHost | null): string {
  if (host?.state.kind !== 'server') return '';
  const { currentTerm, role, votedFor, log } = host.state.raft;
  return [currentTerm, role, votedFor, log.baseIndex, log.lastIndex, log.lastTerm].join();
}

/** Returns the steps by their number. */
export function traceSteps(timeline: Timeline): TracedStep[] {
  const steps: TracedStep[] = [{ host: null, after: null, matters: false, isFault: false, predecessors: [] }];
  const latest = new Map<number | null, number>();
  const violating = new Set(timeline.violations.map(({ step }) => step));
  timeline.visitRuns(
    1,
    timeline.steps,
    ({ record: { step, address: host, action, before, after }, events }) => {
      const causes = events.flatMap((event) => event.causes.map((cause) => cause.step)).filter((cause) => cause < step);
      const isAction = action !== null && !SCHEDULING.includes(action.do);
      const changes = before !== null && describeServer(before) !== describeServer(after);
      const isNoted = events.some((event) => isImportant(event, timeline.spec.recorded !== undefined));
      steps.push({
        host,
        after,
        matters: isAction || changes || isNoted || violating.has(step),
        isFault: events.some(({ fact }) => FAULTS.test(fact.type)),
        predecessors: [...causes, latest.get(host) ?? 0],
      });
      if (host !== null) latest.set(host, step);
    },
    () => true,
  );
  return steps;
}

/** Returns what is wrong with the rows of a whole run. */
export function findRowProblems(steps: readonly TracedStep[], rows: readonly (readonly number[])[]): string[] {
  const problems: string[] = [];
  const rowOfStep = new Map<number, number>();
  for (const [position, row] of rows.entries()) {
    const [first = 0] = row;
    if (first <= (rows[position - 1]?.[0] ?? 0)) problems.push(`row ${position} starts too early`);
    for (const [index, step] of row.entries()) {
      if (rowOfStep.has(step) || step <= (row[index - 1] ?? 0))
        problems.push(`step ${step} is repeated or out of order`);
      rowOfStep.set(step, position);
    }
    const spanned = steps.slice(first, (row.at(-1) ?? 0) + 1);
    if (spanned.some(({ isFault }) => isFault) && !spanned.every(({ isFault }) => isFault))
      problems.push(`row ${position} crosses a fault`);
  }
  return [...problems, ...findOrderProblems(steps, rowOfStep)];
}

function findOrderProblems(steps: readonly TracedStep[], rowOfStep: ReadonlyMap<number, number>): string[] {
  const problems: string[] = [];
  // The latest row in the causal past of each step, through the steps without a row as well.
  const latestRow = [-1];
  for (const [step, { matters, predecessors }] of [...steps.entries()].slice(1)) {
    const past = Math.max(...predecessors.map((earlier) => latestRow[earlier] ?? -1));
    const own = rowOfStep.get(step);
    if (own === undefined && matters) problems.push(`step ${step} matters and has no row`);
    if (own !== undefined && own < past)
      problems.push(`step ${step} is in row ${own}, before its cause in row ${past}`);
    latestRow.push(own ?? past);
  }
  return problems;
}
