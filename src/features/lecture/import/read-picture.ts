import { computeFittingScale, type DrawnPage, drawPicture } from './draw-page.ts';
import { toTitle } from './file-title.ts';
import { getImportTexts, ImportProblem } from './import-problem.ts';

/** The name that browsers give to a pasted picture. */
const PASTED_NAME = 'image.png';

/** Reads any picture that the browser can decode. It is drawn anew, which also removes a photo's place and time. */
export async function readPicture(file: File): Promise<DrawnPage> {
  const bitmap = await createImageBitmap(file).catch(() => {
    throw new ImportProblem(getImportTexts().badPicture(file.name));
  });

  const scale = Math.min(1, computeFittingScale(bitmap));
  const url = await drawPicture({ width: bitmap.width * scale, height: bitmap.height * scale }, (canvas) => {
    const context = canvas.getContext('2d');
    if (context === null) throw new Error('the canvas has no context');
    // A transparent picture was drawn for white paper, and would vanish in the dark theme.
    context.fillStyle = 'white';
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.imageSmoothingQuality = 'high';
    context.drawImage(bitmap, 0, 0, canvas.width, canvas.height);
  }).finally(() => bitmap.close());

  return { slide: { title: file.name === PASTED_NAME ? '' : toTitle(file), text: '' }, url, pageCount: 1 };
}
