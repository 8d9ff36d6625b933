import type { Point, Size } from '../layout/point.ts';
import type { MarkRole } from './meaning.ts';
import type { TermPatternName } from './term-pattern.ts';

/** A semantic colour. The page maps it to a CSS token and `svg.ts` to a value. Term colours cycle mod 8. */
export type ColourToken =
  | 'text'
  | 'text-2'
  | 'text-3'
  | 'line'
  | 'line-strong'
  | 'paper'
  | 'region'
  | 'accent'
  | 'accent-text'
  | 'lit'
  | 'violation'
  | 'violation-surface'
  | 'on-violation'
  | `term-${number}`
  /** A text colour that is legible on the term's colour. */
  | `on-term-${number}`
  /** The term's colour for lines: a shade of it that has a contrast of 3 against the page. */
  | `edge-${number}`
  /** A pale version of the term's colour, on which ordinary text is legible. */
  | `tint-${number}`
  /** The tint of a receding tab or a timer's track. In the dark theme it is almost grey, because dark orange is brown. */
  | `pale-${number}`
  /** Paler still, for the body of a committed entry and for what recedes. */
  | `wash-${number}`;

export type FillPattern = Exclude<TermPatternName, 'none'> | 'hatch';

export interface SvgAttributes {
  readonly [name: string]: string | number | boolean | undefined;
}

/** Options that apply only when a mark is rendered in the page. Exported files omit them. */
interface DomOptions {
  /** What the mark stands for, as shown in tips and the legend. Defaults to the meaning of its group. */
  readonly meaning?: MarkRole;
  /** Lets a stylesheet highlight or animate the mark. */
  readonly className?: string;
  /** Attributes for interaction and accessibility, such as `data-entry`, `role`, `aria-label` and `tabIndex`. */
  readonly attributes?: SvgAttributes;
  /** Identifies the mark's DOM element across renders, like a React key. Defaults to the position in the list. */
  readonly key?: string;
}

/** The fill and stroke of a shape. Omitted properties are not drawn. */
export interface ShapeStyle extends DomOptions {
  readonly fill?: ColourToken;
  /** Drawn on top of the fill. */
  readonly pattern?: FillPattern;
  readonly stroke?: ColourToken;
  /** Stroke width. Defaults to 1. */
  readonly thickness?: number;
  readonly dash?: readonly number[];
  readonly isRound?: boolean;
}

export interface TextMark extends Point, DomOptions {
  readonly kind: 'text';
  /** A single line of text, with its baseline at `y`. */
  readonly text: string;
  readonly size: number;
  readonly ink?: ColourToken;
  readonly anchor?: 'start' | 'middle' | 'end';
  readonly isStrong?: boolean;
  readonly isCode?: boolean;
  /** Outlines the text in the background colour, to mask lines that pass under it. */
  readonly hasHalo?: boolean;
}

export interface RectMark extends Point, Size, ShapeStyle {
  readonly kind: 'rect';
  readonly radius?: number;
}

interface CircleMark extends Point, ShapeStyle {
  readonly kind: 'circle';
  readonly radius: number;
}

/** A polyline. */
interface LineMark extends ShapeStyle {
  readonly kind: 'line';
  readonly points: readonly Point[];
  readonly hasArrow?: boolean;
}

/** An arbitrary shape, given as SVG path data. */
export interface PathMark extends ShapeStyle {
  readonly kind: 'path';
  readonly d: string;
}

/** A group of marks with its own origin. `turn` rotates it clockwise, in degrees. */
export interface GroupMark extends Point, DomOptions {
  readonly kind: 'group';
  readonly turn?: number;
  readonly scale?: number;
  /** Used only in animations, so the TikZ export ignores it. */
  readonly opacity?: number;
  readonly marks: readonly FigureMark[];
}

export type FigureMark = TextMark | RectMark | CircleMark | LineMark | PathMark | GroupMark;

/** A picture independent of any output format: a list of marks, bottom-most first. */
export interface Figure extends Size {
  /** A text description of the picture. */
  readonly title: string;
  /** The picture in words, for those who cannot see an exported file. */
  readonly description?: string;
  readonly marks: readonly FigureMark[];
}

/** Rounds to a tenth of a pixel, because further digits differ between JavaScript engines. */
export function roundToTenth(value: number): number {
  return Math.round(value * 10) / 10 || 0;
}

export function groupAt({ x, y }: Point, marks: readonly FigureMark[], overrides: Partial<GroupMark> = {}): GroupMark {
  return { kind: 'group', x, y, marks, ...overrides };
}

/** Gives a meaning to those of the marks that have none of their own. */
export function withMeaning<Mark extends FigureMark>(meaning: MarkRole, marks: readonly Mark[]): Mark[] {
  return marks.map((mark) => ({ meaning, ...mark }));
}

/** Removes the marks that match, also from groups. */
export function omitMarks(marks: readonly FigureMark[], matches: (mark: FigureMark) => boolean): FigureMark[] {
  return marks
    .filter((mark) => !matches(mark))
    .map((mark) => (mark.kind === 'group' ? { ...mark, marks: omitMarks(mark.marks, matches) } : mark));
}

/** Creates bold text centred on a point. */
export function labelAt({ x, y }: Point, text: string, size: number, overrides: Partial<TextMark> = {}): TextMark {
  return { kind: 'text', x, y: y + size * 0.36, text, size, anchor: 'middle', isStrong: true, ...overrides };
}

export function circleMark(radius: number, style: ShapeStyle): FigureMark {
  return { kind: 'circle', x: 0, y: 0, radius, ...style };
}

