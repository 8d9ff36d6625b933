import './counterexample-view.css';
import { type ReactNode, useDeferredValue, useMemo, useState } from 'react';
import { useElementSize } from '#page/hooks/use-size.ts';
import { otherRunPictureProps } from '#page/input/pointing.ts';
import { useTexts } from '#page/store/texts.ts';
import { useSvgPatterns } from '#picture/svg/patterns.ts';
import { getHostNamer } from '#texts/host-namer.ts';
import type { ComparedRuns } from '../describe/compared-runs.ts';
import { layOutComparison } from '../picture/draw-counterexample.ts';
import { ComparedLanes, SIDES, type Side } from './compared-lanes.tsx';
import { HarmPicture } from './harm-picture.tsx';

interface Props {
  readonly runs: ComparedRuns;
  /** Enlarges the lines and the drawing, for a lecture room. */
  readonly zoom?: number;
  /** The position of the first line to show. */
  readonly first?: number;
  /** Shows Raft's run without a button, which a clicker could not press. */
  readonly isAlwaysCompared?: boolean;
  /** A lecture room has no space for the harm's picture below the lanes. */
  readonly showsOnlyHarm?: boolean;
  /** Stands beside the harm. Both then come before the lanes, so that they are on the first screen. */
  readonly cause?: ReactNode;
}

/** The size before the first measurement, and where nothing can be measured. */
const DEFAULT_SIZE = { width: 800, height: 0 };
/** A region that scrolls must be reachable by keyboard. */
const SCROLLABLE = { tabIndex: 0 };
const FONT_SIZE = 15;

/** A counterexample: its lines beside their lanes, Raft's run next to them or one tap away, and the harm. */
export function CounterexampleView({
  runs,
  zoom = 1,
  first = 0,
  isAlwaysCompared = false,
  showsOnlyHarm = false,
  cause,
}: Props) {
  useSvgPatterns();
  const texts = useTexts();
  const [box, size] = useElementSize<HTMLElement>(DEFAULT_SIZE);
  const [chosen, setChosen] = useState<Side>('own');
  const width = Math.floor(size.width / zoom);
  const layout = useMemo(() => layOutComparison(runs, width, isAlwaysCompared), [runs, width, isAlwaysCompared]);

  // The lanes are slow to render. If the harm is shown above them, defer them so that it is painted first.
  const startsWithHarm = cause !== undefined;
  const showsLanes = useDeferredValue(true, !startsWithHarm);

  const { counterexample } = texts.story;
  const { scenario, setup, raft, harm } = runs;
  const headings = {
    own: counterexample[scenario.rules === undefined ? 'broken' : 'custom'],
    raft: counterexample.raft,
  };
  const onlySide = raft === null ? 'own' : chosen;
  const sides: readonly Side[] = layout.showsBoth ? SIDES : [onlySide];
  const showsOwn = sides.includes('own');
  const style = { fontSize: FONT_SIZE * zoom, '--side': `${layout.lanes.width * zoom}px`, '--sides': sides.length };

  const harmView = harm !== null && (
    <div className="counterexample-outcome">
      <p className="counterexample-harm">
        {(layout.showsBoth || startsWithHarm) && <small>{headings.own}</small>}
        {harm.text}
      </p>
      {startsWithHarm && <div className="counterexample-fix">{cause}</div>}
      <HarmPicture runs={runs} step={harm.step} zoom={zoom} />
    </div>
  );

  return (
    <section
      ref={box}
      className="counterexample"
      style={style}
      data-stacked={layout.isStacked}
      aria-label={raft === null ? texts.story.name : counterexample.title}
      {...SCROLLABLE}
      {...otherRunPictureProps(getHostNamer(scenario), runs.own.story.timeline.spec.servers)}
    >
      {startsWithHarm && harmView}
      {setup.length > 0 && !isAlwaysCompared && <p className="counterexample-setup">{setup.join(' · ')}</p>}
      {showsLanes && (
        <ComparedLanes
          runs={runs}
          layout={layout}
          zoom={zoom}
          first={first}
          sides={sides}
          headings={headings}
          isHidden={showsOnlyHarm}
          onChoose={setChosen}
        />
      )}
      {!startsWithHarm && showsOwn && harmView}
    </section>
  );
}
