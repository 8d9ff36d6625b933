import { wrapText } from '#picture/layout/text-metrics.ts';
import type { FigureTheme } from '#picture/marks/mark.ts';
import { figureToSvg } from '#picture/svg/svg.ts';
import { serializeSvg } from '#picture/svg/svg-file.ts';
import { captureElement } from './capture.ts';

/** The controls, which mean nothing in a picture. A question's choices stay. */
const CONTROLS = [
  'input, select, textarea',
  '.quiet, .icon-button, .button:not(.answer), .text-buttons > button',
  '.live-foot, .live-more, .headline-buttons, .notice-area, .tab-list',
  '.workbench-strip, .follow-bar, .st-tools, .code-tools, .code-margin[aria-pressed="false"]',
].join();

/** The parts of the page that can be saved as they are displayed. The first selector that matches counts. */
const PAGE_PARTS = {
  screen: { selectors: ['.live', '.slide-page'], omitted: CONTROLS },
  /** The event's whole handler, also if the pane shows only some of it. Without one, the lines in sight. */
  code: {
    selectors: ['.code-view .code-path', '.code-view', '.code-pane .cm-editor'],
    omitted: `${CONTROLS}, .code-path-name`,
  },
  scenePicture: { selectors: ['.picture'], omitted: CONTROLS },
} as const;
export type PagePart = keyof typeof PAGE_PARTS;

export function isPagePart(name: string): name is PagePart {
  return name in PAGE_PARTS;
}

/** Returns null if the part is not on the screen. */
export function findPagePart(part: PagePart): HTMLElement | null {
  const elements = PAGE_PARTS[part].selectors.map((selector) => document.querySelector<HTMLElement>(selector));
  return elements.find((element) => element !== null && element.offsetHeight > 0) ?? null;
}

interface Caption {
  readonly title: string;
  readonly description?: string | undefined;
  /** Stands below the picture, unless it is empty. */
  readonly warning: string;
}

const MARGIN = 16;
const WARNING = { size: 13, lineHeight: 18, usableWidthShare: 0.88 };

/** Returns the part as an SVG file, or null if it is not on the screen. */
export function capturePagePart(part: PagePart, theme: FigureTheme, caption: Caption): string | null {
  const element = findPagePart(part);
  const capture = element && captureElement(element, { theme, omitted: PAGE_PARTS[part].omitted });
  if (capture === null) return null;

  const { bounds, content } = capture;
  content.setAttribute(
    'transform',
    `translate(${Math.round(MARGIN - bounds.left)} ${Math.round(MARGIN - bounds.top)})`,
  );
  const width = bounds.right - bounds.left;
  const bottom = MARGIN + bounds.bottom - bounds.top;

  const { title, description, warning } = caption;
  const { size, lineHeight, usableWidthShare } = WARNING;
  const marks = wrapText(warning, size, usableWidthShare * width).map(
    (text, index) =>
      ({ kind: 'text', x: MARGIN, y: bottom + (index + 1) * lineHeight, text, size, isStrong: true }) as const,
  );
  const sheet = { width: width + 2 * MARGIN, height: bottom + marks.length * lineHeight + MARGIN, marks };
  const svg = figureToSvg({ ...sheet, title, ...(description !== undefined && { description }) }, theme);
  // The content goes between the paper and the warning, which a pane's background would otherwise cover.
  return svg.replace(/^<rect .*\n/m, (paper) => `${paper}${serializeSvg(content)}\n`);
}
