import { listCommands } from '../commands/commands.ts';
import { type CommandContext, isEnabled, type MainMenuSection, type UiCommand } from '../store/command.ts';
import { isPresentationMode } from '../store/selectors.ts';
import type { MenuTarget } from '../store/view/view-types.ts';

/** A menu entry that replaces the menu with its own entries when chosen. */
export interface Submenu {
  readonly id: string;
  readonly label: string;
  readonly entries: readonly MenuEntry[];
}

/** A command or submenu, with an optional section heading displayed above it. */
export type MenuEntry = (UiCommand | Submenu) & { readonly heading?: string };

/** Id of the "more" entry that expands a compact menu to the full one. */
export const FULL_MENU_ENTRY_ID = 'full';
const MAX_COMPACT_ENTRIES = 5;
/**
 * A server has four faults and one way to steer it, and a client five things to do. An arrival can be changed in five
 * ways, and its command in two.
 */
const MAX_COMPACT_ENTRIES_BY_KIND: Partial<Record<MenuTarget['kind'], number>> = { server: 6, client: 6, event: 8 };

interface MenuOptions {
  readonly isSmall?: boolean;
  /** The ids of the commands that the top bar shows. The main menu has the others. */
  readonly inTopBar?: readonly string[];
}

export function buildMenuEntries(
  target: MenuTarget,
  context: CommandContext,
  { isSmall = false, inTopBar = [] }: MenuOptions = {},
): readonly MenuEntry[] {
  // An audience has no use for what cannot be done.
  const commands = listCommands(target, context).filter(
    (command) => isEnabled(command) || !isPresentationMode(context.store),
  );
  if (target.kind === 'page') return buildMainMenu(commands, context, inTopBar);

  const pick = (form: UiCommand['contextMenu']): MenuEntry[] =>
    foldGroups(
      commands.filter(({ contextMenu }) => contextMenu === form),
      context,
    );
  const compact = pick('compact');
  const more = pick('full');
  const full = [...compact, ...more];

  const max = MAX_COMPACT_ENTRIES_BY_KIND[target.kind] ?? MAX_COMPACT_ENTRIES;
  if (!isSmall || (full.length <= max && more.length <= 1)) return full;
  const shown = (compact.length === 0 ? full : compact).slice(0, max - 1);
  return [...shown, { id: FULL_MENU_ENTRY_ID, label: context.texts.menus.more, entries: full }];
}

function listSection(commands: readonly UiCommand[], section: MainMenuSection): UiCommand[] {
  const getPosition = ({ mainMenu }: UiCommand): number => mainMenu?.[1] ?? Number.MAX_SAFE_INTEGER;
  return commands.filter(({ mainMenu }) => mainMenu?.[0] === section).sort((a, b) => getPosition(a) - getPosition(b));
}

function buildMainMenu(
  commands: readonly UiCommand[],
  context: CommandContext,
  inTopBar: readonly string[],
): MenuEntry[] {
  const { headings } = context.texts.menus;
  const { screen } = context.store.viewport;
  const isPhone = screen === 'phone' || screen === 'sideways';
  // The menu has no room for both Learn and Scenes, and the page Learn leads to the scenes.
  const omitted = inTopBar.includes('place.learn') ? inTopBar : [...inTopBar, 'scenes'];
  const offered = commands.filter(
    ({ id, needsLargeScreen = false }) => !omitted.includes(id) && !(isPhone && needsLargeScreen),
  );

  const sections = (['run', 'app'] as const).flatMap((section) =>
    foldGroups(listSection(offered, section), context).map((entry, index) =>
      index === 0 ? { ...entry, heading: headings[section] } : entry,
    ),
  );

  const entries = listSection(offered, 'tools');
  const tools = entries.length > 0 ? [{ id: 'tools', label: context.texts.topbar.tools, entries }] : [];
  return [...listSection(offered, 'places'), ...tools, ...sections];
}

/** Replaces the commands of each group with a submenu at the position of the first. A group of one needs none. */
function foldGroups(commands: readonly UiCommand[], context: CommandContext): MenuEntry[] {
  return commands.flatMap((command): MenuEntry[] => {
    const { group } = command;
    const members = commands.filter((other) => other.group === group);
    if (group === undefined || members.length === 1) return [command];
    if (command !== members[0]) return [];
    return [{ id: group, label: context.texts.menus.groups[group], entries: members }];
  });
}
