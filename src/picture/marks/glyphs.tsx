import { roleBadge } from '../figure/hosts.ts';
import { circleOf, groupAt, labelAt } from '../figure/mark.ts';
import { glyphMarks, pointerMark } from '../figure/message-glyph.ts';
import type { MessageLook } from '../figure/message-look.ts';
import { patternOver, type RoleLook } from '../figure/term-pattern.ts';
import { ORIGIN, type Point } from '../layout/point.ts';
import { Marks } from './drawing.tsx';

/** A message around (0, 0), for lists and panels. */
export function MessageGlyph({ look }: { readonly look: MessageLook }) {
  return <Marks marks={[...glyphMarks(look), pointerMark(look, 0, 'moves')]} />;
}

export function RoleBadge({ role, scale, ...place }: Point & { readonly role: RoleLook; readonly scale: number }) {
  return <Marks marks={[roleBadge(role, place, scale)]} />;
}

/** A term as a coloured disc with its number. */
export function TermBadge(
  props: Point & { readonly term: number; readonly radius: number; readonly fontSize: number },
) {
  const { term, radius, fontSize } = props;
  const marks = [
    circleOf(radius, { fill: `term-${term}`, ...patternOver(term), stroke: 'casing', thickness: 1.4 }),
    circleOf(radius * 0.68, { fill: `term-${term}` }),
    labelAt(ORIGIN, String(term), fontSize, { ink: `on-term-${term}` }),
  ];
  return <Marks marks={[groupAt(props, marks)]} />;
}
