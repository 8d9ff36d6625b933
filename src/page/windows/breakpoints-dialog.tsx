import { useState } from 'react';
import { at } from '../../base/assert.ts';
import { formatMs } from '../../base/time.ts';
import { parseCondition } from '../../run/query/compile.ts';
import { getHitScan, type QueryHit } from '../../run/query/scan.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { useBeginning } from '../details/parts.tsx';
import { toldBy } from '../events/event-list.ts';
import { sentenceOf } from '../headline/said.ts';
import { Button } from '../shared/button.tsx';
import { Looking, useScans } from '../shared/looking.tsx';
import { isRunLong, soonIfLong, useOwnTask } from '../shared/paced.ts';
import { breakpointOf } from '../state/breakpoints.ts';
import { appStore, useApp, useTimeline } from '../state/hooks.ts';
import { closeDialog } from '../state/open-dialog.ts';
import { runTo } from '../state/stepping.ts';
import { useNames, useText } from '../state/text.ts';
import type { Breakpoint } from '../state/types.ts';
import { QuestionWindow } from './question-windows.tsx';

const MOST_HITS = 999_999;

/** Where the run is to stop: conditions that can be switched and counted, the way to their next hit, and all hits so far. */
export default function BreakpointsDialog() {
  const words = useText().dialogs.breakpoints;
  const breakpoints = useApp((state) => state.breakpoints);
  const here = useApp((state) => state.cursor.step);
  const timeline = useTimeline();
  const scans = breakpoints.map(({ query }) => getHitScan(timeline, query));
  const scanning = useScans(scans, timeline.steps);
  const isListed = useOwnTask(isRunLong());
  const { setBreakpoints } = appStore.getState();
  const run = (direction: 1 | -1): void => {
    closeDialog();
    soonIfLong(() => runTo(appStore, direction));
  };
  return (
    <QuestionWindow
      words={words}
      parse={parseCondition}
      queries={breakpoints.map(({ query }) => query)}
      onChange={(queries) =>
        setBreakpoints(
          queries.map((query) => breakpoints.find((known) => known.query === query) ?? breakpointOf(query)),
        )
      }
      before={({ source }, place) => {
        const breakpoint = at(breakpoints, place);
        return (
          <input
            type="checkbox"
            aria-label={words.isOn(source)}
            checked={breakpoint.isOn}
            onChange={({ target }) => setBreakpoints(breakpoints.with(place, { ...breakpoint, isOn: target.checked }))}
          />
        );
      }}
      beneath={(query, place) => {
        const breakpoint = at(breakpoints, place);
        return (
          <>
            <FromHit
              breakpoint={breakpoint}
              onChange={(fromHit) =>
                setBreakpoints(breakpoints.with(place, breakpointOf(query, breakpoint.isOn, fromHit)))
              }
            />
            <span>{countOf(scans[place]?.hits ?? [], here, words.count)}</span>
          </>
        );
      }}
    >
      <Looking scanning={scanning} />
      {breakpoints.some(({ isOn }) => isOn) && (
        <>
          <div className="share-row">
            <Button className="button" onClick={() => run(-1)}>
              {words.back}
            </Button>
            <Button className="button" onClick={() => run(1)}>
              {words.forward}
            </Button>
          </div>
          {isListed && (
            <BreakpointHits timeline={timeline} breakpoints={breakpoints} hits={scans.map(({ hits }) => hits)} />
          )}
        </>
      )}
    </QuestionWindow>
  );
}

function countOf(
  hits: readonly { readonly step: number }[],
  here: number,
  say: (count: number, before: number) => string,
): string {
  const later = hits.findIndex(({ step }) => step > here);
  return say(hits.length, later < 0 ? hits.length : later);
}

function FromHit(props: { readonly breakpoint: Breakpoint; readonly onChange: (fromHit: number) => void }) {
  const { breakpoint, onChange } = props;
  // As it is being written: an empty field is no number yet.
  const [written, setWritten] = useState(String(breakpoint.fromHit));
  const words = useText().dialogs.breakpoints;
  return (
    <label>
      {words.fromHit}{' '}
      <input
        type="number"
        className="text-input"
        min="1"
        max={MOST_HITS}
        aria-label={words.fromHitOf(breakpoint.query.source)}
        value={written}
        onBlur={() => setWritten(String(breakpoint.fromHit))}
        onChange={({ target }) => {
          setWritten(target.value);
          const fromHit = Math.floor(Number(target.value));
          if (fromHit >= 1 && fromHit <= MOST_HITS) onChange(fromHit);
        }}
      />
    </label>
  );
}

interface Props {
  readonly timeline: Timeline;
  readonly breakpoints: readonly Breakpoint[];
  /** Of each breakpoint, all that was found so far. */
  readonly hits: readonly (readonly QueryHit[])[];
}

/** Every step of the run so far at which one of the breakpoints that are on is hit; each line jumps there. */
function BreakpointHits({ timeline, breakpoints, hits }: Props) {
  const text = useText();
  const name = useNames();
  const words = text.dialogs.breakpoints;
  const all = hitsOfAll(breakpoints, hits);
  const [shown, more] = useBeginning(all);
  const steps = [...new Set(shown.map(({ step }) => step))];
  const events = new Map(toldBy(timeline, steps).map((event, place) => [steps[place], event] as const));
  return (
    <>
      <h3>{words.hits(all.length)}</h3>
      <ol className="row-buttons">
        {shown.map(({ step, i, nth, place }) => (
          <li key={`${step}.${i}.${place}`}>
            <Button
              onClick={() => {
                closeDialog();
                appStore.getState().seekStep(step);
              }}
            >
              <b>#{step}</b> <i>{formatMs(timeline.index.atUs(step))}</i>{' '}
              <span>{sentenceOf({ timeline, step }, text, name, events.get(step) ?? null)}</span>{' '}
              {words.hitNumber(nth, place + 1)}
            </Button>
          </li>
        ))}
      </ol>
      {more}
    </>
  );
}

interface NumberedHit extends QueryHit {
  /** Which hit of its breakpoint, from 1; and which breakpoint. */
  readonly nth: number;
  readonly place: number;
}

function hitsOfAll(breakpoints: readonly Breakpoint[], hits: Props['hits']): readonly NumberedHit[] {
  return breakpoints
    .flatMap(({ isOn }, place) =>
      isOn ? (hits[place] ?? []).map((hit, nth) => ({ ...hit, nth: nth + 1, place })) : [],
    )
    .sort((a, b) => a.step - b.step || a.place - b.place || a.i - b.i);
}
