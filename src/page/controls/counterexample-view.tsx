import './counterexample-view.css';
import { useMemo, useState } from 'react';
import { SvgCanvas, SvgMarks } from '../../picture/marks/drawing.tsx';
import { drawCounterexample } from '../../picture/story/draw-counterexample.ts';
import { getHostLabel, type Scenario } from '../../run/scenario/types.ts';
import type { CounterexampleStories } from '../../run/story/counterexample-stories.ts';
import type { StoryItem } from '../../run/story/story.ts';
import type { StoryItemText } from '../../texts/describe/story/story.ts';
import { useText } from '../store/text.ts';
import { Button } from './button.tsx';
import { useElementSize } from './use-size.ts';

interface Props {
  readonly scenario: Scenario;
  readonly stories: CounterexampleStories;
  /** Enlarges the drawing, for a lecture room. */
  readonly zoom?: number;
  /** The position of the first item to draw. */
  readonly first?: number;
  /** Shows Raft's run without a button, which a clicker could not press. */
  readonly isAlwaysCompared?: boolean;
  /** Gives the rows other words than the story's own. */
  readonly describe?: (item: StoryItem) => StoryItemText;
}

/** The size before the first measurement, and where nothing can be measured. */
export const DEFAULT_SIZE = { width: 800, height: 0 };

/** A region that scrolls must be reachable by keyboard. */
export const SCROLLABLE = { tabIndex: 0 };

/** A counterexample that no script reproduces, and on request the same run under Raft. */
export function CounterexampleView(props: Props) {
  const { scenario, stories, zoom = 1, first = 0, isAlwaysCompared = false, describe } = props;
  const texts = useText();
  const [box, size] = useElementSize<HTMLElement>(DEFAULT_SIZE);
  const [isRaftRequested, setRaftRequested] = useState(false);
  const showsRaft = isAlwaysCompared || isRaftRequested;
  const { showRaft, hideRaft } = texts.story.counterexample;
  const width = Math.floor(size.width / zoom);
  const figure = useMemo(() => {
    const name = (address: number): string => getHostLabel(scenario, address);
    return drawCounterexample(stories, { name, texts, rules: scenario.rules, width, describe }, first, showsRaft);
  }, [scenario, stories, texts, width, first, showsRaft, describe]);

  return (
    <section ref={box} className="counterexample" aria-label={figure.title} {...SCROLLABLE}>
      <SvgCanvas viewBox={`0 0 ${figure.width} ${figure.height}`}>
        <SvgMarks marks={figure.marks} />
      </SvgCanvas>
      {!isAlwaysCompared && stories.raft !== null && stories.deciding !== null && (
        <Button className="way" onClick={() => setRaftRequested(!showsRaft)}>
          {showsRaft ? hideRaft : showRaft}
        </Button>
      )}
    </section>
  );
}
