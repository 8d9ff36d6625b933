/** Measures the page for the audit, without knowing which screen it shows. */

export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** A line of text or a control. */
export interface Item {
  readonly name: string;
  readonly box: Box;
  /** What scrolling has left of the box in view, or null. */
  readonly inView: Box | null;
  /** The areas that clip the item and that the user cannot scroll, the viewport included. */
  readonly clips: readonly { readonly name: string; readonly box: Box; readonly hasEllipsis: boolean }[];
  /** The name of an element that lies over the item. */
  readonly coveredBy: string | null;
}

interface TextLine extends Item {
  /** In px on the screen, after any scaling. */
  readonly fontSize: number;
  readonly isMiniature: boolean;
  /** Whether it names a main action. The title of the next scene, which follows such a name, does not. */
  readonly isActionLabel: boolean;
  /** The blocks that the text is laid out in. */
  readonly blocks: readonly { readonly name: string; readonly box: Box }[];
  /** Whether it stays in place while other text scrolls under it. */
  readonly isSticky: boolean;
  /** Whether it has scrolled under something that stays in place. */
  readonly isUnderSticky: boolean;
  /** Whether it belongs to a drawing, or stands on one on purpose. */
  readonly isInDrawing: boolean;
  /** Whether it is a log entry in a sentence, which is drawn like its cell. */
  readonly isEntry: boolean;
}

interface Control extends Item {
  /** Whether it is a button or a field, rather than a link or a mark in a drawing. */
  readonly needsTouchSize: boolean;
  /** Whether the screen is of little use without it: an action on the run, the way on or back, or an answer. */
  readonly isMainAction: boolean;
  readonly isPrimary: boolean;
}

/** A part of a drawing, as far as it is in view. */
interface Shape {
  readonly name: string;
  readonly box: Box;
}

interface Scroller {
  readonly name: string;
  readonly height: number;
  readonly scrollsDown: boolean;
  readonly scrollsSideways: boolean;
}

export interface Measurements {
  readonly viewport: Box;
  readonly isTouch: boolean;
  readonly lines: readonly TextLine[];
  readonly controls: readonly Control[];
  readonly scrollers: readonly Scroller[];
  /** What the ring and the table have painted. */
  readonly shapes: readonly Shape[];
  /** The messages in the ring that have words on them, and the names inside its servers. */
  readonly chips: readonly Shape[];
  readonly serverNames: readonly Shape[];
  /** The name of each row of the server table, with the whole height of its line. */
  readonly tableRows: readonly Shape[];
  /** Whether a button leads to the choices of a question that are out of sight. */
  readonly hasWayToChoices: boolean;
  /** The labels of the controls in each navigation bar, toolbar and tab list that is meant to have one row. */
  readonly bars: readonly { readonly name: string; readonly labels: readonly Box[] }[];
}

