import type { FigureMark } from '#picture/marks/mark.ts';
import { flatten, readTexts } from './figure-inputs.ts';

function isDisc(mark: FigureMark): boolean {
  return mark.className?.startsWith('server-disc') === true;
}

/** Returns the marks of each server: its disc with all beside it, since a timer can be its outline. */
export function listServerMarks(marks: readonly FigureMark[]): (readonly FigureMark[])[] {
  const groups = flatten(marks).flatMap((mark) => (mark.kind === 'group' ? [mark.marks] : []));
  return [marks, ...groups].filter((siblings) => siblings.some(isDisc));
}

/** Describes the servers that have no outline or no fill. A timer's arc runs out, so only its track counts. */
export function findShapelessServers(marks: readonly FigureMark[]): string[] {
  return listServerMarks(marks).flatMap((own) => {
    const parts = own.filter((mark) => isDisc(mark) || mark.className === 'timer-arc');
    const shapes = flatten(parts).filter((mark) => mark.kind === 'circle' || mark.kind === 'rect');
    const name = readTexts(own).join(' ');
    return [
      ...(shapes.some(({ stroke = 'paper' }) => stroke !== 'paper') ? [] : [`${name} has no outline`]),
      ...(shapes.some(({ fill }) => fill !== undefined) ? [] : [`${name} has no fill`]),
    ];
  });
}
