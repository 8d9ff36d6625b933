import type { StoryItem } from '#story/story.ts';
import type { StoryStep } from '#story/story-step.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import type { StoryItemText } from '#texts/describe/story/story.ts';
import type { FigureMark } from '../marks/mark.ts';
import type { Handled } from './layout.ts';

export interface StoryPaintOptions extends Pick<StoryTextContext, 'name' | 'texts' | 'rules'> {
  readonly headings?: readonly StoryHeading[];
  /** Leaves out the terms and leaders at the start, for a page that shows them elsewhere. */
  readonly isCompact?: boolean;
  /** Leaves out the names of the lanes, for a page that keeps them in view. */
  readonly omitsNames?: boolean;
  /** Leaves out the locks of commits that no server knows of. They cannot be derived under most broken rules. */
  readonly omitsUnknownCommits?: boolean;
  /** Chooses the steps whose sign and lock are red. By default, all that go against Raft are. */
  readonly isMarkedWrong?: (step: StoryStep) => boolean;
  /** Returns the height to leave free below the item at a position, or above the first one for -1. */
  readonly getGap?: (position: number) => number;
  /** Gives an item other words than `describeStoryItem` does. */
  readonly describe?: ((item: StoryItem) => StoryItemText) | undefined;
}

/** A line above the lanes. A warning is red. */
export interface StoryHeading {
  readonly text: string;
  readonly isWarning?: boolean;
}

export interface DrawnItem extends Handled {
  readonly item: StoryItem;
  /** Its sentence and notes. */
  readonly label: string;
  readonly top: number;
  readonly bottom: number;
  /** Returns its marks as of a step within it: the words say what has happened, and the rest is masked. */
  readonly drawUntil: (step: number) => readonly FigureMark[];
}

/** A story in layers, bottom-most first, so that a page can render and highlight single items. */
export interface StoryDrawing {
  readonly lanes: readonly FigureMark[];
  readonly header: readonly FigureMark[];
  readonly items: readonly DrawnItem[];
  /** Where the header ends. */
  readonly top: number;
  /** Where the lanes end. */
  readonly bottom: number;
}