/** Runs in the page, so it cannot use anything outside itself. An open dialog, menu or popover is measured alone. */
export function measurePage(): Measurements {
  const FIELDS = 'button, select, textarea, input:not([type="file"]), [role="tab"]';
  const CONTROLS = `${FIELDS}, a[href], summary, [role="button"], [role="menuitem"], [role="option"], [role="slider"]`;
  const MAIN_ACTIONS =
    ':is(.action-bar, .transport, .original-run, .what-if) > button, .action-group > button, .action-unfold, .primary, button.answer';
  const DRAWINGS = '.cluster-drawing, .log-table';
  const viewport = { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
  const overlays = [...document.querySelectorAll('dialog[open], [role="dialog"], [role="menu"], :popover-open')];
  const root = overlays.findLast((overlay) => overlay.checkVisibility()) ?? document.body;

  /** Thousands of items ask about the same few ancestors, and the layout does not change meanwhile. */
  function memoize<Value>(read: (element: Element) => Value): (element: Element) => Value {
    const values = new Map<Element, Value>();
    return (element) => {
      if (!values.has(element)) values.set(element, read(element));
      return values.get(element) as Value;
    };
  }

  const styleOf = memoize((element) => getComputedStyle(element));
  const toBox = ({ left, right, top, bottom }: Box): Box => ({ left, right, top, bottom });
  const boxOf = memoize((element) => toBox(element.getBoundingClientRect()));
  const selectorOf = memoize((element) => [element.localName, ...element.classList].slice(0, 3).join('.'));
  const quote = (text: string | null): string => `“${(text ?? '').trim().replace(/\s+/g, ' ').slice(0, 30)}”`;
  const listAncestry = (element: Element | null): Element[] =>
    element === null ? [] : [element, ...listAncestry(element === root ? null : element.parentElement)];

  const canvas = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true });
  const colours = new Map<string, string>();
  /** Browsers print computed colours in different notations, so this reads them back from a pixel. */
  function toHex(colour: string): string {
    if (canvas === null || colour === 'none' || colour.startsWith('url')) return '#00000000';
    if (!colours.has(colour)) {
      canvas.clearRect(0, 0, 1, 1);
      canvas.fillStyle = colour;
      canvas.fillRect(0, 0, 1, 1);
      const bytes = [...canvas.getImageData(0, 0, 1, 1).data].map((byte) => byte.toString(16).padStart(2, '0'));
      colours.set(colour, `#${bytes.join('')}`);
    }
    return colours.get(colour) ?? '';
  }
  const fillOf = (element: Element): string =>
    toHex(element instanceof SVGGeometryElement ? styleOf(element).fill : styleOf(element).backgroundColor);
  const isOpaque = (element: Element): boolean => fillOf(element).endsWith('ff') && styleOf(element).opacity === '1';

  const overflowOf = memoize((element) => styleOf(element).overflow);
  const hasStickyPosition = memoize((element) => styleOf(element).position === 'sticky');
  // This clip path hides text from everybody except screen readers.
  const isVisuallyHidden = memoize((element) => styleOf(element).clipPath === 'inset(50%)');

  function isShown(element: Element): boolean {
    const { width, height } = element.getBoundingClientRect();
    if (width === 0 || height === 0) return false;
    if (!element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) return false;
    return !listAncestry(element).some(isVisuallyHidden);
  }

  function intersect(a: Box | null, b: Box): Box | null {
    if (a === null) return null;
    const [left, right] = [Math.max(a.left, b.left), Math.min(a.right, b.right)];
    const [top, bottom] = [Math.max(a.top, b.top), Math.min(a.bottom, b.bottom)];
    return left < right && top < bottom ? { left, right, top, bottom } : null;
  }

  const describeScrolling = memoize((element): Scroller => {
    const { overflowX, overflowY } = styleOf(element);
    const isPage = element === document.documentElement;
    const allows = (overflow: string): boolean => isPage || overflow === 'auto' || overflow === 'scroll';
    return {
      name: selectorOf(element),
      height: element.clientHeight,
      scrollsDown: allows(overflowY) && element.scrollHeight > element.clientHeight + 1,
      scrollsSideways: allows(overflowX) && element.scrollWidth > element.clientWidth + 1,
    };
  });

  /** Follows a box outwards through everything that clips it. Once it can be scrolled along an axis, it is reachable. */
  function clip(box: Box, parent: Element | null): Pick<Item, 'inView' | 'clips'> {
    const clips: Item['clips'][number][] = [];
    let inView: Box | null = box;
    let reach = {};
    // Only the viewport clips a fixed element.
    const ancestry = listAncestry(parent);
    const fixedIndex = ancestry.findIndex((ancestor) => styleOf(ancestor).position === 'fixed');
    const clipping = fixedIndex < 0 ? ancestry : ancestry.slice(0, fixedIndex + 1);
    for (const ancestor of [...clipping, document.documentElement]) {
      const isPage = ancestor === document.documentElement;
      if (overflowOf(ancestor) === 'visible' && !isPage) continue;

      const { textOverflow, webkitLineClamp } = styleOf(ancestor);
      const area = isPage ? viewport : boxOf(ancestor);
      const { scrollsDown, scrollsSideways } = describeScrolling(ancestor);
      if (scrollsDown) reach = { ...reach, top: -1e6, bottom: 1e6 };
      if (scrollsSideways) reach = { ...reach, left: -1e6, right: 1e6 };
      const hasEllipsis = textOverflow === 'ellipsis' || webkitLineClamp !== 'none';
      clips.push({ name: isPage ? 'the viewport' : selectorOf(ancestor), box: { ...area, ...reach }, hasEllipsis });
      inView = intersect(inView, area);
    }
    return { inView, clips };
  }

  /** Probes the start, the middle and the end of a box. Content may scroll under a sticky element. */
  function findCover(box: Box | null, isCover: (hit: Element) => boolean, owner: Element): string | null {
    if (box === null || box.bottom - box.top < 4 || box.right - box.left < 4) return null;
    const isSticky = (element: Element): boolean => hasStickyPosition(element) && !element.contains(owner);
    for (const share of [0.2, 0.5, 0.8]) {
      const hits = document.elementsFromPoint(box.left + share * (box.right - box.left), (box.top + box.bottom) / 2);
      const ownIndex = hits.findIndex((hit) => owner.contains(hit));
      const above = ownIndex < 0 ? hits : hits.slice(0, ownIndex);
      if (above.some((hit) => listAncestry(hit).some(isSticky))) continue;
      const cover = above.find(isCover);
      if (cover !== undefined) return selectorOf(cover);
    }
    return null;
  }

  function measureControl(element: Element): Control {
    const target = element.closest('label') ?? element;
    const [firstLine = target.getBoundingClientRect()] = target.getClientRects();
    const box = toBox(firstLine);
    const placed = clip(box, target.parentElement);
    // Within a drawing, marks lie over each other on purpose. covered.ts checks those of the cluster.
    const drawing = element.closest('svg, .story-canvas');
    const owner = drawing?.parentElement ?? target;
    // The ticks of commands stand on the timeline on purpose.
    const isCover = (hit: Element): boolean => !(element.matches('.scrubber') && hit.matches('.pin[data-tick]'));
    return {
      name: `${selectorOf(element)} ${quote(element.getAttribute('aria-label') ?? element.textContent)}`,
      box,
      ...placed,
      coveredBy: element.matches(':disabled') ? null : findCover(placed.inView, isCover, owner),
      // The marks of a story are as far apart as its lanes and rows, and lines of code and a table's rows as their text.
      // On a phone, the run's name lies between the track and the action bar, and Menu has the same command.
      needsTouchSize:
        element.matches(FIELDS) &&
        drawing === null &&
        element.closest('.code-line, .processes, .transport-runs') === null,
      isPrimary: element.matches('.primary') && styleOf(element).backgroundColor === styleOf(element).borderTopColor,
      isMainAction:
        root === document.body &&
        element.matches(MAIN_ACTIONS) &&
        // The choices of an answered question only show the result, and scroll with its words.
        !element.matches('.answer[aria-disabled="true"]') &&
        !element.closest('.side-pane, .shell-place, .editor-preview'),
    };
  }

  function measureShapes(selector: string, getName: (element: Element) => string): Shape[] {
    return [...root.querySelectorAll(selector)].filter(isShown).flatMap((element) => {
      const box = clip(boxOf(element), element.closest(DRAWINGS)?.parentElement ?? null).inView;
      return box === null ? [] : [{ name: getName(element), box }];
    });
  }

  function measurePaintedShapes(): Shape[] {
    const isPainted = (shape: Element): boolean => !fillOf(shape).endsWith('00') || styleOf(shape).stroke !== 'none';
    const nameOf = (shape: Element): string => (isPainted(shape) ? selectorOf(shape.closest(DRAWINGS) ?? shape) : '');
    return measureShapes(`:is(${DRAWINGS}) :is(circle, rect, text)`, nameOf).filter(({ name }) => name !== '');
  }

  /** Lists the blocks around an element, up to one that clips or scrolls, or that is positioned on its own. */
  function listBlocks(element: Element | null): Element[] {
    if (!(element instanceof HTMLElement) || element === document.body) return [];
    const { display, overflow, position } = styleOf(element);
    if (overflow !== 'visible') return [];
    const own = display === 'inline' || display === 'contents' ? [] : [element];
    return position === 'static' || position === 'relative' ? [...own, ...listBlocks(element.parentElement)] : own;
  }

  function measureLines(node: Text, element: Element): TextLine[] {
    const range = document.createRange();
    range.selectNodeContents(node);
    const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
    // The speaker sees a miniature of the audience's screen, and reads its words in the notes.
    const isMiniature = element.closest('.speaker-picture') !== null;
    const scale = matrix === null ? 1 : Math.hypot(matrix.a, matrix.b);
    const fontSize = Number.parseFloat(styleOf(element).fontSize) * scale;
    const blocks = listBlocks(element).map((block) => ({ name: selectorOf(block), box: boxOf(block) }));
    // A slider's handle passes over the labels of its track.
    const owner = element.closest('[role="slider"]') ?? element;
    // Messages do not avoid each other, so the symbol of a small reply may lie under another one. Chips have their own rule.
    const mayCover = (hit: Element): boolean => element.matches('.answer-symbol') && hit.closest('.message') !== null;

    return [...range.getClientRects()]
      .filter(({ width }) => width > 1)
      .map(({ left, right, top, bottom }) => {
        // Letters are less tall than their line.
        const trim = (bottom - top) * 0.22;
        const box = { left, right, top: top + trim, bottom: bottom - trim };
        const placed = clip(box, element);
        return {
          name: `${selectorOf(element)} ${quote(node.data)}`,
          box,
          ...placed,
          coveredBy: findCover(
            placed.inView,
            (hit) => !hit.contains(element) && !mayCover(hit) && isOpaque(hit),
            owner,
          ),
          fontSize,
          isMiniature,
          isActionLabel: element.closest(MAIN_ACTIONS) !== null && element.closest('.next-scene-label') === null,
          isSticky: stickies.includes(element),
          isUnderSticky:
            !stickies.includes(element) && stickies.some((sticky) => intersect(box, boxOf(sticky)) !== null),
          isInDrawing: element.closest('svg, .cluster-view') !== null,
          isEntry: element.closest('.mention-entry') !== null,
          blocks,
        };
      });
  }

  /** A text that src/page/jsx has wrapped counts as its parent's. */
  const listTexts = (element: Element): Text[] =>
    [...element.childNodes].flatMap((node) => {
      if (node instanceof Element && node.matches('raft-text')) return listTexts(node);
      return node instanceof Text && node.data.trim() !== '' ? [node] : [];
    });

  function measureLabel(control: Element): Box {
    if (control instanceof HTMLInputElement) return boxOf(control);

    const range = document.createRange();
    range.selectNodeContents(control);
    return toBox(range.getBoundingClientRect());
  }

  const isBar = (element: Element): boolean => {
    const { display, flexFlow } = styleOf(element);
    return (
      element.matches('header, nav, [role="toolbar"], [role="tablist"]') &&
      `${display} ${flexFlow}` === 'flex row nowrap'
    );
  };

  // Thumbnails are decoration. They are drawn at leisure, and too small to read.
  const elements = [root, ...root.querySelectorAll(':not(.place-picture *, raft-text)')].filter(isShown);
  const stickies = elements.filter((element) => listAncestry(element).some(hasStickyPosition));
  const controlElements = elements.filter((element) => element.matches(CONTROLS) && !element.closest('[inert]'));
  const controls = controlElements.map(measureControl);

  // Hit testing must also find the text and the covers that let clicks through.
  const override = document.head.appendChild(document.createElement('style'));
  override.textContent = '* { pointer-events: auto !important; }';
  const drawnLines = elements.flatMap((element) => listTexts(element).flatMap((node) => measureLines(node, element)));
  // Text may be drawn twice in one place, in two colours or with an ellipsis. The upper copy counts.
  const lines = [
    ...new Map(drawnLines.map((line) => [[line.name, line.box.left, line.box.top].join(), line])).values(),
  ];
  override.remove();

  return {
    viewport,
    isTouch: matchMedia('(pointer: coarse)').matches,
    lines,
    controls,
    scrollers: [document.documentElement, ...elements]
      .map(describeScrolling)
      .filter(({ scrollsDown, scrollsSideways }) => scrollsDown || scrollsSideways),
    shapes: measurePaintedShapes(),
    chips: measureShapes(
      '.message-body:has(text:not(.answer-symbol))',
      ({ textContent }) => `the chip ${quote(textContent)}`,
    ),
    serverNames: measureShapes('.cluster-drawing .server-name', ({ textContent }) => textContent),
    tableRows: [...root.querySelectorAll('.log-table .row-label')].filter(isShown).flatMap((row) => {
      const name = row.querySelector('text');
      return name === null ? [] : [{ name: name.textContent, box: boxOf(name) }];
    }),
    hasWayToChoices: controlElements.some((control) => control.matches('.more-choices > button')),
    bars: elements.filter(isBar).map((bar) => ({
      name: selectorOf(bar),
      labels: controlElements.filter((control) => bar.contains(control)).map(measureLabel),
    })),
  };
}
