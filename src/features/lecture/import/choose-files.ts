import { openDialog } from '#page/store/view/open-dialog.ts';

/** Lets the user choose files to make slides of. It must be called within a click. */
export function chooseSlideFiles(): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.multiple = true;
  input.accept = '.pdf,application/pdf,image/*';
  input.oncancel = () => input.remove();
  input.onchange = () => {
    input.remove();
    const files = [...(input.files ?? [])];
    if (files.length > 0) openDialog({ kind: 'importSlides', files });
  };
  // Safari may drop the choice of an input that is not in the document.
  input.hidden = true;
  document.body.append(input);
  input.click();
}
