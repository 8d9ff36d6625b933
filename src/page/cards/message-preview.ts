import { findMarkOfButton, getElementCentre } from '../input/pointing.ts';
import { appStore } from '../store/store.ts';
import { openMenu } from '../store/view/open-menu.ts';
import type { MenuTarget } from '../store/view/view-types.ts';

/** Opens the card of a hovered or focused message, unless a menu or a pinned card is open. */
export function previewMessage(target: MenuTarget | null, element: Element): void {
  const beside = element.closest('.message');
  const open = appStore.getState().menu;
  if (target === null || beside === null) return;
  const isPreviewingOther = open?.isPreview === true && open.beside !== beside;
  if (open !== null && !isPreviewingOther) return;
  openMenu(target, getElementCentre(beside), true, {
    beside,
    mark: findMarkOfButton(beside),
    isPreview: true,
    opener: null,
  });
}
