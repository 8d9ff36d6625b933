import type { ClusterAction, World } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Query } from '#scenario/conditions/compile.ts';
import type { SceneRef, Slide, StopSelection } from '#scenario/library/playlist.ts';
import type { LinkNote } from '#scenario/links/link-screen.ts';
import type { Scenario, StopJson } from '#scenario/types.ts';
import type { Deviation, DeviationKind } from '#story/deviation-kinds.ts';
import type { Language } from '#texts/index.ts';
import type { Variant } from '#timeline/editing/variant.ts';
import type { LineTarget, UncheckedSteps } from '#timeline/line-target.ts';
import type { DrawnMoment } from '#timeline/playback/message-progress.ts';
import type { QueryHit, RunScan } from '#timeline/query-scan.ts';
import type { StepMarkName } from '#timeline/step-index.ts';
import type { RunCursor } from '#timeline/stop-finder.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { Preferences } from './view/preferences.ts';
import type { PlaceView, ViewState } from './view/view.ts';
import type { Notice, Selection } from './view/view-types.ts';

export type { RunCursor };

/** A run and its position in the branch tree. Acting in the past creates a new branch and keeps the old future. */
export interface Branch {
  readonly id: number;
  readonly name: string;
  readonly timeline: Timeline;
  readonly parent: number | null;
  /** The last step that this branch shares with its parent. */
  readonly forkStep: number;
  /** The cursor at the time the user switched away from this branch. */
  readonly cursor: RunCursor;
  /** The scenario's stops at that time. Absent until the user has left it. */
  readonly stops?: readonly StopJson[];
  /** The branch's own settings and rules. Absent as long as all branches share one scenario. */
  readonly setup?: Pick<RunDocument, 'scenario' | 'source'>;
  /** The actions of the parent that do not fit this branch's settings. */
  readonly leftOut?: readonly ClusterAction[];
  /** Whether it is a what-if, or a script's later version, that a link has brought together with its original. */
  readonly isReceived?: boolean;
  /** For a received run that the user has turned into a script: the text before their edits. */
  readonly writtenAs?: string | undefined;
  /** Whether it has nothing in common with its parent, like a counterexample in a lecture. Its link has no way back. */
  readonly isDetour?: boolean;
  /** Whether the user has only set up the cluster differently, and has asked for no what-if. */
  readonly isSetup?: boolean;
}

/**
 * Maps each origin of a scenario to its parameters. The origin determines the title, the link and what "start again"
 * does. Features add their own origins by augmenting this interface.
 * @public
 */
export interface ScenarioOriginParams {
  first: object;
  /** `selection` is what the playlist's item keeps of the scene. Stop indexes then count only the kept stops. */
  scene: { readonly id: string; readonly variant: string | null; readonly selection?: StopSelection };
  /** An own scene of the active playlist. */
  own: { readonly id: string; readonly selection?: StopSelection };
  slide: { readonly slide: Slide };
  /** `isDebugged`: its sender saw a script's run without stops. */
  link: { readonly isDebugged?: true };
  /** A practice task. It is declared here, not in the feature that opens it, because playback checks for it. */
  task: { readonly name: string };
  file: { readonly name: string };
  /** `editOf` is the scene that the user is editing. It keeps its place in the playlist. */
  custom: {
    /** Set once the user has changed it in the scene editor. */
    readonly isDraft?: true;
    /** Set if the draft adds to a run that has come by link. */
    readonly isReply?: true;
    readonly editOf?: SceneRef;
    readonly example?: ExampleRun;
  };
}

/**
 * A test or a counterexample that is open in place of the user's own run. It is plain data in the run's origin, and so
 * lasts through edits, what-ifs, undo and reloads.
 */
export interface ExampleRun {
  /** These three identify the run as it was opened. After an edit or an action, it need not show the same. */
  readonly branchId: number;
  readonly actionCount: number;
  readonly code: string | undefined;
  /** The finding's cause, or the forbidden step that the run shows. */
  readonly cause: Deviation | null;
  readonly exercise?: CodeExercise | undefined;
}

/**
 * An exercise in which the user writes a program. All its runs are examples, and have the latest code. Features add what
 * they need to know about it.
 */
export interface CodeExercise {
  readonly title: string;
  /** Whether the code came with a link, and so is not the exercise's program. */
  readonly isReceived: boolean;
  /** Deviations that the page hides because the exercise has not covered them yet. */
  readonly excused: readonly DeviationKind[];
}

