import type { ClusterAction, World } from '../../engine/cluster/types.ts';
import type { Address, MessageRef } from '../../engine/simulation/types.ts';
import type { Query } from '../../run/query/compile.ts';
import type { LinkViewOptions } from '../../run/scenario/scene-link.ts';
import type { Scenario, StopJson } from '../../run/scenario/types.ts';
import type { StepMarkName } from '../../run/timeline/step-index.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import type { Language } from '../../texts/index.ts';

/** Where in a run: the last step that has happened, and the virtual time, at or after that step and before the next. */
export interface RunCursor {
  readonly step: number;
  readonly atUs: number;
}

/** What a person can point at. The same thing is lit in all views. */
export type Selection =
  | { readonly kind: 'server'; readonly id: Address }
  | { readonly kind: 'client'; readonly id: Address }
  /** Both directions of a link; `from` < `to`. */
  | { readonly kind: 'link'; readonly from: Address; readonly to: Address }
  | { readonly kind: 'message'; readonly ref: MessageRef }
  /** The same (index, term) on every server. */
  | { readonly kind: 'entry'; readonly index: number; readonly term: number }
  | { readonly kind: 'event'; readonly step: number; readonly i: number };

/** A run and where it came from. The old future of a run survives as a branch of its own. */
export interface Branch {
  readonly id: number;
  readonly name: string;
  readonly timeline: Timeline;
  readonly parent: number | null;
  /** The step of the parent after which this branch goes its own way. */
  readonly forkStep: number;
  /** Where the cursor was when this branch was left. */
  readonly cursor: RunCursor;
  /** The stops of the scenario at that time. Absent in sessions of older pages, where all branches had the same. */
  readonly beats?: readonly StopJson[];
}

/**
 * Where a scenario can come from: decides title, link and what "start again" means. A tool adds what it makes itself.
 * @public
 */
export interface ScenarioOriginParams {
  first: object;
  scene: { readonly id: string; readonly variant: string | null };
  link: object;
  file: { readonly name: string };
  custom: object;
}

export type ScenarioOrigin = {
  [K in keyof ScenarioOriginParams]: { readonly kind: K } & ScenarioOriginParams[K];
}[keyof ScenarioOriginParams];

/** A condition at which the run stops. Breakpoints belong to whoever looks, not to the scenario: no link carries them. */
export interface Breakpoint {
  readonly query: Query;
  readonly isOn: boolean;
  /** It stops at this hit of the run and at all later ones; hits count from 1. */
  readonly fromHit: number;
  /** The first of the steps `from` .. `to` at which it stops; null when there is none. */
  readonly firstStop: (timeline: Timeline, from: number, to: number) => number | null;
}

interface ComparedEvent {
  readonly branchId: number;
  readonly step: number;
}

type Theme = 'light' | 'dark' | 'system';

/** A sentence for the narration strip that is not about an event: a damaged link, a lost storage, a link copied. */
interface Notice {
  readonly kind: 'info' | 'problem';
  readonly text: string;
}

export interface Preferences {
  readonly theme: Theme;
  /** null: as the browser says. */
  readonly language: Language | null;
  /** Single-character shortcuts can be switched off (WCAG 2.1.4). */
  readonly singleKeys: boolean;
}

export interface AppState {
  readonly scenario: Scenario;
  readonly source: ScenarioOrigin;
  /** How to look at it, as the link says by which it was opened. */
  readonly view: LinkViewOptions;
  readonly branches: readonly Branch[];
  readonly branchId: number;
  readonly cursor: RunCursor;
  /** Counts growth of the current timeline, which is mutable: subscribe to it where the future matters (scrubber). */
  readonly revision: number;
  readonly playing: boolean;
  /** Virtual seconds per real second: 1 to 0.001. */
  readonly speed: number;
  readonly selection: Selection | null;
  readonly hover: Selection | null;
  /** The event that others are compared with, and the branch that it belongs to. */
  readonly compared: ComparedEvent | null;
  readonly notice: Notice | null;
  /** Until the person asks for more: only the ring, and one thing at a time to try. */
  readonly firstVisit: boolean;
  readonly preferences: Preferences;
  /** What the page speaks. */
  readonly language: Language;
  /** It speaks that because a link asked for it: links made here ask for it, too. */
  readonly languageOfLink: boolean;
  readonly breakpoints: readonly Breakpoint[];
  readonly canUndo: boolean;
  readonly canRedo: boolean;
  /** A long way is being played through, 0 to 1; null otherwise. */
  readonly progress: number | null;
  /** What was answered to the questions of the scene, by beat. */
  readonly guesses: GuessesByStop;
  /** The question whose answer a presenter has gone past: the words of the stop at which it was resolved are on. */
  readonly told: number | null;
  /** Where play stops by itself: where a question is resolved. */
  readonly playUntil: RunCursor | null;
}

