import type { ComponentType, ReactNode } from 'react';
import { useStore } from 'zustand';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import type { ClusterAction } from '#engine/cluster/types.ts';
import type { SearchGoal } from '#scenario/conditions/goal.ts';
import type { CourseStepKind } from '#scenario/library/course.ts';
import type { LinkViewOptions } from '#scenario/links/scene-link.ts';
import type { Language } from '#texts/index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { CommandContext, UiCommand } from './command.ts';
import type { Disclosed, LinkContext } from './link-types.ts';
import { createPageStore } from './page-store.ts';
import type { Persisted } from './persisted.ts';
import type { SearchEntry } from './search-entry.ts';
import type { AppState, Place, ScenarioOrigin } from './types.ts';
import type { PaneId } from './view/pane-choice.ts';
import type { DialogParams, DialogRequest, MenuTarget, RouteName } from './view/view-types.ts';

/**
 * The extension points through which a feature plugs into the page. The page knows features only through this interface, so
 * removing one means deleting its code and its line in src/features/list.ts. Heavy code is loaded on demand.
 */
export interface Feature {
  readonly dialogs?: { readonly [K in keyof DialogParams]?: ComponentType<{ readonly request: RequestFor<K> }> };
  /** The content of panes. The page decides when and where each is shown. */
  readonly panes?: { readonly [P in keyof PaneProps]?: ComponentType<PaneProps[P]> };
  /** The components that the feature renders in the page's slots. */
  readonly slots?: { readonly [P in keyof FeatureSlotProps]?: ComponentType<FeatureSlotProps[P]> };
  /** Returns the room that the feature's slots need at this moment. Its style sheets do not lay out the shell. */
  readonly getLayoutNeeds?: (state: AppState) => LayoutNeeds | null;
  /** Returns the feature's commands for a target. Those for the whole page have the target `cluster`. */
  readonly commands?: (target: MenuTarget, context: CommandContext) => readonly UiCommand[];
  /** Returns why the feature's task does not allow an action, or null if it does. */
  readonly refuseAction?: (action: ClusterAction, context: CommandContext) => string | null;
  /** Opens files that are not scenarios. Resolves to false if the feature does not recognize them. */
  readonly openFiles?: (files: readonly File[]) => Promise<boolean>;
  /** Begins to make slides of files, before any is read. Returns false unless all of them are of a kind for that. */
  readonly openSlides?: (files: readonly File[]) => boolean;
  /** Returns overrides for parts of the headline, or null. */
  readonly headline?: (
    state: AppState,
    content: { readonly kind?: string; readonly main: string },
  ) =>
    | (Partial<Record<'tag' | 'above' | 'main' | 'below', string>> & {
        readonly kind?: 'broken' | 'question' | 'state' | 'stop';
        readonly verdict?: 'right' | 'wrong';
      })
    | null;
  /** Called on an arrow key press. Returns true if the feature handled it, in which case the cursor does not move. */
  readonly onArrowKey?: (direction: 1 | -1) => boolean;
  /** Returns the place that a link is to open, given the one that has been read so far. It must not change the store. */
  readonly openLink?: (place: Place, context: LinkContext) => Place | Promise<Place>;
  /**
   * Takes over the opening of the page's address or of a history entry, or returns null. `open` does what the page would.
   * `isHome` says that the address names nothing.
   */
  readonly openAddress?: (open: () => Promise<void>, isHome: boolean) => Promise<void> | null;
  /** Returns the link hash of the disclosed moment if the feature created the run and has its own link format, else null. */
  readonly getLinkHash?: (view: LinkViewOptions, content: Disclosed) => Promise<string> | null;
  /** Returns a better address under which to share a link, or null if the feature has none. */
  readonly toShareUrl?: (link: string) => string | null;
  /** Returns a function that opens the next scene if this feature generated the given one, else null. */
  readonly next?: (source: ScenarioOrigin) => (() => Promise<void>) | null;
  /** Returns where the current scene, task or exercise leads, in place of the next one of its kind. */
  readonly followUp?: (state: Pick<AppState, 'source' | 'scenario' | 'linkOptions' | 'language'>) => FollowUp | null;
  /** Returns the steps that the feature contributes to the course, or null if it cannot open them here. */
  readonly getCourseSteps?: () => CourseStepProvider | null;
  /** Loads what the feature adds to the library's search, with texts in English and in `language`. */
  readonly loadSearchEntries?: (language: Language) => Promise<readonly SearchEntry[]>;
  /** Returns true if the feature has taken over, and calls `present` once it is ready and the user agrees. */
  readonly askBeforePresenting?: (present: () => void) => boolean;
  /** Opens a piece of "Your work" in its editor, if it is this feature's. `text` may be that of an earlier version. */
  readonly openWork?: {
    readonly [Kind in 'programs' | 'scenes' | 'rules' | 'playlists']?: (text: string, id: string) => void;
  };
  /** Returns from a test or a counterexample to the user's own run. */
  readonly leaveExample?: () => void;
  /** Opens a page of the manual, by a path such as `scenario-format/#when`. */
  readonly openManual?: (path: string) => void;
  /** Called when the user answers a question of the current scene. */
  readonly onAnswered?: (source: ScenarioOrigin, isRight: boolean) => void;
}

