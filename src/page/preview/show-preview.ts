import { escapeHtml } from '#base/escape-html.ts';
import type { Size } from '#picture/layout/point.ts';
import type { RequestDemand } from '#picture/requests/row-count.ts';
import { SVG_PATTERN_DEFS } from '#picture/svg/page-paint.ts';
import type { NoteMark } from '#scenario/links/link-screen.ts';
import { choosePaneForMark, fitPicture, splitPicture } from '../layout/picture-split.ts';
import type { Stage } from '../layout/stage.ts';
import { isLargeScreen, isSmallScreen, readViewport } from '../layout/viewport.ts';
import type { ScreenSize, Viewport } from '../store/view/view-types.ts';

/**
 * A link's preview is the page without its controls. It has the page's class names, so the page's own style sheet puts
 * each part where the page will have it. test/browser/preview.spec.ts compares the two.
 */

export interface PreviewNotes {
  readonly texts: readonly string[];
  /** The index of the note at which the reader opens, and what that note points at. */
  readonly opening: number;
  readonly mark: NoteMark | undefined;
}

export interface PreviewContent {
  readonly language: string;
  readonly title: string;
  /** The line below the headline. */
  readonly summary: string;
  /** The notes of a link that opens in the reader. */
  readonly notes: PreviewNotes | null;
  readonly isReader: boolean;
  readonly rows: number;
  readonly requestDemand?: RequestDemand;
  /** How a scene divides the screen. Null in free play. */
  readonly stage: Stage | null;
  /** Set for a scene with questions. On a spacious screen its words get a column, and the drawings divide the rest. */
  readonly preferredSizes: readonly [ring: Size, table: Size] | null;
  /** The functions that draw the picture for a region, as SVG text. */
  readonly drawRing: (region: Size) => string;
  readonly drawTable: ((region: Size, ringRegion: Size | null) => string) | null;
}

/** Shows the preview in place of the opening notice, unless the page has got there first. */
export function showPreview(content: PreviewContent): void {
  const notice = document.getElementById('opening');
  if (notice === null) return;

  const viewport = readViewport();
  const { screen, isTall } = viewport;
  const hasSpace = screen === 'phone' ? isTall : screen !== 'sideways' || content.stage === null;
  const hasTable = content.drawTable !== null && (hasSpace || content.notes !== null);

  const preview = document.createElement('div');
  preview.id = 'preview';
  preview.lang = content.language;
  preview.inert = true;
  preview.innerHTML = renderPreview(content, readHeadline(notice, content.language), viewport, hasTable);
  notice.before(preview);

  try {
    dividePicture(preview, content);
    fillRegions(preview, content);
  } catch (error) {
    preview.remove();
    throw error;
  }
  addEventListener('hashchange', () => preview.remove(), { once: true });
}

/** Reads the headline from the notice that says, in each language, what is opening. */
function readHeadline(notice: HTMLElement, language: string): string {
  const kind = document.documentElement.dataset['opening'];
  return notice.querySelector(`[lang="${language}"] [data-link="${kind}"]`)?.textContent ?? '';
}

function measure(element: Element): Size {
  return { width: element.clientWidth, height: element.clientHeight };
}

function dividePicture(
  preview: HTMLElement,
  { preferredSizes, notes, rows, stage, requestDemand }: PreviewContent,
): void {
  const picture = preview.querySelector<HTMLElement>('.picture-column');
  if (picture === null) return;

  const space = measure(picture);
  const { direction, share } =
    preferredSizes === null || picture.matches('.fitted-picture')
      ? fitPicture(space, rows, { stage, isDebugging: false, requestDemand })
      : splitPicture(space, ...preferredSizes);
  picture.dataset['direction'] = direction;
  if (share !== null) return picture.style.setProperty('--share', `${100 * share}%`);

  const kept = stage?.subject === 'cluster' ? 'cluster' : choosePaneForMark(notes?.mark);
  picture.querySelector(`.region:not(.region-${kept})`)?.remove();
  picture.insertAdjacentHTML('beforeend', '<div class="quiet other-drawing"></div>');
}

function fillRegions(preview: HTMLElement, { drawRing, drawTable }: PreviewContent): void {
  const ring = preview.querySelector('.region-cluster > .region-content');
  const table = preview.querySelector('.region-logs > .region-content');

  const ringRegion = ring && measure(ring);
  if (table !== null && drawTable !== null) table.innerHTML = drawTable(measure(table), ringRegion);
  if (ring !== null && ringRegion !== null) ring.innerHTML = drawRing(ringRegion);
}

