import { openClusterRun } from '../../../../src/engine/cluster/cluster.ts';
import type { WireMessage } from '../../../../src/engine/cluster/types.ts';
import type { Operation } from '../../../../src/raft/command.ts';
import type { Server } from '../../../../src/raft/server.ts';
import type { Timeline } from '../../../../src/run/timeline/timeline.ts';
import { parseHosts } from '../facts.ts';
import { type History, type IndexedEntry, listEntries, stores } from '../history.ts';
import { withRaftRules } from '../moment.ts';
import { isServerStep, readStep, type ServerStep, type Step } from '../step.ts';

/** The steps of a story row, and the run around them. */
export interface Row {
  readonly steps: readonly Step[];
  /** The steps in which further messages of the row are lost. */
  readonly losses: readonly Step[];
  readonly history: History;
  /** Only for the state before a step. */
  readonly timeline: Timeline;
}

/** Whether each of the servers takes a step of the row in which it does something. */
export const each = ({ steps }: Row, ids: readonly number[], does: (step: ServerStep) => boolean): boolean =>
  ids.every((id) => steps.some((step) => isServerStep(step) && step.is.id === id && does(step)));

export const some = ({ steps }: Row, does: (step: ServerStep) => boolean): boolean =>
  steps.some((step) => isServerStep(step) && does(step));

/** Returns the message of a type that a step receives, from any sender or from a given one. */
export function findReceived<Type extends WireMessage['type']>({ received }: Step, type: Type, from?: number) {
  const isWanted = received?.message.type === type && received.from === (from ?? received.from);
  return isWanted ? (received.message as Extract<WireMessage, { readonly type: Type }>) : undefined;
}

/** Whether the server says yes to the request that it receives. */
export const agrees = ({ sent }: Step): boolean =>
  sent.some(
    ({ message }) => ('voteGranted' in message && message.voteGranted) || ('success' in message && message.success),
  );

/** Takes a step again with Raft's rules. */
export function replayUnderRaft({ timeline }: Row, { number }: Step): Step {
  const run = openClusterRun(withRaftRules(timeline.spec), timeline.worldAt(number - 1), true);
  run.advance();
  return readStep(run);
}

/** Returns the log after a step, including what the server applies and then discards for a snapshot in that step. */
export function listEntriesAfter({ is, facts }: ServerStep): IndexedEntry[] {
  const discarded = facts.flatMap((fact) =>
    fact.type === 'Applied' && fact.index <= is.log.baseIndex
      ? { index: fact.index, term: fact.term, command: fact.command }
      : [],
  );
  return [...discarded, ...listEntries(is)];
}

const isNewTo = (server: Server) => (entry: IndexedEntry) => !stores(server, entry);

export const listAdded = (step: ServerStep): IndexedEntry[] => listEntriesAfter(step).filter(isNewTo(step.was));
export const listRemoved = ({ was, is }: ServerStep): IndexedEntry[] => listEntries(was).filter(isNewTo(is));

/** Returns the voters that a leader knows to store an index. */
export function listKnownCopies(leader: Server, index: number): number[] {
  if (leader.role !== 'leader') return [];
  const { id, configuration, durableIndex, matchIndex } = leader;
  return configuration.voters.filter((voter) => (voter === id ? durableIndex : (matchIndex[voter] ?? 0)) >= index);
}

export function labelOperation(operation: Operation): string {
  if (operation.kind === 'set') return `${operation.key}=${operation.value}`;
  if (operation.kind === 'add') return `${operation.key}+${operation.amount}`;
  return operation.kind === 'get' ? `“get ${operation.key}”` : operation.kind;
}

function namesEntry(name: string, { command }: IndexedEntry): boolean {
  if (command.kind === 'client') return name === labelOperation(command.operation);
  if (command.kind !== 'configuration') return command.kind === 'noop' && name === 'a no-op';
  const { old, voters } = command.configuration;
  if (!name.includes('{')) return name === `the ${old === null ? 'new' : 'joint'} configuration`;
  return name.split('|').map(parseHosts).join('|') === (old === null ? [voters] : [old, voters]).join('|');
}

/** Whether a phrase such as `x=1 and x=2` or `entries 3–7` names just these entries. */
export function namesEntries(phrase: string, entries: readonly IndexedEntry[]): boolean {
  const [, first, last = first] = /^entr(?:y|ies) (\d+)(?:(?:–| and )(\d+))?$/.exec(phrase) ?? [];
  if (first !== undefined) return entries[0]?.index === Number(first) && entries.at(-1)?.index === Number(last);
  const names = phrase.split(' and ');
  return names.length === entries.length && entries.every((entry, nth) => namesEntry(names[nth] ?? '', entry));
}

/** Whether a phrase names the last entries of these, however many. */
export const namesLast = (phrase: string, entries: readonly IndexedEntry[]): boolean =>
  entries.some((_, start) => namesEntries(phrase, entries.slice(start)));

/** Returns the entries that a phrase may mean, among those that a server has not committed before the step. */
export const listNamedPending = (phrase: string, step: ServerStep): IndexedEntry[] =>
  listEntriesAfter(step).filter((entry) => entry.index > step.was.commitIndex && namesEntries(phrase, [entry]));
