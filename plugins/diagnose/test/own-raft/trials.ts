import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import {
  checkTraceLines,
  simulateToTraceLines,
  traceAlongsideCorrectRaft,
  type WrittenTraceLine,
} from './trace-writer.ts';

/** Simulates a random cluster with faults and returns its trace. */
export function createRandomTrace(seed: number, broken: readonly BrokenRuleName[] = []) {
  const { spec, faultySteps: steps } = runSwarm(seed, (drawn) => ({ ...drawn, broken }));
  return { spec, steps, lines: simulateToTraceLines(spec, steps) };
}

/** Message fields that the engine has but the trace format does not. */
const ENGINE_ONLY_FIELDS = new Set(['offset', 'received', 'round', 'conflict', 'byTransfer']);

function serializeLines(lines: readonly WrittenTraceLine[]): string {
  return JSON.stringify(lines, (name, value: unknown) => (ENGINE_ONLY_FIELDS.has(name) ? undefined : value));
}

function serializeState({
  role,
  currentTerm,
  votedFor,
  commitIndex,
  snapshotIndex,
  timerSetUs,
  log,
}: WrittenTraceLine): string {
  return JSON.stringify([role, currentTerm, votedFor, commitIndex, snapshotIndex, timerSetUs, log]);
}

/**
 * Returns the first event at which a server writes different trace lines than correct Raft would from the same state.
 * Null if the rule changed nothing, or only something that traces do not record, such as the length of a timeout.
 */
function findFirstDivergence(spec: ClusterSpec, steps: number, lines: readonly WrittenTraceLine[]) {
  const right = simulateToTraceLines({ ...spec, broken: [] }, steps);
  const place = lines.findIndex((line, index) => JSON.stringify(line) !== JSON.stringify(right[index]));
  if (place < 0) return null;
  const first = Math.min(...[lines, right].map((all) => all[place]?.event ?? Infinity));
  // The engine tracks more state than a trace shows, so some lines only repeat the previous state.
  const changesState = (line: WrittenTraceLine): boolean => {
    if (line.type !== 'StateChanged') return true;
    const last = lines.findLast(
      (earlier) =>
        earlier.event < line.event &&
        earlier.server === line.server &&
        'role' in earlier &&
        earlier.type !== 'WriteCompleted',
    );
    return last === undefined || serializeState(line) !== serializeState({ ...last, log: undefined });
  };
  for (const { event, own, raft } of traceAlongsideCorrectRaft(spec, first, steps)) {
    if (
      serializeLines(own) !== serializeLines(raft) &&
      serializeLines(own.filter(changesState)) !== serializeLines(raft.filter(changesState))
    )
      return { event, own, raft };
  }
  return null;
}

/**
 * Simulates a run with a broken rule and returns where the trace checker reports it. Null if the rule does not change
 * the trace.
 */
export async function runBrokenRuleTraceTrial(seed: number, rule: BrokenRuleName) {
  const { spec, steps, lines } = createRandomTrace(seed, [rule]);
  const divergence = findFirstDivergence(spec, steps, lines);
  if (divergence === null) return null;
  const { event, own, raft } = divergence;
  const { dangers, harmless, mistakes } = await checkTraceLines(lines);
  const [first] = dangers;
  const namedAt = lines[(first?.place.line ?? 0) - 1]?.event ?? Infinity;
  const said = first?.kind ?? mistakes[0]?.kind ?? '';
  if (namedAt <= event) return { outcome: namedAt === event ? 'at its event' : 'too early', said, ...divergence };

  const before = lines.filter((line) => line.event < event);
  const owns = await checkTraceLines([...before, ...own]);
  const rafts = await checkTraceLines([...before, ...raft]);
  const countOf = (kind: string): number => rafts.harmless.find((deviation) => deviation.kind === kind)?.count ?? 0;
  const more =
    owns.harmless.find(({ kind, count }) => count > countOf(kind)) ??
    // Some differences are only detected in later lines, but are then reported at the first line involved.
    harmless.find(({ kind, place }) => lines[place.line - 1]?.event === event && countOf(kind) === 0);
  if (more !== undefined) return { outcome: 'at its event, as harmless', said: more.kind, ...divergence };
  return { outcome: first === undefined ? 'not named' : 'named later', said, ...divergence };
}
