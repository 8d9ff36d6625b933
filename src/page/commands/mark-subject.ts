import { listRaftStates } from '#engine/cluster/hosts.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { DrawnMark } from '#picture/marks/drawn-marks.ts';
import type { MarkKind } from '#picture/marks/meaning.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import type { HostNamer } from '#texts/types.ts';
import type { EntryCopy, HistoryField, ServerField } from '#timeline/history/value-history.ts';
import { getHiddenValues } from '../scene/focus.ts';
import { currentTimeline } from '../store/selectors.ts';
import type { AppState } from '../store/types.ts';

/** Finds what a mark stands for in the current run. */

/** Whether a mark is in a picture of the current run, and not in one of a demonstration or of another branch. */
export function isOfCurrentRun({ element }: DrawnMark): boolean {
  return element.closest('[data-picture="other"]') === null;
}

/** Returns the namer of the run that a mark's picture shows. */
export function getNamerOfMark({ element }: DrawnMark, current: HostNamer): HostNamer {
  const json = element.closest('[data-names]')?.getAttribute('data-names');
  if (typeof json !== 'string') return current;

  const names = JSON.parse(json) as readonly string[];
  return (address) => names[address - 1] ?? formatAddress(address);
}

const FIELDS: Partial<Record<MarkKind, HistoryField>> = {
  leader: 'role',
  candidate: 'currentTerm',
  follower: 'currentTerm',
  currentTerm: 'currentTerm',
  votedFor: 'votedFor',
  commitIndex: 'commitIndex',
  commitBar: 'commitIndex',
  lastApplied: 'lastApplied',
  nextIndex: 'nextIndex',
  matchIndex: 'matchIndex',
};

/** The fields that have no history in a recording, which does not say when they changed. */
const INFERRED_FIELDS: readonly HistoryField[] = ['lastApplied', 'nextIndex', 'matchIndex'];

/** Returns the value or entry whose history a card tells. The past could give away the answer to an open question. */
export function findHistorySubject(mark: DrawnMark, state: AppState): ServerField | EntryCopy | null {
  if (!isOfCurrentRun(mark) || getHiddenValues(state).outcomes || isSmallProtocol(state.scenario)) return null;

  const { kind, server, to, index, term } = mark.meaning;
  const field = FIELDS[kind];
  if (field !== undefined && INFERRED_FIELDS.includes(field) && currentTimeline(state).spec.recorded !== undefined)
    return null;

  if (field !== undefined && server !== undefined) return { server, field, peer: to };
  if (index === undefined || term === undefined) return null;

  // The card of a client's entry leads to the command's own history.
  return isSentByClient({ index, term }, state) ? null : { index, term, server };
}

/**
 * Whether an entry comes from a client's request in this run. An entry that the run began with has no request, and a
 * recording does not say whose an entry is.
 */
function isSentByClient({ index, term }: EntryCopy, state: AppState): boolean {
  const timeline = currentTimeline(state);
  const isHeldAt = (step: number): boolean =>
    listRaftStates(timeline.worldAt(step)).some(({ log }) => {
      const entry = log.entryAt(index);
      return entry?.term === term && entry.command.kind === 'client';
    });
  return timeline.spec.recorded === undefined && isHeldAt(state.cursor.step) && !isHeldAt(0);
}
