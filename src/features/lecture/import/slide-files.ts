import { isEmbedded, isProjectorWindow } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';

/** Opens the dialog that makes slides of files. Returns false unless all of them are pictures. */
export function openSlides(files: readonly File[]): boolean {
  const state = appStore.getState();
  const areSlides = files.length > 0 && files.every(({ type }) => type.startsWith('image/'));
  // These windows never show the editor.
  if (!areSlides || isEmbedded(state) || isProjectorWindow(state)) return false;

  openDialog({ kind: 'importSlides', files });
  return true;
}
