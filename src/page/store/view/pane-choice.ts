import { persistedValue } from '../persisted.ts';

/** The lists at the foot of the debugger. On a phone they are tabs. */
export const LIST_PANES = ['list-breakpoints', 'list-watches'] as const;

/**
 * What a region of the page can show. `picture` is the diagram that some scenes bring, and `figure` a stop's panels.
 * These names appear in links.
 */
export type PaneId =
  'cluster' | 'picture' | 'figure' | 'logs' | 'spaceTime' | 'story' | 'code' | 'details' | (typeof LIST_PANES)[number];

/** The panes that belong to the picture. All others belong to the debugger. */
export const PICTURE_PANES: readonly PaneId[] = ['picture', 'logs'];

/** The panes that a link, an embed or a phone can show without the debugger. */
export const SIDE_PANES: readonly PaneId[] = ['picture', 'logs', 'spaceTime', 'details', 'code'];

/** What the user has opened in addition to the panes of the scene. */
export interface PaneChoice {
  readonly isDebuggerOpen: boolean;
  readonly sidePanes: readonly PaneId[];
}

export const PLAIN_PICTURE: PaneChoice = { isDebuggerOpen: false, sidePanes: [] };

interface PaneState {
  readonly panes: PaneChoice | null;
  readonly savedPanes: PaneChoice;
  readonly arePanesCovered: boolean;
}

/** Whether the debugger is open, and the reader does not cover it. */
export function isDebuggerShown({ panes, savedPanes, arePanesCovered }: PaneState): boolean {
  return !arePanesCovered && (panes ?? savedPanes).isDebuggerOpen;
}

/** The stored format, in which `events` stands for the debugger and `rules` for the code. Only older versions write `closed` and `first`. */
interface StoredPanes {
  readonly open?: readonly unknown[];
  readonly closed?: readonly unknown[];
  readonly first?: unknown;
}

function toStoredName(pane: PaneId): string {
  return pane === 'code' ? 'rules' : pane;
}

function read(text: string | null): PaneChoice {
  const { open, closed = [], first } = JSON.parse(text ?? '{}') as StoredPanes;
  const isOpen = (pane: string): boolean => {
    if (open !== undefined || closed.length === 0) return (open ?? [first]).includes(pane);
    return pane !== 'rules' && !closed.includes(pane === 'events' ? 'spaceTime' : pane);
  };
  // A diagram belongs to its scene.
  const sidePanes = SIDE_PANES.filter((pane) => pane !== 'picture' && isOpen(toStoredName(pane)));
  return { isDebuggerOpen: isOpen('events') || sidePanes.some((pane) => !PICTURE_PANES.includes(pane)), sidePanes };
}

export const persistedPanes = persistedValue('panels', read, ({ isDebuggerOpen, sidePanes }) => {
  const names = sidePanes.map(toStoredName);
  return JSON.stringify({ open: isDebuggerOpen ? [...names, 'events'] : names });
});
