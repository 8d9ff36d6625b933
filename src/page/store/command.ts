import type { ClusterHost, World } from '#engine/cluster/types.ts';
import { getTexts } from '#texts/index.ts';
import type { Texts } from '#texts/texts.ts';
import type { TextContext } from '#texts/types.ts';
import type { CommandOptions, MainMenuSection, UiCommand } from './command-types.ts';
import { getCurrentRun } from './current-run.ts';
import { getCurrentNamer } from './texts.ts';
import type { AppStore } from './types.ts';
import { openRoute } from './view/route.ts';
import type { RouteName } from './view/view-types.ts';

export type { CommandOptions, MainMenuSection, UiCommand };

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
