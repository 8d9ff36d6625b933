import './notice-area.css';
import { useSyncExternalStore } from 'react';
import { Button } from '../controls/button.tsx';
import type { Layout } from '../layout/layout.ts';
import { useLayout } from '../layout/use-layout.ts';
import { LoadErrorNotice, NOTICE_AREA_ID } from '../loading/error-boundary.tsx';
import { useAppState } from '../store/hooks.ts';
import { hasUnsavedWork, subscribeToUnsavedWork } from '../store/persisted-work.ts';
import { type LoadableResource, useLoadFailures, withLoadError } from '../store/resource-loading.ts';
import { appStore } from '../store/store.ts';
import { useTexts } from '../store/texts.ts';
import { closeDialog } from '../store/view/open-dialog.ts';
import { closeMenu } from '../store/view/open-menu.ts';

/** Shows the page's notices, if the layout puts them in this place. */
export function NoticeArea({ at }: { readonly at: Layout['notices'] }) {
  const place = useLayout().notices;
  if (place !== at) return null;

  return (
    <div id={NOTICE_AREA_ID} className="notice-area" data-place={place}>
      <Progress />
      <GlobalLoadError />
      <UnsavedWorkWarning />
      <Notice />
    </div>
  );
}

/** Shows the progress of a long seek, with a button to cancel it. */
function Progress() {
  const text = useTexts().shell;
  const progress = useAppState((state) => state.progress);
  if (progress === null) return null;
  const status = text.progress(Math.floor(progress * 100));
  return (
    <p className="notice-box shell-progress" role="status">
      <progress value={progress} aria-label={status} /> <span>{status}</span>
      <Button onClick={() => appStore.getState().stopProgress()}>{text.stop}</Button>
    </p>
  );
}

/** Warns for as long as any work is not saved, except in front of an audience. */
function UnsavedWorkWarning() {
  const { notSaved, saveWork } = useTexts().missing;
  const isUnsaved = useSyncExternalStore(subscribeToUnsavedWork, hasUnsavedWork);
  const isProjected = useLayout().shell === 'presentation';
  if (!isUnsaved || isProjected) return null;

  const save = async (): Promise<void> => {
    const problem = await (await withLoadError('file', import('../sharing/work-file.ts'))).downloadWorkFile();
    if (problem !== null) appStore.getState().setNotice({ kind: 'problem', text: problem });
  };
  return (
    <p className="notice-box notice-message">
      <span role="alert">{notSaved}</span>
      <Button onClick={() => void save()}>{saveWork}</Button>
    </p>
  );
}

function Notice() {
  const { dismiss } = useTexts().shell;
  const notice = useAppState((state) => state.notice);
  if (notice === null) return null;
  return (
    <p className="notice-box notice-message">
      <span className="notice" role={notice.kind === 'problem' ? 'alert' : 'status'}>
        {notice.text}
      </span>
      {notice.action && <Button onClick={notice.action.run}>{notice.action.label}</Button>}
      <Button onClick={() => appStore.getState().setNotice(null)}>{dismiss}</Button>
    </p>
  );
}

/** Reports load failures that cannot be shown inline: a requested dialog or menu, a link, or a language. */
function GlobalLoadError() {
  const text = useTexts().missing;
  const all = [...useLoadFailures((state) => state.resources).values()];
  const isRequested: { readonly [T in LoadableResource]?: boolean } = {
    component: false,
    dialog: useAppState((state) => state.dialog) !== null,
    menu: useAppState((state) => state.menu) !== null,
  };

  const reportable = (Object.keys(text.things) as LoadableResource[])
    .filter((candidate) => isRequested[candidate] !== false)
    .flatMap((candidate) => all.filter(({ resource }) => resource === candidate));
  const missing = reportable.find(({ hasFailed }) => hasFailed) ?? reportable[0];
  const cancel = (): void => {
    closeDialog();
    closeMenu();
  };

  if (missing === undefined) return null;
  return (
    <LoadErrorNotice {...missing}>
      {isRequested[missing.resource] === true && <Button onClick={cancel}>{text.letBe}</Button>}
    </LoadErrorNotice>
  );
}
