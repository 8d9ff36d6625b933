import { at } from '#base/assert.ts';
import type { Job } from '#base/job.ts';
import type { Slide } from '#scenario/library/playlist.ts';
import { createEntry, type LectureEntry } from '../saved-lectures.ts';
import { matchPages } from './match-pages.ts';

/** Puts the pages of a revised PDF in place of the old ones. All that the lecturer has added stays with its page. */

/** An old page, and the other items between it and the next page. */
interface Section {
  readonly entry: LectureEntry;
  readonly slide: Slide;
  readonly followers: LectureEntry[];
}

export interface Replacement {
  readonly entries: readonly LectureEntry[];
  readonly addedCount: number;
  readonly removedCount: number;
  /** The pages that the new PDF lacks, and that stay because something hangs on them. */
  readonly lost: readonly LectureEntry[];
}

/** Returns the names of the PDFs that a lecture has pages of. */
export function listPdfFiles(entries: readonly LectureEntry[]): string[] {
  return [...new Set(entries.flatMap(({ item }) => item.slide?.pdf?.file ?? []))];
}

function splitAtPages(
  entries: readonly LectureEntry[],
  file: string,
): { opening: LectureEntry[]; sections: Section[] } {
  const opening: LectureEntry[] = [];
  const sections: Section[] = [];
  for (const entry of entries) {
    const { slide } = entry.item;
    if (slide?.pdf?.file === file) sections.push({ entry, slide, followers: [] });
    else (sections.at(-1)?.followers ?? opening).push(entry);
  }
  return { opening, sections };
}

function isRenamed({ title, pdf }: Slide): boolean {
  return title !== pdf?.title;
}

function hasWork({ entry: { item, waiting }, slide, followers }: Section): boolean {
  const hasOptions = (slide.notes ?? item.minutes ?? item.whatIfs) !== undefined;
  return hasOptions || isRenamed(slide) || waiting.length + followers.length > 0;
}

function withSlide({ entry }: Section, slide: Slide): LectureEntry {
  const { minutes, whatIfs } = entry.item;
  return { ...entry, item: { slide, ...(minutes !== undefined && { minutes }), ...(whatIfs && { whatIfs }) } };
}

function revise(section: Section, page: Slide): LectureEntry {
  const { title, notes } = section.slide;
  return withSlide(section, { ...page, ...(isRenamed(section.slide) && { title }), ...(notes && { notes }) });
}

/** A lost page takes the new file's name, so that the next revision can bring it back. */
function markAsLost(section: Section, file: string): LectureEntry {
  const { slide } = section;
  return withSlide(section, { ...slide, pdf: { title: slide.pdf?.title ?? '', file, pageLost: true } });
}

export function* replacePages(
  entries: readonly LectureEntry[],
  file: string,
  pages: readonly Slide[],
): Job<Replacement> {
  const { opening, sections } = splitAtPages(entries, file);
  const matches = yield* matchPages(
    sections.map(({ slide }) => slide),
    pages,
  );

  // For each new page, its entry and what follows that.
  const blocks = pages.map((slide) => [createEntry({ slide })]);
  const newFile = pages[0]?.pdf?.file ?? file;
  const lost: LectureEntry[] = [];
  let latest = opening;
  for (const [index, section] of sections.entries()) {
    const match = matches[index];
    if (match !== undefined) {
      latest = [revise(section, at(pages, match)), ...section.followers];
      blocks[match] = latest;
    } else if (hasWork(section)) {
      const marked = markAsLost(section, newFile);
      lost.push(marked);
      latest.push(marked, ...section.followers);
    }
  }

  const matchedCount = matches.filter((match) => match !== undefined).length;
  return {
    entries: [...opening, ...blocks.flat()],
    addedCount: pages.length - matchedCount,
    removedCount: sections.length - matchedCount - lost.length,
    lost,
  };
}
