import {
  type ColourToken,
  type Figure,
  type FigureMark,
  type FillPattern,
  roundToTenth,
  type ShapeStyle,
  type TextMark,
} from '#picture/marks/mark.ts';
import { resolveColour } from '#picture/svg/svg.ts';
import { sanitizeToSingleLine } from './one-line.ts';

/** TeX points per pixel, chosen so that a figure of the usual width fits the text width of a page. */
const POINTS_PER_PX = 0.6;

/** Uses TikZ's built-in patterns, which print more sharply than ours. */
const PATTERNS: { readonly [fill in FillPattern]: string } = {
  hatch: 'north east lines',
  stripe: 'vertical lines',
  dots: 'dots',
  grid: 'grid',
};

/**
 * Serializes a figure as TikZ for a LaTeX paper. The y axis points down, colours are named so that they can be
 * redefined, and each mark is on its own line for easy editing.
 */
export function figureToTikz(figure: Figure): string {
  const colours = [...new Set(collectColours(figure.marks))].sort();
  const body = figure.marks.flatMap(markLines);
  // pdfLaTeX supports European letters (some only with the T1 encoding) and typographic punctuation.
  const needsT1 = /[\u00a0-\u017f]/.test(body.join(''));
  const hasOthers = /[^\n-\u017f\u2010-\u2026]/.test(body.join(''));

  return `${[
    `% ${sanitizeToSingleLine(figure.title)}`,
    `% In the preamble: ${needsT1 && !hasOthers ? '\\usepackage[T1]{fontenc} ' : ''}\\usepackage{tikz} \\usetikzlibrary{patterns,svg.path}`,
    '% To fit a column: \\resizebox{\\columnwidth}{!}{\\input{this file}}',
    ...(hasOthers ? ['% Compile with XeLaTeX or LuaLaTeX, and a font that has these characters.'] : []),
    // A line break outside the picture would be typeset as a space, so these lines end in a comment.
    ...colours.map(
      (ink) => `\\definecolor{${getColourName(ink)}}{HTML}{${resolveColour('light', ink).slice(1).toUpperCase()}}%`,
    ),
    `\\begin{tikzpicture}[x=${POINTS_PER_PX}pt, y=-${POINTS_PER_PX}pt, inner sep=0pt, every node/.style={anchor=base}, font=\\sffamily]`,
    ...body,
    '\\end{tikzpicture}%',
  ].join('\n')}\n`;
}

function collectColours(marks: readonly FigureMark[]): ColourToken[] {
  return marks.flatMap((mark): ColourToken[] => {
    if (mark.kind === 'group') return collectColours(mark.marks);
    if (mark.kind === 'text') return [mark.ink ?? 'text'];
    return [mark.fill, mark.stroke, ...(mark.pattern ? (['text-3'] as const) : [])].filter((ink) => ink !== undefined);
  });
}

/** Prefixes colour names, so that they do not clash with those of the paper or of other figures. */
function getColourName(ink: ColourToken): string {
  return `raft-${ink}`;
}

function markLines(mark: FigureMark): string[] {
  switch (mark.kind) {
    case 'text':
      return [textLine(mark)];
    case 'group': {
      const { x, y, turn = 0, scale = 1 } = mark;
      const options = [`shift={${point(x, y)}}`];
      if (turn !== 0) options.push(`rotate=${roundToTenth(-turn)}`);
      if (scale !== 1) options.push(`scale=${Math.round(scale * 100) / 100}`);
      return [`\\begin{scope}[${options.join(', ')}]`, ...mark.marks.flatMap(markLines), '\\end{scope}'];
    }
    case 'rect': {
      const { x, y, width, height, radius = 0 } = mark;
      const corners = radius === 0 ? [] : [`rounded corners=${roundToTenth(radius * POINTS_PER_PX)}pt`];
      return pathCommands(mark, `${point(x, y)} rectangle ${point(x + width, y + height)}`, corners);
    }
    case 'circle':
      return pathCommands(
        mark,
        `${point(mark.x, mark.y)} circle[radius=${roundToTenth(mark.radius * POINTS_PER_PX)}pt]`,
      );
    case 'line': {
      const arrow = mark.hasArrow === true ? ['->'] : [];
      return pathCommands(mark, mark.points.map(({ x, y }) => point(x, y)).join(' -- '), arrow);
    }
    case 'path':
      // The svg.path library uses points, with the y axis pointing up.
      return pathCommands(mark, `svg {${mark.d}}`, [`yscale=-${POINTS_PER_PX}`, `xscale=${POINTS_PER_PX}`]);
  }
}

