import { escapeHtml } from '#base/escape-html.ts';
import type { Size } from '#picture/layout/point.ts';
import { SVG_PATTERN_DEFS } from '#picture/svg/page-paint.ts';
import { splitPicture } from '../layout/picture-split.ts';
import type { Stage } from '../layout/stage.ts';
import { isSmallScreen, readViewport } from '../layout/viewport.ts';
import type { ScreenSize, Viewport } from '../store/view/view-types.ts';

/**
 * A link's preview is the page without its controls. It has the page's class names, so the page's own style sheet puts
 * each part where the page will have it. test/browser/preview.spec.ts compares the two.
 */

export interface PreviewContent {
  readonly language: string;
  readonly title: string;
  /** The line below the headline. */
  readonly summary: string;
  /** The sender's note, or else the title that the sender has given the moment. */
  readonly remark: { readonly kind: 'note' | 'title'; readonly text: string } | null;
  readonly rows: number;
  /** How a scene divides the screen. Null in free play. */
  readonly stage: Stage | null;
  /** Set for a scene with questions. On a spacious screen its words get a column, and the drawings divide the rest. */
  readonly preferredSizes: readonly [ring: Size, table: Size] | null;
  /** These return SVG text. */
  readonly drawRing: (region: Size) => string;
  readonly drawTable: ((region: Size, ringRegion: Size) => string) | null;
}

/** Shows the preview in place of the opening notice, unless the page has got there first. */
export function showPreview(content: PreviewContent): void {
  const notice = document.getElementById('opening');
  if (notice === null) return;

  const viewport = readViewport();
  const { screen, isTall, fitsNote } = viewport;
  const givesWayToNote = isSmallScreen(screen) && content.remark !== null && !fitsNote;
  const hasSpace = screen === 'phone' ? isTall : screen !== 'sideways' || content.stage === null;
  const hasTable = content.drawTable !== null && hasSpace && !givesWayToNote;

  const preview = document.createElement('div');
  preview.id = 'preview';
  preview.lang = content.language;
  preview.inert = true;
  preview.innerHTML = renderFrame(content, readHeadline(notice, content.language), viewport, hasTable);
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

/** The notice says what is opening, in each language. */
function readHeadline(notice: HTMLElement, language: string): string {
  const kind = document.documentElement.dataset['opening'];
  return notice.querySelector(`[lang="${language}"] [data-link="${kind}"]`)?.textContent ?? '';
}

function measure(element: Element): Size {
  return { width: element.clientWidth, height: element.clientHeight };
}

function dividePicture(preview: HTMLElement, { preferredSizes }: PreviewContent): void {
  const picture = preview.querySelector<HTMLElement>('.frame-picture');
  if (picture === null || preferredSizes === null) return;

  const { direction, share } = splitPicture(measure(picture), ...preferredSizes);
  picture.dataset['direction'] = direction;
  picture.style.setProperty('--share', `${100 * share}%`);
}

function fillRegions(preview: HTMLElement, { drawRing, drawTable }: PreviewContent): void {
  const [ring, table] = preview.querySelectorAll('.region-content');
  if (ring === undefined) return;

  const ringRegion = measure(ring);
  if (table !== undefined && drawTable !== null) table.innerHTML = drawTable(measure(table), ringRegion);
  ring.innerHTML = drawRing(ringRegion);
}

function renderFrame(content: PreviewContent, headline: string, viewport: Viewport, hasTable: boolean): string {
  const { screen, isSpacious } = viewport;
  const isFramed = isSpacious && content.preferredSizes !== null;
  const head = `<div class="live-head"><div class="headline" data-kind="row">
    <p class="headline-main">${escapeHtml(headline)}</p>
    <p class="headline-below">${escapeHtml(content.summary)}</p>
  </div></div>`;
  const parts = { head, ring: renderRegion('cluster'), table: hasTable ? renderRegion('logs') : '', screen };

  return `<div class="shell shell-app">
    <div class="topbar"><b class="topbar-title" dir="auto">${escapeHtml(content.title)}</b></div>
    ${renderRemark(content.remark)}
    <div class="work">${isFramed ? renderFramed(parts) : renderStacked(content, parts)}</div>
    <div class="transport"></div>
    <svg width="0" height="0">${SVG_PATTERN_DEFS}</svg>
  </div>`;
}

function renderRegion(name: string): string {
  return `<div class="region region-${name}"><div class="region-content"></div></div>`;
}

interface FrameParts {
  readonly head: string;
  readonly ring: string;
  /** Empty if the ring stands alone. */
  readonly table: string;
  readonly screen: ScreenSize;
}

/** Mirrors `StackedRun` in shell/live-picture.tsx. */
function renderStacked({ rows, stage }: PreviewContent, { head, ring, table, screen }: FrameParts): string {
  const attributes = ['data-main="cluster"', 'data-headline'];
  attributes.push(table === '' ? 'data-slots="0"' : 'data-slots="1" data-beside="logs"');
  if (stage !== null) attributes.push(`data-subject="${stage.subject}"`);
  const style = `--rows: ${rows}; --table-share: ${stage?.tableShare ?? 0}%`;
  // In a scene on a phone, the actions are folded into the row of "Continue".
  const hasFoot = screen !== 'phone' || stage === null;

  return `<div class="pane live live-${screen}" ${attributes.join(' ')} style="${style}">
    ${head}${ring}
    ${table && `<div class="live-panels">${table}</div>`}
    ${isSmallScreen(screen) ? '<div class="live-asks"><div class="live-more"></div></div>' : ''}
    ${isSmallScreen(screen) && table === '' ? '<div class="tab-list"></div>' : ''}
    ${hasFoot ? '<div class="live-foot"></div>' : ''}
  </div>`;
}

/** Mirrors `FramedRun`. */
function renderFramed({ head, ring, table, screen }: FrameParts): string {
  return `<div class="live live-${screen} frame" data-one-frame>
    <div class="pane picture-pane"></div>
    <div class="reading-column">${head}</div>
    <div class="frame-picture">${ring}${table}</div>
    <div class="live-foot"></div>
  </div>`;
}

function renderRemark(remark: PreviewContent['remark']): string {
  if (remark === null) return '';

  const text = escapeHtml(remark.text);
  if (remark.kind === 'title')
    return `<div class="note-strip"><div class="moment-title"><b dir="auto">${text}</b></div></div>`;

  const note = `<div class="note-text"><blockquote dir="auto">${text}</blockquote></div><div class="note-actions"></div>`;
  return `<div class="note-strip"><ol class="notes"><li>${note}</li></ol></div>`;
}
