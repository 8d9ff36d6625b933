import type { ClusterAction, WireMessage } from '#engine/cluster/types.ts';
import { type Address, LEADER_PLACEHOLDER } from '#engine/simulation/types.ts';
import { fillTemplate } from '../template.ts';
import type { TextContext } from '../types.ts';
import { describeSteering, describeUserAction } from './actions.ts';
import { formatHostList } from './events/event-context.ts';

interface ActionAtTime {
  readonly action: ClusterAction;
  /** The steering command that this action stands for. */
  readonly partOf?: string | undefined;
  /** Null if the time is not known. Such an action shares a name with no other. */
  readonly atUs: number | null;
  readonly findMessage: () => WireMessage | undefined;
}

interface Context extends TextContext {
  readonly serverCount: number;
}

/** The name of one command of the user, which may have taken several actions. */
export interface NamedChange<Item> {
  readonly text: string;
  readonly first: Item;
}

/** Gives one name to the actions that a single command takes, such as "restart S1 and S2". */
export function nameChanges<Item extends ActionAtTime>(items: readonly Item[], context: Context): NamedChange<Item>[] {
  const changes: NamedChange<Item>[] = [];
  let rest = items;

  for (let [first] = rest; first !== undefined; [first] = rest) {
    const { atUs } = first;
    const end = rest.findIndex((item) => item.atUs === null || item.atUs !== atUs);
    const actions = rest.slice(0, end < 0 ? undefined : end).map(({ action }) => action);

    const group =
      namePowerFailure(actions, context) ?? nameServerFaults(actions, context) ?? nameLinkChanges(actions, context);
    changes.push({ text: group?.text ?? nameSingleChange(first, context), first });
    rest = rest.slice(group?.count ?? 1);
  }
  return changes;
}

function nameSingleChange({ action, partOf, findMessage }: ActionAtTime, { name, texts }: Context): string {
  if (partOf !== undefined) return describeSteering(partOf, name, texts, 'sentence');
  return describeUserAction(action, name, texts, findMessage());
}

/** A name for the first `count` of some simultaneous actions. */
interface Group {
  readonly text: string;
  readonly count: number;
}

type ServerFault = 'crash' | 'restart' | 'pause' | 'resume';

/** Returns the servers of the leading actions of one kind. */
function listLeadingServers(actions: readonly ClusterAction[], kind: ServerFault): Address[] {
  const servers: Address[] = [];
  for (const action of actions) {
    if (action.do !== kind || action.server === LEADER_PLACEHOLDER || servers.includes(action.server)) break;
    servers.push(action.server);
  }
  return servers;
}

function namePowerFailure(actions: readonly ClusterAction[], { texts, serverCount }: Context): Group | null {
  const crashed = listLeadingServers(actions, 'crash');
  const restarted = listLeadingServers(actions.slice(crashed.length), 'restart');
  if (serverCount < 2 || crashed.length !== serverCount || restarted.length !== serverCount) return null;
  return { text: texts.actionGroups.crashAndRestartAll, count: 2 * serverCount };
}

function nameServerFaults(actions: readonly ClusterAction[], context: Context): Group | null {
  const kind = actions[0]?.do;
  if (kind !== 'crash' && kind !== 'restart' && kind !== 'pause' && kind !== 'resume') return null;

  const servers = listLeadingServers(actions, kind);
  if (servers.length < 2) return null;
  const text = fillTemplate(context.texts.actions[kind].sentence, { server: formatHostList(servers, context) });
  return { text, count: servers.length };
}

/** Names the leading changes of links if they all join one host with others, either from it or in both directions. */
function nameLinkChanges(actions: readonly ClusterAction[], context: Context): Group | null {
  const [first] = actions;
  if (first?.do !== 'cut' && first?.do !== 'heal' && first?.do !== 'setLink') return null;

  const hub = first.from;
  const outgoing: Address[] = [];
  const incoming: Address[] = [];
  for (const action of actions) {
    if (action.do !== first.do || action.from === LEADER_PLACEHOLDER || action.to === LEADER_PLACEHOLDER) break;
    if (action.from === hub) outgoing.push(action.to);
    else if (action.to === hub) incoming.push(action.from);
    else break;
  }

  const count = outgoing.length + incoming.length;
  const isBothWays = incoming.length === outgoing.length && incoming.every((other) => outgoing.includes(other));
  if (count < 2 || (incoming.length > 0 && !isBothWays)) return null;

  const { actions: single, actionGroups } = context.texts;
  const values = { from: context.name(hub), to: formatHostList(outgoing, context) };
  return {
    text: fillTemplate(isBothWays ? actionGroups.bothWays[first.do] : single[first.do].sentence, values),
    count,
  };
}
