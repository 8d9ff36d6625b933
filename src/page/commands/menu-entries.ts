import type { CommandContext, MenuCommand } from '../store/command.ts';
import type { MenuTarget } from '../store/view-types.ts';
import { listMenuCommands } from './commands.ts';

/** A menu entry that replaces the menu with its own entries when chosen. */
export interface Submenu {
  readonly id: string;
  readonly label: string;
  readonly entries: readonly MenuEntry[];
}

/** A command or submenu, with an optional section heading displayed above it. */
export type MenuEntry = (MenuCommand | Submenu) & { readonly heading?: string };

/** Id of the "more" entry that expands a compact menu to the full one. */
export const FULL_MENU_ENTRY_ID = 'full';
const MAX_COMPACT_ENTRIES = 5;
const MAX_FULL_ENTRIES = 12;

/** For each submenu, the pattern that the ids of its commands match. */
const GROUPS = {
  tell: /^tell\./,
  freezing: /^(pause|resume)\./,
  timeouts: /^timeOut\./,
  connections: /^(cutOff|cutIncoming|cutOutgoing|healServer)$/,
  oneWay: /^cut(There|Back)$/,
  clock: /^(clock|freeze|unfreeze)/,
  disk: /^(disk.*|snapshot|edit|wipe)$/,
  membership: /^(takeOver|keepLeading|addServer|addLearner|removeServer|promote|demote)$/,
  why: /^why/,
  whatIfs: /^(undo|redo|startAgain|branches)$/,
  languages: /^language\./,
  places: /^place\./,
};

/** The id of a command or submenu, or a pair of opposite commands of which the first enabled one is shown. */
type Slot = string | readonly [string, string];

interface Layout {
  readonly small: readonly Slot[];
  /** Additional entries of the full menu. The target's commands that are not listed anywhere come last. */
  readonly more?: readonly Slot[];
}

const LAYOUTS: { readonly [K in MenuTarget['kind']]?: Layout } = {
  server: {
    small: ['tell', 'send', ['crash', 'restart'], ['pause', 'resume'], ['cutOff', 'healServer'], 'timeOut'],
    more: ['sendCommand', 'readHere', 'connections', 'clock', 'disk', 'membership', 'why'],
  },
  link: { small: [['healBoth', 'cutBoth'], 'healAll', 'oneWay', 'editLink'] },
  message: { small: ['drop', ['hold', 'release'], 'deliver', 'duplicate'] },
  entry: { small: ['details', 'firstEvent', 'why'] },
  client: { small: ['sendCommand', 'why'] },
  cluster: {
    small: ['partition', 'healAll', 'newServer', 'why'],
    more: ['sendCommand', 'newWaitingServer', 'settings'],
  },
};

/** The sections of the top bar's main menu, by heading. */
const MAIN_MENU_SECTIONS = [
  ['picture', ['present', 'class', 'share', 'whatIfs', 'settings']],
  ['create', ['askHere', 'author', 'newCluster']],
  ['app', ['palette', 'theme', 'languages', 'help']],
] as const;

/**
 * Builds the menu for a target. `hasPlaces` adds the four navigation links, for when the top bar is too narrow for
 * them.
 */
export function buildMenuEntries(
  target: MenuTarget,
  context: CommandContext,
  { isSmall = false, hasPlaces = false } = {},
): readonly MenuEntry[] {
  const { menus } = context.text;
  const take = createCommandPicker(listOfferedCommands(target, context), context);
  if (target.kind === 'page') {
    const parts = MAIN_MENU_SECTIONS.flatMap(([part, slots]) =>
      take(slots).map((entry, index) => (index === 0 ? { ...entry, heading: menus.headings[part] } : entry)),
    );
    // On a phone, the navigation links take the place of the entry for hosting a class. There is no space for both, and
    // classes are not hosted from phones.
    return hasPlaces ? [...take(['places']), ...parts.filter(({ id }) => id !== 'class')] : parts;
  }
  if (target.kind === 'actions') {
    const submenus = take(['freezing', 'timeouts']);
    return [...take(), ...submenus];
  }
  const layout = LAYOUTS[target.kind];
  const small = take(layout?.small ?? []);
  // Append all unlisted commands, except for the cluster: its others are available in the main menu, in a panel or
  // through the navigation links.
  const more = [...take(layout?.more ?? []), ...(target.kind === 'cluster' ? [] : take())];
  const full = limitEntries(MAX_FULL_ENTRIES, [...small, ...more], context);
  if (!isSmall || (full.length <= MAX_COMPACT_ENTRIES && more.length <= 1)) return full;
  const shown = (layout === undefined ? full : small).slice(0, MAX_COMPACT_ENTRIES - 1);
  return [...shown, { id: FULL_MENU_ENTRY_ID, label: menus.more, entries: full }];
}

/** Adds "heal all" to the menu of a cut link, because several cut links are usually drawn as a single line. */
function listOfferedCommands(target: MenuTarget, context: CommandContext): readonly MenuCommand[] {
  const own = listMenuCommands(target, context);
  const isCut = own.some(({ id, enabled }) => id === 'healBoth' && enabled);
  return isCut ? [...own, ...listMenuCommands({ kind: 'cluster' }, context).filter(({ id }) => id === 'healAll')] : own;
}

/**
 * Returns a function that hands out each command at most once: those for the given slots, or else all remaining ones.
 */
function createCommandPicker(
  commands: readonly MenuCommand[],
  context: CommandContext,
): (slots?: readonly Slot[]) => readonly MenuEntry[] {
  const remaining = new Set(commands);
  const take = (slot: Slot): readonly MenuEntry[] => {
    if (isGroup(slot)) {
      const members = [...remaining].filter((command) => GROUPS[slot].test(command.id) && remaining.delete(command));
      const entries = limitEntries(MAX_FULL_ENTRIES - 1, members, context);
      return members.length > 1 ? [{ id: slot, label: context.text.menus.groups[slot], entries }] : members;
    }
    const named = [slot].flat().flatMap((name) => [...remaining].filter(({ id }) => id === name));
    const chosen = named.find(({ enabled }) => enabled) ?? named[0];
    return chosen !== undefined && remaining.delete(chosen) ? [chosen] : [];
  };
  return (slots) => slots?.flatMap(take) ?? [...remaining];
}

function isGroup(slot: Slot): slot is keyof typeof GROUPS {
  return typeof slot === 'string' && slot in GROUPS;
}

/** Moves entries beyond the limit into a final "more" submenu. A submenu reserves one entry for its back button. */
function limitEntries(max: number, entries: readonly MenuEntry[], context: CommandContext): readonly MenuEntry[] {
  if (entries.length <= max) return entries;
  const rest = limitEntries(MAX_FULL_ENTRIES - 1, entries.slice(max - 1), context);
  return [...entries.slice(0, max - 1), { id: 'rest', label: context.text.menus.more, entries: rest }];
}