function point(x: number, y: number): string {
  return `(${roundToTenth(x)},${roundToTenth(y)})`;
}

function pathCommands(style: ShapeStyle, path: string, extraOptions: readonly string[] = []): string[] {
  const { fill, pattern, stroke, thickness = 1, dash, isRound } = style;
  const toCommand = (options: readonly string[]): string =>
    `\\path[${[...extraOptions, ...options].join(', ')}] ${path};`;

  const shape: string[] = [];
  if (fill !== undefined) shape.push(`fill=${getColourName(fill)}`);
  if (stroke !== undefined)
    shape.push(`draw=${getColourName(stroke)}`, `line width=${roundToTenth(thickness * POINTS_PER_PX)}pt`);
  if (dash !== undefined) shape.push(`dash pattern=${dashText(dash)}`);
  if (isRound === true) shape.push('line cap=round', 'line join=round');
  if (pattern === undefined) return [toCommand(shape)];

  const overlay = [`pattern=${PATTERNS[pattern]}`, `pattern color=${getColourName('text-3')}`];
  return [toCommand(shape), toCommand(overlay)];
}

function dashText(dash: readonly number[]): string {
  return dash
    .map((length, index) => `${index % 2 === 0 ? 'on' : 'off'} ${roundToTenth(length * POINTS_PER_PX)}pt`)
    .join(' ');
}

const ANCHORS = { start: 'base west', middle: 'base', end: 'base east' } as const;

function textLine(mark: TextMark): string {
  const { x, y, text, size, ink = 'text', anchor = 'start', isStrong, isCode, hasHalo } = mark;
  const points = roundToTenth(size * POINTS_PER_PX);
  const family = isCode === true ? '\\ttfamily' : '';
  const weight = isStrong === true ? '\\bfseries' : '';
  const font = `\\fontsize{${points}}{${points}}${family}${weight}\\selectfont`;

  const options: string[] = [];
  if (anchor !== 'middle') options.push(`anchor=${ANCHORS[anchor]}`);
  if (ink !== 'text') options.push(`text=${getColourName(ink)}`);
  if (hasHalo === true) options.push('fill=white', 'inner sep=1pt');
  return `\\node[${options.join(', ')}] at ${point(x, y)} {${font} ${escapeTex(text)}};`;
}

/** Replacements for TeX's special characters, and for symbols that its standard fonts lack. */
const TEX_ESCAPES: { readonly [character: string]: string } = {
  '\\': '\\textbackslash{}',
  '{': '\\{',
  '}': '\\}',
  $: '\\$',
  '&': '\\&',
  '#': '\\#',
  _: '\\_',
  '%': '\\%',
  '^': '\\textasciicircum{}',
  '~': '\\textasciitilde{}',
  '<': '\\textless{}',
  '>': '\\textgreater{}',
  '|': '\\textbar{}',
  '"': '\\char34{}',
  '←': '$\\leftarrow$',
  '→': '$\\rightarrow$',
  '≤': '$\\leq$',
  '≥': '$\\geq$',
  '✕': '$\\times$',
  '·': '$\\cdot$',
  '−': '$-$',
  '×': '$\\times$',
  '≠': '$\\neq$',
  '↑': '$\\uparrow$',
  '↓': '$\\downarrow$',
  '✓': '$\\surd$',
  '′': "$'$",
  δ: '$\\delta$',
};

/** The first character of a pair that TeX would merge into one glyph, as it merges `--` into a dash. */
const LIGATURE_START = /([-',`])(?=\1)|[!?](?=`)/g;

function escapeTex(text: string): string {
  const characters = Array.from(sanitizeToSingleLine(text), (character) => TEX_ESCAPES[character] ?? character);
  return characters.join('').replace(LIGATURE_START, '$&\\kern0pt');
}
