import { MAX_SLIDE_LENGTH } from '#scenario/library/playlist-schema.ts';
import { toPlainText } from '../editor/plain-text.ts';

/** Finds the title and the text of a PDF's page. */

/** A piece of text in one font. Both measures are shares of the page's height. */
export interface TextRun {
  readonly text: string;
  readonly size: number;
  /** From the top of the page. */
  readonly baseline: number;
}

/** Every keystroke in the editor stores all text, and a slide has far less than this. */
const MAX_TEXT_LENGTH = 2000;

/** A title begins within this share of the page, unless the text there is much smaller than the page's largest. */
const TITLE_ZONE = 0.3;
const MIN_TITLE_SIZE_RATIO = 0.55;

/** Below this, a page has only its footer. */
const FOOTER_START = 0.9;

/** A title's next line is at most this many times its size below. */
const MAX_LINE_SPACING = 1.5;
const MAX_TITLE_LINES = 3;
const SIZE_TOLERANCE = 0.03;

const hasLetters = ({ text }: TextRun): boolean => /\p{L}/u.test(text);

/** Removes what no reader can use, such as the private characters of bullets. */
function clean(text: string): string {
  return toPlainText(text)
    .replace(/[\p{Co}\p{Cs}\ufffd]/gu, '')
    .replace(/\s+/g, ' ')
    .trim();
}

/** Joins consecutive runs on one baseline. A line has the size of its largest letters, since bullets can be larger. */
function joinLines(runs: readonly TextRun[]): TextRun[] {
  const lines: TextRun[][] = [];
  for (const run of runs.filter(({ text }) => text !== '')) {
    const line = lines.at(-1) ?? [];
    const [first] = line;
    const isOnLine =
      first !== undefined && Math.abs(run.baseline - first.baseline) < Math.max(run.size, first.size) / 2;
    if (isOnLine) line.push(run);
    else lines.push([run]);
  }

  const joined = lines.map((line) => ({
    text: clean(line.map(({ text }) => text).join('')),
    size: findLargestSize(line.filter(hasLetters)),
    baseline: line[0]?.baseline ?? 0,
  }));
  return joined.filter(({ text }) => text !== '');
}

function findLargestSize(runs: readonly TextRun[]): number {
  return runs.reduce((largest, { size }) => Math.max(largest, size), 0);
}

function findTitle(allLines: readonly TextRun[]): string {
  const lines = allLines
    .filter((line) => hasLetters(line) && line.baseline > 0 && line.baseline < FOOTER_START)
    .toSorted((a, b) => a.baseline - b.baseline);
  const top = lines.filter(({ baseline }) => baseline <= TITLE_ZONE);
  const candidates = findLargestSize(top) >= MIN_TITLE_SIZE_RATIO * findLargestSize(lines) ? top : lines;

  const size = findLargestSize(candidates);
  const hasTitleSize = (line: TextRun): boolean => Math.abs(line.size - size) <= SIZE_TOLERANCE * size;
  const first = candidates.find(hasTitleSize);
  if (first === undefined) return '';

  const title = [first];
  for (const line of lines.slice(lines.indexOf(first) + 1).filter(hasTitleSize)) {
    const distance = line.baseline - (title.at(-1) ?? first).baseline;
    if (distance > MAX_LINE_SPACING * size || title.length === MAX_TITLE_LINES) break;
    title.push(line);
  }
  return title.map(({ text }) => text).join(' ');
}

/** A font that does not say which letters its glyphs are yields their numbers, most of which are control characters. */
function isReadable(runs: readonly TextRun[]): boolean {
  const characters = runs.map(({ text }) => text.replace(/\s/g, '')).join('');
  return characters.replace(/\p{Cc}/gu, '').length >= characters.length / 2;
}

export function readPageText(runs: readonly TextRun[]): { title: string; text: string } {
  const lines = isReadable(runs) ? joinLines(runs) : [];
  const text = lines.map((line) => line.text).join('\n');
  return { title: findTitle(lines).slice(0, MAX_SLIDE_LENGTH.title), text: text.slice(0, MAX_TEXT_LENGTH) };
}