/** A guess, by the number of its beat: a place among choices, an index, or servers. */
export interface GuessesByStop {
  readonly [beat: number]: number | readonly Address[];
}

/** What a kept session comes back as. */
export type RestoredSession = Pick<
  AppState,
  'scenario' | 'source' | 'view' | 'branches' | 'branchId' | 'cursor' | 'firstVisit' | 'guesses' | 'told'
>;

export interface AppActions {
  /** Opens a scenario at its start. Stops playing. A recorded run brings its timeline. */
  readonly openScenario: (scenario: Scenario, source: ScenarioOrigin, timeline?: Timeline) => void;
  /** Brings back a session that `restoreSession` made. */
  readonly openSession: (session: RestoredSession) => void;
  /** Changes the scenario itself (number of servers, seed, timers, switches) and runs it again from the start; can be undone. */
  readonly changeScenario: (change: (scenario: Scenario) => Scenario) => void;
  readonly play: () => void;
  readonly pause: () => void;
  readonly setSpeed: (speed: number) => void;
  /** One step forward (playing on at the end of what was played), or back. Stops playing. */
  readonly stepForward: () => void;
  readonly stepBack: () => void;
  /** The next or previous step of one of these kinds; forward it plays on until one comes (at most 10 virtual seconds). */
  readonly jump: (kinds: readonly StepMarkName[], direction: 1 | -1) => void;
  readonly setBreakpoints: (breakpoints: readonly Breakpoint[]) => void;
  /** To the next or previous stop of a scene; forward it plays on until one comes (at most 60 virtual seconds). */
  readonly jumpBeat: (direction: 1 | -1) => void;
  readonly seekStep: (step: number) => void;
  /** Goes to a place that a link names: so many microseconds after a step, however far it is. */
  readonly openAt: (step: number, offsetUs: number) => void;
  readonly seekTime: (atUs: number) => void;
  /**
   * Does something to the cluster now; several actions are one thing to undo. In the past this opens a branch and keeps
   * the old future.
   */
  readonly act: (...actions: readonly ClusterAction[]) => void;
  /** Does the same again and again from now on, for so long. */
  readonly repeat: (action: ClusterAction, times: { readonly everyUs: number; readonly forUs: number }) => void;
  /** Shows another run that shares the one on show up to `forkStep`, at the same time, played as far as that one was. It has the same stops, or these. */
  readonly openBranch: (timeline: Timeline, forkStep: number, name: string, beats?: readonly StopJson[]) => void;
  readonly undo: () => void;
  readonly redo: () => void;
  readonly switchBranch: (id: number) => void;
  /** Drops a branch that is not on show; what left it leaves its parent now. */
  readonly removeBranch: (id: number) => void;
  readonly renameBranch: (id: number, name: string) => void;
  /** Stops a long way where it is. */
  readonly stopProgress: () => void;
  readonly select: (selection: Selection | null) => void;
  readonly setCompared: (event: ComparedEvent | null) => void;
  readonly setHover: (hover: Selection | null) => void;
  readonly setNotice: (notice: Notice | null) => void;
  readonly setPreferences: (change: Partial<Preferences>) => void;
  /** Speaks a language whose words are there: what a link asks for, and not what the person chose. */
  readonly setLanguageFromLink: (language: Language) => void;
}

export type AppStore = AppState & AppActions;

/** What is to be seen at the cursor. `displayUs` runs ahead of the cursor within a step's glide and while playing. */
export interface AnimationFrameState {
  readonly world: World;
  readonly displayUs: number;
}
