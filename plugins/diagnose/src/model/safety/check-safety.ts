import { type ParsedClusterLogs, toLineLocation } from '../recording.ts';
import { matchReceivesToSends } from '../traces/messages.ts';
import { ServerClusterIndex } from './clusters.ts';
import { checkLeadersHadMajority, checkOneLeaderPerTerm, checkOneVotePerTerm } from './elections.ts';
import {
  checkCommittedEntriesKept,
  checkLeaderCompletenessInLogs,
  checkLogMatchingInLogs,
  checkOneCommitPerIndex,
  checkOneConfigChangeAtATime,
} from './entries.ts';
import {
  checkLeaderAppendOnlyInLogs,
  checkStateTransitions,
  checkTermSurvivesRestart,
  checkTermsNeverDecrease,
  findSingleLineViolations,
} from './states.ts';
import type { LoggedViolation, LogSafetyReport, TraceInconsistency } from './violations.ts';

const ELECTION_RULES = [
  checkOneLeaderPerTerm,
  checkOneVotePerTerm,
  checkLeadersHadMajority,
  checkTermsNeverDecrease,
  checkTermSurvivesRestart,
];
const LOG_RULES = [
  checkLogMatchingInLogs,
  checkCommittedEntriesKept,
  checkOneCommitPerIndex,
  checkLeaderCompletenessInLogs,
  checkLeaderAppendOnlyInLogs,
  checkOneConfigChangeAtATime,
];

/**
 * Finds behaviour that no correct Raft could show. Lines may be missing, duplicated or truncated, so a violation
 * requires lines that contradict each other whatever happened between them. Implementation choices are allowed.
 */
export function checkLogsForViolations(recording: ParsedClusterLogs): LogSafetyReport {
  const clusters = new ServerClusterIndex(recording);
  const { violations, mismatches } = checkStateTransitions(recording, findStrayMessages(recording));
  const broken = [...ELECTION_RULES, ...LOG_RULES].flatMap((rule) => [...rule(recording, clusters)]);
  const contradictions = recording.observations.flatMap(findSingleLineViolations);
  return { violations: deduplicateViolations([...contradictions, ...broken, ...violations]), mismatches };
}

/** Finds received messages that no line shows as sent, and messages logged by a server that is not involved in them. */
function findStrayMessages({ observations, servers, files }: ParsedClusterLogs): TraceInconsistency[] {
  const sendings = matchReceivesToSends(observations);
  const logged = new Set(servers.flatMap(({ key, hasLog }) => (hasLog ? [key] : [])));
  return observations.flatMap((observation): TraceInconsistency[] => {
    const { fact, server } = observation;
    if (fact.type !== 'sent' && fact.type !== 'received') return [];
    if (server !== (fact.type === 'sent' ? fact.message.from : fact.message.to))
      return [{ type: 'foreign', server, evidence: [toLineLocation(observation)] }];
    // A Raftlight run may begin with messages already in flight.
    if (files[observation.file]?.format === 'raftlight') return [];
    if (fact.type === 'sent' || sendings.has(observation) || !logged.has(fact.message.from)) return [];
    return [{ type: 'unsent', server, evidence: [toLineLocation(observation)] }];
  });
}

/** Keeps the first of identical violations, because an invalid state shows up in every later line. */
function deduplicateViolations(violations: readonly LoggedViolation[]): readonly LoggedViolation[] {
  const first = new Map<string, LoggedViolation>();
  for (const violation of violations.toSorted(compareByLocation)) {
    const { atUs: _, evidence: __, ...breach } = violation;
    // Sort list values, because the order of the two leaders does not matter.
    const values = Object.values(breach).map((value) => [value].flat().map(String).toSorted().join('+'));
    const key = values.join();
    if (!first.has(key)) first.set(key, violation);
  }
  return [...first.values()];
}

function compareByLocation(first: LoggedViolation, second: LoggedViolation): number {
  const a = first.evidence.at(-1);
  const b = second.evidence.at(-1);
  return (a?.file ?? 0) - (b?.file ?? 0) || (a?.line ?? 0) - (b?.line ?? 0);
}
