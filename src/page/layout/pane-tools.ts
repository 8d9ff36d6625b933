import { createContext, type ReactNode } from 'react';

/** What the debugger's column offers to the pane in its front tab. */
interface PaneTools {
  /** The place for the pane's own controls, in the row of the breakpoints. */
  readonly toolbar: HTMLElement | null;
  /** A few lines on the current event, which the story shows unless it tells them itself. */
  readonly summary: ReactNode;
}

export const PaneToolsContext = createContext<PaneTools>({ toolbar: null, summary: null });
