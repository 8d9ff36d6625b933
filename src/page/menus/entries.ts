import type { CommandContext, MenuCommand } from '../state/command.ts';
import type { MenuTarget } from '../state/open-menu.ts';
import { describeMenuTarget, listMenuCommands } from './commands.ts';

/** An entry that opens other entries in the place of its menu. */
export interface Submenu {
  readonly id: string;
  readonly label: string;
  readonly entries: readonly MenuEntry[];
}

/** `heading` stands above the entry. */
export type MenuEntry = (MenuCommand | Submenu) & { readonly heading?: string };

/** The entry of a small menu that opens the full one. */
export const FULL_MENU_ENTRY_ID = 'full';
const MAX_COMPACT_ENTRIES = 5;
const MAX_FULL_ENTRIES = 12;

/** The commands in each group, by their ids. */
const GROUPS = {
  tell: /^tell\./,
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

/** A command or a group. Of two commands that undo each other, the first that is possible. */
type Slot = string | readonly [string, string];

interface Layout {
  readonly small: readonly Slot[];
  /** What the full menu has besides. Commands of the thing that are named nowhere come last. */
  readonly more?: readonly Slot[];
}

const LAYOUTS: { readonly [K in MenuTarget['kind']]?: Layout } = {
  server: {
    small: ['tell', ['crash', 'restart'], ['pause', 'resume'], ['cutOff', 'healServer'], 'timeOut'],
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

/** The Menu of the bar, by its headings. */
const MAIN_MENU_SECTIONS = [
  ['picture', ['present', 'speaker', 'class', 'share', 'whatIfs', 'settings']],
  ['create', ['newCluster', 'author']],
  ['app', ['palette', 'theme', 'languages', 'help']],
] as const;

/** What the menu of a thing shows. `hasPlaces`: the bar has no room for the four places, so the Menu holds them. */
export function buildMenuEntries(
  target: MenuTarget,
  context: CommandContext,
  { isSmall = false, hasPlaces = false } = {},
): readonly MenuEntry[] {
  const { menus } = context.text;
  if (target.kind === 'messages') {
    const groups = target.refs.map((ref, index) => {
      const message = { kind: 'message', ref } as const;
      return {
        id: `message.${index}`,
        label: describeMenuTarget(message, context),
        entries: buildMenuEntries(message, context),
      };
    });
    return limitEntries(MAX_FULL_ENTRIES, groups, context);
  }
  const take = createCommandPicker(listOfferedCommands(target, context), context);
  if (target.kind === 'page') {
    const parts = MAIN_MENU_SECTIONS.flatMap(([part, slots]) =>
      take(slots).map((entry, index) => (index === 0 ? { ...entry, heading: menus.headings[part] } : entry)),
    );
    // A phone has no room for both, and nobody leads a class from one.
    return hasPlaces ? [...take(['places']), ...parts.filter(({ id }) => id !== 'class')] : parts;
  }
  const layout = LAYOUTS[target.kind];
  const small = take(layout?.small ?? []);
  // The other commands of the cluster stand in the Menu, in a panel or in one of the four places.
  const more = [...take(layout?.more ?? []), ...(target.kind === 'cluster' ? [] : take())];
  const full = limitEntries(MAX_FULL_ENTRIES, [...small, ...more], context);
  if (!isSmall || (full.length <= MAX_COMPACT_ENTRIES && more.length <= 1)) return full;
  const shown = (layout === undefined ? full : small).slice(0, MAX_COMPACT_ENTRIES - 1);
  return [...shown, { id: FULL_MENU_ENTRY_ID, label: menus.more, entries: full }];
}

/** A cut is mostly one of many, which are drawn as one line. So its menu can restore them all. */
function listOfferedCommands(target: MenuTarget, context: CommandContext): readonly MenuCommand[] {
  const own = listMenuCommands(target, context);
  const isCut = own.some(({ id, enabled }) => id === 'healBoth' && enabled);
  return isCut ? [...own, ...listMenuCommands({ kind: 'cluster' }, context).filter(({ id }) => id === 'healAll')] : own;
}

/** Hands out each command once: those of some slots or, without slots, all that are left. */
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

/** What does not fit goes into a last group. A group needs one entry for the way back. */
function limitEntries(max: number, entries: readonly MenuEntry[], context: CommandContext): readonly MenuEntry[] {
  if (entries.length <= max) return entries;
  const rest = limitEntries(MAX_FULL_ENTRIES - 1, entries.slice(max - 1), context);
  return [...entries.slice(0, max - 1), { id: 'rest', label: context.text.menus.more, entries: rest }];
}
