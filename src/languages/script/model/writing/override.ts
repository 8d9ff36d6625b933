import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import type { StepDecision } from '#timeline/decisions.ts';
import type { CompiledScript } from '../compile.ts';
import type { LineEdit } from './edit-lines.ts';
import {
  type Exchange,
  findExchange,
  findPlayedLine,
  type Rewrite,
  referToEntry,
  rewriteLine,
  splitElection,
  splitTransfer,
} from './exchange.ts';

/**
 * Rewrites the line of a step with `anyway`, so that a decision in it goes the other way. `envelope` is the message that
 * the step delivers. Returns null if no line forces this decision.
 */
export function writeOverride(
  script: CompiledScript,
  step: number,
  envelope: ClusterEnvelope | null,
  check: StepDecision,
): LineEdit | null {
  const played = findPlayedLine(script, step);
  if (played === null) return null;
  if (envelope === null) return rewriteLine(script, played, forceTimeout(check));

  const exchange = findExchange(script, played, envelope);
  return exchange === null ? null : rewriteLine(script, played, ...listRewrites(exchange, check));
}

function forceTimeout({ server, decision: { rule, outcome } }: StepDecision): Rewrite {
  const forbidsElection = (rule === 'emptiedServerRule' || rule === 'removedServerElectionRule') && !outcome;
  return ({ kind }) =>
    forbidsElection && (kind === 'campaign' || kind === 'elect') ? [{ kind: 'timeOutAnyway', server }] : null;
}

function listRewrites(exchange: Exchange, { server, decision, state }: StepDecision): Rewrite[] {
  const { from, message } = exchange.envelope;

  if (decision.rule === 'voteRule') {
    const kind = decision.outcome ? 'refuseAnyway' : 'voteAnyway';
    return splitElection(exchange, { kind, server, other: from, startsElection: false });
  }

  if (decision.rule === 'commitRule' && !decision.outcome) {
    const entries = [referToEntry(state, decision.values.index)];
    const others = [exchange.peer, ...exchange.others].sort((a, b) => a - b);
    return [
      ({ kind }) =>
        kind === 'commit' || kind === 'replicate' ? [{ kind: 'commitAnyway', server, others, entries }] : null,
    ];
  }

  const isStale = decision.rule === 'staleRequestRule' && decision.outcome;
  const isOld = decision.rule === 'oldSnapshotRule' && !decision.outcome;
  if (message.type === 'InstallSnapshotRequest' && (isStale || isOld)) {
    const install = { kind: 'installAnyway', server, others: [from] } as const;
    const replaceArrival: Rewrite = (instruction) =>
      instruction.kind === 'arrive' && !instruction.isPlural ? [install] : null;
    return [replaceArrival, splitTransfer(exchange, () => install)];
  }

  if (!isStale) return [];
  return [
    splitTransfer(exchange, (transfer) =>
      transfer.kind === 'replicate' ? { ...transfer, kind: 'replicateAnyway' } : null,
    ),
  ];
}
