// Runs in jsdom at build time (first-frame.ts), and renders the first visit with the page's own components.

import { createRoot } from 'react-dom/client';
import { measureViewport } from '#page/layout/use-layout.ts';
import { openFirstVisitRun } from '#page/scene/first-run.ts';
import { waitForCompletePicture } from '#page/shell/first-frame.ts';
import { AppShell } from '#page/shell/shell.tsx';
import { appStore } from '#page/store/store.ts';
import { beginPageLifetime } from '#scheduler/page-lifetime.ts';

/** Returns a copy of the rendered page. No frame loop runs, so the run plays but stays at its first moment. */
export async function renderFirstVisit(): Promise<HTMLElement> {
  const endPage = beginPageLifetime();
  const container = document.body.appendChild(document.createElement('div'));
  appStore.playhead.reducedMotion = () => true;
  measureViewport();
  openFirstVisitRun();
  appStore.getState().play();
  const root = createRoot(container);
  root.render(<AppShell />);
  // On a busy machine, rendering can outlast the time limit of one wait.
  do await waitForCompletePicture(container);
  while (container.querySelector('main') === null || container.querySelector('main [data-coming]') !== null);
  // Messages and timers are drawn by effects.
  await new Promise((resolve) => setTimeout(resolve, 50));
  appStore.playhead.refresh();
  const copy = container.cloneNode(true) as HTMLElement;
  root.unmount();
  endPage();
  return copy;
}
