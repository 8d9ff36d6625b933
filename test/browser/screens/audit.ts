import type { Box, Item, Measurements } from './measure.ts';

/** The rules that every screen must follow. None of them knows a particular screen. */

/** Allows for rounding, and for letters being narrower than their boxes. */
const TOLERANCE_PX = 2;
const MIN_FONT_PX = 12;
const MAX_FONT_SIZES = 6;
const MIN_TOUCH_PX = 44;
/** A scrolling area shows at least two lines. */
const MIN_SCROLLER_PX = 44;
/** Text that ends in an ellipsis keeps about a word. */
const MIN_ELLIPSIS_EM = 4;

const widthOf = ({ left, right }: Box): number => right - left;
const heightOf = ({ top, bottom }: Box): number => bottom - top;

function isInside(inner: Box, outer: Box): boolean {
  const excess = [
    outer.left - inner.left,
    inner.right - outer.right,
    outer.top - inner.top,
    inner.bottom - outer.bottom,
  ];
  return Math.max(...excess) <= TOLERANCE_PX;
}

function overlap(a: Box | null, b: Box | null): boolean {
  if (a === null || b === null) return false;
  const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
  const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
  return Math.min(width, height) > TOLERANCE_PX;
}

const findClip = ({ box, clips }: Item) => clips.find((clip) => !isInside(box, clip.box));

function findClippedControls({ controls }: Measurements): string[] {
  return controls.flatMap((control) => {
    const clip = findClip(control);
    return clip === undefined ? [] : [`${control.name} sticks out of ${clip.name}`];
  });
}

function findClippedText({ lines }: Measurements): string[] {
  return lines.flatMap((line) => {
    const clip = findClip(line);
    if (clip === undefined) return [];
    if (clip.hasEllipsis && !line.isActionLabel)
      return widthOf(clip.box) < MIN_ELLIPSIS_EM * line.fontSize ? [`${line.name} is shortened to nothing`] : [];

    // A box of one line may drop a text that wraps onto a second one, but only as a whole.
    const wholeText = lines.filter(({ name }) => name === line.name);
    const isDropped =
      heightOf(clip.box) < 2 * line.fontSize && wholeText.every(({ box }) => box.top >= clip.box.bottom);
    return isDropped ? [] : [`${line.name} is cut off by ${clip.name}`];
  });
}

function findSpilledText({ lines }: Measurements): string[] {
  return lines.flatMap(({ name, box, blocks }) => {
    const block = blocks.find((candidate) => !isInside(box, candidate.box));
    return block === undefined ? [] : [`${name} spills out of ${block.name}`];
  });
}

function findCovered({ controls, lines }: Measurements): string[] {
  return [...controls, ...lines].flatMap(({ name, coveredBy }) =>
    coveredBy === null ? [] : [`${name} lies under ${coveredBy}`],
  );
}

function findOverprintedText({ lines }: Measurements): string[] {
  return lines.flatMap((line, index) =>
    lines
      .slice(index + 1)
      .filter((other) => line.isSticky === other.isSticky && overlap(line.inView, other.inView))
      .map((other) => `${line.name} overprints ${other.name}`),
  );
}

function findBrokenBars({ bars }: Measurements): string[] {
  return bars.flatMap(({ name, labels }) => {
    const middles = labels.map(({ top, bottom }) => (top + bottom) / 2);
    return Math.max(...middles) - Math.min(...middles) > 2 * TOLERANCE_PX ? [`${name} is not one row`] : [];
  });
}

/** A strip of tabs or a table may scroll sideways, but a whole page may not. */
function findBadScrollers({ scrollers, viewport }: Measurements): string[] {
  return scrollers.flatMap(({ name, height, scrollsDown, scrollsSideways }) => {
    if (scrollsSideways && height > 0.75 * heightOf(viewport)) return [`${name} scrolls sideways`];
    return scrollsDown && height < MIN_SCROLLER_PX ? [`${name} scrolls in a slit of ${height} px`] : [];
  });
}

