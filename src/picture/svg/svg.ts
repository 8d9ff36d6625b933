import {
  type ColourToken,
  type Figure,
  type FigureMark,
  type FigureTheme,
  type FillPattern,
  type SvgAttributes,
  type SvgNode,
  type SvgPaintResolver,
  toSvgAttributeName,
  toSvgNodes,
} from '../marks/mark.ts';

const SANS_FONTS =
  "'IBM Plex Sans', 'Helvetica Neue', Arial, 'Noto Sans', 'Noto Sans CJK SC', 'PingFang SC', sans-serif";
export const CODE_FONTS = "'IBM Plex Mono', Menlo, Consolas, 'Noto Sans Mono', 'Noto Sans CJK SC', monospace";

/** Serializes a figure as a standalone SVG. Text stays text, and the output is deterministic. */
export function figureToSvg(figure: Figure, theme: FigureTheme): string {
  const width = Math.ceil(figure.width);
  const height = Math.ceil(figure.height);
  const used = [...new Set(collectPatterns(figure.marks))].sort();
  const paint: SvgPaintResolver = {
    colour: (ink) => resolveColour(theme, ink),
    patternPrefix: '',
    codeFont: CODE_FONTS,
  };

  const lines = [
    `<svg ${formatAttributes({ xmlns: 'http://www.w3.org/2000/svg', width, height, viewBox: `0 0 ${width} ${height}`, role: 'img', 'font-family': SANS_FONTS })}>`,
    `<title>${escapeXml(figure.title)}</title>`,
  ];
  if (figure.description !== undefined) lines.push(`<desc>${escapeXml(figure.description)}</desc>`);
  if (used.length > 0) lines.push('<defs>', ...used.map((name) => patternText(name, theme)), '</defs>');
  lines.push(element('rect', { width, height, fill: resolveColour(theme, 'paper') }));
  for (const mark of figure.marks) lines.push(markToSvg(mark, paint));
  lines.push('</svg>');
  return `${lines.join('\n')}\n`;
}

export function markToSvg(mark: FigureMark, paint: SvgPaintResolver): string {
  return toSvgNodes(mark, paint).map(nodeText).join('');
}

function collectPatterns(marks: readonly FigureMark[]): FillPattern[] {
  return marks.flatMap((mark) => {
    if (mark.kind === 'group') return collectPatterns(mark.marks);
    return mark.kind === 'text' || mark.pattern === undefined ? [] : [mark.pattern];
  });
}

function patternText(name: FillPattern, theme: FigureTheme): string {
  const shade = { fill: '#14171d', 'fill-opacity': 0.3 };
  const line = { ...shade, height: 7 };
  const insides: { readonly [F in FillPattern]: string } = {
    hatch: element('rect', { width: 0.8, height: 7, fill: resolveColour(theme, 'line-strong') }),
    stripe: element('rect', { ...line, width: 3 }),
    dots: element('circle', { cx: 2, cy: 2, r: 1.5, ...shade }),
    grid: element('rect', { ...line, width: 1.6 }) + element('rect', { ...shade, x: 1.6, width: 5.4, height: 1.6 }),
  };
  const turn = name === 'hatch' ? { patternTransform: 'rotate(45)' } : {};
  const box = { id: name, width: 7, height: 7, patternUnits: 'userSpaceOnUse', ...turn };
  return `<pattern ${formatAttributes(box)}>${insides[name]}</pattern>`;
}

function nodeText({ tag, attributes, children }: SvgNode): string {
  if (children === undefined) return element(tag, attributes);
  return `<${tag} ${formatAttributes(attributes)}>${typeof children === 'string' ? escapeXml(children) : children.map(nodeText).join('')}</${tag}>`;
}

function element(tag: string, attributes: SvgAttributes): string {
  return `<${tag} ${formatAttributes(attributes)}/>`;
}

