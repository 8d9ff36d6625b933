import { useState } from 'react';
import { at } from '#base/assert.ts';
import { runToBreakpointHit } from '#page/commands/stepping.ts';
import { Button } from '#page/controls/button.tsx';
import { useShowMoreList } from '#page/controls/inspector/inspector-components.tsx';
import { ScanProgressBar, useScans } from '#page/controls/scan-progress.tsx';
import { describeStep } from '#page/headline/headline-content.ts';
import { useDisplayedStep } from '#page/hooks/displayed-step.ts';
import { openPane, showListInStrip } from '#page/layout/panes.ts';
import { isAwaitingAnswer } from '#page/scene/quiz.ts';
import { createBreakpoint } from '#page/store/breakpoints/breakpoints.ts';
import { createConditionTrigger } from '#page/store/breakpoints/condition-trigger.ts';
import { getQueryServers } from '#page/store/breakpoints/query-servers.ts';
import { useAppState, useAppStateShallow, useCurrentTimeline } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { formatStepPosition, useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import type { Breakpoint } from '#page/store/types.ts';
import { findMissingEventField, parseBreakpoint } from '#scenario/conditions/breakpoint.ts';
import { listServerNames } from '#scenario/conditions/server-names.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import type { QueryHit } from '#timeline/query-scan.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getPrincipalEvents } from '../story/principal-events.ts';
import { getDebuggerTexts } from '../texts/index.ts';
import { LineOffers } from './line-offers.tsx';
import { QueryList } from './query-list.tsx';

const MAX_HIT_COUNT = 999_999;

/** Edits breakpoints, runs to their next or previous hit, and lists all hits so far. */
export default function BreakpointsPane() {
  const labels = useFeatureTexts(getDebuggerTexts).dialogs.breakpoints;
  const breakpoints = useAppState((state) => state.breakpoints);
  const { timeline } = useDisplayedStep();
  const { hiddenUntilAnswer } = useFeatureTexts(getDebuggerTexts).workbench;
  const reasonsIfOff = useAppStateShallow((state) => {
    const concealment = isAwaitingAnswer(state) ? hiddenUntilAnswer : null;
    return state.breakpoints.map(({ trigger }) => trigger.findReasonIfOff?.(state) ?? concealment);
  });
  const scans = breakpoints.map(({ trigger }, index) =>
    reasonsIfOff[index] === null ? trigger.getScan(timeline) : null,
  );
  const scanning = useScans(
    scans.filter((scan) => scan !== null),
    timeline.steps,
  );
  const hits = scans.map((scan) => scan?.hits ?? []);
  const { setBreakpoints } = appStore.getState();

  return (
    <QueryList
      kind="breakpoints"
      labels={labels}
      parse={parseBreakpoint}
      renderOffers={(phrase, clear) => <LineOffers phrase={phrase} onChosen={clear} />}
      items={breakpoints}
      toItem={(query) => createBreakpoint(createConditionTrigger(query))}
      getLabel={getLabel}
      onChange={setBreakpoints}
      renderPrefix={(breakpoint, index) => (
        <label className="query-switch">
          <input
            type="checkbox"
            aria-label={labels.isOn(getLabel(breakpoint))}
            checked={breakpoint.isOn}
            onChange={({ target }) => setBreakpoints(breakpoints.with(index, { ...breakpoint, isOn: target.checked }))}
          />
        </label>
      )}
      renderDetails={(breakpoint, index) =>
        reasonsIfOff[index] ?? (
          <>
            <HitCountField
              breakpoint={breakpoint}
              onChange={(fromHit) =>
                setBreakpoints(breakpoints.with(index, createBreakpoint(breakpoint.trigger, breakpoint.isOn, fromHit)))
              }
            />
            <span>{labels.count(at(hits, index).length)}</span>
            <Caveat breakpoint={breakpoint} />
          </>
        )
      }
    >
      {breakpoints.length === 0 && !isSmallProtocol(timeline.spec) && <Examples />}
      <ScanProgressBar scanning={scanning} />
      {breakpoints.some(({ isOn }) => isOn) && (
        <>
          <div className="text-buttons">
            <Button onClick={() => runToBreakpointHit(-1)}>{labels.back}</Button>
            <Button onClick={() => runToBreakpointHit(1)}>{labels.forward}</Button>
          </div>
          <BreakpointHits timeline={timeline} breakpoints={breakpoints} hits={hits} />
        </>
      )}
    </QueryList>
  );
}

/** Leads to the code, and offers breakpoints as they would be typed. A click adds one. */
function Examples() {
  const { workbench, dialogs } = useFeatureTexts(getDebuggerTexts);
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
    if ('query' in parsed) appStore.getState().setBreakpoints([createBreakpoint(createConditionTrigger(parsed.query))]);
  };

  const showCode = (): void => {
    showListInStrip(null);
    openPane('code');
  };

  return (
    <div className="text-buttons query-examples">
      <Button onClick={showCode}>{workbench.pickLine}</Button>
      <span>{dialogs.breakpoints.examples}</span>
      {examples.map((example) => (
        <Button key={example} onClick={() => add(example)}>
          <code>{example}</code>
        </Button>
      ))}
    </div>
  );
}

function getLabel({ trigger }: Breakpoint): string {
  return trigger.getLabel(appStore.getState());
}

/** Says why a breakpoint may miss what the user is waiting for. */
function Caveat({ breakpoint: { trigger } }: { readonly breakpoint: Breakpoint }) {
  const { workbench } = useFeatureTexts(getDebuggerTexts);
  const missing = trigger.condition === undefined ? null : findMissingEventField(trigger.condition);
  const caveat =
    missing === null ? trigger.findCaveat?.(appStore.getState()) : workbench.missingField(missing.type, missing.field);
  return caveat && <strong role="note">{caveat}</strong>;
}

function HitCountField(props: { readonly breakpoint: Breakpoint; readonly onChange: (fromHit: number) => void }) {
  const { breakpoint, onChange } = props;
  // The field can be empty while the user is typing. At any other time it shows its breakpoint's own number.
  const [draft, setDraft] = useState<string | null>(null);
  const labels = useFeatureTexts(getDebuggerTexts).dialogs.breakpoints;

  return (
    <label>
      {labels.fromHit}{' '}
      <input
        type="number"
        min="1"
        max={MAX_HIT_COUNT}
        aria-label={labels.fromHitOf(getLabel(breakpoint))}
        value={draft ?? breakpoint.fromHit}
        onBlur={() => setDraft(null)}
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
      {all.length > 0 && <h3>{labels.hits}</h3>}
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