function findTinyText({ lines }: Measurements): string[] {
  return lines
    .filter(({ fontSize, isMiniature }) => !isMiniature && fontSize < MIN_FONT_PX - 0.05)
    .map(({ name, fontSize }) => `${name} is only ${fontSize.toFixed(1)} px high`);
}

function findExcessFontSizes({ lines }: Measurements): string[] {
  const prose = lines.filter(({ isInDrawing, isEntry, isMiniature }) => !isInDrawing && !isEntry && !isMiniature);
  const examples = new Map(prose.map(({ fontSize, name }) => [fontSize.toFixed(1), name]));
  if (examples.size <= MAX_FONT_SIZES) return [];

  const sizes = [...examples].sort(([a], [b]) => Number(a) - Number(b)).map(([size, name]) => `${size} px in ${name}`);
  return [`the text has ${sizes.length} sizes: ${sizes.join(', ')}`];
}

function findRivalPrimaryButtons({ controls }: Measurements): string[] {
  const names = controls.filter(({ isPrimary, inView }) => isPrimary && inView !== null).map(({ name }) => name);
  return names.length > 1 ? [`there are ${names.length} primary buttons: ${names.join(', ')}`] : [];
}

function findSmallTouchTargets({ controls, isTouch }: Measurements): string[] {
  if (!isTouch) return [];
  return controls
    .filter(({ box, needsTouchSize }) => needsTouchSize && Math.min(widthOf(box), heightOf(box)) < MIN_TOUCH_PX - 0.5)
    .map(({ name, box }) => `${name} is too small to tap: ${Math.round(widthOf(box))}x${Math.round(heightOf(box))}`);
}

/** A thin line over a text is as bad as a solid shape, which `findCovered` would report. */
function findTextUnderDrawing({ lines, shapes }: Measurements): string[] {
  return lines
    .filter(({ isInDrawing, isSticky }) => !isInDrawing && !isSticky)
    .flatMap(({ name, inView }) => {
      const shape = shapes.find(({ box }) => overlap(box, inView));
      return shape === undefined ? [] : [`${name} meets ${shape.name}`];
    });
}

function findCrushedRows({ tableRows }: Measurements): string[] {
  const rows = tableRows.map(({ box }) => box).sort((a, b) => a.top - b.top);
  const isCrushed = rows.some((row, index) => row.bottom - (rows[index + 1]?.top ?? Infinity) > 0.5);
  return isCrushed ? ['the rows of the table are lower than their text'] : [];
}

/** A touch screen shows no scrollbar, so that scrolling alone is no way to an action. */
function findHiddenActions({ controls, hasWayToChoices }: Measurements): string[] {
  return controls
    .filter(({ isMainAction, name }) => isMainAction && !(hasWayToChoices && name.includes('.answer')))
    .filter(({ box, inView }) => inView === null || !isInside(box, inView))
    .map(({ name }) => `${name} is out of sight`);
}

function findCollidingChips({ chips, serverNames }: Measurements): string[] {
  return chips.flatMap((chip, index) =>
    [...chips.slice(index + 1), ...serverNames]
      .filter(({ box }) => overlap(box, chip.box))
      .map(({ name }) => `${chip.name} lies on ${name}`),
  );
}

const RULES = [
  findClippedControls,
  findClippedText,
  findSpilledText,
  findCovered,
  findOverprintedText,
  findBrokenBars,
  findBadScrollers,
  findTinyText,
  findSmallTouchTargets,
  findTextUnderDrawing,
  findCrushedRows,
  findHiddenActions,
  findCollidingChips,
];

/** Describes each fault of a screen in a sentence. */
export function auditScreen(measurements: Measurements): string[] {
  return [...new Set(RULES.flatMap((rule) => rule(measurements)))];
}

/** Describes what competes for attention on a screen: too many sizes of text, or several primary buttons. */
export function auditEmphasis(measurements: Measurements): string[] {
  return [...findExcessFontSizes(measurements), ...findRivalPrimaryButtons(measurements)];
}