function formatAttributes(attributes: SvgAttributes): string {
  return Object.entries(attributes)
    .flatMap(([name, value]) =>
      value === undefined ? [] : [`${toSvgAttributeName(name)}="${escapeXml(String(value))}"`],
    )
    .join(' ');
}

/** Replaces control characters with spaces, since XML cannot represent most of them and texts are single lines. */
function escapeXml(text: string): string {
  return text
    .replace(/[\p{Cc}\p{Cs}\uFFFE\uFFFF]+/gu, ' ')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
}

/**
 * The colours of exported figures. They match src/page/styles/tokens.css, except that the background is white so that a
 * figure blends into a document.
 */
const COLOURS = {
  light: {
    text: '#14171d',
    'text-2': '#565b65',
    'text-3': '#60656f',
    line: '#d9d9d2',
    'line-strong': '#8a8c85',
    paper: '#ffffff',
    region: '#f3f3ef',
    accent: '#4f46e5',
    'accent-text': '#4037c9',
    lit: '#eae9f7',
    violation: '#b3001b',
    'violation-surface': '#b3001b',
    'on-violation': '#ffffff',
  },
  dark: {
    text: '#eceef1',
    'text-2': '#aeb5bf',
    'text-3': '#949ca8',
    line: '#2d343e',
    'line-strong': '#6b7480',
    paper: '#14181d',
    region: '#20262e',
    accent: '#b3b0ff',
    'accent-text': '#d3d1ff',
    lit: '#2f3243',
    violation: '#ff8a8f',
    'violation-surface': '#c8142e',
    'on-violation': '#ffffff',
  },
} as const;

export const TERM_COLOURS = [
  '#6a707b',
  '#e69f00',
  '#0072b2',
  '#14b488',
  '#cc79a7',
  '#d55e00',
  '#56b4e9',
  '#f0e442',
] as const;

/** The terms whose colours are dark enough to need white text. */
const DARK_TERMS: readonly number[] = [0, 2];
const EDGE_COLOURS = {
  light: ['#6a707b', '#c17e00', '#0072b2', '#009e73', '#c46b9d', '#c44c00', '#2e93cf', '#978e37'],
  dark: ['#777f8b', '#e69f00', '#1580c2', '#009e73', '#cc79a7', '#d55e00', '#56b4e9', '#f0e442'],
} as const;
/** The share of a term's hue in each of its paler colours, and the colour that it is mixed with. */
const MIXES = {
  light: { tint: [0.32, '#ffffff'], pale: [0.38, '#ffffff'], wash: [0.16, '#ffffff'] },
  dark: { tint: [0.26, '#14181d'], pale: [0.12, '#2d343e'], wash: [0.06, '#20262e'] },
} as const;

/** Returns the value of a colour token as `#rrggbb`. */
export function resolveColour(theme: FigureTheme, ink: ColourToken): string {
  const colours = COLOURS[theme];
  if (ink in colours) return colours[ink as keyof typeof colours];
  const term = Number(ink.slice(ink.lastIndexOf('-') + 1)) % TERM_COLOURS.length;
  const hue = TERM_COLOURS[term] ?? TERM_COLOURS[0];
  if (ink.startsWith('on-')) return DARK_TERMS.includes(term) ? COLOURS.light.paper : COLOURS.light.text;

  const [kind] = ink.split('-');
  if (kind === 'edge') return EDGE_COLOURS[theme][term] ?? hue;
  if (kind !== 'tint' && kind !== 'pale' && kind !== 'wash') return hue;

  const [share, ground] = MIXES[theme][kind];
  return mixColours(hue, ground, share);
}

function mixColours(a: string, b: string, weight: number): string {
  const channel = (colour: string, offset: number): number => Number.parseInt(colour.slice(offset, offset + 2), 16);
  const channels = [1, 3, 5].map((offset) =>
    Math.round(channel(a, offset) * weight + channel(b, offset) * (1 - weight)),
  );
  return `#${channels.map((value) => value.toString(16).padStart(2, '0')).join('')}`;
}
