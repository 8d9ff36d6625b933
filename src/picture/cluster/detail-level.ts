import { FontSize } from '../layout/font-size.ts';
import type { Size } from '../layout/point.ts';

/** What the ring shows. This is the one place where that depends on its size. */
export interface DetailLevel {
  /** The lines of text in a server's disc: its name, then its term or role, then both. */
  readonly discLines: 1 | 2 | 3;
  /** Whether every message shows what it carries. If not, they are small marks, and only one of them has a label. */
  readonly labelsAllMessages: boolean;
  /** Whether a server shows its configuration even if the leader has the same one. */
  readonly showsAllConfigurations: boolean;
  /** Whether the marks are explained in words, such as "client", "partition" and "election timeout". */
  readonly hasCaptions: boolean;
  /** Whether a count is written "2 of 5 votes" where that fits. Its short form is "2/5". */
  readonly spellsOutCounts: boolean;
}

const LARGE: DetailLevel = {
  discLines: 3,
  labelsAllMessages: true,
  showsAllConfigurations: true,
  hasCaptions: true,
  spellsOutCounts: true,
};
const MEDIUM_DETAIL: DetailLevel = { ...LARGE, discLines: 2 };
/** Relies on the server table beside the ring for terms, commands and configurations. */
export const SMALL_DETAIL: DetailLevel = {
  discLines: 1,
  labelsAllMessages: false,
  showsAllConfigurations: false,
  hasCaptions: false,
  spellsOutCounts: false,
};

export const MIN_LARGE_SCALE = 0.76;
/** Below this, "term 1" reaches the rim of a follower's disc. */
export const MIN_MEDIUM_SCALE = 0.64;
/** A disc that holds only a name shrinks to this, which leaves the space to the messages. */
export const SMALL_SCALE = 0.5;

/** Returns the level for discs of a scale that have to speak for themselves, without a server table. */
export function getStandaloneDetail(scale: number): DetailLevel {
  return scale >= MIN_LARGE_SCALE ? LARGE : MEDIUM_DETAIL;
}

const MIN_UNCROWDED_HEIGHT = 220;

/** A scene's headline says what happens, so a low ring can do without most of the words between its discs. */
export function getSceneDetail(detail: DetailLevel, height: number): DetailLevel {
  return height < MIN_UNCROWDED_HEIGHT ? { ...detail, labelsAllMessages: false, hasCaptions: false } : detail;
}

/** A phone's ring is narrower than this. That of a presentation is lower, and is enlarged as a whole. */
const MIN_SIZE_FOR_LARGE_NOTES = { width: 400, height: 320 };

export function getNoteFontSize({ width, height }: Size): number {
  const hasRoom = width >= MIN_SIZE_FOR_LARGE_NOTES.width && height >= MIN_SIZE_FOR_LARGE_NOTES.height;
  return hasRoom ? FontSize.note : FontSize.label;
}
