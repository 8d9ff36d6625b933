import type { ClusterHost, World } from '../../engine/cluster/types.ts';
import { getMessages, type Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import { openRoute, type RouteName } from './route.ts';
import { getHostNamer } from './text.ts';
import type { AppStore } from './types.ts';

/** Something that a person can do, by its visible name. */
export interface MenuCommand {
  readonly id: string;
  readonly label: string;
  /** The key that does the same, where there is one. */
  readonly hint: string | null;
  readonly enabled: boolean;
  /** Why it is not possible now; null when it is. */
  readonly reasonIfNot: string | null;
  /** Raft does not promise anything afterwards. */
  readonly unsafe?: boolean;
  /** It is the one in force, among commands that exclude each other. */
  readonly isChosen?: boolean;
  readonly run: () => void;
}

type Menus = Messages['menus'];
export type MenuLabelKey = { [K in keyof Menus]: Menus[K] extends string ? K : never }[keyof Menus];

/** What commands are made from. */
export interface CommandContext {
  readonly world: World;
  readonly store: AppStore;
  readonly text: Messages;
  readonly name: HostNamer;
  /** Why something is not possible now. */
  readonly why: Menus['why'];
  /** A command whose label stands among the texts of menus by the same name. */
  readonly item: (id: MenuLabelKey, run: () => void, reasonIfNot?: string | null, hint?: string | null) => MenuCommand;
}

export function createCommandContext(world: World, store: AppStore): CommandContext {
  const text = getMessages(store.language);
  const item: CommandContext['item'] = (id, ...rest) => createMenuCommand(id, text.menus[id], ...rest);
  return { world, store, text, name: getHostNamer(store.scenario), why: text.menus.why, item };
}

/** A command that is possible unless there is a reason against it. */
export function createMenuCommand(
  id: string,
  label: string,
  run: () => void,
  reasonIfNot: string | null = null,
  hint: string | null = null,
): MenuCommand {
  return { id, label, hint, enabled: reasonIfNot === null, reasonIfNot, run };
}

/** Why a server cannot be told anything now; null when it can. */
export function getHostUnavailableReason(host: ClusterHost, { why }: CommandContext): string | null {
  if (!host.up) return why.down;
  return host.paused ? why.paused : null;
}

/** The way to a place, for the menu of a phone and for "Find or do". */
export function createRouteCommand(route: RouteName, { topbar }: Messages): MenuCommand {
  return createMenuCommand(`place.${route}`, topbar.places[route], () => openRoute(route));
}

/** Why a command that plays the scenario again cannot be used. Null unless the run is a recorded one. */
export function replayBlockedReason({ store, why }: Pick<CommandContext, 'store' | 'why'>): string | null {
  return store.branches[0]?.timeline.spec.recorded === undefined ? null : why.recorded;
}
