import type { ClusterHost, World } from '../../engine/cluster/types.ts';
import { getMessages, type Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import { openRoute } from './route.ts';
import { getHostNamer } from './text.ts';
import type { AppStore } from './types.ts';
import type { RouteName } from './view-types.ts';

/** A user command, as shown in menus and in the command palette. */
export interface MenuCommand {
  readonly id: string;
  readonly label: string;
  /** The keyboard shortcut, or null if there is none. */
  readonly hint: string | null;
  readonly enabled: boolean;
  /** Why the command is disabled, or null if it is enabled. */
  readonly reasonIfNot: string | null;
  /** True if the command voids Raft's safety guarantees. */
  readonly unsafe?: boolean;
  /** True for the active one among mutually exclusive commands. */
  readonly isChosen?: boolean;
  readonly run: () => void;
}

type Menus = Messages['menus'];
export type MenuLabelKey = { [K in keyof Menus]: Menus[K] extends string ? K : never }[keyof Menus];

/** The state and helpers needed to build menu commands. */
export interface CommandContext {
  readonly world: World;
  readonly store: AppStore;
  readonly text: Messages;
  readonly name: HostNamer;
  /** Localized reasons why a command is disabled. */
  readonly why: Menus['why'];
  /** Creates a command whose label is the menu text with the same id. */
  readonly item: (id: MenuLabelKey, run: () => void, reasonIfNot?: string | null, hint?: string | null) => MenuCommand;
}

export function createCommandContext(world: World, store: AppStore): CommandContext {
  const text = getMessages(store.language);
  const item: CommandContext['item'] = (id, ...rest) => createMenuCommand(id, text.menus[id], ...rest);
  return { world, store, text, name: getHostNamer(store.scenario), why: text.menus.why, item };
}

/** Creates a command, which is disabled if `reasonIfNot` is given. */
export function createMenuCommand(
  id: string,
  label: string,
  run: () => void,
  reasonIfNot: string | null = null,
  hint: string | null = null,
): MenuCommand {
  return { id, label, hint, enabled: reasonIfNot === null, reasonIfNot, run };
}

/** Returns why a server cannot take commands (it is down or paused), or null if it can. */
export function getHostUnavailableReason(host: ClusterHost, { why }: CommandContext): string | null {
  if (!host.up) return why.down;
  return host.paused ? why.paused : null;
}

/** Creates a command that navigates to a route, for the phone menu and the command palette. */
export function createRouteCommand(route: RouteName, { topbar }: Messages): MenuCommand {
  return createMenuCommand(`place.${route}`, topbar.places[route], () => openRoute(route));
}

/** Returns why the scenario cannot be replayed, or null if it can. Only recorded runs cannot be replayed. */
export function replayBlockedReason({ store, why }: Pick<CommandContext, 'store' | 'why'>): string | null {
  return store.branches[0]?.timeline.spec.recorded === undefined ? null : why.recorded;
}
