import type { Texts } from '#texts/texts.ts';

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
  /** The smallest form of the context menu that has it. With 'hidden', only its key works there. */
  readonly contextMenu?: 'compact' | 'full' | 'hidden';
  /**
   * The section of the top bar's menu, and the position there, by default last. The menu leaves it out while the bar
   * shows a control whose `data-command` is its id.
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
