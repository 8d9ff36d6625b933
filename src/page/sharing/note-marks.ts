import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { listRaftStates, listServerHosts } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import { messagesInFlight, toMessageRef } from '#engine/simulation/world.ts';
import { getMessageName } from '#picture/messages/message-appearance.ts';
import { NOTE_COLUMNS, type NoteMark } from '#scenario/links/link-screen.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import type { TextContext } from '#texts/types.ts';
import { getHiddenValues } from '../scene/focus.ts';
import { getWorldAtCursor } from '../store/hooks.ts';
import type { AppState } from '../store/types.ts';
import type { Selection } from '../store/view/view-types.ts';

/** What a note can point at, and what the page calls it. */

/** The list offers this many messages, and this many of each log's latest entries, besides the selected one. */
const MAX_LISTED = 30;

/** Identifies a mark in the list. Empty for none. */
export function toMarkKey(mark: NoteMark | Selection | null | undefined): string {
  if (mark?.kind === 'server') return `server ${mark.id}`;
  if (mark?.kind === 'entry') return `entry ${mark.index} ${mark.term}`;
  if (mark?.kind === 'value') return `value ${mark.server} ${mark.column}`;
  if (mark?.kind !== 'message') return '';

  const { from, to, ordinal, copy } = mark.ref;
  return `message ${from} ${to} ${ordinal} ${copy}`;
}

/** Lists the marks of the current moment, without those that an open question hides. */
export function listNoteMarks(state: AppState): readonly NoteMark[] {
  if (isSmallProtocol(state.scenario)) return [];

  const { selection } = state;
  const world = getWorldAtCursor(state);
  const servers = listServerHosts(world).map((host) => host.state.raft);
  const hiddenLogs = getHiddenValues(state).log;

  const isListed = (mark: NoteMark, position: number): boolean =>
    position < MAX_LISTED || toMarkKey(mark) === toMarkKey(selection);
  const messages = messagesInFlight(world).map(
    (envelope): NoteMark => ({ kind: 'message', ref: toMessageRef(envelope) }),
  );

  const entries = new Map<string, Extract<NoteMark, { kind: 'entry' }>>();
  for (const { id, log } of servers) {
    if (hiddenLogs.includes(id)) continue;
    const latest = Array.from({ length: Math.min(MAX_LISTED, log.lastIndex) }, (_, back) => log.lastIndex - back);
    for (const index of selection?.kind === 'entry' ? [selection.index, ...latest] : latest) {
      const term = log.entryAt(index)?.term;
      if (term !== undefined) entries.set(`${index} ${term}`, { kind: 'entry', index, term });
    }
  }

  // The table shows a follower's progress in that follower's row.
  const hasLeader = servers.some(({ role }) => role === 'leader');
  const values = servers.flatMap(({ id, role }) => {
    const hasProgress = hasLeader && role !== 'leader';
    const columns = NOTE_COLUMNS.filter((column) => hasProgress || (column !== 'nextIndex' && column !== 'matchIndex'));
    return columns.map((column): NoteMark => ({ kind: 'value', server: id, column }));
  });

  return [
    ...servers.map(({ id }): NoteMark => ({ kind: 'server', id })),
    ...messages.filter(isListed),
    ...[...entries.values()].sort((a, b) => a.index - b.index || a.term - b.term),
    ...values,
  ];
}

/** `world` is the state at the note's moment. Without it, a message lacks its kind, and an entry its command. */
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
