import { findRaftState } from '#engine/cluster/hosts.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';
import type { Timeline } from '../timeline.ts';
import { getLogicalClocks } from './causality.ts';

/** A clock at one event: its previous value, the value in the received message, and its new value. */
interface ClockTick {
  readonly own: number;
  /** Null if no message was received. */
  readonly heard: number | null;
  readonly now: number;
}

/** How the term got its value: unchanged, adopted from a message, incremented for an election, or edited by hand. */
type TermChangeCause = 'stays' | 'takesOver' | 'stands' | 'byHand';

/** An event of a run with its Lamport clock and its Raft term. */
export interface LamportAndTermRow {
  readonly step: number;
  readonly address: Address;
  readonly events: readonly TraceEvent[];
  readonly lamport: ClockTick;
  /** Null for a client, which has no term. */
  readonly term: (ClockTick & { readonly by: TermChangeCause }) | null;
}

/** Returns a row for each event in steps `from` to `to`. Network steps belong to no host and are skipped. */
export function listLamportAndTermRows(timeline: Timeline, from: number, to: number): readonly LamportAndTermRow[] {
  const first = Math.max(1, from);
  if (to < first) return [];
  const terms = new Map<Address, number>();
  for (const { address, state } of timeline.worldAt(first - 1).hosts) {
    if (state.kind === 'server') terms.set(address, state.raft.currentTerm);
  }
  const rows: LamportAndTermRow[] = [];
  timeline.visitEvents(first, to, (step, events) => {
    const row = buildRow(timeline, step, events, terms);
    if (row !== null) rows.push(row);
  });
  return rows;
}

function buildRow(
  timeline: Timeline,
  step: number,
  events: readonly TraceEvent[],
  terms: Map<Address, number>,
): LamportAndTermRow | null {
  const address = timeline.index.server(step);
  const lamport = lamportAt(timeline, step);
  if (address === null || lamport === null) return null;
  const term = isClient(address) ? null : termAt(timeline, step, events, { address, own: terms.get(address) ?? 0 });
  if (term !== null) terms.set(address, term.now);
  return { step, address, events: [...events], lamport, term };
}

function lamportAt(timeline: Timeline, step: number): ClockTick | null {
  const clocks = getLogicalClocks(timeline);
  const stamp = clocks.getTimestamp(step);
  if (stamp === null) return null;
  const { index } = timeline;
  let before = step - 1;
  while (before > 0 && index.server(before) !== stamp.address) before--;
  const own = before > 0 ? (clocks.getTimestamp(before)?.lamport ?? 0) : 0;
  const sendStep = index.sendStep(step);
  return { own, heard: sendStep === null ? null : (clocks.getTimestamp(sendStep)?.lamport ?? 0), now: stamp.lamport };
}

function termAt(
  timeline: Timeline,
  step: number,
  events: readonly TraceEvent[],
  { address, own }: { readonly address: Address; readonly own: number },
): ClockTick & { readonly by: TermChangeCause } {
  const heard = getReceivedTerm(events);
  // Use the last change, because a server that receives TimeoutNow may first adopt a term and then increment it.
  const changed = events.map(({ fact }) => fact).findLast((fact) => fact.type === 'TermChanged');
  if (changed?.type === 'TermChanged') {
    return { own, heard, now: changed.to, by: changed.decision === undefined ? 'stands' : 'takesOver' };
  }

  if (events.some(({ fact: { type } }) => type === 'EditedByHand' || type === 'DiskWiped')) {
    const now = findRaftState(timeline.worldAt(step), address)?.currentTerm ?? own;
    return { own, heard: null, now, by: now === own ? 'stays' : 'byHand' };
  }

  // If the term stayed although the message had a higher one, report none: a pre-vote's term is only hypothetical.
  return { own, heard: heard !== null && heard > own ? null : heard, now: own, by: 'stays' };
}

/** Returns the term carried by a received Raft message, or null. */
function getReceivedTerm(events: readonly TraceEvent[]): number | null {
  for (const { fact } of events) {
    if (fact.type === 'MessageReceived' && 'term' in fact.envelope.message) {
      const { message } = fact.envelope;
      return message.type === 'ClientResponse' ? null : message.term;
    }
  }
  return null;
}
