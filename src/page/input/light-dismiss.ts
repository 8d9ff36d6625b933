/**
 * Closes open popovers on a press outside them, which Safari on iOS does by itself only from version 18.3
 * (https://bugs.webkit.org/show_bug.cgi?id=267688). A popover's own button is left to toggle it.
 */
export function dismissPopovers({ target }: PointerEvent): void {
  if (!(target instanceof Element)) return;
  const ownId = target.closest('[popovertarget]')?.getAttribute('popovertarget');
  for (const popover of document.querySelectorAll<HTMLElement>(':popover-open')) {
    if (popover.id !== ownId && !popover.contains(target)) popover.hidePopover();
  }
}
