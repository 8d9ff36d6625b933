import type { ClusterHost, World } from '#engine/cluster/types.ts';
import { getTexts } from '#texts/index.ts';
import type { Texts } from '#texts/texts.ts';
import type { TextContext } from '#texts/types.ts';
import { getCurrentRun } from './current-run.ts';
import { getCurrentNamer } from './texts.ts';
import type { AppStore } from './types.ts';
import { openRoute } from './view/route.ts';
import type { RouteName } from './view/view-types.ts';

/**
 * Something that the user can do at the cursor. Keys, menus, the palette, the action bar and the help are views of these
 * records, and none of them has a list of its own.
 */
export interface UiCommand extends CommandOptions {
  readonly id: string;
  readonly label: string;
  readonly run: () => void;
  /** Why the command is disabled, or null if it is enabled. */
  readonly reasonIfNot: string | null;
}

/** Without options, a command is enabled and in the palette. That of a selectable item is also in the item's menu. */
export interface CommandOptions {
  readonly reasonIfNot?: string | null;
  /** A line below the label in menus, where the label alone does not tell similar commands apart. */
  readonly description?: string;
  /** Such as `Shift F8`; menus show the first. The keys of an item's command work only while its menu is open. */
  readonly keys?: readonly string[];
  /** The section of the help, by default 'page'. Keys of 'panels' work only outside a presentation, those of 'presentation' only in it. */
  readonly keySection?: keyof Texts['dialogs']['help']['groups'];
  /** The smallest form of the context menu that has it. */
  readonly contextMenu?: 'compact' | 'full';
  /**
   * The section of the top bar's menu, and the position there, by default last. Only phones show 'places' and 'tools',
   * which are elsewhere the top bar's links and its menu of tools.
   */
  readonly mainMenu?: readonly [section: MainMenuSection, position?: number];
  /** Commands of the same group share a submenu. */
  readonly group?: keyof Menus['groups'];
  /** The palette's category, by default 'action'. */
  readonly palette?: keyof Texts['palette']['groups'] | 'hidden';
  /** True if it makes sense over a route page, such as Learn. The palette closes that page for all other commands. */
  readonly keepsRoute?: boolean;
  /** True if a phone's main menu leaves it out. */
  readonly needsLargeScreen?: boolean;
  /** True if the command voids Raft's safety guarantees. */
  readonly unsafe?: boolean;
  /** True for the active one among mutually exclusive commands. */
  readonly isChosen?: boolean;
}

export type MainMenuSection = 'places' | 'tools' | keyof Menus['headings'];

type Menus = Texts['menus'];
export type MenuLabelKey = { [K in keyof Menus]: Menus[K] extends string ? K : never }[keyof Menus];

/** The state and helpers needed to build commands. */
export interface CommandContext extends TextContext {
  readonly world: World;
  readonly store: AppStore;
  /** Localized reasons why a command is disabled. */
  readonly why: Menus['why'];
  /** Creates a command whose label is the menu text with the same id. */
  readonly item: (id: MenuLabelKey, run: () => void, options?: CommandOptions) => UiCommand;
}

export function createCommandContext(world: World, store: AppStore): CommandContext {
  const texts = getTexts(store.language);
  const item: CommandContext['item'] = (id, ...rest) => createCommand(id, texts.menus[id], ...rest);
  return { world, store, texts, name: getCurrentNamer(store), why: texts.menus.why, item };
}

export function createCommand(id: string, label: string, run: () => void, options: CommandOptions = {}): UiCommand {
  return { reasonIfNot: null, ...options, id, label, run };
}

/** Applies options to several commands. A command's own options win. */
export function withOptions(options: CommandOptions, commands: readonly UiCommand[]): UiCommand[] {
  return commands.map((command) => ({ ...options, ...command }));
}

export const isEnabled = ({ reasonIfNot }: UiCommand): boolean => reasonIfNot === null;

/** Returns whether the key of a keyboard event, pressed without modifiers, belongs to the command. */
export function hasKey({ keys = [] }: UiCommand, pressed: string): boolean {
  return keys.some((key) => key.toLowerCase() === pressed.toLowerCase());
}

/** Returns why a server cannot take commands (it is down or paused), or null if it can. */
export function getHostUnavailableReason(host: ClusterHost, { why }: CommandContext): string | null {
  if (!host.up) return why.down;
  return host.paused ? why.paused : null;
}

/** Creates a command that navigates to a route. */
export function createRouteCommand(route: RouteName, { topbar }: Texts, options: CommandOptions = {}): UiCommand {
  return createCommand(`place.${route}`, topbar.places[route], () => openRoute(route), options);
}

/** Returns why the scenario cannot be replayed, or null if it can. Only recorded runs cannot be replayed. */
export function replayBlockedReason({ store, why }: Pick<CommandContext, 'store' | 'why'>): string | null {
  return getCurrentRun(store).base === 'recording' ? why.recorded : null;
}
