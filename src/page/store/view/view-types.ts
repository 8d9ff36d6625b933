import type { Address, MessageRef } from '#engine/simulation/types.ts';
import type { PointedMark } from '#picture/marks/drawn-marks.ts';
import type { CommandSubject } from '#story/commands/history.ts';

/** The types of the fields of the view state (view.ts). */

/** An item that the user can select or hover over. It is highlighted in all views. */
export type Selection =
  | { readonly kind: 'server'; readonly id: Address }
  | { readonly kind: 'client'; readonly id: Address }
  /** Both directions of a link; `from` < `to`. */
  | { readonly kind: 'link'; readonly from: Address; readonly to: Address }
  | { readonly kind: 'message'; readonly ref: MessageRef }
  /** Identifies the entry with this index and term on every server. */
  | { readonly kind: 'entry'; readonly index: number; readonly term: number }
  | { readonly kind: 'event'; readonly step: number; readonly i: number };

/** A status message that is not about an event, such as "the link is damaged" or "link copied". */
export interface Notice {
  readonly kind: 'info' | 'problem';
  readonly text: string;
  /** Whether the text is still true. The notice goes once it is not. */
  readonly holds?: () => boolean;
  /** Whether it stays when the cursor moves or the run is replaced, because it is about neither. */
  readonly isSticky?: boolean;
  /** Whether it is shown in place of the run, because the link that it is about has opened nothing. */
  readonly hidesRun?: boolean;
  /** A button that offers the obvious next step. */
  readonly action?: { readonly label: string; readonly run: () => void };
}

/** The pages other than the picture. Each has a URL hash such as `#/learn`. */
export const ROUTE_NAMES = ['learn', 'teach', 'practise', 'diagnose', 'experiment'] as const;
export type RouteName = (typeof ROUTE_NAMES)[number];

/** A route displayed instead of the picture. `part` names a subpage, and is empty for the route's main page. */
export interface RouteLocation {
  readonly place: RouteName;
  readonly part: string;
  /** The text in the page's search field. */
  readonly query?: string;
}

/** Maps each kind of dialog to its parameters. Features add their own dialogs by augmenting this in their feature.tsx. */
export interface DialogParams {
  /** `written` is the initial text of the input field. `further` is the second client, even if it must be added. */
  command: { readonly client: Address | 'further' | null; readonly server: Address | null; readonly written?: string };
  link: { readonly from: Address; readonly to: Address };
  delay: { readonly message: MessageRef };
  edit: { readonly server: Address };
  partition: object;
  settings: object;
  share: object;
  present: object;
  /** Shows a link as a large QR code. */
  code: { readonly url: string; readonly title: string };
  branches: object;
  requests: object;
  work: object;
  help: object;
  palette: object;
}

export type DialogRequest = { [K in keyof DialogParams]: { readonly kind: K } & DialogParams[K] }[keyof DialogParams];

export type ActionMenuName = 'send' | 'crash' | 'partition' | 'improvise' | 'snapshot';

/**
 * The subject of a menu: a selectable item, the cluster's background, the page, the speed, a control of the action bar,
 * or a group of messages.
 */
export type MenuTarget =
  | Selection
  | { readonly kind: 'cluster' }
  /** The top bar's main menu, or its menu of tools. */
  | { readonly kind: 'page' }
  | { readonly kind: 'speed' }
  /** The open card of a mark that is not selectable, such as a tally's seat or a table value. */
  | { readonly kind: 'mark'; readonly mark: PointedMark }
  /** The card with the history of a client's command. */
  | { readonly kind: 'command'; readonly subject: CommandSubject }
  | { readonly kind: 'actions'; readonly menu: ActionMenuName }
  | { readonly kind: 'messages'; readonly refs: readonly MessageRef[] };

export interface MenuRequest {
  readonly target: MenuTarget;
  /** Preferred position of the menu's corner in viewport px. The menu is shifted to stay inside the viewport. */
  readonly at: { readonly x: number; readonly y: number };
  /** True for the compact menu, which has only the most common commands. */
  readonly isSmall: boolean;
  /** If set, the menu is positioned beside this element instead of at `at`. */
  readonly beside: Element | null;
  /** The mark that was pointed at. The card begins with its name and sentence. */
  readonly mark: PointedMark | null;
  /** For a tip: what can be done with the control that lies over the mark. */
  readonly hint?: string | undefined;
  /** True if opening the menu paused playback. */
  readonly hasPaused: boolean;
  /** True for a card that the pointer or the focus has opened. It takes no focus and closes by itself. */
  readonly isPreview?: boolean;
  /** The element that gets the focus back when the menu closes. */
  readonly opener: Element | null;
}

/** A point in the picture, in thousandths of its width and height, so that it is independent of the screen size. */
export type OverlayPoint = readonly [x: number, y: number];

/** State of the overlays on top of the picture. */
export interface OverlayState {
  /** Blacks out the screen, so that the audience looks at the speaker. */
  readonly blank: boolean;
  /** Freezes the projector window and blocks its input, while the speaker's window continues. */
  readonly frozen: boolean;
  /** Shows the story so far in place of the picture. */
  readonly showsStory: boolean;
  /** Shows the code beside the picture. */
  readonly showsCode?: boolean;
  /** Shows the script editor in a presentation, which otherwise hides it. */
  readonly showsEditor?: boolean;
  /** The active annotation tool. */
  readonly hand: 'none' | 'pointer' | 'pen';
  readonly pointer: OverlayPoint | null;
  /** Pen strokes. They are cleared when the cursor moves to another step. */
  readonly strokes: readonly (readonly OverlayPoint[])[];
  /** While a feature asks the audience something, a class answers that instead of the scene's question. */
  readonly question?: FeatureQuestion | undefined;
}

export interface FeatureQuestion {
  readonly above: string;
  readonly question: string;
  readonly options: readonly string[];
  /** The index of the right option. Null while it is not known, or if none is right. */
  readonly right: number | null;
  readonly isRevealed: boolean;
}

export interface LeaderBet {
  /** The number of user actions after which the page asks who the next leader will be. It also asks before any. */
  readonly after: number;
  /** The predicted leader, or null before a bet. */
  readonly server: Address | null;
}

/** The size class of the picture's area. 'sideways' is a phone in landscape, and 'projector' is scaled to a projector. */
export type ScreenSize = 'wide' | 'laptop' | 'tablet' | 'phone' | 'sideways' | 'projector';

export interface Viewport {
  readonly screen: ScreenSize;
  /** Whether a phone has the height for the server table below the cluster. */
  readonly isTall: boolean;
  /** Whether it has the height for both of them below a script. */
  readonly isVeryTall: boolean;
  /** Whether the ring and the table stay large beside a column of words. */
  readonly isSpacious: boolean;
  /** Whether a script, the debugger's tabs and the picture fit side by side. */
  readonly fitsThreePanes?: boolean;
}

export type QueryKind = 'breakpoints' | 'watches' | 'properties';

/** What a jump to an event was looking for: the change of a variable, or the message to a receiver. */
export type JumpSubject = { readonly variable: string } | { readonly receiver: Address };
