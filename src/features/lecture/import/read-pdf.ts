import type * as PdfJs from 'pdfjs-dist';
import { isSingleFile } from '../single-file.ts';
import { computeFittingScale, type DrawnPage, drawPicture } from './draw-page.ts';
import { toFileLabel } from './file-title.ts';
import { getImportTexts, ImportProblem } from './import-problem.ts';
import { readPageText, type TextRun } from './page-text.ts';

/** Returns the address of one of pdf.js's files, which scripts/vite/pdf-reader.ts has put beside the page. */
function locate(path: string): string {
  return new URL(`pdf/${path}`, document.baseURI).href;
}

async function loadPdfJs(): Promise<typeof PdfJs> {
  const texts = getImportTexts();
  if (isSingleFile()) throw new ImportProblem(texts.notInSingleFile);

  try {
    const pdfJs = (await import(/* @vite-ignore */ locate('pdf.js'))) as typeof PdfJs;
    pdfJs.GlobalWorkerOptions.workerSrc = locate('pdf.worker.js');
    pdfJs.GlobalWorkerOptions.rendererSrc = locate('pdf.renderer.js');
    return pdfJs;
  } catch (error) {
    // Every browser names the import in its message for a failed download.
    const isDownloadError = error instanceof TypeError && /import/i.test(error.message);
    throw new ImportProblem(isDownloadError ? texts.readerNotLoaded : texts.oldBrowser);
  }
}

function explainOpenError(error: unknown, file: string): unknown {
  const { name } = error as Partial<Error>;
  if (name === 'PasswordException') return new ImportProblem(getImportTexts().locked(file));
  return name === 'InvalidPDFException' ? new ImportProblem(getImportTexts().damaged(file)) : error;
}

async function readRuns(page: PdfJs.PDFPageProxy, viewport: PdfJs.PageViewport): Promise<TextRun[]> {
  const { items } = await page.getTextContent();
  return items.flatMap((item) => {
    if (!('str' in item)) return [];
    const [, , upX = 0, upY = 0, x = 0, y = 0] = item.transform as number[];
    const [, baseline = 0] = viewport.convertToViewportPoint(x, y) as number[];
    const size = Math.hypot(upX, upY) * viewport.scale;
    return { text: item.str, size: size / viewport.height, baseline: baseline / viewport.height };
  });
}

async function drawPage(pdf: PdfJs.PDFDocumentProxy, number: number, file: string): Promise<DrawnPage> {
  const page = await pdf.getPage(number);
  const viewport = page.getViewport({ scale: computeFittingScale(page.getViewport({ scale: 1 })) });
  // For a display, pdf.js waits for animation frames, which a hidden tab does not get.
  const url = await drawPicture(viewport, (canvas) => page.render({ canvas, viewport, intent: 'print' }).promise);
  const { title, text } = readPageText(await readRuns(page, viewport));
  page.cleanup();
  return { slide: { title, text, pdf: { file, title } }, url, pageCount: pdf.numPages };
}

/** Draws each page of a PDF. `checkCount` may throw, before any page is drawn. */
export async function* readPdf(
  file: File,
  checkCount: (pageCount: number) => void,
  signal: AbortSignal,
): AsyncGenerator<DrawnPage> {
  const [pdfJs, data] = await Promise.all([loadPdfJs(), file.arrayBuffer()]);
  signal.throwIfAborted();
  const loading = pdfJs.getDocument({
    data,
    cMapUrl: locate('cmaps/'),
    iccUrl: locate('iccs/'),
    standardFontDataUrl: locate('standard_fonts/'),
    wasmUrl: locate('wasm/'),
    verbosity: pdfJs.VerbosityLevel.ERRORS,
  });
  // This also ends the work on a page that takes too long.
  const stop = (): void => void loading.destroy();
  signal.addEventListener('abort', stop);

  try {
    const pdf = await loading.promise.catch((error: unknown) => {
      throw explainOpenError(error, file.name);
    });
    if (pdf.numPages === 0) throw new ImportProblem(getImportTexts().empty(file.name));
    checkCount(pdf.numPages);

    for (let number = 1; number <= pdf.numPages; number++) {
      yield await drawPage(pdf, number, toFileLabel(file)).catch(() => {
        throw new ImportProblem(getImportTexts().badPage(file.name, number));
      });
    }
  } finally {
    signal.removeEventListener('abort', stop);
    if (!signal.aborted) stop();
  }
}
