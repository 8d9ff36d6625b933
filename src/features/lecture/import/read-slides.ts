import { BYTES_PER_MB, hashPicture, MAX_PICTURES_MB, type Pictures } from '#scenario/library/pictures.ts';
import { MAX_LECTURE_ITEMS, type Slide } from '#scenario/library/playlist.ts';
import { getImportTexts, ImportProblem } from './import-problem.ts';
import { readPdf } from './read-pdf.ts';
import { readPicture } from './read-picture.ts';
import { isPdf, isPresentationFile } from './slide-files.ts';

const MAX_FILE_MB = 100;

export interface ImportProgress {
  readonly file: string;
  /** The pages of that file that have been read. */
  readonly done: number;
  readonly pageCount: number;
}

export interface ReadOptions {
  readonly signal: AbortSignal;
  readonly onProgress: (progress: ImportProgress) => void;
}

export interface ReadSlides {
  readonly slides: readonly Slide[];
  readonly pictures: Pictures;
}

/** Throws unless a lecture has room for this many more items. */
export function checkRoom(count: number, room: number): void {
  if (count > room) throw new ImportProblem(getImportTexts().tooManyPages(count, room, MAX_LECTURE_ITEMS));
}

export function checkPicturesSize(sizeMb: number): void {
  if (sizeMb > MAX_PICTURES_MB) throw new ImportProblem(getImportTexts().picturesTooLarge(MAX_PICTURES_MB));
}

function checkFile(file: File): void {
  const { name, size } = file;
  const texts = getImportTexts();
  if (isPresentationFile(file)) throw new ImportProblem(texts.exportFirst(name));
  if (size === 0) throw new ImportProblem(texts.empty(name));
  if (size > MAX_FILE_MB * BYTES_PER_MB) throw new ImportProblem(texts.fileTooLarge(name, MAX_FILE_MB));
}

/** Makes a slide of each page, in the order of the files' names. It stores nothing. `room` is the most that may result. */
export async function readSlides(files: readonly File[], room: number, options: ReadOptions): Promise<ReadSlides> {
  for (const file of files) checkFile(file);
  checkRoom(files.length, room);

  const slides: Slide[] = [];
  const pictures: Record<string, string> = {};
  let bytes = 0;
  for (const file of files.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))) {
    const earlier = slides.length;
    const checkCount = (pageCount: number): void => checkRoom(earlier + pageCount, room);
    const pages = isPdf(file) ? readPdf(file, checkCount, options.signal) : [await readPicture(file)];
    for await (const { slide, url, pageCount } of pages) {
      options.signal.throwIfAborted();
      const picture = hashPicture(url);
      if (!(picture in pictures)) bytes += url.length;
      checkPicturesSize(bytes / BYTES_PER_MB);

      pictures[picture] = url;
      slides.push({ ...slide, picture });
      options.onProgress({ file: file.name, done: slides.length - earlier, pageCount });
    }
  }
  return { slides, pictures };
}