export type ScenarioOrigin = {
  [K in keyof ScenarioOriginParams]: { readonly kind: K } & ScenarioOriginParams[K];
}[keyof ScenarioOriginParams] & {
  /** Whether the run belongs to an exercise that asks for one of Raft's rules, so that no diff may show the answer. */
  readonly asksForRule?: boolean;
};

/** What a breakpoint waits for: a condition, or a line of the code. */
export interface BreakpointTrigger {
  /** Identifies the trigger, also across a reload. */
  readonly stored:
    | { readonly source: string; readonly line?: never }
    | { readonly line: LineTarget; readonly source?: never };
  /** The source of its condition, which `stored` may have as a phrase. A line of the code has none. */
  readonly condition?: string;
  /** The number of steps to search between two chances for the page to render. */
  readonly batchSize: number;
  /** Adds the steps that it cannot check to `unchecked`. */
  readonly findHits: (timeline: Timeline, from: number, to: number, unchecked?: UncheckedSteps) => readonly QueryHit[];
  /** Returns the cached scan for all hits from the start of the run. */
  readonly getScan: (timeline: Timeline) => RunScan & { readonly hits: readonly QueryHit[] };
  readonly getLabel: (state: AppState) => string;
  /** Says what has happened at the cursor, where the trigger has a hit. */
  readonly describeHit: (state: AppState) => string;
  /** Says why the trigger has no hits at present, whatever happens in the run. */
  readonly findReasonIfOff?: (state: AppState) => string | null;
  /** Says how many steps a search could not check, and why. */
  readonly describeUnchecked?: (unchecked: UncheckedSteps, state: AppState) => string;
  /** Says why the scan's hits may be incomplete. */
  readonly findCaveat?: (state: AppState) => string | null;
}

/** Pauses playback. A breakpoint outlives its run, unless a link has brought it. */
export interface Breakpoint {
  readonly trigger: BreakpointTrigger;
  readonly isOn: boolean;
  /** The 1-based number of the first hit that pauses playback. All later hits pause it too. */
  readonly fromHit: number;
  readonly pausesPlayback: (state: AppState) => boolean;
  /** Tells the user that it has paused the run at the cursor. */
  readonly announce: () => void;
  /** Returns the first step from `from` to `to` at which the breakpoint pauses, or null if there is none. */
  readonly firstStop: (timeline: Timeline, from: number, to: number) => number | null;
}

export interface DebugQueries {
  readonly breakpoints: readonly Breakpoint[];
  /** Evaluated at each step. */
  readonly watches: readonly Query[];
}

/** Where the user is: their work, and what the page shows of it. Undo, the history and the ways back hold places. */
export interface Place extends RunDocument, PlaceView {
  /** Drawn at random when a run opens. It lasts through edits, what-ifs and reloads. */
  readonly runId: number;
  /** The records of *Your work* that this place has taken up. Read it with `getRecordId`. */
  readonly recordIds: { readonly [Kind in 'script' | 'scene' | 'draft']?: string };
  /** The top of the stack of places to return to. Its place has the rest of the stack. */
  readonly wayBack: WayBack | null;
  /** The breakpoints and watches that the run's link has brought. The store lists them among the user's own too. */
  readonly linkedQueries: DebugQueries;
}

export interface WayBack {
  /** What has taken its place: a script, a test or counterexample, a scene in a lecture, or the rule editor in one. */
  readonly reason: 'script' | 'example' | 'lecture' | 'rule';
  readonly place: Place;
  /** The text that a script opened with. Closing the editor returns only while the text is unchanged. */
  readonly text?: string;
}

export interface UndoStep {
  readonly place: Place;
  /** Undoing an edit restores only the document. Any other step restores the whole place. */
  readonly restores: 'document' | 'place';
  /** What the step has changed in saved work, oldest first. */
  readonly records: readonly { readonly kind: RecordKind<unknown>; readonly change: RecordChange<unknown> }[];
}

/**
 * What a change does to the undo history: it adds a step, continues the last one as a drag does, or leaves it alone.
 * Consecutive changes of one `group`, such as the keystrokes in one field, are one step.
 */
export type History = 'push' | 'amend' | 'skip' | { readonly group: string };

export interface RecordChange<State> {
  readonly id: string;
  /** The state that the user saw. Another tab may have changed the record since. */
  readonly before: State;
  readonly after: State;
}

