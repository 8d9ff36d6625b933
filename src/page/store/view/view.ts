import type { PanelQuestion } from '#analysis/preconditions/question.ts';
import type { RunPosition } from '#picture/figure-input.ts';
import type { ColumnChoices } from '#picture/logs/table-types.ts';
import type { RuleName } from '#raft/rules/catalog.ts';
import type { LinkViewOptions } from '#scenario/links/scene-link.ts';
import type { LogicalClockKind, PictureName } from '#scenario/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { Persisted } from '../persisted.ts';
import type { PaneChoice } from './pane-choice.ts';
import { persistedPanes } from './pane-choice.ts';
import type { Preferences } from './preferences.ts';
import { persistedPreferences } from './preferences.ts';
import type {
  DialogRequest,
  JumpSubject,
  LeaderBet,
  MenuRequest,
  Notice,
  OverlayState,
  QueryKind,
  RouteLocation,
  Selection,
  Viewport,
} from './view-types.ts';

/**
 * Everything that decides what the page shows of the run. It is part of the app's store. A feature adds its own fields by
 * augmenting this; they are optional (see `createFeatureFieldAction`).
 */
export interface ViewState {
  /** The options of the link that opened the page: mode, theme, playlist, and the panes of a frame. */
  readonly view: LinkViewOptions;
  /** The page that is shown instead of the picture. */
  readonly route: RouteLocation | null;
  /** The hashes that open the results which that page shows, such as a found run. The last one is shared. */
  readonly resultLinks: readonly string[];
  readonly selection: Selection | null;
  /** The question whose answer is open. Changing the selection closes it. */
  readonly whyNot: PanelQuestion | null;
  /** The panes of this scene. Null until the user or a link chooses some; `savedPanes` applies until then. */
  readonly panes: PaneChoice | null;
  /** The tabs that were brought to the front, most recent first. Unknown names are ignored. */
  readonly tabs: readonly string[];

  readonly preferences: Preferences;
  /** The panes that the user has left open, for the next scene and the next visit. */
  readonly savedPanes: PaneChoice;

  /** These three override what the scene asks for, unless they are null. */
  readonly table: 'folded' | 'unfolded' | null;
  readonly diagram: PictureName | null;
  readonly timestamps: LogicalClockKind | null;
  /** The columns of the server table that the user has switched on or off. They override those of every scene. */
  readonly columns: ColumnChoices;
  readonly viewport: Viewport;
  /** The lines of text in the ring's discs, which follow from its measured size. Null while no ring is drawn. */
  readonly discLines: number | null;
  /** True until the run of the page's link is open. The store holds the default run meanwhile, which must not show. */
  readonly isOpeningLink: boolean;
  readonly dialog: DialogRequest | null;
  readonly menu: MenuRequest | null;
  readonly isLegendOpen: boolean;
  readonly isCodeEditorOpen: boolean;
  /** In a scene, the action bar is folded until the user asks for it. */
  readonly areActionsUnfolded: boolean;
  /** Counts the jumps along links in the run. Each gets a history entry, so that Back returns. */
  readonly jumpCount: number;
  /** The code shows the line that the latest jump was about, while the cursor is on its step. */
  readonly lastJump: { readonly step: number; readonly subject: JumpSubject | null } | null;
  readonly notice: Notice | null;
  readonly hover: Selection | null;
  readonly overlay: OverlayState;
  /** The position of the card that was clicked on a route page, until the headline has grown out of it. */
  readonly clickedCard: { readonly x: number; readonly y: number } | null;
  /** The user's bet on the next leader during the first visit. */
  readonly bet: LeaderBet;
  /** True while the user picks each next event by hand. Playback ends this. */
  readonly isChoosing: boolean;
  /** Whether the story lists every event. That reveals a script's scaffolding in every view. Null follows the link. */
  readonly everyEvent: boolean | null;
  /** In the debugger, stepping skips the events of other servers. Empty to step through all events. */
  readonly followedServers: readonly number[];
  /** The event that the story is about, in the run that has it. Rows that did not lead to it fold. */
  readonly storySubject: { readonly timeline: Timeline; readonly step: number } | null;
  /** The cursor, for as long as it is where the user has pointed in the story. Actions there keep the later ones. */
  readonly insertionPoint: { readonly step: number } | null;
  /** While a step is played: where it began, and how far the picture has got. The cursor is already at its end. */
  readonly glide: { readonly from: RunPosition; readonly drawn: RunPosition } | null;
  /** The time at which two runs side by side first differ, once it is known. */
  readonly firstDifferenceUs: number | null;
  /** The rule whose line the code pane has yet to show. */
  readonly requestedRule: RuleName | null;
  /** What the user has typed into the action bar's command field. The field and its menu both send it. */
  readonly commandDraft: string | null;
  /** A note that the user has typed in *Share*, and has left without copying the link. */
  readonly noteDraft: string | null;
  /** The input field that a command has asked for, until it has taken the focus. */
  readonly requestedField: QueryKind | 'eventSearch' | null;
}