export interface LayoutNeeds {
  /** Whether the slot `screen` takes the place of the whole app, top bar included. */
  readonly hasOwnScreen?: true;
  /** What the slot `side` shows: an editor beside the run, or a pane that covers it. */
  readonly side?: 'editor' | 'cover';
  /**
   * What the run comes with: the card of a task, to which a phone's table gives way; a card or answers that need more
   * width; or a pane above the picture, in the slot `abovePicture`.
   */
  readonly card?: 'task' | 'wide' | 'wideAnswers' | 'abovePicture';
}

interface CourseStepProvider {
  readonly kind: Exclude<CourseStepKind, 'scene' | 'sequel'>;
  readonly open: (name: string) => Promise<void> | void;
  /** Has a member for each step that the user has solved. Absent if there is nothing to solve. */
  readonly solved?: Pick<Persisted<object>, 'get' | 'subscribe'>;
}

export interface FollowUp {
  readonly label: string;
  readonly open: () => Promise<void> | void;
  /** Whether it is offered as soon as a question has its verdict, and not only at the end of the scene. */
  readonly followsAnswer?: boolean;
}

type RequestFor<K extends keyof DialogParams> = Extract<DialogRequest, { readonly kind: K }>;

/** The panes that features fill, with the props of each. Unlike a slot, a pane has exactly one owner. */
export interface PaneProps extends Record<Exclude<PaneId, 'cluster' | 'picture' | 'logs' | 'spaceTime'>, object> {
  /** Two what-ifs side by side. */
  comparison: object;
  /** The debugger's buttons for stepping and following. */
  stepping: object;
  /** The code in a presentation. */
  presentedCode: object;
  /** The reason, the message and the changes of the current event. */
  eventCard: object;
  script: { readonly text: string };
  /** The verdicts on the logs of a script, in place of the cluster. */
  logAnswer: { readonly note: ReactNode };
  /** What would get a stalled what-if going again. */
  repairs: object;
}

/**
 * The slots that the page shows, with the props of each. Every route is a slot too, and receives its subpage. A feature
 * adds the slots that it shows itself in its `slots.d.ts`.
 */
export interface FeatureSlotProps extends Record<RouteName, { readonly part: string }> {
  /** At the top of the page, after the title. */
  title: object;
  /** In the card of a message that is no longer in flight. The children stand in if it has not arrived. */
  arrival: { readonly from: number; readonly to: number; readonly ordinal: number; readonly children: ReactNode };
  /** In the column beside the cluster. */
  card: object;
  /** Above the picture, while the debugger's column stands beside it. */
  abovePicture: object;
  /** A pane beside the whole picture, also in a presentation. */
  side: object;
  /** Beside the headline. */
  head: object;
  /** Replaces the answer options of a question. `children` are the default options, which the feature may render. */
  answers: { readonly children: ReactNode };
  /** In place of the page, in the speaker's window. */
  speaker: object;
  /** Below a slide, outside a presentation. */
  slideFoot: object;
  /** Beside an event's description. */
  event: { readonly timeline: Timeline; readonly step: number };
  /**
   * Beside the name of an invariant, property or rule, for a button that searches for a run that reaches `goal`.
   * For a rule that is broken on purpose, `breaking`, the button opens its demonstration instead.
   */
  rule: {
    readonly goal: SearchGoal;
    readonly breaking?: BrokenRuleName;
    readonly what: string;
    readonly isShort?: boolean;
  };
  /** Below a question that the feature generated, for the score so far. */
  quizScore: object;
  /** In place of the app, while a feature's layout needs ask for that. */
  screen: object;
  /** On the screen after a presentation's last item. */
  closing: object;
  /** At the top of the help dialog. */
  help: object;
  /** At the top of the share dialog, for what the user must know before copying the link of a run. */
  aboveShareLink: object;
  /** In the share dialog. */
  share: object;
}

/** Stands for the features until they have loaded, after the first render. A build may also have none. */
const NOT_LOADED: readonly Feature[] = [];

const featureStore = createPageStore(() => NOT_LOADED);

export function registerFeatures(all: readonly Feature[]): void {
  featureStore.setState(all, true);
}

/** Forces a re-render when a feature's headline changes although the cursor has not moved. */
export function notifyFeaturesChanged(): void {
  registerFeatures([...getFeatures()]);
}

export function getFeatures(): readonly Feature[] {
  return featureStore.getState();
}

export function useFeatures(): readonly Feature[] {
  return useStore(featureStore);
}

/** Whether a feature fills this pane. True until the features have loaded, so that the first screen does not shift. */
export function isPaneProvided(id: keyof PaneProps, features = getFeatures()): boolean {
  return features === NOT_LOADED || features.some(({ panes }) => panes?.[id] !== undefined);
}

/** The features load last at startup. Optional downloads wait for this, so that they do not compete with them. */
export function useHasStarted(): boolean {
  return useStore(featureStore, (features) => features !== NOT_LOADED);
}

/** Returns the function that opens the next scene if a feature generated the current one, else null. */
export function findNextSceneGenerator(source: ScenarioOrigin): (() => Promise<void>) | null {
  for (const { next } of getFeatures()) {
    const generator = next?.(source) ?? null;
    if (generator !== null) return generator;
  }
  return null;
}
