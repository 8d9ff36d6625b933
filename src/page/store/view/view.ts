import type { PanelQuestion } from '#analysis/preconditions/question.ts';
import type { RunPosition } from '#picture/figure-input.ts';
import type { ColumnChoices } from '#picture/logs/table-types.ts';
import type { RuleName } from '#raft/rules/catalog.ts';
import type { LinkNote } from '#scenario/links/link-screen.ts';
import type { LinkViewOptions } from '#scenario/links/scene-link.ts';
import type { LogicalClockKind, PictureName } from '#scenario/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { PaneChoice } from './pane-choice.ts';
import type { Preferences } from './preferences.ts';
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
 * What the page shows of a place. It is plain data, and comes back with the place. A feature adds an optional field by
 * augmenting this, and a row to fields.ts.
 */
export interface PlaceView {
  /** The options of the link that opened the page: mode, theme, playlist, and the panes of an embed. */
  readonly linkOptions: LinkViewOptions;
  /** Whether a presentation has gone past its last stop. */
  readonly isAtClosingScreen: boolean;
  /** True during the first visit: free play, with a bet and one suggestion at a time in a strip above the panes. */
  readonly firstVisit: boolean;
  /** The user's bet on the next leader during the first visit. */
  readonly bet: LeaderBet;
  readonly selection: Selection | null;
  /** The question whose answer is open. Changing the selection closes it. */
  readonly whyNot: PanelQuestion | null;
  /** The panes of this scene. Null until the user or a link chooses some; `savedPanes` applies until then. */
  readonly panes: PaneChoice | null;
  /** The tabs that were brought to the front, most recent first. Unknown names are ignored. */
  readonly tabs: readonly string[];
  /** Whether the reader covers the panes, which are those of a link's sender until *Debug* uncovers them. */
  readonly arePanesCovered: boolean;

  /** These three override what the scene asks for, unless they are null. */
  readonly table: 'folded' | 'unfolded' | null;
  readonly diagram: PictureName | null;
  readonly timestamps: LogicalClockKind | null;
  /** The columns of the server table that the user has switched on or off. They override those of the scene. */
  readonly columns: ColumnChoices;

  /** Whether the code's pane is an editor. Null until the user or a tool decides, and only an exercise's is one then. */
  readonly isEditingCode: boolean | null;
  /** Whether the story lists every event. That reveals a script's scaffolding in every view. Null follows the link. */
  readonly everyEvent: boolean | null;
  /** In the debugger, stepping skips the events of other servers. Empty to step through all events. */
  readonly followedServers: readonly number[];
  /** The code shows the line that the latest jump was about, while the cursor is on its step. */
  readonly lastJump: { readonly step: number; readonly subject: JumpSubject | null } | null;

  /** The index in `notes` of the note that was opened last. It tells apart the notes that share a moment. */
  readonly openNote: number | null;

  /** Whether *Share* stands beside the run. A screen without room for that shows it as a dialog. */
  readonly isShareDocked: boolean;
  /** What the user has entered in *Share*, until they copy the link: one note for each moment, and a title. */
  readonly noteDrafts: readonly LinkNote[];
  readonly titleDraft: string | null;
}

/** Everything that decides what the page shows of the run. Features augment this with fields that no place has. */
export interface ViewState extends PlaceView {
  /** The page that is shown instead of the picture. */
  readonly route: RouteLocation | null;
  /** The hashes that open the results which that page shows, such as a found run. The last one is shared. */
  readonly resultLinks: readonly string[];

  readonly preferences: Preferences;
  /** The panes that the user has left open, for the next scene and the next visit. */
  readonly savedPanes: PaneChoice;

  readonly viewport: Viewport;
  /** The lines of text in the ring's discs, which follow from its measured size. Null while no ring is drawn. */
  readonly discLines: number | null;
  /** Whether the table has room for the requests, which follows from its measured size. The ring then leaves them out. */
  readonly hasRequestRows: boolean;
  /** True until the run of the page's link is open. The store holds the default run meanwhile, which must not show. */
  readonly isOpeningLink: boolean;
  readonly dialog: DialogRequest | null;
  readonly menu: MenuRequest | null;
  readonly isLegendOpen: boolean;
  /** Whether the contents of the active lecture are shown in place of the run. */
  readonly areContentsOpen: boolean;
  /** Whether the code editor is on the screen. It is not behind another tab, or while its program is not the run's. */
  readonly isCodeEditorOpen: boolean;
  /** In a scene, the action bar is folded until the user asks for it. */
  readonly areActionsUnfolded: boolean;
  /** Counts the jumps along links in the run. Each gets a history entry, so that Back returns. */
  readonly jumpCount: number;
  readonly notice: Notice | null;
  readonly hover: Selection | null;
  readonly overlay: OverlayState;
  /** Whether playback repeats the way to a stop, which it does at half the speed. */
  readonly isReplaying: boolean;
  /** The position of the card that was clicked on a route page, until the headline has grown out of it. */
  readonly clickedCard: { readonly x: number; readonly y: number } | null;
  /** True while the user picks each next event by hand. Playback ends this. */
  readonly isChoosing: boolean;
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
  /** The input field that a command has asked for, until it has taken the focus. */
  readonly requestedField: QueryKind | 'eventSearch' | 'note' | null;
}
