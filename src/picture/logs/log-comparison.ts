import { isServerHost } from '#engine/cluster/hosts.ts';
import type { ClusterSpec, TraceEvent, World } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { type ComparisonName, explainComparisons } from '#raft/rules/explain.ts';
import { isAtLeastAsUpToDate } from '#raft/rules/votes.ts';
import type { Server } from '#raft/server.ts';
import type { Texts } from '#texts/texts.ts';
import type { HostNamer } from '#texts/types.ts';
import { isAgainstRaft, isRuleReplaced } from '#timeline/decisions.ts';

/** The two log positions that a decision compared, and a label with its outcome. */
export interface LogComparison {
  readonly theirs: { readonly address: Address; readonly index: number };
  readonly own: { readonly address: Address; readonly index: number };
  readonly label: string;
  /** The relation alone, in a long and a short form: "term 2 < 3" and "2 < 3". Empty if an entry is missing. */
  readonly relations: readonly string[];
  /** Whether it adds little: a consistency check that passed, as nearly all do, or a conflict, whose cell shows both terms. */
  readonly isRoutine?: boolean;
  /** Whether it is read from the logs, and not from a check that a server has made. */
  readonly isHypothetical?: boolean;
}

function listRelations(noun: string, theirs: number, sign: string, own: number): string[] {
  const relation = `${theirs} ${theirs === own ? '=' : sign} ${own}`;
  return [`${noun} ${relation}`, relation];
}

type VerdictTexts = Texts['logs']['verdicts'];

/**
 * Returns the log comparison that decided this step, preferring a conflict, then a vote, then the consistency check.
 */
export function findLogComparison(
  spec: ClusterSpec,
  events: readonly TraceEvent[],
  world: World,
  labels: VerdictTexts,
): LogComparison | null {
  // A replaced rule need not have made Raft's comparison. That is shown only where the two differ, and it is no secret.
  const isBorrowed = ({ fact }: TraceEvent): boolean =>
    'decision' in fact &&
    (spec.secret === true || !isAgainstRaft(fact.decision)) &&
    isRuleReplaced(spec, fact.decision);
  const found = [findConflictComparison, findVoteComparison, findConsistencyComparison].flatMap((find) =>
    events.map((event) => (isBorrowed(event) ? null : find(event, labels, world))),
  );
  return found.find((comparison) => comparison !== null) ?? null;
}

/** Compares the leader's entry with the one that it replaces. */
function findConflictComparison(
  { server, fact }: TraceEvent,
  labels: VerdictTexts,
  world: World,
): LogComparison | null {
  if (fact.type !== 'LogTruncated' || server === null) return null;
  const { existingTerm, newTerm } = fact.decision.values;
  // A broken rule can truncate entries that conflict with nothing.
  if (newTerm === null || newTerm === existingTerm) return null;
  const host = world.hosts.find((other) => other.address === server);
  const leader = isServerHost(host) ? host.state.raft.leaderId : null;
  if (leader === null || leader === server) return null;
  const label = labels.replaced(newTerm, existingTerm);
  return {
    theirs: { address: leader, index: fact.fromIndex },
    own: { address: server, index: fact.fromIndex },
    label,
    relations: listRelations(labels.term, existingTerm, '≠', newTerm),
    isRoutine: true,
  };
}

const LAST_ENTRIES: readonly ComparisonName[] = ['lastEntryIsOfNewerTerm', 'lastEntryIsNotAtSmallerIndex'];

/** Compares the candidate's last entry with the voter's, if the vote or pre-vote depended on them. */
function findVoteComparison({ server, fact }: TraceEvent, labels: VerdictTexts): LogComparison | null {
  if ((fact.type !== 'VoteDecided' && fact.type !== 'PreVoteDecided') || server === null) return null;
  const { decision, granted, candidate } = fact;
  const compared = explainComparisons(decision).findLast(
    ({ comparison, weight }) => LAST_ENTRIES.includes(comparison) && weight !== 'notCompared',
  );
  // Show nothing unless the logs decided a refusal. A pre-vote can also be refused because a leader exists.
  if (compared === undefined || (!granted && compared.weight !== 'decides')) return null;
  const isOverruled = isAgainstRaft(decision);
  if (isOverruled && !(granted && compared.weight === 'decides')) return null;
  const verdict = isOverruled ? labels.overruled : granted ? labels.grant : labels.refuse;
  const theirs = Number(compared.theirs);
  const own = Number(compared.own);
  const byTerm = compared.comparison === 'lastEntryIsOfNewerTerm';
  return {
    theirs: { address: candidate, index: decision.values.candidateLastLogIndex },
    own: { address: server, index: decision.values.lastLogIndex },
    isHypothetical: isOverruled,
    ...describeLastEntries(byTerm, theirs, own, verdict, labels),
  };
}

/** Compares two servers' last entries as the vote rule would. It does not say how the voter votes. */
export function compareLastEntries(candidate: Server, voter: Server, name: HostNamer, texts: Texts): LogComparison {
  const labels = texts.logs.verdicts;
  const byTerm = candidate.log.lastTerm !== voter.log.lastTerm;
  const theirs = byTerm ? candidate.log.lastTerm : candidate.log.lastIndex;
  const own = byTerm ? voter.log.lastTerm : voter.log.lastIndex;
  const verdict = texts.logs[isAtLeastAsUpToDate(candidate.log, voter.log) ? 'upToDate' : 'behind'](name(candidate.id));
  return {
    theirs: { address: candidate.id, index: candidate.log.lastIndex },
    own: { address: voter.id, index: voter.log.lastIndex },
    isHypothetical: true,
    ...describeLastEntries(byTerm, theirs, own, verdict, labels),
  };
}

function describeLastEntries(
  byTerm: boolean,
  theirs: number,
  own: number,
  verdict: string,
  labels: VerdictTexts,
): Pick<LogComparison, 'label' | 'relations'> {
  return {
    label: byTerm ? labels.newerTerm(theirs, own, verdict) : labels.sameTerm(theirs, own, verdict),
    relations: listRelations(byTerm ? labels.lastTerm : labels.index, theirs, theirs < own ? '<' : '>', own),
  };
}

/** Compares the leader's prevLogTerm with the follower's entry at prevLogIndex. */
function findConsistencyComparison({ server, fact }: TraceEvent, labels: VerdictTexts): LogComparison | null {
  if (fact.type !== 'ConsistencyChecked' || server === null) return null;
  const { prevLogIndex: index, prevLogTerm, termAtPrevLogIndex: own } = fact.decision.values;
  const isOverruled = isAgainstRaft(fact.decision);
  if (index === 0 || (isOverruled && (own === null || !fact.matched))) return null;
  const verdict = isOverruled ? labels.overruled : fact.matched ? labels.fits : labels.refuse;
  return {
    theirs: { address: fact.leader, index },
    own: { address: server, index },
    label: own === null ? labels.nothingThere(index) : labels.termThere(prevLogTerm, own, verdict),
    relations: own === null ? [] : listRelations(labels.term, prevLogTerm, '≠', own),
    isRoutine: own === prevLogTerm,
    isHypothetical: isOverruled,
  };
}
