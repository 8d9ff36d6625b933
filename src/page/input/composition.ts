/** The key code of a key that an input method has handled. */
const IME_KEY_CODE = 229;

/**
 * While an input method composes, as for Chinese, Enter, Esc and the arrows belong to its list of candidates. As a
 * capturing listener on the window, this keeps them from all of the page's handlers. CodeMirror handles them itself.
 */
export function ignoreComposingKeys(event: KeyboardEvent): void {
  // oxlint-disable-next-line typescript/no-deprecated -- Safari ends the composition before it sends the last key.
  const isComposing = event.isComposing || event.keyCode === IME_KEY_CODE;
  const isInField = event.target instanceof Element && event.target.matches('input, textarea');
  if (isComposing && isInField) event.stopImmediatePropagation();
}
