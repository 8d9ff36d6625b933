import { useEffect, useRef } from 'react';
import { isStillDrawn, type PointedMark } from '#picture/marks/drawn-marks.ts';
import { watchPointedMark } from '#picture/marks/pointed-mark.ts';
import { appStore } from '../store/store.ts';
import { cancelMenu, closeMenu, openMarkCard } from '../store/view/open-menu.ts';
import type { MenuRequest } from '../store/view/view-types.ts';
import { Card, MarkHeading } from './card.tsx';

/** Opens a tip for the mark that the pointer rests on, and closes a tip or a message's preview that it has left. */
function showPointedMark(mark: PointedMark | null, target: Element | null): void {
  const { menu, dialog } = appStore.getState();
  if (menu !== null && (menu.isPreview !== true || menu.beside?.contains(target) === true)) return;
  if (mark !== null && mark.element === menu?.mark?.element) return;

  if (menu !== null) cancelMenu();
  if (mark !== null && dialog === null)
    openMarkCard(mark, { isPreview: true, hint: target?.getAttribute('data-hint') ?? undefined });
}

/** Whoever uses the keyboard or a clicker has parked the pointer. Escape closes a preview, and does nothing else. */
function dismissOnKey(event: KeyboardEvent): void {
  const { menu, setHover } = appStore.getState();
  if (['Shift', 'Control', 'Alt', 'Meta'].includes(event.key)) return;
  setHover(null);
  if (menu?.isPreview !== true) return;

  if (event.key === 'Escape') event.stopPropagation();
  if (event.key === 'Escape' || menu.target.kind === 'mark') cancelMenu();
}

/** A message's preview that the keyboard has opened closes when the focus moves on. */
function dismissOnBlur({ target }: FocusEvent): void {
  const { menu } = appStore.getState();
  if (menu?.isPreview === true && menu.beside === target) cancelMenu();
}

export function usePreviews(): void {
  useEffect(() => {
    const listeners = new AbortController();
    const options = { signal: listeners.signal, capture: true };
    document.addEventListener('keydown', dismissOnKey, options);
    document.addEventListener('focusout', dismissOnBlur, options);
    const stopWatching = watchPointedMark(showPointedMark);
    return () => {
      listeners.abort();
      stopWatching();
    };
  }, []);
}

/** The card of a mark that is pointed at. It takes no focus, and does not pause the run. */
export function Tip({ request, mark }: { readonly request: MenuRequest; readonly mark: PointedMark }) {
  const card = useRef<HTMLDivElement>(null);

  useEffect(() => {
    const closeIfChanged = (): void => {
      if (!isStillDrawn(mark)) closeMenu();
    };
    const observer = new MutationObserver(closeIfChanged);
    observer.observe(document.body, { subtree: true, childList: true, attributeFilter: ['data-meaning'] });
    return () => observer.disconnect();
  }, [mark]);

  return (
    <Card ref={card} request={request} role="tooltip">
      <MarkHeading mark={mark} />
      {request.hint !== undefined && (
        <div className="card-heading">
          <span>{request.hint}</span>
        </div>
      )}
    </Card>
  );
}
