import { isDeepStrictEqual } from 'node:util';
import type { Server } from '#raft/server.ts';
import type { Objection } from '#story/reasons.ts';
import type { EntrySpan, SenderChange } from '#story/story-step.ts';
import { type History, listEntries } from '../history.ts';
import type { ServerStep, Step } from '../step.ts';

/** What the checks of a story read from a replay. They take only types from run/story. */

export function findServer({ hosts }: Step, id: number): Server | undefined {
  const state = hosts.find(({ address }) => address === id)?.state;
  return state?.kind === 'server' ? state.raft : undefined;
}

export function isCut({ hosts, links }: Step, from: number, to: number): boolean {
  const [row = 0, column = 0] = [from, to].map((address) => hosts.findIndex((host) => host.address === address));
  return links[row * hosts.length + column]?.cut === true;
}

/** Whether a server has all of these entries, in its log or its snapshot. */
export function holds({ log }: Pick<Server, 'log'>, span: EntrySpan): boolean {
  const entries = listEntries(span).filter(
    ({ index }) => index >= span.first && index <= span.last && index > log.baseIndex,
  );
  const endsSnapshot = log.baseIndex >= span.first && log.baseIndex <= span.last;
  if (endsSnapshot && (span.log.termAt(log.baseIndex) ?? log.baseTerm) !== log.baseTerm) return false;
  return (
    span.last <= log.lastIndex &&
    entries.every(({ index }) => isDeepStrictEqual(log.entryAt(index), span.log.entryAt(index)))
  );
}

export const gains = ({ was, is }: ServerStep, span: EntrySpan): boolean => holds(is, span) && !holds(was, span);
export const loses = ({ was, is }: ServerStep, span: EntrySpan): boolean => holds(was, span) && !holds(is, span);

/** Returns the indexes of the entries that a server had, and that neither its new snapshot nor its log has. */
export function listErasedBySnapshot({ was, is }: ServerStep, { steps }: History): number[] {
  // A snapshot covers only committed entries.
  const findCoveredTerm = (index: number): number | undefined => {
    const knower = steps.find(
      (step) => step.is !== null && step.is.commitIndex >= index && step.is.log.termAt(index) !== undefined,
    );
    return knower?.is?.log.termAt(index);
  };
  const indexes = Array.from(
    { length: was.log.lastIndex - was.log.baseIndex },
    (_, offset) => was.log.baseIndex + 1 + offset,
  );

  return indexes.filter((index) => {
    const term = index < is.log.baseIndex ? (findCoveredTerm(index) ?? was.log.termAt(index)) : is.log.termAt(index);
    return term !== was.log.termAt(index);
  });
}

/** Whether the server says yes to the request that it receives. */
export const agrees = ({ sent }: Step): boolean =>
  sent.some(
    ({ message }) => ('voteGranted' in message && message.voteGranted) || ('success' in message && message.success),
  );

/** Whether a value has these members. */
export const matches = (value: object | undefined, members: object): boolean =>
  value !== undefined && isDeepStrictEqual({ ...value }, { ...value, ...members });

export const sends = ({ sent }: Step, members: object, receiver?: number): boolean =>
  sent.some(({ to, message }) => to === (receiver ?? to) && matches(message, members));

export const receives = ({ received }: Step, from: number | null, members: object = {}): boolean =>
  received?.from === from && matches(received.message, members);

/** Returns the number of voters that a leader knows to store an index. */
export function countKnownCopies(leader: Server, index: number): number {
  if (leader.role !== 'leader') return 0;
  const { id, configuration, durableIndex, matchIndex } = leader;
  const voters = new Set([...configuration.voters, ...(configuration.old ?? [])]);
  return [...voters].filter((voter) => (voter === id ? durableIndex : (matchIndex[voter] ?? 0)) >= index).length;
}

/** Whether a server's commitIndex had covered the entry before a step. */
export function wasKnownCommitted({ steps }: History, before: number, index: number, term: unknown): boolean {
  const knows = (server: Server | null): boolean =>
    server !== null && server.commitIndex >= index && server.log.termAt(index) === term;
  return steps.slice(0, before).some(({ number, was, is }) => knows(was) || (number < before && knows(is)));
}

/** Whether, by the end of a step, the index is known to be committed, or a majority has stored it in a leader's own term. */
export function isCommitted({ steps }: History, step: number, index: number, { configuration }: Server): boolean {
  const states = steps.slice(0, step).flatMap(({ is }) => is ?? []);
  if (states.some(({ commitIndex }) => commitIndex >= index)) return true;
  const holders = states.filter(({ log, currentTerm }) => log.lastIndex >= index && log.lastTerm === currentTerm);
  const voters = Math.min(configuration.voters.length, ...holders.map((holder) => holder.configuration.voters.length));
  return 2 * new Set(holders.map(({ id }) => id)).size > voters;
}

export function isTrueOfSender(change: SenderChange | null, step: Step, { spec, steps }: History): boolean {
  const host = step.hosts.find(({ address }) => address === step.received?.from);
  if (host?.up === false) return change === 'crashed';
  if (host?.paused === true) return change === 'frozen';
  const sender = findServer(step, host?.address ?? 0);
  const stillLeads = sender?.role === 'leader' && matches(step.received?.message, { term: sender.currentTerm });
  const leadsItsTerm = ({ is }: Step) =>
    is?.id === host?.address && is?.role === 'leader' && matches(step.received?.message, { term: is.currentTerm });
  const hadLed = spec.code === undefined || stillLeads || steps.slice(0, step.received?.sentStep).some(leadsItsTerm);
  return change === (stillLeads || !hadLed ? null : 'deposed');
}

export function isTrueObjection(objection: Objection | null, { was, received }: ServerStep): boolean {
  const has = (members: object): boolean => matches(received?.message, members);
  switch (objection?.kind) {
    case undefined:
      return true;
    case 'olderTerm':
      return has({ term: objection.theirs }) && objection.own === was.currentTerm && objection.theirs < objection.own;
    case 'olderLog':
      return (
        has({ lastLogTerm: objection.theirs }) && objection.own === was.log.lastTerm && objection.theirs < objection.own
      );
    case 'shorterLog':
      return (
        has({ lastLogIndex: objection.theirs }) &&
        objection.own === was.log.lastIndex &&
        objection.theirs < objection.own
      );
    case 'otherEntry':
      return (
        has({ prevLogIndex: objection.index, prevLogTerm: objection.theirs }) &&
        was.log.termAt(objection.index) === objection.own
      );
    case 'missingEntry':
      return has({ prevLogIndex: objection.index }) && was.log.lastIndex < objection.index;
    case 'voted':
      return has({ term: was.currentTerm }) && was.votedFor === objection.votedFor;
    case 'votedForItself':
      return has({ term: was.currentTerm }) && was.votedFor === was.id;
    case 'hearsLeader':
      return was.leaderId !== null;
    case 'leads':
      return was.role === 'leader';
    case 'justStarted':
      return was.leaderId === null && was.heardLeaderUs !== null;
    case 'lostDisk':
      return was.mayVote !== 'always';
  }
}
