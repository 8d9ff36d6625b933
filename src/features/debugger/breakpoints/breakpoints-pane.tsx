import { useState } from 'react';
import { at } from '#base/assert.ts';
import { runToBreakpointHit } from '#page/commands/stepping.ts';
import { Button } from '#page/controls/button.tsx';
import { useShowMoreList } from '#page/controls/inspector/inspector-components.tsx';
import { ScanProgressBar, useScans } from '#page/controls/scan-progress.tsx';
import { describeStep } from '#page/headline/headline-content.ts';
import { createBreakpoint } from '#page/store/breakpoints/breakpoints.ts';
import { getQueryServers } from '#page/store/breakpoints/query-servers.ts';
import { useAppState, useCurrentTimeline } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { formatStepPosition, useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import type { Breakpoint } from '#page/store/types.ts';
import { listServerNames } from '#scenario/conditions/server-names.ts';
import { getHitScan, type QueryHit } from '#timeline/query-scan.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { parseBreakpoint } from '../model/breakpoint.ts';
import { getPrincipalEvents } from '../story/principal-events.ts';
import { getDebuggerTexts } from '../texts/index.ts';
import { QueryList } from './query-list.tsx';

const MAX_HIT_COUNT = 999_999;

/** Edits breakpoints, runs to their next or previous hit, and lists all hits so far. */
export default function BreakpointsPane() {
  const labels = useFeatureTexts(getDebuggerTexts).dialogs.breakpoints;
  const breakpoints = useAppState((state) => state.breakpoints);
  const currentStep = useAppState((state) => state.cursor.step);
  const timeline = useCurrentTimeline();
  const scans = breakpoints.map(({ query }) => getHitScan(timeline, query));
  const scanning = useScans(scans, timeline.steps);
  const { setBreakpoints } = appStore.getState();

  return (
    <QueryList
      kind="breakpoints"
      labels={labels}
      parse={parseBreakpoint}
      queries={breakpoints.map(({ query }) => query)}
      onChange={(queries) =>
        setBreakpoints(
          queries.map((query) => breakpoints.find((known) => known.query === query) ?? createBreakpoint(query)),
        )
      }
      renderPrefix={({ source }, index) => {
        const breakpoint = at(breakpoints, index);
        return (
          <input
            type="checkbox"
            aria-label={labels.isOn(source)}
            checked={breakpoint.isOn}
            onChange={({ target }) => setBreakpoints(breakpoints.with(index, { ...breakpoint, isOn: target.checked }))}
          />
        );
      }}
      renderDetails={(query, index) => {
        const breakpoint = at(breakpoints, index);
        return (
          <>
            <HitCountField
              breakpoint={breakpoint}
              onChange={(fromHit) =>
                setBreakpoints(breakpoints.with(index, createBreakpoint(query, breakpoint.isOn, fromHit)))
              }
            />
            <span>{formatHitCount(scans[index]?.hits ?? [], currentStep, labels.count)}</span>
          </>
        );
      }}
    >
      {breakpoints.length === 0 && timeline.spec.smallProtocol === undefined && <Examples />}
      <ScanProgressBar scanning={scanning} />
      {breakpoints.some(({ isOn }) => isOn) && (
        <>
          <div className="text-buttons">
            <Button onClick={() => runToBreakpointHit(-1)}>{labels.back}</Button>
            <Button onClick={() => runToBreakpointHit(1)}>{labels.forward}</Button>
          </div>
          <BreakpointHits timeline={timeline} breakpoints={breakpoints} hits={scans.map(({ hits }) => hits)} />
        </>
      )}
    </QueryList>
  );
}

/** Offers breakpoints as they would be typed. A click adds one. */
function Examples() {
  const servers = getQueryServers(useCurrentTimeline(), useHostNamer());
  const server = listServerNames(servers).at(-1);
  const examples = [
    'a server becomes leader',
    'commitIndex changes',
    `${server}.currentTerm changes`,
    `${server}.lastLogIndex >= 3`,
  ];

  const add = (example: string): void => {
    const parsed = parseBreakpoint(example, servers);
    if ('query' in parsed) appStore.getState().setBreakpoints([createBreakpoint(parsed.query)]);
  };

  return (
    <div className="text-buttons query-examples">
      <span>{useFeatureTexts(getDebuggerTexts).dialogs.breakpoints.examples}</span>
      {examples.map((example) => (
        <Button key={example} onClick={() => add(example)}>
          <code>{example}</code>
        </Button>
      ))}
    </div>
  );
}

function formatHitCount(
  hits: readonly { readonly step: number }[],
  currentStep: number,
  format: (count: number, before: number) => string,
): string {
  const later = hits.findIndex(({ step }) => step > currentStep);
  return format(hits.length, later < 0 ? hits.length : later);
}

function HitCountField(props: { readonly breakpoint: Breakpoint; readonly onChange: (fromHit: number) => void }) {
  const { breakpoint, onChange } = props;
  // Kept as text, because the field can be empty while the user is typing.
  const [draft, setDraft] = useState(String(breakpoint.fromHit));
  const labels = useFeatureTexts(getDebuggerTexts).dialogs.breakpoints;

  return (
    <label>
      {labels.fromHit}{' '}
      <input
        type="number"
        className="text-input"
        min="1"
        max={MAX_HIT_COUNT}
        aria-label={labels.fromHitOf(breakpoint.query.source)}
        value={draft}
        onBlur={() => setDraft(String(breakpoint.fromHit))}
        onChange={({ target }) => {
          setDraft(target.value);
          const fromHit = Math.floor(Number(target.value));
          if (fromHit >= 1 && fromHit <= MAX_HIT_COUNT) onChange(fromHit);
        }}
      />
    </label>
  );
}

interface Props {
  readonly timeline: Timeline;
  readonly breakpoints: readonly Breakpoint[];
  /** The hits found so far, for each breakpoint. */
  readonly hits: readonly (readonly QueryHit[])[];
}

/** Lists all hits of the enabled breakpoints in the run so far. Each row seeks to its step. */
function BreakpointHits({ timeline, breakpoints, hits }: Props) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const labels = texts.dialogs.breakpoints;

  const all = mergeHits(breakpoints, hits);
  const [shown, more] = useShowMoreList(all);
  const steps = [...new Set(shown.map(({ step }) => step))];
  const events = new Map(getPrincipalEvents(timeline, steps).map((event, index) => [steps[index], event] as const));

  return (
    <>
      <h3>{labels.hits(all.length)}</h3>
      <ol className="row-buttons">
        {shown.map(({ step, i, nth, index }) => (
          <li key={`${step}.${i}.${index}`}>
            <Button onClick={() => appStore.getState().seekStep(step)}>
              <b>#{step}</b> <i>{formatStepPosition(timeline, step, name, texts)}</i>{' '}
              <span>{describeStep({ timeline, step }, texts, name, events.get(step) ?? null)}</span>{' '}
              {labels.hitNumber(nth, index + 1)}
            </Button>
          </li>
        ))}
      </ol>
      {more}
    </>
  );
}

interface NumberedHit extends QueryHit {
  /** `nth` is the 1-based hit number within its breakpoint, and `index` identifies the breakpoint. */
  readonly nth: number;
  readonly index: number;
}

function mergeHits(breakpoints: readonly Breakpoint[], hits: Props['hits']): readonly NumberedHit[] {
  return breakpoints
    .flatMap(({ isOn }, index) =>
      isOn ? (hits[index] ?? []).map((hit, position) => ({ ...hit, nth: position + 1, index })) : [],
    )
    .sort((a, b) => a.step - b.step || a.index - b.index || a.i - b.i);
}
