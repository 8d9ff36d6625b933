import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import type { Address } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { getMessageName } from '#picture/messages/message-appearance.ts';
import { NOTE_COLUMNS, type NoteMark } from '#scenario/links/link-screen.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import type { TextContext } from '#texts/types.ts';
import type { ClickTarget } from '../input/pointing.ts';
import { getWorldAtCursor } from '../store/hooks.ts';
import { currentTimeline } from '../store/selectors.ts';
import type { AppState } from '../store/types.ts';

/** What a note can point at, and what the page calls it. */

type NoteColumn = (typeof NOTE_COLUMNS)[number];

/** The marks of the server table that a note can point at, by the kind of their meaning. */
const COLUMNS_BY_KIND = new Map<string, NoteColumn>(
  NOTE_COLUMNS.map((column) => [column === 'term' ? 'currentTerm' : column, column]),
);

/** Returns the mark for what was selected or clicked. Undefined if a note cannot point at that. */
export function toNoteMark(target: ClickTarget | null, state: AppState): NoteMark | undefined {
  if (target === null || isSmallProtocol(state.scenario)) return undefined;

  switch (target.kind) {
    case 'server':
    case 'entry':
      return target;
    case 'message': {
      // The picture also shows the message that has just arrived.
      const before = currentTimeline(state).worldAt(Math.max(0, state.cursor.step - 1));
      const shown = [...messagesInFlight(getWorldAtCursor(state)), ...messagesInFlight(before)];
      return shown.some((other) => isSameMessage(other, target.ref)) ? target : undefined;
    }
    case 'mark': {
      // The table shows a follower's progress in that follower's row.
      const { kind, server, to = server } = target.mark.meaning;
      const column = COLUMNS_BY_KIND.get(kind);
      return column === undefined || to === undefined ? undefined : { kind: 'value', server: to, column };
    }
    default:
      return undefined;
  }
}

/** Returns a server and its values in the table. Those are no controls, so a keyboard or a finger chooses from these. */
export function listServerMarks(server: Address, world: World): readonly NoteMark[] {
  const leaders = listRaftStates(world).filter(({ role }) => role === 'leader');
  const hasProgress = leaders.length > 0 && leaders.every(({ id }) => id !== server);
  const columns = NOTE_COLUMNS.filter((column) => hasProgress || (column !== 'nextIndex' && column !== 'matchIndex'));
  return [{ kind: 'server', id: server }, ...columns.map((column): NoteMark => ({ kind: 'value', server, column }))];
}

/**
 * Names what a note points at. `world` is the state at the note's moment. Without it, a message lacks its kind, and an
 * entry its command.
 */
export function describeNoteMark(mark: NoteMark, world: World | null, { texts, name }: TextContext): string {
  const labels = texts.dialogs.share.notes.marks;
  switch (mark.kind) {
    case 'server':
      return name(mark.id);
    case 'entry': {
      const servers = world === null ? [] : listRaftStates(world);
      const entry = servers.map(({ log }) => log.entryAt(mark.index)).find((other) => other?.term === mark.term);
      return labels.entry(mark.index, mark.term, entry && formatCommandLabel(entry.command, name));
    }
    case 'value':
      return labels.values[mark.column](name(mark.server));
    case 'message': {
      const envelope = world && messagesInFlight(world).find((other) => isSameMessage(other, mark.ref));
      const kind = envelope ? getMessageName(envelope.message, texts) : labels.anyMessage;
      return labels.message(kind, name(mark.ref.from), name(mark.ref.to));
    }
  }
}
