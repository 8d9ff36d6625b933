export const isInIframe = (): boolean => window.parent !== window;

/**
 * Whether a wheel event is left to the page around the iframe, as the plain wheel is. Browsers report a pinch on a
 * touchpad as Ctrl and the wheel.
 */
export function scrollsHostPage({ ctrlKey, metaKey }: WheelEvent): boolean {
  return isInIframe() && !ctrlKey && !metaKey;
}