/** A kind of saved work, such as scripts or lectures. Neither method may lose what another tab has written. */
export interface RecordKind<State> {
  save(change: RecordChange<State>): void;
  /** Takes back a change that has been saved. */
  revert(change: RecordChange<State>): void;
}

/** The place, its playback, and the page around it. Each field has a row in fields.ts. */
export interface AppState extends ViewState, Place, DebugQueries {
  /**
   * Changes with each edit and each switch to another run, and so starts a history entry. It stays while one edit goes
   * on, such as typing or dragging.
   */
  readonly editId: number;
  /**
   * Incremented when the current timeline grows in place. Views that show its extent, like the scrubber, subscribe to
   * it.
   */
  readonly revision: number;
  readonly playing: boolean;
  /** Virtual seconds per real second, 1 to 0.001, or null for the automatic pace. Read it with `getFixedSpeed`. */
  readonly speed: number | null;
  /** True if the cursor was last moved to a particular event, and not by playback, an action or to a time. */
  readonly hasStepped: boolean;
  /** The current UI language. */
  readonly language: Language;
  /** True if a link set the language. Links created on this page then carry it too. */
  readonly languageOfLink: boolean;
  /** Evaluated over the whole run. */
  readonly claims: readonly Query[];
  readonly undoStack: readonly UndoStep[];
  readonly redoStack: readonly UndoStep[];
  /** The group whose next change continues the latest undo step. */
  readonly undoGroup: string | null;
  /** Whether `undoStack` has dropped its oldest steps. */
  readonly hasForgottenUndo: boolean;
  /** Progress of the current long-running task from 0 to 1, or null if there is none. */
  readonly progress: number | null;
  /** The position at which playback pauses automatically to reveal a question's answer. */
  readonly playUntil: RunCursor | null;
}

/** Guesses by stop index. Each is a choice index, a log index or a list of servers. */
export interface GuessesByStop {
  readonly [stopIndex: number]: number | readonly Address[];
}

/** A note that has come with the link, or that the user has written in *Share*. */
export interface RunNote extends LinkNote {
  readonly isOwn?: true;
}

/** The moment that a link has opened, or that the user has given a title in *Share*. */
interface SharedMoment {
  readonly title: string | null;
  readonly branchId: number;
  readonly cursor: RunCursor;
  readonly isReceived?: true;
  /** The index of the first note that the link's sender has added. Those before it come from earlier links. */
  readonly firstNote?: number;
}

/** The work in a place, which an edit changes. References suffice, because navigating never modifies a timeline. */
export interface RunDocument {
  readonly scenario: Scenario;
  readonly source: ScenarioOrigin;
  readonly branches: readonly Branch[];
  readonly branchId: number;
  /** The branch that is shown side by side with the current one. Read it with `getBesideBranch`. */
  readonly besideId: number | null;
  readonly cursor: RunCursor;
  /** The text in the script editor, or null while that is closed. The run lags behind a half-typed line. */
  readonly scriptDraft: string | null;
  /** The line of a script that was chosen last. Several lines can share a step. Read it with `getScriptLine`. */
  readonly chosenLine: { readonly line: number } | null;
  /** The user's answers to the scene's questions. */
  readonly guesses: GuessesByStop;
  /** The first answer to each question, which "Try again" does not withdraw. */
  readonly firstGuesses: GuessesByStop;
  /**
   * The index of the stop whose question has been answered and dismissed, or null. The headline then shows the text of
   * the stop at which the answer was revealed.
   */
  readonly dismissedStop: number | null;
  /** Oldest first. They belong to all branches, and stay until another scenario opens. */
  readonly notes: readonly RunNote[];
  readonly sharedMoment: SharedMoment | null;
}

