import type { ColourToken, SvgPaintResolver } from '../marks/mark.ts';

function toCssColour(ink: ColourToken): string {
  if (ink === 'paper') return 'var(--surface-page)';
  if (ink === 'region') return 'var(--surface-region)';
  const [, kind, term] = /^(term|on-term|edge|tint|pale|wash)-(\d+)$/.exec(ink) ?? [];
  if (kind === undefined) return `var(--${ink})`;
  const hue = Number(term) % 8;
  if (kind !== 'tint' && kind !== 'pale' && kind !== 'wash') return `var(--${kind}-${hue})`;
  // A theme may give a mix a ground of its own.
  return `color-mix(in srgb, var(--term-${hue}) var(--${kind}), var(--${kind}-ground, var(--surface-page)))`;
}

/** Paints with the page's CSS variables, so a drawing follows the theme. */
export const PAGE_PAINT: SvgPaintResolver = {
  colour: toCssColour,
  patternPrefix: 'mark-',
  codeFont: 'var(--font-mono)',
};

/** The fill pattern definitions, also used in standalone drawings. */
export const SVG_PATTERN_DEFS = `<defs>
<pattern id="mark-hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
<rect width="6" height="6" style="fill:var(--surface-page)"/><line x1="0" y1="0" x2="0" y2="6" style="stroke:var(--line-strong);stroke-width:1.4"/></pattern>
<pattern id="mark-stripe" width="7" height="7" patternUnits="userSpaceOnUse">
<rect width="3" height="7" style="fill:var(--pattern)"/></pattern>
<pattern id="mark-dots" width="7" height="7" patternUnits="userSpaceOnUse"><circle cx="2" cy="2" r="1.5" style="fill:var(--pattern)"/></pattern>
<pattern id="mark-grid" width="7" height="7" patternUnits="userSpaceOnUse"><path d="M0 0H7M0 0V7" style="stroke:var(--pattern);stroke-width:2.4"/></pattern>
</defs>`;
