export const isInIframe = (): boolean => window.parent !== window;

/** In a frame, the plain wheel scrolls the page around it. Browsers report a pinch on a touchpad as Ctrl and the wheel. */
export function scrollsHostPage({ ctrlKey, metaKey }: WheelEvent): boolean {
  return isInIframe() && !ctrlKey && !metaKey;
}
