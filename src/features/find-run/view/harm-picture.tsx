import { useMemo } from 'react';
import { useElementSize } from '#page/hooks/use-size.ts';
import { useTexts } from '#page/store/texts.ts';
import { createFigureInput } from '#picture/figure-input.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import type { ComparedRuns } from '../describe/compared-runs.ts';
import { buildHarmFigure } from '../picture/harm.ts';

interface Props {
  readonly runs: ComparedRuns;
  readonly step: number;
  readonly zoom: number;
}

const DEFAULT_SIZE = { width: 560, height: 0 };

/** The picture of a counterexample's harm. */
export function HarmPicture({ runs: { scenario, own }, step, zoom }: Props) {
  const texts = useTexts();
  const [box, size] = useElementSize<HTMLDivElement>(DEFAULT_SIZE);
  const { timeline } = own.story;
  const figure = useMemo(() => {
    const subject = createFigureInput(scenario, timeline, { step, atUs: timeline.index.atUs(step) }, 0, texts);
    return buildHarmFigure(subject, size.width / zoom);
  }, [scenario, timeline, step, texts, size.width, zoom]);

  const { width, height, title, marks } = figure;
  return (
    <div ref={box} className="counterexample-picture">
      <SvgCanvas viewBox={`0 0 ${width} ${height}`} style={{ maxWidth: width * zoom }} role="img" aria-label={title}>
        <SvgMarks marks={marks} />
      </SvgCanvas>
    </div>
  );
}
