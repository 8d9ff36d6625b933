import { type PointerEvent, useEffect, useRef } from 'react';
import { Button } from '../shared/button.tsx';
import { useSize } from '../shared/use-size.ts';
import { isFollowing, joinWindows } from '../state/audience.ts';
import { display, type Spot, useDisplay, wipeStrokes } from '../state/display.ts';
import { appStore, useApp } from '../state/hooks.ts';
import { leaveRoom, turn } from '../state/presenting.ts';
import { useText, useTitle } from '../state/text.ts';
import { TransportBar } from '../timeline-bar/timeline-bar.tsx';
import LivePicture from './live-picture.tsx';
// After the styles of the live picture, some of which it changes.
import './room.css';

/** The picture for a room fills the window. Phones have no keys, so they get buttons. */
export default function Room() {
  const { fullScreen, leave, speaker } = useText().stage;
  const isSecond = useApp(isFollowing);
  const isFrozen = useDisplay((state) => state.frozen);
  useEffect(() => (isSecond ? joinWindows(appStore) : undefined), [isSecond]);
  return (
    <main className="stage" inert={isFrozen}>
      <h1 className="visually-hidden">{useTitle()}</h1>
      <RoomPicture />
      <TransportBar />
      <div className="ways stage-foot">
        {document.fullscreenEnabled && <p>{fullScreen}</p>}
        <Button className="quiet stage-touch" onClick={() => turn(appStore, 1)}>
          {speaker.next}
        </Button>
        {!isSecond && (
          <Button className="quiet" onClick={() => leaveRoom(appStore)}>
            {leave}
          </Button>
        )}
      </div>
    </main>
  );
}

/** The picture is laid out so many px high and then enlarged, so that its smallest text of 12 px is 3 % of the height. */
const HEIGHT = 400;
/** On a phone that is held upright there is no back row, and the width decides. */
const LEAST_WIDTH = 390;

/** The live picture, as large as the back row needs it. The speaker's window shows the same in a smaller box. */
export function RoomPicture() {
  const [box, size] = useSize<HTMLDivElement>();
  const zoom = Math.min(size.height / HEIGHT, size.width / LEAST_WIDTH);
  const style = { width: size.width / zoom, height: size.height / zoom, transform: `scale(${zoom})` };
  return (
    <div ref={box} className="stage-box">
      {zoom > 0 && (
        <div className="stage-enlarged" style={style}>
          <LivePicture layout={size.width < size.height ? 'phone' : 'room'} />
        </div>
      )}
      <InkLayer />
    </div>
  );
}

/** What the speaker points at and draws, over the picture: with a mouse, a finger or a pen. */
function InkLayer() {
  const hand = useDisplay((state) => state.hand);
  const pointer = useDisplay((state) => state.pointer);
  const strokes = useDisplay((state) => state.strokes);
  const isDown = useRef(false);
  useEffect(() => appStore.subscribe(({ cursor }, before) => cursor.step !== before.cursor.step && wipeStrokes()), []);
  const spotOf = (event: PointerEvent): Spot => {
    const { left, top, width, height } = event.currentTarget.getBoundingClientRect();
    return [Math.round(((event.clientX - left) / width) * 1000), Math.round(((event.clientY - top) / height) * 1000)];
  };
  const onDown = (event: PointerEvent): void => {
    isDown.current = true;
    const spot = spotOf(event);
    if (hand === 'pen') display.setState((state) => ({ strokes: [...state.strokes, [spot]] }));
  };
  const onMove = (event: PointerEvent): void => {
    const spot = spotOf(event);
    if (hand === 'pointer') display.setState({ pointer: spot });
    else if (hand === 'pen' && isDown.current) {
      display.setState((state) => {
        const last = state.strokes[state.strokes.length - 1] ?? [];
        return { strokes: [...state.strokes.slice(0, -1), [...last, spot]] };
      });
    }
  };
  return (
    <svg
      className={hand === 'none' ? 'ink' : 'ink active'}
      viewBox="0 0 1000 1000"
      preserveAspectRatio="none"
      aria-hidden="true"
      onPointerDown={onDown}
      onPointerMove={onMove}
      onPointerUp={() => {
        isDown.current = false;
      }}
      onPointerLeave={() => {
        isDown.current = false;
        if (hand === 'pointer') display.setState({ pointer: null });
      }}
    >
      {strokes.map((stroke) => (
        <polyline key={stroke.join(' ')} points={stroke.map(([x, y]) => `${x},${y}`).join(' ')} />
      ))}
      {pointer !== null && <ellipse className="ink-pointer" cx={pointer[0]} cy={pointer[1]} rx={9} ry={16} />}
    </svg>
  );
}
