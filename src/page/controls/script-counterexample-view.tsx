import './counterexample-view.css';
import { useMemo, useState } from 'react';
import { SvgCanvas, SvgMarks } from '../../picture/marks/drawing.tsx';
import { computeStoryLayout, type StoryLayout } from '../../picture/story/layout.ts';
import type { Block } from '../../picture/story/logs.ts';
import { drawLaneNames } from '../../picture/story/painter.ts';
import { drawLineEffect } from '../../picture/story/script-line.ts';
import { getFirstStep } from '../../run/story/rows.ts';
import type { ComparedScript, ScriptRun } from '../../run/transcription/played-counterexample.ts';
import type { ExplainedCounterexample, ExplainedLine } from '../../texts/describe/story/scripted-counterexample.ts';
import { formatLogs } from '../../texts/describe/story/transcript.ts';
import { getHostNamer } from '../../texts/host-namer.ts';
import { useText } from '../store/text.ts';
import { Button } from './button.tsx';
import { DEFAULT_SIZE, SCROLLABLE } from './counterexample-view.tsx';
import { useElementSize } from './use-size.ts';

interface Props {
  readonly played: ComparedScript;
  readonly explained: ExplainedCounterexample;
  /** Enlarges the lines, for a lecture room. */
  readonly zoom?: number;
  /** The number of the first line to show. */
  readonly firstLine?: number;
  /** Shows what Raft does without a button, which a clicker could not press. */
  readonly isAlwaysCompared?: boolean;
}

const FONT_SIZE = 14;
/** In a narrower view, each line stands above its logs. */
const MIN_BESIDE_WIDTH = 600;
const MIN_TEXT_WIDTH = 300;
const MAX_LANE_WIDTH = 170;

function computeLanes({ script, timeline, rows }: ScriptRun, width: number): StoryLayout {
  const story = { timeline, firstStep: 1, start: script.initialWorld, initialViolations: [], items: rows };
  const besideWidth = Math.min(width - MIN_TEXT_WIDTH, script.names.length * MAX_LANE_WIDTH);
  return computeStoryLayout([story], width < MIN_BESIDE_WIDTH ? width : besideWidth, true);
}

/** A counterexample as a script: each line with the logs that it leaves, and on request what Raft does instead. */
export function ScriptCounterexampleView(props: Props) {
  const { played, explained, zoom = 1, firstLine = 1, isAlwaysCompared = false } = props;
  const { story } = useText();
  const [box, size] = useElementSize<HTMLElement>(DEFAULT_SIZE);
  const [isRaftRequested, setRaftRequested] = useState(false);
  const width = Math.floor(size.width / zoom);
  const { own, comparison } = played;
  const layout = useMemo(() => computeLanes(own, width), [own, width]);

  const { raft } = explained;
  const showsRaft = isAlwaysCompared || isRaftRequested;
  const style = { fontSize: FONT_SIZE * zoom, '--lanes': `${layout.width * zoom}px` };

  return (
    <section
      ref={box}
      className="counterexample counterexample-script"
      style={style}
      data-stacked={width < MIN_BESIDE_WIDTH}
      aria-label={story.counterexample.script}
      {...SCROLLABLE}
    >
      <div className="counterexample-row counterexample-names">
        {!isAlwaysCompared && raft !== null && (
          <Button className="quiet" aria-expanded={showsRaft} onClick={() => setRaftRequested(!showsRaft)}>
            {showsRaft ? story.counterexample.hideRaft : story.counterexample.showRaft}
          </Button>
        )}
        <Lanes block={drawLaneNames(layout, getHostNamer(own.script.scenario))} layout={layout} />
      </div>
      <ol>
        {explained.lines
          .filter(({ line }) => line >= firstLine)
          .map((line) => (
            <li key={line.line} data-deciding={hasMark(line, 'cause')}>
              <div className="counterexample-row">
                <LineText {...line} />
                <LineLogs run={own} line={line.line} layout={layout} labelsAll={hasMark(line, 'harm')} />
                <LineNotes {...line} />
              </div>
              {showsRaft && raft?.line === line.line && comparison !== null && (
                <div className="counterexample-row counterexample-raft" ref={isRaftRequested ? reveal : undefined}>
                  <b>{raft.heading}</b>
                  <LineLogs run={comparison.raft} line={line.line} layout={layout} labelsAll />
                  <p>{raft.text}</p>
                </div>
              )}
            </li>
          ))}
      </ol>
    </section>
  );
}

function hasMark({ marks }: ExplainedLine, kind: 'cause' | 'harm'): boolean {
  return marks.some((mark) => mark.kind === kind);
}

function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

function LineText({ line, text }: ExplainedLine) {
  return (
    <code>
      <span>{line}</span> {text}
    </code>
  );
}

function LineNotes({ answer, marks }: ExplainedLine) {
  const { counterexample } = useText().story;
  return (
    <>
      {answer !== '' && <p>→ {answer}</p>}
      {marks.map(({ kind, text }) => (
        <p key={kind} className={`counterexample-${kind}`}>
          <b>{counterexample.marks[kind]}</b> {text}
        </p>
      ))}
    </>
  );
}

interface LineLogsProps {
  readonly run: ScriptRun;
  readonly line: number;
  readonly layout: StoryLayout;
  readonly labelsAll: boolean;
}

/** Checks and questions change nothing, and have no logs. The starting logs stand at the last line of the setup. */
function LineLogs({ run: { script, timeline, rows }, line, layout, labelsAll }: LineLogsProps) {
  const texts = useText();
  const steps = rows.filter((row) => getFirstStep(row).scriptLine === line).flatMap((row) => row.steps);
  const isStart = script.reachability !== null && line === script.setup.at(-1)?.line;
  if (steps.length === 0 && !isStart) return null;

  const getWorldAfter = (last: number) =>
    script.lines.findLast((played) => played.line <= last)?.world ?? script.initialWorld;
  const after = getWorldAfter(line);
  const before = labelsAll || isStart ? null : getWorldAfter(line - 1);
  const [, ...logs] = formatLogs(after.step, { timeline, name: getHostNamer(script.scenario), texts });
  const block = drawLineEffect({ timeline, steps, before, after }, layout, texts);
  return <Lanes block={block} layout={layout} label={logs.map((log) => log.trim()).join('; ')} />;
}

function Lanes({
  block,
  layout,
  label,
}: {
  readonly block: Block;
  readonly layout: StoryLayout;
  readonly label?: string;
}) {
  return (
    <div className="counterexample-lanes" role="img" aria-label={label} aria-hidden={label === undefined}>
      <SvgCanvas viewBox={`0 0 ${layout.width} ${block.height}`}>
        <SvgMarks marks={block.marks} />
      </SvgCanvas>
    </div>
  );
}
