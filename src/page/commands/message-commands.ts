import { weakMemoize } from '#base/memoize.ts';
import type { ClusterEnvelope, World } from '#engine/cluster/types.ts';
import type { MessageRef } from '#engine/simulation/types.ts';
import { formatMessageName, messagesInFlight } from '#engine/simulation/world.ts';
import type { CommandContext, UiCommand } from '../store/command.ts';
import { findEditableLine } from '../store/script/script.ts';
import { openDialog } from '../store/view/open-dialog.ts';
import { createActionCommand, findActionRefusal } from './action-command.ts';

/** Returns the in-flight message with this reference, or null if it has been delivered or lost. */
export function findMessageInFlight(world: World, ref: MessageRef): ClusterEnvelope | null {
  return messagesByName(world).get(formatMessageName(ref, String)) ?? null;
}

/** Indexed once per world, because the command palette looks up every message and there can be thousands. */
const messagesByName = weakMemoize(
  (world: World) => new Map(messagesInFlight(world).map((envelope) => [formatMessageName(envelope, String), envelope])),
);

export function listMessageCommands(ref: MessageRef, context: CommandContext): readonly UiCommand[] {
  const { world, texts, item, why } = context;
  const envelope = findMessageInFlight(world, ref);
  // A message in the inbox of a paused server has already left the network.
  const isWaiting = world.hosts.some((host) => host.inbox.some((item) => item === envelope));
  const gone = envelope === null || isWaiting ? why.arrived : null;

  const action = (what: 'drop' | 'hold' | 'release' | 'deliver' | 'duplicate'): UiCommand =>
    createActionCommand(context, what, texts.menus[what], [{ do: what, message: ref }], {
      reasonIfNot: gone,
      contextMenu: 'compact',
    });
  const delayRefusal = findActionRefusal(context, [{ do: 'delay', message: ref, byUs: 1 }]);
  const delay = item('delay', () => openDialog({ kind: 'delay', message: ref }), { reasonIfNot: delayRefusal ?? gone });
  // A script has no durations. There, a message is held until a line lets it arrive.
  const delays = findEditableLine(context.store) === null ? [delay] : [];

  return [
    { ...action('drop'), keys: ['Delete'] },
    { ...action(envelope?.held === true ? 'release' : 'hold'), keys: ['H'] },
    action('deliver'),
    action('duplicate'),
    createActionCommand(context, 'takeNext', texts.menus.takeNext, [{ do: 'takeMessage', message: ref }], {
      reasonIfNot: gone,
    }),
    ...delays,
    ...listShortenedLengths(envelope).map((keep) =>
      createActionCommand(
        context,
        `shorten.${keep}`,
        texts.menus.shorten(keep),
        [{ do: 'shorten', message: ref, keep }],
        {
          reasonIfNot: gone,
          group: 'shorten',
        },
      ),
    ),
  ];
}

/** A long request is offered its shortest prefixes and its longest one. */
function listShortenedLengths(envelope: ClusterEnvelope | null): number[] {
  const count = envelope?.message.type === 'AppendEntriesRequest' ? envelope.message.entries.count : 0;
  return [...new Set([0, 1, 2, 3, count - 1])].filter((keep) => keep >= 0 && keep < count);
}
