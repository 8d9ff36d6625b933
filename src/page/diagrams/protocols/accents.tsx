import { createPortal } from 'react-dom';
import { type DiagramMoment, drawDiagramAccents } from '#picture/protocols/diagram-marks.ts';
import { SvgMarks } from '#picture/svg/drawing.tsx';
import { getHiddenValues } from '../../scene/focus.ts';
import { useAppState } from '../../store/hooks.ts';
import { useHostNamer, useTexts } from '../../store/texts.ts';

interface Props extends Omit<DiagramMoment, 'name' | 'texts' | 'hidden'> {
  /** The layer above the mask that dims the future. */
  readonly above: SVGSVGElement;
}

/** The marks of the small protocols in the space-time diagram, which a page of Raft does not load. */
export default function ProtocolAccents({ above, ...moment }: Props) {
  const name = useHostNamer();
  const texts = useTexts();
  const hidden = useAppState(getHiddenValues);
  const { lines, tags } = drawDiagramAccents({ ...moment, name, texts, hidden });

  return (
    <g className="st-accents">
      <SvgMarks marks={lines} />
      {createPortal(<SvgMarks marks={tags} />, above)}
    </g>
  );
}
