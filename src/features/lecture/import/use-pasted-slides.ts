import { useEffect } from 'react';
import { openSlides } from './slide-files.ts';

function pasteSlides(event: ClipboardEvent): void {
  const { clipboardData, target } = event;
  // Word and PowerPoint copy a picture of a text together with that text.
  const isField = target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement;
  if (clipboardData === null || (isField && clipboardData.getData('text/plain') !== '')) return;
  if (openSlides([...clipboardData.files])) event.preventDefault();
}

/** Makes a slide of each picture that is pasted while the component is mounted. */
export function usePastedSlides(): void {
  useEffect(() => {
    document.addEventListener('paste', pasteSlides);
    return () => document.removeEventListener('paste', pasteSlides);
  }, []);
}
