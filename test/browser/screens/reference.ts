import type { Shape } from './measure.ts';

/**
 * A reference has a section for each size of a screen. A line stands for all elements with the same name and style, and
 * has their x, y, width and height. Unlike pixels, these hold across versions of Chromium, because the page brings its
 * own fonts.
 */

export interface Section {
  readonly title: string;
  readonly shapes: readonly Shape[];
}

/**
 * The screens that people see most, with the pointer that they mostly use there. Each is in English, because the page
 * ships no Chinese font.
 */
export const REFERENCES: readonly string[] = [
  'first-visit-touch',
  'first-visit-mouse',
  'selected-server-mouse',
  'question-touch',
  'question-mouse',
  'task-touch',
  'learn-touch',
  'script-answer-touch',
  'script-answer-mouse',
  'typed-logs-mouse',
  'presenting-question-mouse',
  'embedded-mouse',
];

/** The top bar is the same everywhere, so only these references record it. */
const WITH_TOP_BAR = /^first-visit-/;

/** Allows for rounding, and for symbols such as ✓ that come from the system's fonts. */
const TOLERANCE_PX = 4;
/** Stands for the y of what must be scrolled to, which would change with every word above it. */
const OUT_OF_VIEW = '~';

/** Returns the box around a group in view. Out of view, the first element stands for the group. */
function formatBox([first, ...others]: readonly [Shape, ...Shape[]]): string {
  const boxes = first.isInView ? [first, ...others].map(({ box }) => box) : [first.box];
  const left = Math.min(...boxes.map((box) => box.left));
  const top = Math.min(...boxes.map((box) => box.top));
  const width = Math.max(...boxes.map((box) => box.right)) - left;
  const height = Math.max(...boxes.map((box) => box.bottom)) - top;
  return [Math.round(left), first.isInView ? Math.round(top) : OUT_OF_VIEW, Math.round(width), Math.round(height)].join(
    ' ',
  );
}

function groupShapes(shapes: readonly Shape[]): [Shape, ...Shape[]][] {
  const groups = new Map<string, [Shape, ...Shape[]]>();
  for (const shape of shapes) {
    const key = [shape.name, shape.style, shape.isInView].join();
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [shape]);
    else group.push(shape);
  }
  return [...groups.values()];
}

/** A style is printed only where it first occurs with its name. */
function formatLines(sections: readonly Section[]): string[] {
  const printed = new Set<string>();
  return sections.flatMap(({ title, shapes }) => [
    `# ${title}`,
    ...groupShapes(shapes).map((group) => {
      const [{ name, style }] = group;
      const count = group.length > 1 ? ` ×${group.length}` : '';
      const newStyle = printed.has(name + style) ? '' : style;
      printed.add(name + style);
      return `${formatBox(group)} ${name}${count}  ${newStyle}`.trimEnd();
    }),
  ]);
}

function isClose(line: string, other: string): boolean {
  const words = line.split(' ');
  const otherWords = other.split(' ');
  const isNear = (index: number): boolean =>
    index < 4 && Math.abs(Number(words[index]) - Number(otherWords[index])) <= TOLERANCE_PX;
  return (
    words.length === otherWords.length && words.every((word, index) => word === otherWords[index] || isNear(index))
  );
}

/** Prints a screen. Lines within the tolerance keep their stored form, so that a diff shows only real changes. */
export function formatReference(name: string, sections: readonly Section[], stored: string): string {
  const isRecorded = (shape: Shape): boolean => !shape.isInTopBar || WITH_TOP_BAR.test(name);
  const recorded = sections.map(({ title, shapes }) => ({ title, shapes: shapes.filter(isRecorded) }));

  const unused = stored.split('\n');
  const lines = formatLines(recorded).map((line) => {
    const index = unused.findIndex((other) => isClose(line, other));
    return index < 0 ? line : unused.splice(index, 1).join('');
  });
  return `${lines.join('\n')}\n`;
}