type Field<T> =
  | { readonly home: 'storage'; readonly persisted: Persisted<T> }
  | { readonly home: 'link' | 'nowhere'; readonly initial: T; readonly isPerScene?: true };

/**
 * Where each field is kept. A 'link' field goes into the address (sharing/link-screen.ts, sharing/share.ts), a 'storage'
 * field into this browser, and the rest ends with the visit. Opening another scene resets the `isPerScene` fields.
 */
const VIEW_FIELDS = {
  view: { home: 'link', initial: {} },
  route: { home: 'link', initial: null },
  resultLinks: { home: 'link', initial: [] },
  selection: { home: 'link', initial: null },
  whyNot: { home: 'link', initial: null },
  panes: { home: 'link', initial: null, isPerScene: true },
  tabs: { home: 'link', initial: [], isPerScene: true },

  preferences: { home: 'storage', persisted: persistedPreferences },
  savedPanes: { home: 'storage', persisted: persistedPanes },

  table: { home: 'nowhere', initial: null, isPerScene: true },
  diagram: { home: 'nowhere', initial: null, isPerScene: true },
  timestamps: { home: 'nowhere', initial: null, isPerScene: true },
  columns: { home: 'link', initial: {} },
  viewport: {
    home: 'nowhere',
    initial: { screen: 'wide', isTall: true, isVeryTall: true, isSpacious: true, fitsThreePanes: true },
  },
  isOpeningLink: { home: 'nowhere', initial: false },
  dialog: { home: 'nowhere', initial: null },
  menu: { home: 'nowhere', initial: null },
  isCodeEditorOpen: { home: 'nowhere', initial: false },
  discLines: { home: 'nowhere', initial: null },
  isLegendOpen: { home: 'nowhere', initial: false },
  areActionsUnfolded: { home: 'nowhere', initial: false },
  jumpCount: { home: 'nowhere', initial: 0 },
  lastJump: { home: 'nowhere', initial: null, isPerScene: true },
  notice: { home: 'nowhere', initial: null },
  hover: { home: 'nowhere', initial: null },
  overlay: {
    home: 'nowhere',
    initial: { blank: false, frozen: false, hand: 'none', pointer: null, strokes: [], showsStory: false },
  },
  clickedCard: { home: 'nowhere', initial: null },
  bet: { home: 'nowhere', initial: { after: 0, server: null } },
  isChoosing: { home: 'nowhere', initial: false },
  everyEvent: { home: 'nowhere', initial: null },
  followedServers: { home: 'link', initial: [], isPerScene: true },
  storySubject: { home: 'nowhere', initial: null },
  glide: { home: 'nowhere', initial: null },
  insertionPoint: { home: 'nowhere', initial: null },
  firstDifferenceUs: { home: 'nowhere', initial: null },
  requestedRule: { home: 'nowhere', initial: null },
  commandDraft: { home: 'nowhere', initial: null },
  noteDraft: { home: 'nowhere', initial: null, isPerScene: true },
  requestedField: { home: 'nowhere', initial: null },
} as const satisfies { readonly [F in keyof ViewState]: Field<ViewState[F]> };

type Fields = typeof VIEW_FIELDS;

/** The names of the fields that are kept in `Home`. */
export type ViewFieldIn<Home> = {
  [F in keyof Fields]: Fields[F]['home'] extends Home ? F : never;
}[keyof Fields];

/** The names of the fields that features have added. */
export type FeatureViewField = Exclude<keyof ViewState, keyof Fields>;

type AnyField = Fields[keyof Fields];

/** Returns the stored or initial values of the matching fields. */
function readFields(matches: (field: AnyField) => boolean): Partial<ViewState> {
  const fields = Object.entries(VIEW_FIELDS).filter(([, field]) => matches(field));
  return Object.fromEntries(
    fields.map(([name, field]) => [name, field.home === 'storage' ? field.persisted.get() : field.initial]),
  );
}

export const createViewState = (): ViewState => readFields(() => true) as ViewState;
export const readStoredView = (): Partial<ViewState> => readFields(({ home }) => home === 'storage');
export const PER_SCENE_DEFAULTS = readFields((field) => 'isPerScene' in field);

export function getViewStorage<F extends ViewFieldIn<'storage'>>(name: F): Persisted<ViewState[F]> {
  const stored: { readonly [K in ViewFieldIn<'storage'>]: { readonly persisted: Persisted<ViewState[K]> } } =
    VIEW_FIELDS;
  return stored[name].persisted;
}

/** Returns whether a member of the store is a view field that is kept nowhere. */
export function isTransientField(name: string): boolean {
  return name in VIEW_FIELDS && VIEW_FIELDS[name as keyof Fields].home === 'nowhere';
}
