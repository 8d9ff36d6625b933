import type { Figure, FigureMark } from '../marks/mark.ts';

const HISTORY_CLASSES = /^(bar-|request-row|trail-|tally-|column-sessions|skipped-entry)/;

function listLabels(marks: readonly FigureMark[]): string[] {
  return marks.flatMap((mark) => {
    const label = mark.attributes?.['aria-label'];
    if (typeof label === 'string' && HISTORY_CLASSES.test(mark.className ?? '')) return label;
    return mark.kind === 'group' ? listLabels(mark.marks) : [];
  });
}

/**
 * Adds the tallies, the bars, the requests, the sessions and the trail to a figure's description, since an exported
 * figure is one image to a screen reader.
 */
export function describeHistory(figure: Figure): Figure {
  const labels = listLabels(figure.marks);
  if (labels.length === 0) return figure;
  if (figure.description !== undefined) labels.unshift(figure.description);
  return { ...figure, description: labels.join('; ') };
}
