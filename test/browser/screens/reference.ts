import type { Page } from '@playwright/test';

/**
 * A reference has a section for each size of a screen, with the x, y, width and height of its landmarks. Unlike pixels,
 * these hold across versions of Chromium, because the page brings its own fonts.
 */

export interface Section {
  readonly title: string;
  readonly lines: readonly string[];
}

/** The large parts of a screen. What is inside them is left to the audit, so that moving a badge changes no reference. */
const LANDMARKS: readonly string[] = [
  '.headline',
  '.cluster-drawing',
  '.log-table',
  '.log-answer',
  '.side-pane',
  '.workbench-panel',
  '.task-card',
  '.action-bar',
  '.transport',
  '.place-head',
  '.place-tile',
];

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

/** Allows for rounding, and for symbols such as ✓ that come from the system's fonts. */
const TOLERANCE_PX = 4;

/** Returns a line such as `0 720 1024 48 .transport` for the first element of each landmark, if it is in view. */
export function measureLandmarks(page: Page): Promise<string[]> {
  return page.evaluate((selectors) => {
    const lines: string[] = [];
    for (const selector of selectors) {
      const element = [...document.querySelectorAll(selector)].find((each) =>
        each.checkVisibility({ visibilityProperty: true }),
      );
      if (element === undefined) continue;

      // The full height of a long page would change with every word in it.
      const { x, y, width, bottom } = element.getBoundingClientRect();
      const height = Math.min(bottom, innerHeight) - y;
      if (height > 0) lines.push(`${[x, y, width, height].map(Math.round).join(' ')} ${selector}`);
    }
    return lines;
  }, LANDMARKS);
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
export function formatReference(sections: readonly Section[], stored: string): string {
  const measured = sections.flatMap(({ title, lines }) => [`# ${title}`, ...lines]);

  const unused = stored.split('\n');
  const lines = measured.map((line) => {
    const index = unused.findIndex((other) => isClose(line, other));
    return index < 0 ? line : unused.splice(index, 1).join('');
  });
  return `${lines.join('\n')}\n`;
}