function renderPreview(content: PreviewContent, headline: string, viewport: Viewport, hasTable: boolean): string {
  const { screen, isSpacious } = viewport;
  const hasTwoColumns = isSpacious && content.preferredSizes !== null;
  const head = `<div class="live-head"><div class="headline" data-kind="row">
    <p class="headline-main">${escapeHtml(headline)}</p>
    <p class="headline-below">${escapeHtml(content.summary)}</p>
  </div></div>`;
  const parts = { head, ring: renderRegion('cluster'), table: hasTable ? renderRegion('logs') : '', screen };
  const withoutNotes = hasTwoColumns ? renderTwoColumns(parts) : renderStacked(content, parts);
  const hasReaderBar = content.isReader && !isLargeScreen(screen);

  return `<div class="shell shell-app">
    <div class="topbar" data-link-title><b class="topbar-title" dir="auto">${escapeHtml(content.title)}</b></div>
    <div class="work">${content.notes === null ? withoutNotes : renderReader(content.notes, parts)}</div>
    <div class="transport ${hasReaderBar ? 'transport-reader' : ''}"></div>
    <svg width="0" height="0">${SVG_PATTERN_DEFS}</svg>
  </div>`;
}

function renderRegion(name: string): string {
  return `<div class="region region-${name}"><div class="region-content"></div></div>`;
}

interface PreviewParts {
  readonly head: string;
  readonly ring: string;
  /** Empty if the ring stands alone. */
  readonly table: string;
  readonly screen: ScreenSize;
}

/** Returns the HTML of the stacked arrangement. It mirrors `StackedRun` in shell/live-picture.tsx. */
function renderStacked({ rows, stage }: PreviewContent, { head, ring, table, screen }: PreviewParts): string {
  const attributes = ['data-main="cluster"', 'data-headline'];
  attributes.push(table === '' ? 'data-slots="0"' : 'data-slots="1" data-beside="logs"');
  if (stage !== null) attributes.push(`data-subject="${stage.subject}"`);
  const style = `--rows: ${rows}; --table-share: ${stage?.tableShare ?? 0}%`;
  // In a scene on a phone, the actions are folded into the row of "Continue".
  const hasFoot = screen !== 'phone' || stage === null;

  let picture = ring;
  if (table !== '')
    picture = screen === 'phone' ? renderFitted(ring, table) : `${ring}<div class="live-panels">${table}</div>`;

  return `<div class="pane live live-${screen}" ${attributes.join(' ')} style="${style}">
    ${head}${picture}
    ${isSmallScreen(screen) ? '<div class="live-asks"><div class="live-more"></div></div>' : ''}
    ${isSmallScreen(screen) && table === '' ? '<div class="tab-list"></div>' : ''}
    ${hasFoot ? '<div class="live-foot"></div>' : ''}
  </div>`;
}

/** Returns the HTML of the arrangement in two columns. It mirrors `TwoColumnRun`. */
function renderTwoColumns({ head, ring, table, screen }: PreviewParts): string {
  return `<div class="live live-${screen} two-columns" data-one-arrangement>
    <div class="pane picture-pane"></div>
    <div class="reading-column">${head}</div>
    <div class="picture-column">${ring}${table}</div>
    <div class="live-foot"></div>
  </div>`;
}

/** Returns the HTML of the reader. It mirrors `ReaderWords`. */
function renderReader(notes: PreviewNotes, { ring, table, screen }: PreviewParts): string {
  const words = isLargeScreen(screen) ? renderNoteColumn(notes) : renderNoteStack(notes);
  return `<div class="live live-${screen} two-columns" data-column="notes">
    <div class="pane picture-pane"></div>
    ${words}
    ${renderFitted(ring, table)}
    <div class="live-foot"></div>
  </div>`;
}

/** Returns the HTML of the picture beside the reader's words. It mirrors `FittedPicture`. */
function renderFitted(ring: string, table: string): string {
  return `<div class="picture-column fitted-picture">${ring}${table}</div>`;
}

function renderNoteText(text: string): string {
  return `<span class="note-text" dir="auto">${escapeHtml(text)}</span>`;
}

function renderNoteColumn({ texts, opening }: PreviewNotes): string {
  const rows = texts.map(
    (text, index) => `<li aria-current="${index === opening}" ${index === 0 || index === opening ? 'data-heading' : ''}>
      <span class="note-number">${index + 1}</span>
      <div class="note-open">${renderNoteText(text)}<small class="note-caption">&nbsp;</small></div>
    </li>`,
  );
  return `<div class="pane note-column"><ol class="notes">${rows.join('')}</ol></div><div class="reader-line"></div>`;
}

function renderNoteStack({ texts, opening }: PreviewNotes): string {
  const renderCard = (text: string, attributes: string): string =>
    `<div class="note-card" ${attributes}><p class="note-heading">&nbsp;</p>${renderNoteText(text)}</div>`;
  const spacers = texts.filter((_, index) => index !== opening).map((text) => renderCard(text, 'aria-hidden="true"'));

  return `<div class="reader-words">
    <div>${renderCard(texts[opening] ?? '', '')}<div class="reader-line"></div></div>${spacers.join('')}
  </div>`;
}
