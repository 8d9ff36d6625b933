import { type ComponentType, useEffect } from 'react';
import { useStore } from 'zustand';
import { later, soon } from '../shared/later.ts';
import { appStore } from '../state/hooks.ts';
import { type DialogRequest, openedDialog, type Windows } from '../state/open-dialog.ts';
import { type Tool, tools } from '../state/tool.ts';

const windowOf = <P extends object>(load: Parameters<typeof later<P>>[0]) => later(load, 'window');

/** Each window is loaded when it is first asked for. */
const windows: Tool['windows'] = {
  command: windowOf(() => import('./command-dialog.tsx')),
  link: windowOf(() => import('./network-dialogs.tsx')),
  delay: windowOf(async () => ({ default: (await import('./network-dialogs.tsx')).DelayDialog })),
  edit: windowOf(() => import('../details/edit-form.tsx')),
  partition: windowOf(async () => ({ default: (await import('./network-dialogs.tsx')).PartitionDialog })),
  settings: windowOf(() => import('./settings-dialog.tsx')),
  share: windowOf(() => import('./share-dialog.tsx')),
  code: windowOf(() => import('./qr-code.tsx')),
  branches: windowOf(() => import('../branches/branches-window.tsx')),
  breakpoints: windowOf(() => import('./breakpoints-dialog.tsx')),
  watches: windowOf(async () => ({ default: (await import('./question-windows.tsx')).WatchesDialog })),
  sideBySide: windowOf(() => import('../branches/side-by-side.tsx')),
  properties: windowOf(async () => ({ default: (await import('./question-windows.tsx')).PropertiesDialog })),
  help: windowOf(() => import('./help-dialog.tsx')),
  palette: soon(windowOf(() => import('./palette-dialog.tsx'))),
};

/** Windows about the moment on show. */
const HOLDING: readonly (keyof Windows)[] = ['command', 'link', 'delay', 'edit', 'partition', 'share', 'branches'];

/** The run stands still while such a window is open, so that a change or a link has the moment that was meant. */
function useHeldMoment(kind: keyof Windows | undefined): void {
  const isHolding = kind !== undefined && HOLDING.includes(kind);
  useEffect(() => {
    const { playing, pause, source } = appStore.getState();
    if (!isHolding || !playing) return;
    pause();
    return () => {
      // Not under a window that follows, such as the one that saves a picture, nor in a file that was opened.
      if (openedDialog.getState() === null && appStore.getState().source === source) appStore.getState().play();
    };
  }, [isHolding]);
}

/** The window that `openDialog` asked for, one of the page or of a tool. Stands once in the page. */
export function Dialogs() {
  const request = useStore(openedDialog);
  useHeldMoment(request?.kind);
  if (request === null) return null;
  const owner = [{ windows }, ...tools()].find((one) => one.windows?.[request.kind] !== undefined);
  // The table pairs each kind with its window; TypeScript cannot see that through the union.
  const Dialog = owner?.windows?.[request.kind] as ComponentType<{ readonly request: DialogRequest }> | undefined;
  return Dialog && <Dialog request={request} />;
}
