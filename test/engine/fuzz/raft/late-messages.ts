import type { ClusterAction, ClusterEnvelope, WireMessage } from '#engine/cluster/types.ts';
import type { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { toMessageRef } from '#engine/simulation/world.ts';
import type { MoveContext } from './move.ts';

/** The limit for each kind, which keeps frequent messages from crowding out rare ones. */
const MAX_HELD_PER_KIND = 6;
const MAX_REPLAYED_AT_ONCE = 8;

/** Names the kind of a message: its type, and whether it says no. */
export function classifyMessage(message: WireMessage): string {
  const isRefusal = ('success' in message && !message.success) || ('voteGranted' in message && !message.voteGranted);
  return isRefusal ? `${message.type} (refusal)` : message.type;
}

/** Holds messages back, so that they can arrive many terms later. Each run favours other kinds. */
export class MessageCollector {
  private readonly context: MoveContext;
  private readonly percentByKind = new Map<string, number>();

  constructor(context: MoveContext) {
    this.context = context;
  }

  /** Returns the actions that keep a message that was just sent, or a copy of it. Usually there are none. */
  collect(envelope: ClusterEnvelope): ClusterAction[] {
    const { run, random } = this.context;
    const kind = classifyMessage(envelope.message);
    const percent = this.percentByKind.get(kind) ?? samplePercent(kind, random);
    this.percentByKind.set(kind, percent);
    if (percent === 0 || envelope.doomed || envelope.copy > 0 || !random.chance(percent)) return [];

    const actions: ClusterAction[] = [];
    const similar = run.held.filter(({ message }) => classifyMessage(message) === kind);
    if (similar.length >= MAX_HELD_PER_KIND) actions.push({ do: 'drop', message: toMessageRef(random.pick(similar)) });

    const message = toMessageRef(envelope);
    if (random.chance(50)) actions.push({ do: 'duplicate', message });
    return [...actions, { do: 'hold', message }];
  }
}

function samplePercent(kind: string, random: RandomStream): number {
  const isFrequent = kind === 'AppendEntriesRequest' || kind === 'AppendEntriesResponse';
  return random.pick(isFrequent ? [0, 2, 10] : [0, 0, 20, 60, 90]);
}

/** Delivers some of the held messages that match. Most leave a copy behind, which can arrive yet again. */
export function replayLateMessages(
  { run, random }: MoveContext,
  matches: (envelope: ClusterEnvelope) => boolean,
): ClusterAction[] {
  const percent = random.pick([15, 50, 100]);
  const chosen = run.held.filter((envelope) => matches(envelope) && random.chance(percent));

  return chosen.slice(0, MAX_REPLAYED_AT_ONCE).flatMap((envelope): ClusterAction[] => {
    const message = toMessageRef(envelope);
    const arrival: ClusterAction = { do: random.chance(60) ? 'deliver' : 'release', message };
    return random.chance(75) ? [{ do: 'duplicate', message }, arrival] : [arrival];
  });
}
