import './timeline-bar.css';
import { useEffect, useRef } from 'react';
import { US_PER_MS } from '../../base/time.ts';
import { Icon } from '../../picture/marks/icons.tsx';
import { Button } from '../shared/button.tsx';
import { useDrawnLogs } from '../shared/drawn.ts';
import { subscribeFrame } from '../state/frame.ts';
import { appStore, useApp } from '../state/hooks.ts';
import { openMenu } from '../state/open-menu.ts';
import { currentBranch, goBack, goForward, isEmbedded } from '../state/store.ts';
import { useText } from '../state/text.ts';
import { type Plan, Scrubber, usePlan } from './scrubber.tsx';

/** While playing the clock changes so often (real milliseconds): nobody reads faster, and each change is a layout. */
const CLOCK_MS = 60;

/** The timeline at the foot of the page. Nothing in it ever moves or changes its width, whatever the run does. */
export function TransportBar() {
  const { transport } = useText();
  const plan = usePlan();
  const playing = useApp((state) => state.playing);
  const rate = rateText(useApp((state) => state.speed));
  const hasStops = plan?.isLeft === false;
  const atStart = useApp((state) => state.cursor.step === 0 && !state.playing) && !hasStops;
  const { play, pause } = appStore.getState();
  return (
    <section className={useApp(isEmbedded) ? 'transport transport-low' : 'transport'} aria-label={transport.region}>
      <Button
        aria-label={hasStops ? transport.previousStop : transport.stepBack}
        aria-disabled={atStart}
        onClick={() => goBack(appStore)}
      >
        <Icon name="back" />
      </Button>
      <Button
        className="transport-play"
        aria-label={playing ? transport.pause : transport.play}
        onClick={playing ? pause : play}
      >
        <Icon name={playing ? 'pause' : 'play'} />
      </Button>
      <Button aria-label={hasStops ? transport.nextStop : transport.stepForward} onClick={() => goForward(appStore)}>
        <Icon name="forward" />
      </Button>
      <Position plan={plan} />
      <Scrubber plan={plan} />
      <Button
        className="transport-speed"
        aria-haspopup="menu"
        onClick={({ currentTarget }) => {
          const { right, top } = currentTarget.getBoundingClientRect();
          openMenu({ kind: 'speed' }, { x: right, y: top });
        }}
      >
        <b>{rate}</b> {transport.speed}
      </Button>
    </section>
  );
}

function Position({ plan }: { readonly plan: Plan | null }) {
  const { transport } = useText();
  const { step, timeline } = useDrawnLogs();
  // The timeline grows in place; its revision says when. While it plays, both are at its end.
  useApp((state) => (state.playing ? -1 : state.revision));
  const { name, parent } = useApp(currentBranch);
  const time = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    let shownAt = -Infinity;
    return subscribeFrame(({ displayUs }) => {
      const now = performance.now();
      if (appStore.getState().playing && now - shownAt < CLOCK_MS) return;
      shownAt = now;
      // The same text node again and again: a new one would cost style and layout anew.
      if (time.current?.firstChild instanceof Text)
        time.current.firstChild.data = `${Math.round(displayUs / US_PER_MS)} ms`;
    });
  }, []);
  const whatIf = parent === null ? null : name;
  const title = plan?.isLeft === false ? transport.stop(plan.passed, plan.stops.length, plan.isAtStop) : whatIf;
  return (
    <div className="transport-position">
      <b>{title ?? transport.eventOf(step, timeline.steps)}</b>
      <div className="transport-time">
        {title !== null && <span className="transport-event">{transport.event(step)}</span>}
        <span ref={time}>0 ms</span>
      </div>
    </div>
  );
}

/** `1×`, `1/100×`. */
export function rateText(speed: number): string {
  return speed >= 1 ? `${speed}×` : `1/${Math.round(1 / speed)}×`;
}

/** Virtual seconds per real second, slow to fast. */
export const SPEEDS: readonly number[] = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1];
