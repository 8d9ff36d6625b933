import type { FigureMark } from '#picture/marks/mark.ts';

/** Returns all texts, or those inside the marks that have a class. */
export function findTexts(marks: readonly FigureMark[], className?: string): string[] {
  return marks.flatMap((mark) => {
    const matches = className === undefined || mark.className?.split(' ').includes(className) === true;
    if (mark.kind === 'group') return findTexts(mark.marks, matches ? undefined : className);
    return mark.kind === 'text' && matches ? [mark.text] : [];
  });
}
