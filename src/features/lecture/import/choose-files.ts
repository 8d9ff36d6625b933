import { openDialog } from '#page/store/view/open-dialog.ts';

/** Lets the user choose files to make slides of. It must be called within a click. */
export function chooseSlideFiles(): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.multiple = true;
  input.accept = 'image/*';
  input.onchange = () => {
    const files = [...(input.files ?? [])];
    if (files.length > 0) openDialog({ kind: 'importSlides', files });
  };
  input.click();
}
