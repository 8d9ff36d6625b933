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
  checkTermsNeverDecrease,
  findSingleLineViolations,
} from './states.ts';
import type { LoggedViolation, LogSafetyReport, TraceInconsistency } from './violations.ts';

const ELECTION_RULES = [checkOneLeaderPerTerm, checkOneVotePerTerm, checkLeadersHadMajority, checkTermsNeverDecrease];
const LOG_RULES = [
  checkLogMatchingInLogs,
  checkCommittedEntriesKept,
  checkOneCommitPerIndex,
  checkLeaderCompletenessInLogs,
  checkLeaderAppendOnlyInLogs,
  checkOneConfigChangeAtATime,
];

/**
 * Finds what no correct Raft could have done. Lines may be missing, doubled or cut off, so a violation needs two lines
 * that contradict each other whatever happened between them. What an implementation may decide for itself is allowed.
 */
export function checkLogsForViolations(recording: ParsedClusterLogs): LogSafetyReport {
  const clusters = new ServerClusterIndex(recording);
  const { violations, mismatches } = checkStateTransitions(recording, findStrayMessages(recording));
  const broken = [...ELECTION_RULES, ...LOG_RULES].flatMap((rule) => [...rule(recording, clusters)]);
  const contradictions = recording.observations.flatMap(findSingleLineViolations);
  return { violations: deduplicateViolations([...contradictions, ...broken, ...violations]), mismatches };
}

/** Messages that arrived although no line shows that they were sent, and those that a server cannot know. */
function findStrayMessages({ observations, servers, files }: ParsedClusterLogs): TraceInconsistency[] {
  const sendings = matchReceivesToSends(observations);
  const logged = new Set(servers.flatMap(({ key, hasLog }) => (hasLog ? [key] : [])));
  return observations.flatMap((observation): TraceInconsistency[] => {
    const { fact, server } = observation;
    if (fact.type !== 'sent' && fact.type !== 'received') return [];
    if (server !== (fact.type === 'sent' ? fact.message.from : fact.message.to))
      return [{ type: 'foreign', server, evidence: [toLineLocation(observation)] }];
    // A run may begin with messages that are under way.
    if (files[observation.file]?.format === 'raftlight') return [];
    if (fact.type === 'sent' || sendings.has(observation) || !logged.has(fact.message.from)) return [];
    return [{ type: 'unsent', server, evidence: [toLineLocation(observation)] }];
  });
}

/** A wrong state shows in every line that follows. */
function deduplicateViolations(violations: readonly LoggedViolation[]): readonly LoggedViolation[] {
  const first = new Map<string, LoggedViolation>();
  for (const violation of violations.toSorted(compareByLocation)) {
    const { atUs: _, evidence: __, ...breach } = violation;
    // Who of two leaders is named first does not matter.
    const values = Object.values(breach).map((value) => [value].flat().map(String).toSorted().join('+'));
    const key = values.join();
    if (!first.has(key)) first.set(key, violation);
  }
  return [...first.values()];
}

function compareByLocation(one: LoggedViolation, other: LoggedViolation): number {
  const [a, b] = [one.evidence.at(-1), other.evidence.at(-1)];
  return (a?.file ?? 0) - (b?.file ?? 0) || (a?.line ?? 0) - (b?.line ?? 0);
}
