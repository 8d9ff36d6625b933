import type { Point, Size } from '../layout/point.ts';
import type { TermPatternName } from './term-pattern.ts';

/** A colour by what it means; the page has a token for it, and `svg.ts` a value. The number is the term, mod 8. */
export type ColourToken =
  | 'text'
  | 'text-2'
  | 'text-3'
  | 'line'
  | 'line-strong'
  | 'paper'
  | 'region'
  /** The outline around the colour of a term. */
  | 'casing'
  | 'accent'
  | 'accent-text'
  | 'lit'
  | 'violation'
  | 'violation-surface'
  | 'on-violation'
  | `term-${number}`
  /** To be read on the colour of the term. */
  | `on-term-${number}`
  /** The colour of the term, weaker: for what is not certain yet. */
  | `tint-${number}`;

export type FillPattern = Exclude<TermPatternName, 'none'> | 'hatch';

export interface SvgAttributes {
  readonly [name: string]: string | number | boolean | undefined;
}

/** What only the page needs to know of a mark. Files leave it out. */
interface DomOptions {
  /** Lets a style sheet light or move the mark. */
  readonly className?: string;
  /** What makes it a thing to click or to read aloud: `data-entry`, `role`, `aria-label`, `tabIndex`. */
  readonly attributes?: SvgAttributes;
  /** The page keeps the element of a mark with the same key. Without one, its place in the list counts. */
  readonly key?: string;
}

/** How a shape is filled and stroked. What is absent is not drawn. */
export interface ShapeStyle extends DomOptions {
  readonly fill?: ColourToken;
  /** Lies over the fill. */
  readonly pattern?: FillPattern;
  readonly stroke?: ColourToken;
  /** Of the stroke; 1 when absent. */
  readonly thickness?: number;
  readonly dash?: readonly number[];
  readonly isRound?: boolean;
}

export interface TextMark extends Point, DomOptions {
  readonly kind: 'text';
  /** One line. `y` is its baseline. */
  readonly text: string;
  readonly size: number;
  readonly ink?: ColourToken;
  readonly anchor?: 'start' | 'middle' | 'end';
  readonly isStrong?: boolean;
  readonly isCode?: boolean;
  readonly isStruck?: boolean;
  /** Keeps lines away that pass under it. */
  readonly hasHalo?: boolean;
}

interface RectMark extends Point, Size, ShapeStyle {
  readonly kind: 'rect';
  readonly radius?: number;
}

interface CircleMark extends Point, ShapeStyle {
  readonly kind: 'circle';
  readonly radius: number;
}

/** Straight lines from point to point. */
interface LineMark extends ShapeStyle {
  readonly kind: 'line';
  readonly points: readonly Point[];
  readonly hasArrow?: boolean;
}

/** Anything else, as the path of an SVG. */
export interface PathMark extends ShapeStyle {
  readonly kind: 'path';
  readonly d: string;
}

/** Marks around a place of their own, turned by degrees clockwise. */
export interface GroupMark extends Point, DomOptions {
  readonly kind: 'group';
  readonly turn?: number;
  readonly scale?: number;
  readonly marks: readonly FigureMark[];
}

export type FigureMark = TextMark | RectMark | CircleMark | LineMark | PathMark | GroupMark;

/** A picture before it is written in some format: plain marks, the lowest first. */
export interface Figure extends Size {
  /** What it shows, in words. */
  readonly title: string;
  readonly marks: readonly FigureMark[];
}

/** A tenth of a pixel is as fine as is drawn: further digits differ between engines. */
export function roundToTenth(value: number): number {
  return Math.round(value * 10) / 10 || 0;
}

export function groupAt({ x, y }: Point, marks: readonly FigureMark[], overrides: Partial<GroupMark> = {}): GroupMark {
  return { kind: 'group', x, y, marks, ...overrides };
}

/** Strong letters with their middle at a point. */
export function labelAt({ x, y }: Point, text: string, size: number, overrides: Partial<TextMark> = {}): TextMark {
  return { kind: 'text', x, y: y + size * 0.36, text, size, anchor: 'middle', isStrong: true, ...overrides };
}

