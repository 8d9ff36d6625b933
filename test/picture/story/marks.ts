import { estimateTextWidth } from '#picture/layout/text-metrics.ts';
import { MONO_LETTER_WIDTH } from '#picture/logs/log-grid.ts';
import type { Figure, FigureMark, GroupMark } from '#picture/marks/mark.ts';

/** Returns the outermost groups that have an attribute. */
export function findGroups(marks: readonly FigureMark[], attribute: string, value?: string): GroupMark[] {
  return marks.flatMap((mark) => {
    if (mark.kind !== 'group') return [];
    const own = mark.attributes?.[attribute];
    return own !== undefined && (value ?? own) === own ? [mark] : findGroups(mark.marks, attribute, value);
  });
}

interface Box {
  readonly name: string;
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
  readonly isText: boolean;
}

/** Returns the boxes of all texts, cells, tags and signs. Lines and the background lie beneath them by design. */
function listBoxes(marks: readonly FigureMark[], measure: typeof estimateTextWidth): Box[] {
  const box = (name: string, left: number, top: number, width: number, height: number): Box => {
    return {
      name,
      left,
      top,
      right: left + width,
      bottom: top + height,
      isText: name.startsWith('"'),
    };
  };
  return marks.flatMap((mark): Box[] => {
    if (mark.kind === 'group') {
      const { scale = 1 } = mark;
      const inner = listBoxes(mark.marks, measure).map(({ name, left, top, right, bottom }) =>
        box(name, mark.x + scale * left, mark.y + scale * top, scale * (right - left), scale * (bottom - top)),
      );
      // A cell consists of several layers, and a lock of several shapes.
      return mark.attributes?.['data-look'] !== undefined ? inner.slice(0, 1) : mark.className === 'lock' ? [] : inner;
    }
    if (mark.kind === 'text') {
      const width = mark.isCode ? mark.text.length * MONO_LETTER_WIDTH : measure(mark.text, mark.size);
      const left = mark.x - width * { start: 0, middle: 0.5, end: 1 }[mark.anchor ?? 'start'];
      return [box(`"${mark.text}"`, left, mark.y - 0.75 * mark.size, width, 0.9 * mark.size)];
    }
    if (mark.kind === 'rect' && mark.radius !== undefined) return [box('box', mark.x, mark.y, mark.width, mark.height)];
    // The smallest circle is the start of a late message's line.
    if (mark.kind !== 'circle' || mark.radius <= 4) return [];
    return [box('sign', mark.x - mark.radius, mark.y - mark.radius, 2 * mark.radius, 2 * mark.radius)];
  });
}

/** Returns what overlaps or leaves the figure. A label inside its own box does not count. */
export function findOverlaps({ marks, width, height }: Figure, measure = estimateTextWidth): string[] {
  const boxes = listBoxes(marks, measure).sort((a, b) => a.top - b.top);
  const isLabelOf = (label: Box, box: Box): boolean =>
    label.isText &&
    !box.isText &&
    label.left >= box.left &&
    label.right <= box.right &&
    label.top >= box.top &&
    label.bottom <= box.bottom;
  const problems: string[] = [];
  for (const [index, box] of boxes.entries()) {
    if (box.left < -0.5 || box.right > width + 0.5 || box.top < 0 || box.bottom > height)
      problems.push(`${box.name} is outside`);
    for (let next = index + 1; (boxes[next]?.top ?? Infinity) < box.bottom - 0.5; next++) {
      const other = boxes[next] as Box;
      const intersects = other.left < box.right - 0.5 && box.left < other.right - 0.5;
      if (intersects && !isLabelOf(box, other) && !isLabelOf(other, box))
        problems.push(`${box.name} and ${other.name} at y=${Math.round(box.top)}`);
    }
  }
  return problems;
}
