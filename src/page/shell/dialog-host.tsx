import { type ComponentType, useEffect } from 'react';
import { lazyComponent, preload } from '../loading/lazy-component.ts';
import { type Feature, getFeatures } from '../store/feature.ts';
import { useAppState } from '../store/hooks.ts';
import { appStore } from '../store/store.ts';
import type { DialogParams, DialogRequest } from '../store/view/view-types.ts';

const lazyDialog = <P extends object>(load: Parameters<typeof lazyComponent<P>>[0]) => lazyComponent(load, 'dialog');

/** The built-in dialogs. Each is loaded on first use. */
const dialogs: Feature['dialogs'] = {
  command: lazyDialog(() => import('../dialogs/command-dialog.tsx')),
  link: lazyDialog(() => import('../dialogs/network-dialogs.tsx')),
  delay: lazyDialog(async () => ({ default: (await import('../dialogs/network-dialogs.tsx')).DelayMessageDialog })),
  partition: lazyDialog(async () => ({ default: (await import('../dialogs/network-dialogs.tsx')).PartitionDialog })),
  settings: lazyDialog(() => import('../dialogs/settings-dialog.tsx')),
  share: lazyDialog(() => import('../sharing/share-dialog.tsx')),
  present: lazyDialog(() => import('../scene/present-dialog.tsx')),
  code: lazyDialog(() => import('../sharing/qr-code.tsx')),
  requests: lazyDialog(() => import('../requests/requests-dialog.tsx')),
  work: lazyDialog(() => import('../dialogs/work-dialog.tsx')),
  help: lazyDialog(() => import('../dialogs/help-dialog.tsx')),
  palette: preload(lazyDialog(() => import('../dialogs/palette-dialog.tsx'))),
};

/** Dialogs that act on the current moment and therefore pause playback. */
const PAUSING_DIALOGS: readonly (keyof DialogParams)[] = [
  'command',
  'link',
  'delay',
  'edit',
  'partition',
  'share',
  'branches',
];

/** Pauses playback while such a dialog is open, so that an action or link refers to the intended moment. */
function usePauseWhileOpen(kind: keyof DialogParams | undefined): void {
  const shouldPause = kind !== undefined && PAUSING_DIALOGS.includes(kind);
  useEffect(() => {
    const { playing, pause, source } = appStore.getState();
    if (!shouldPause || !playing) return;
    pause();
    return () => {
      // Do not resume if another dialog has opened (such as the picture export), or the user has left the run.
      const state = appStore.getState();
      if (state.dialog !== null || state.route !== null || state.source !== source) return;
      state.play();
      // What the dialog has left to say, such as "Link copied", stays.
      state.setNotice(state.notice);
    };
  }, [shouldPause]);
}

/** Renders the dialog requested with `openDialog`, whether built in or from a feature. Mounted once per page. */
export function DialogHost() {
  const request = useAppState((state) => state.dialog);
  usePauseWhileOpen(request?.kind);
  if (request === null) return null;
  const owner = [{ dialogs }, ...getFeatures()].find((provider) => provider.dialogs?.[request.kind] !== undefined);
  // The table pairs each kind with its dialog, but TypeScript cannot correlate the two through the union.
  const Dialog = owner?.dialogs?.[request.kind] as ComponentType<{ readonly request: DialogRequest }> | undefined;
  return Dialog && <Dialog request={request} />;
}
