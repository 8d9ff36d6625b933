import { type RefObject, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { isDeepEqual } from '#base/deep-equal.ts';
import { Button } from '#page/controls/button.tsx';
import { useTexts } from '#page/store/texts.ts';
import { drawLaneNames } from '#picture/story/header.ts';
import type { Block } from '#picture/story/logs.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import { getHostNamer } from '#texts/host-namer.ts';
import { type ComparedRuns, describeSide } from '../describe/compared-runs.ts';
import { type ComparisonLayout, drawComparison } from '../picture/draw-counterexample.ts';

export const SIDES = ['own', 'raft'] as const;
export type Side = (typeof SIDES)[number];

interface Props {
  readonly runs: ComparedRuns;
  readonly layout: ComparisonLayout;
  readonly zoom: number;
  /** The position of the first line to show. */
  readonly first: number;
  /** The runs to draw. */
  readonly sides: readonly Side[];
  readonly headings: Readonly<Record<Side, string>>;
  readonly isHidden: boolean;
  /** Called when the user picks a run, on a screen that is too narrow for both runs. */
  readonly onChoose: (side: Side) => void;
}

/** Renders a counterexample's steps as text, next to lane diagrams of the faulty run and of the correct one. */
export function ComparedLanes({ runs, layout, zoom, first, sides, headings, isHidden, onChoose }: Props) {
  const texts = useTexts();
  const lines = runs.lines.slice(first);
  const [list, textHeights] = useTextHeights(lines.length, zoom);
  const drawing = useMemo(
    () => drawComparison(runs, { ...layout, texts, first, textHeights }),
    [runs, layout, texts, first, textHeights],
  );

  const { scenario, raft } = runs;
  const hasSwitch = raft !== null && !layout.showsBoth;
  const showsOwn = sides.includes('own');
  const names = drawLaneNames(layout.lanes, getHostNamer(scenario));

  return (
    <>
      <div className="counterexample-names" hidden={isHidden}>
        {sides.map((side) => (
          <div key={side}>
            {layout.showsBoth && <b>{headings[side]}</b>}
            {hasSwitch &&
              SIDES.map((option) => (
                <Button
                  variant="secondary"
                  key={option}
                  aria-pressed={option === side}
                  onClick={() => onChoose(option)}
                >
                  {headings[option]}
                </Button>
              ))}
            <Lanes block={names} width={layout.lanes.width} />
          </div>
        ))}
      </div>
      <div className="counterexample-run" hidden={isHidden}>
        <ol ref={list} style={{ paddingTop: drawing.top * zoom }}>
          {[...lines.entries()].map(([position, { text, raftText, detail, mistake }]) => (
            <li
              key={position}
              style={{ height: (drawing.lineHeights[position] ?? 0) * zoom }}
              data-deciding={mistake !== ''}
              hidden={!showsOwn && first + position >= (raft?.lines.length ?? 0)}
            >
              <div>
                {showsOwn ? text : raftText} {showsOwn && <small>{detail}</small>}
                {showsOwn && mistake !== '' && <p className="counterexample-cause">{mistake}</p>}
              </div>
            </li>
          ))}
        </ol>
        <div className="counterexample-sides">
          {sides.map((side) => (
            <div key={side}>
              <Lanes
                block={drawing[side]}
                width={layout.lanes.width}
                label={headings[side] + texts.common.signs.colon + describeSide(runs, side, texts)}
              />
              {side === 'raft' && <p className="counterexample-raft">{raft?.ending}</p>}
            </div>
          ))}
        </div>
      </div>
    </>
  );
}

/** Measures the text of each line in the drawing's units, so that the lanes leave room for it. */
function useTextHeights(count: number, zoom: number): readonly [RefObject<HTMLOListElement | null>, readonly number[]] {
  const list = useRef<HTMLOListElement>(null);
  const [heights, setHeights] = useState<readonly number[]>([]);

  useLayoutEffect(() => {
    if (list.current === null || count === 0 || typeof ResizeObserver === 'undefined') return;
    const elements = [...list.current.querySelectorAll('li > div')];
    const measure = (): void => {
      const measured = elements.map(({ clientHeight }) => clientHeight / zoom);
      setHeights((previous) => (isDeepEqual(previous, measured) ? previous : measured));
    };

    measure();
    const observer = new ResizeObserver(measure);
    for (const element of elements) observer.observe(element);
    return () => observer.disconnect();
  }, [count, zoom]);
  return [list, heights];
}

function Lanes(props: { readonly block: Block | null; readonly width: number; readonly label?: string }) {
  const { block, width, label } = props;
  if (block === null) return null;
  return (
    <SvgCanvas viewBox={`0 0 ${width} ${block.height}`} role="img" aria-label={label} aria-hidden={label === undefined}>
      <SvgMarks marks={block.marks} />
    </SvgCanvas>
  );
}
