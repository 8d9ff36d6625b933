import { listCommands } from '../commands/commands.ts';
import type { CommandContext, MainMenuSection, UiCommand } from '../store/command.ts';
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
/** An arrival can be changed in five ways, and the command that it brings in two more. */
const MAX_COMPACT_EVENT_ENTRIES = 8;

/**
 * Builds the menu for a target. `hasPlaces` adds the navigation links, for when the top bar is too narrow for them, and
 * `hasLearn` says that it is too narrow even for *Learn*.
 */
export function buildMenuEntries(
  target: MenuTarget,
  context: CommandContext,
  { isSmall = false, hasPlaces = false, hasLearn = false } = {},
): readonly MenuEntry[] {
  const commands = listCommands(target, context);
  if (target.kind === 'page') {
    // The menu has no room for both, and the page Learn leads to the scenes.
    const offered = commands.filter(({ id }) => id !== (hasLearn ? 'scenes' : 'place.learn'));
    return target.menu === 'tools' ? listSection(commands, 'tools') : buildMainMenu(offered, context, hasPlaces);
  }

  const pick = (form: UiCommand['contextMenu']): MenuEntry[] =>
    foldGroups(
      commands.filter(({ contextMenu }) => contextMenu === form),
      context,
    );
  const compact = pick('compact');
  const more = pick('full');
  const full = [...compact, ...more];

  const max = target.kind === 'event' ? MAX_COMPACT_EVENT_ENTRIES : MAX_COMPACT_ENTRIES;
  if (!isSmall || (full.length <= max && more.length <= 1)) return full;
  const shown = (compact.length === 0 ? full : compact).slice(0, max - 1);
  return [...shown, { id: FULL_MENU_ENTRY_ID, label: context.texts.menus.more, entries: full }];
}

function listSection(commands: readonly UiCommand[], section: MainMenuSection): UiCommand[] {
  const getPosition = ({ mainMenu }: UiCommand): number => mainMenu?.[1] ?? Number.MAX_SAFE_INTEGER;
  return commands.filter(({ mainMenu }) => mainMenu?.[0] === section).sort((a, b) => getPosition(a) - getPosition(b));
}

function buildMainMenu(commands: readonly UiCommand[], context: CommandContext, hasPlaces: boolean): MenuEntry[] {
  const { headings } = context.texts.menus;
  const offered = commands.filter(({ needsLargeScreen = false }) => !(hasPlaces && needsLargeScreen));
  const sections = (['run', 'app'] as const).flatMap((section) =>
    foldGroups(listSection(offered, section), context).map((entry, index) =>
      index === 0 ? { ...entry, heading: headings[section] } : entry,
    ),
  );
  if (!hasPlaces) return sections;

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
