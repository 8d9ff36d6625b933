import { isEmbedded, isProjectorWindow } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';

export function isPdf({ name, type }: File): boolean {
  return type === 'application/pdf' || /\.pdf$/i.test(name);
}

/** Whether a file is PowerPoint's, Keynote's or LibreOffice's own. The dialog says what to do with it. */
export function isPresentationFile({ name }: File): boolean {
  return /\.(pptx?|ppsx?|key|odp)$/i.test(name);
}

function isSlideFile(file: File): boolean {
  return file.type.startsWith('image/') || isPdf(file) || isPresentationFile(file);
}

/** Opens the dialog that makes slides of files. Returns false unless all of them are slides. */
export function openSlides(files: readonly File[]): boolean {
  const state = appStore.getState();
  const areSlides = files.length > 0 && files.every(isSlideFile);
  // These windows never show the editor.
  if (!areSlides || isEmbedded(state) || isProjectorWindow(state)) return false;

  openDialog({ kind: 'importSlides', files });
  return true;
}
