import '../pictures.css';
import { useMemo, useSyncExternalStore } from 'react';
import { US_PER_MS } from '#base/time.ts';
import type { Size } from '#picture/layout/point.ts';
import type { Figure } from '#picture/marks/mark.ts';
import { buildClockChart } from '#picture/protocols/clock-chart.ts';
import { buildPaxosTallies } from '#picture/protocols/paxos-tallies.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import { useDisplayedStep } from '../../hooks/displayed-step.ts';
import { useElementSize } from '../../hooks/use-size.ts';
import { ariaRoleProps, openClickedMark } from '../../input/pointing.ts';
import { getProtocolPanes } from '../../layout/protocol-panes.ts';
import { getHiddenValues } from '../../scene/focus.ts';
import { useAppState } from '../../store/hooks.ts';
import { getDrawnCursor } from '../../store/playback/drawn-moment.ts';
import { subscribeFrame } from '../../store/playback/frame.ts';
import { appStore } from '../../store/store.ts';
import { useHostNamer, useTexts } from '../../store/texts.ts';

/** A drawing is designed for about this size, and is enlarged in a larger pane. */
const DESIGN_SIZE: Size = { width: 520, height: 330 };
const DEFAULT_SPAN_MS = 2000;
/** During playback, the clocks' lines grow in this many increments per span. */
const INCREMENTS = 200;

/** The main picture of a small protocol that is not about its network: its clocks over time, or its majorities. */
export default function ProtocolPicture() {
  const [box, { width, height }] = useElementSize<HTMLDivElement>(DESIGN_SIZE);
  const scale = Math.max(1, Math.min(width / DESIGN_SIZE.width, height / DESIGN_SIZE.height));
  const size = useMemo(() => ({ width: width / scale, height: height / scale }), [width, height, scale]);
  const Drawing = useAppState((state) => getProtocolPanes(state)?.drawing) === 'clocks' ? ClockChart : PaxosTallies;
  return (
    <div ref={box} className="protocol-picture">
      {width > 0 && <Drawing size={size} />}
    </div>
  );
}

function ClockChart({ size }: { readonly size: Size }) {
  const { timeline, step, world } = useDisplayedStep('picture');
  const spanUs = Math.round(US_PER_MS * (useAppState((state) => state.scenario.view?.spanMs) ?? DEFAULT_SPAN_MS));
  const displayedUs = useSyncExternalStore(subscribeFrame, () => {
    const state = appStore.getState();
    const increment = Math.ceil(spanUs / INCREMENTS);
    return state.playing ? Math.floor(appStore.playhead.displayUs / increment) * increment : getDrawnCursor(state).atUs;
  });
  const atUs = Math.max(world.nowUs, displayedUs);
  const fromUs = Math.max(0, atUs - spanUs);
  const hidden = useAppState(getHiddenValues);
  const input = { hidden, timeline, step, atUs, fromUs, name: useHostNamer(), texts: useTexts() };
  const figure = buildClockChart(input, size, fromUs + spanUs);
  return <FigureCanvas figure={figure} role="img" label={`${figure.title}: ${figure.description}`} />;
}

function PaxosTallies({ size }: { readonly size: Size }) {
  const { timeline, step } = useDisplayedStep('picture');
  const name = useHostNamer();
  const texts = useTexts();
  const hidden = useAppState(getHiddenValues);
  const figure = useMemo(
    () => buildPaxosTallies({ timeline, step, name, texts, hidden }, size),
    [timeline, step, name, texts, hidden, size],
  );
  return <FigureCanvas figure={figure} role="group" label={figure.title} />;
}

function FigureCanvas(props: { readonly figure: Figure; readonly role: 'img' | 'group'; readonly label: string }) {
  const { width, height, marks } = props.figure;
  return (
    <SvgCanvas
      viewBox={`0 0 ${width} ${height}`}
      // Any lower, and its text would be too small, so it scrolls instead.
      style={{ minHeight: height }}
      data-picture="other"
      onClick={openClickedMark}
      preserveAspectRatio="xMidYMin meet"
      {...ariaRoleProps(props.role, props.label)}
    >
      <SvgMarks marks={marks} />
    </SvgCanvas>
  );
}