export interface AppActions {
  /**
   * Opens a scenario at its start, in a fresh place with these fields. By default they are what a scene inherits. A
   * recorded run passes its own timeline. Code outside the store calls `openTool` instead.
   */
  readonly openScenario: (
    scenario: Scenario,
    source: ScenarioOrigin,
    timeline?: Timeline,
    fields?: Partial<Place>,
  ) => void;
  /** Plays the open scenario from its start, without the user's actions and what-ifs. Undoable. */
  readonly restartRun: () => void;
  /** Changes scenario and branches, by default as one undo step. `before` is the document at the start of that step. */
  readonly reviseRun: (
    revise: (before: RunDocument, now: RunDocument) => RunDocument,
    history?: History,
    overrides?: { readonly firstVisit?: false },
  ) => void;
  /** Changes the notes or the moment's title as one undo step. */
  readonly editRemarks: (change: Partial<Pick<RunDocument, 'notes' | 'sharedMoment'>>) => void;
  readonly play: () => void;
  readonly pause: () => void;
  readonly setSpeed: (speed: number | null) => void;
  /** Moves one step forward (extending the run if needed) or back, and pauses playback. */
  readonly stepForward: () => void;
  readonly stepBack: () => void;
  /** Seeks to the next or previous step with one of these marks, extending the run by at most 10 virtual seconds. */
  readonly jump: (kinds: readonly StepMarkName[], direction: 1 | -1) => void;
  readonly setBreakpoints: (breakpoints: readonly Breakpoint[]) => void;
  /** Seeks to the next or previous stop of a scene, extending the run by at most 60 virtual seconds. */
  readonly jumpToStop: (direction: 1 | -1, onNone?: () => void) => void;
  readonly seekStep: (step: number) => void;
  /** Seeks to `offsetUs` microseconds after a step, however distant. Used to open links. */
  readonly openAt: (step: number, offsetUs: number) => void;
  readonly seekTime: (atUs: number) => void;
  /**
   * Applies actions to the cluster at the cursor, as one undo step. In the past, this creates a branch and keeps the
   * old future. The branch has the later actions only if the cursor is the `insertionPoint`. Controls call
   * `performActions` instead, which knows about scripts and tasks.
   */
  readonly applyActions: (...actions: readonly ClusterAction[]) => void;
  /** Like `applyActions`, for the actions of the steering command with this name. */
  readonly applySteering: (name: string, actions: readonly ClusterAction[]) => void;
  /** Repeats an action at a fixed interval for the given duration, starting at the cursor. */
  readonly repeat: (action: ClusterAction, times: { readonly everyUs: number; readonly forUs: number }) => void;
  /**
   * Adds and opens a branch that shares the current run up to `forkStep`. Keeps the cursor's time, and simulates as far
   * as the current run. The branch has the same stops unless `stops` is given.
   */
  readonly openBranch: (timeline: Timeline, forkStep: number, name: string, stops?: readonly StopJson[]) => void;
  /** Like `openBranch`, for a run with its own scenario. */
  readonly openVariantBranch: (variant: Variant & Pick<Branch, 'isSetup'>, name: string) => void;
  /** Adds a run with its own scenario, and shows it beside the current one. */
  readonly addBesideBranch: (variant: Variant, name: string) => void;
  /** Replaces the run of the branch that `openBranch` has just opened, within the same undo step. */
  readonly reviseBranch: (timeline: Timeline, forkStep: number, name: string) => void;
  readonly undo: () => void;
  readonly redo: () => void;
  /** Makes the next change an undo step of its own, whatever its group. */
  readonly endUndoGroup: () => void;
  readonly switchBranch: (id: number) => void;
  /** Removes a branch other than the current one. Its children are reattached to its parent. */
  readonly removeBranch: (id: number) => void;
  /** An empty name is ignored. A name that is already taken gets a number appended. */
  readonly renameBranch: (id: number, name: string, history: History) => void;
  /** Cancels the long-running task and stays at the position reached so far. */
  readonly stopProgress: () => void;
  readonly select: (selection: Selection | null) => void;
  readonly setHover: (hover: Selection | null) => void;
  readonly setNotice: (notice: Notice | null) => void;
  readonly setPreferences: (change: Partial<Preferences>) => void;
  /** Switches to a link's language without changing the user's preference. Its texts must already be loaded. */
  readonly setLanguageFromLink: (language: Language) => void;
}

export type AppStore = AppState & AppActions;

/** How the picture moves on from a frame. */
export interface FrameMotion {
  /** Virtual µs per wall-clock ms, in either direction. */
  readonly usPerMs: number;
  /** Returns the virtual time that will be drawn after some wall-clock time. */
  readonly forecastUs: (ms: number) => number;
}

/** What to render in a frame. It is ahead of the cursor during playback, and on its way there while a step is played. */
export interface AnimationFrameState extends Pick<DrawnMoment, 'towardsNext'> {
  readonly timeline: Timeline;
  readonly world: World;
  readonly displayUs: number;
  /** Null at rest. */
  readonly motion: FrameMotion | null;
}