export function circleMark(radius: number, style: ShapeStyle): FigureMark {
  return { kind: 'circle', x: 0, y: 0, radius, ...style };
}

/** A sign such as a tick or an arrow, as the path of an SVG. */
export function strokedPathMark(d: string, style: ShapeStyle = {}): PathMark {
  return { kind: 'path', d, stroke: 'text', thickness: 2.2, isRound: true, ...style };
}

export type FigureTheme = 'light' | 'dark';

/** How an SVG names colours, patterns and the font of commands: the page by its tokens, a file by their values. */
export interface SvgPaintResolver {
  readonly colour: (ink: ColourToken) => string;
  readonly patternPrefix: string;
  readonly codeFont: string;
}

/** An element of an SVG, for the page and for files. Its attributes are spelled as in React. */
export interface SvgNode {
  readonly tag: string;
  readonly looks: SvgAttributes;
  readonly onPage: DomOptions;
  readonly inside?: string | readonly SvgNode[];
}

/** React's name of an attribute as SVG spells it. */
export function toSvgAttributeName(name: string): string {
  return name.replace(
    /^(stroke|font|text|paint)([A-Z])/,
    (_, start: string, letter: string) => `${start}-${letter.toLowerCase()}`,
  );
}

/** The element of a mark, and a second one over it for its pattern. */
export function toSvgNodes(mark: FigureMark, paint: SvgPaintResolver): SvgNode[] {
  switch (mark.kind) {
    case 'text':
      return [{ tag: 'text', looks: getTextAttributes(mark, paint), onPage: mark, inside: mark.text }];
    case 'group': {
      const { x, y, turn = 0, scale = 1 } = mark;
      const turned = turn === 0 ? '' : ` rotate(${roundToTenth(turn)})`;
      const scaled = scale === 1 ? '' : ` scale(${Math.round(scale * 100) / 100})`;
      const looks = { transform: `translate(${roundToTenth(x)} ${roundToTenth(y)})${turned}${scaled}` };
      return [{ tag: 'g', looks, onPage: mark, inside: mark.marks.flatMap((one) => toSvgNodes(one, paint)) }];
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
    case 'circle':
      return toShapeNodes(
        'circle',
        { cx: roundToTenth(mark.x), cy: roundToTenth(mark.y), r: roundToTenth(mark.radius) },
        mark,
        paint,
      );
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
  const ends = isRound === true ? 'round' : undefined;
  const line = stroke !== undefined && {
    stroke: colour(stroke),
    strokeWidth: roundToTenth(thickness),
    strokeDasharray: dash?.map(roundToTenth).join(' '),
    strokeLinecap: ends,
    strokeLinejoin: ends,
  };
  const body = {
    tag,
    looks: { ...geometry, fill: fill === undefined ? 'none' : colour(fill), ...line },
    onPage: style,
  };
  if (pattern === undefined) return [body];
  return [body, { tag, looks: { ...geometry, fill: `url(#${patternPrefix}${pattern})` }, onPage: {} }];
}

export function buildPolylinePath(points: readonly Point[], hasArrow: boolean): string {
  const path = points.map(({ x, y }, nth) => `${nth === 0 ? 'M' : 'L'}${roundToTenth(x)} ${roundToTenth(y)}`).join('');
  const [before, end] = points.slice(-2);
  if (!hasArrow || before === undefined || end === undefined) return path;
  const length = Math.hypot(end.x - before.x, end.y - before.y);
  if (length < 8) return path;
  const [ux, uy] = [(end.x - before.x) / length, (end.y - before.y) / length];
  const wing = (side: number) =>
    `${roundToTenth(end.x - ux * 6 - uy * side * 2.8)} ${roundToTenth(end.y - uy * 6 + ux * side * 2.8)}`;
  return `${path}M${wing(1)}L${roundToTenth(end.x)} ${roundToTenth(end.y)}L${wing(-1)}`;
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
    textDecoration: mark.isStruck === true ? 'line-through' : undefined,
    fill: colour(ink),
    ...(mark.hasHalo && { stroke: colour('paper'), strokeWidth: 4, strokeLinejoin: 'round', paintOrder: 'stroke' }),
  };
}