/** Creates a symbol such as a tick or an arrow from SVG path data. */
export function strokedPathMark(d: string, style: ShapeStyle = {}): PathMark {
  return { kind: 'path', d, stroke: 'text', thickness: 2.2, isRound: true, ...style };
}

export type FigureTheme = 'light' | 'dark';

/** Resolves colours, patterns and the code font: to CSS tokens on the page, and to literal values in a file. */
export interface SvgPaintResolver {
  readonly colour: (ink: ColourToken) => string;
  readonly patternPrefix: string;
  readonly codeFont: string;
}

/** An SVG element, for both the page and exported files. Attribute names are spelled as in React. */
export interface SvgNode {
  readonly tag: string;
  readonly attributes: SvgAttributes;
  readonly domOptions: DomOptions;
  readonly children?: string | readonly SvgNode[];
}

/** Converts a React attribute name to its SVG spelling. */
export function toSvgAttributeName(name: string): string {
  return name.replace(
    /^(stroke|font|text|paint)([A-Z])/,
    (_, start: string, letter: string) => `${start}-${letter.toLowerCase()}`,
  );
}

/** Returns the SVG element of a mark, plus a second one on top if it has a pattern. */
export function toSvgNodes(mark: FigureMark, paint: SvgPaintResolver): SvgNode[] {
  switch (mark.kind) {
    case 'text':
      return [{ tag: 'text', attributes: getTextAttributes(mark, paint), domOptions: mark, children: mark.text }];
    case 'group': {
      const { x, y, turn = 0, scale = 1, opacity = 1 } = mark;
      const rotation = turn === 0 ? '' : ` rotate(${roundToTenth(turn)})`;
      const scaling = scale === 1 ? '' : ` scale(${Math.round(scale * 100) / 100})`;
      const attributes = {
        transform: `translate(${roundToTenth(x)} ${roundToTenth(y)})${rotation}${scaling}`,
        opacity: opacity === 1 ? undefined : roundToTenth(opacity),
      };
      return [
        { tag: 'g', attributes, domOptions: mark, children: mark.marks.flatMap((child) => toSvgNodes(child, paint)) },
      ];
    }
    case 'rect': {
      const box = {
        x: roundToTenth(mark.x),
        y: roundToTenth(mark.y),
        width: roundToTenth(mark.width),
        height: roundToTenth(mark.height),
      };
      return toShapeNodes('rect', { ...box, rx: mark.radius && roundToTenth(mark.radius) }, mark, paint);
    }
    case 'circle': {
      const circle = { cx: roundToTenth(mark.x), cy: roundToTenth(mark.y), r: roundToTenth(mark.radius) };
      return toShapeNodes('circle', circle, mark, paint);
    }
    case 'line':
      return toShapeNodes('path', { d: buildPolylinePath(mark.points, mark.hasArrow === true) }, mark, paint);
    case 'path':
      return toShapeNodes('path', { d: mark.d }, mark, paint);
  }
}

function toShapeNodes(
  tag: string,
  geometry: SvgAttributes,
  style: ShapeStyle,
  { colour, patternPrefix }: SvgPaintResolver,
): SvgNode[] {
  const { fill, pattern, stroke, thickness = 1, dash, isRound } = style;
  const lineCap = isRound === true ? 'round' : undefined;
  const outline = stroke !== undefined && {
    stroke: colour(stroke),
    strokeWidth: roundToTenth(thickness),
    strokeDasharray: dash?.map(roundToTenth).join(' '),
    strokeLinecap: lineCap,
    strokeLinejoin: lineCap,
  };

  const body = {
    tag,
    attributes: { ...geometry, fill: fill === undefined ? 'none' : colour(fill), ...outline },
    domOptions: style,
  };
  if (pattern === undefined) return [body];

  const attributes = { ...geometry, fill: `url(#${patternPrefix}${pattern})` };
  return [body, { tag, attributes, domOptions: { meaning: 'decoration' } }];
}

export function buildPolylinePath(points: readonly Point[], hasArrow: boolean): string {
  const path = points
    .map(({ x, y }, index) => `${index === 0 ? 'M' : 'L'}${roundToTenth(x)} ${roundToTenth(y)}`)
    .join('');
  const [before, end] = points.slice(-2);
  if (!hasArrow || before === undefined || end === undefined) return path;

  const length = Math.hypot(end.x - before.x, end.y - before.y);
  if (length < 8) return path;
  const unitX = (end.x - before.x) / length;
  const unitY = (end.y - before.y) / length;
  const barb = (side: number) =>
    `${roundToTenth(end.x - unitX * 6 - unitY * side * 2.8)} ${roundToTenth(end.y - unitY * 6 + unitX * side * 2.8)}`;
  return `${path}M${barb(1)}L${roundToTenth(end.x)} ${roundToTenth(end.y)}L${barb(-1)}`;
}

function getTextAttributes(mark: TextMark, { colour, codeFont }: SvgPaintResolver): SvgAttributes {
  const { x, y, size, ink = 'text', anchor = 'start' } = mark;
  return {
    x: roundToTenth(x),
    y: roundToTenth(y),
    fontSize: roundToTenth(size),
    fontFamily: mark.isCode === true ? codeFont : undefined,
    fontWeight: mark.isStrong === true ? 600 : undefined,
    textAnchor: anchor === 'start' ? undefined : anchor,
    fill: colour(ink),
    ...(mark.hasHalo && { stroke: colour('paper'), strokeWidth: 4, strokeLinejoin: 'round', paintOrder: 'stroke' }),
  };
}
