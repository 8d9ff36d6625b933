/**
 * Copies a text, which may still be in the making. WebKit accepts a write only while the click is being handled, and so
 * not after an `await`. Call this from the click's handler.
 */
export async function copyText(text: string | Promise<string>): Promise<void> {
  if (typeof text === 'string') return navigator.clipboard.writeText(text);

  const blob = text.then((made) => new Blob([made], { type: 'text/plain' }));
  return navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })]);
}
