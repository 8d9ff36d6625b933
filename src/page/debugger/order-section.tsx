import { useCallback, useMemo } from 'react';
import type { Work } from '../../base/work.ts';
import { diffWorlds } from '../../engine/cluster/differences.ts';
import {
  type CausalChainLink,
  findShortestCausalChain,
  getLogicalClocks,
  type LogicalTimestamp,
} from '../../run/timeline/causality.ts';
import { findDivergenceStep } from '../../run/timeline/edit.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { Button } from '../controls/button.tsx';
import { getCausalCones } from '../controls/cones.ts';
import { type DisplayedStep, useDeferredIfRunIsLong } from '../controls/displayed-step.ts';
import { useWork } from '../controls/use-work.ts';
import { useAppState, useAppStateShallow } from '../store/hooks.ts';
import { appStore } from '../store/store.ts';
import { useHostNamer, useText } from '../store/text.ts';
import type { Branch } from '../store/types.ts';
import { DifferenceTable, EventLinkList, InspectorSection } from './inspector-components.tsx';

interface Props {
  readonly timeline: Timeline;
  readonly step: number;
}

/** Returns the event chosen as the comparison reference, with its branch. Null if none is chosen or it was undone. */
function useComparedEvent(): { readonly step: number; readonly branch: Branch } | null {
  return useAppStateShallow(({ compared, branches }) => {
    const branch = branches.find(({ id, timeline }) => id === compared?.branchId && compared.step <= timeline.steps);
    return compared === null || branch === undefined ? null : { step: compared.step, branch };
  });
}

/** Number of steps whose logical clocks are computed per time slice, which takes a few milliseconds. */
const CLOCK_BATCH_STEPS = 5000;

function* computeClocksInSlices(timeline: Timeline, step: number): Work<true> {
  for (let to = CLOCK_BATCH_STEPS; to < step; to += CLOCK_BATCH_STEPS) {
    getLogicalClocks(timeline).growTo(to);
    yield;
  }
  return true;
}

/**
 * Returns true once playback is paused and the logical clocks are computed up to `step`. Each branch computes them from
 * the start of the run.
 */
function useHasClocks(timeline: Timeline, step: number): boolean {
  const grow = useCallback(() => computeClocksInSlices(timeline, step), [timeline, step]);
  return useWork(useAppState((state) => state.playing) ? null : grow) !== null;
}

/**
 * Shows the causal order of this event and the reference event, and how their states differ, even across branches.
 * Renders nothing during playback.
 */
export function EventComparisonSection({ timeline, step }: Props) {
  const { order } = useText();
  const reference = useComparedEvent();
  const hasClocks = useHasClocks(timeline, reference === null ? 0 : step);
  if (!hasClocks || reference === null) return null;
  const isSameRun = reference.branch.timeline === timeline;
  if (isSameRun && reference.step === step) return <p className="insp-note">{order.kept(step)}</p>;
  const stamp = getLogicalClocks(timeline).getTimestamp(step);
  const other = isSameRun ? getLogicalClocks(timeline).getTimestamp(reference.step) : null;
  return (
    <>
      {stamp !== null && other !== null && (
        <InspectorSection title={order.title} end={order.lamport(stamp.lamport)}>
          <Comparison timeline={timeline} step={step} stamp={stamp} otherStep={reference.step} other={other} />
        </InspectorSection>
      )}
      <Differences timeline={timeline} step={step} other={reference.branch} otherStep={reference.step} />
    </>
  );
}

/** Shows an event's Lamport and vector clocks, unless the comparison section already does. */
export function LogicalClocksSection({ timeline, step }: Props) {
  const { order } = useText();
  const reference = useComparedEvent();
  const isCompared = reference?.branch.timeline === timeline && reference.step !== step;
  const stamp = !useHasClocks(timeline, step) || isCompared ? null : getLogicalClocks(timeline).getTimestamp(step);
  if (stamp === null) return null;
  return (
    <InspectorSection title={order.title} end={order.lamport(stamp.lamport)}>
      <VectorClockTable stamp={stamp} step={step} other={null} otherStep={0} />
    </InspectorSection>
  );
}

export function CompareEventButton({ step }: Pick<Props, 'step'>) {
  const { order } = useText();
  const reference = useComparedEvent();
  const { setCompared, branchId } = appStore.getState();
  return (
    <Button onClick={() => setCompared(reference === null ? { branchId, step } : null)}>
      {reference === null ? order.keep : order.stop(reference.step)}
    </Button>
  );
}

/**
 * Lists the state differences after two events and, if they are in different branches, the step where those diverge.
 */
function Differences(props: Props & { readonly other: Branch; readonly otherStep: number }) {
  const { timeline, step, other, otherStep } = useDeferredIfRunIsLong(props);
  const { order } = useText();
  const found = useMemo(
    () => diffWorlds(other.timeline.worldAt(otherStep), timeline.worldAt(step)),
    [timeline, step, other, otherStep],
  );
  const divergenceStep = useMemo(
    () => (other.timeline === timeline ? null : findDivergenceStep(other.timeline, timeline)),
    [timeline, other],
  );
  const { seekStep } = appStore.getState();
  return (
    <InspectorSection title={order.differs}>
      {divergenceStep !== null && (
        <p className="text-buttons">
          <Button onClick={() => seekStep(Math.min(divergenceStep, timeline.steps))}>
            {order.part(divergenceStep)}
          </Button>
        </p>
      )}
      {found.length === 0 ? (
        <p className="insp-note">{order.nothingDiffers}</p>
      ) : (
        <DifferenceTable found={found} titles={[order.moment(otherStep, other.name), order.event(step)]} />
      )}
    </InspectorSection>
  );
}

interface Pair {
  readonly step: number;
  readonly stamp: LogicalTimestamp;
  readonly otherStep: number;
  readonly other: LogicalTimestamp;
}

function Comparison({ timeline, ...pair }: Pair & { readonly timeline: Timeline }) {
  const { step, stamp, otherStep, other } = pair;
  const { order } = useText();
  const verdict = getLogicalClocks(timeline).compare(otherStep, step);
  const [first, second] = verdict === 'before' ? [otherStep, step] : [step, otherStep];
  return (
    <>
      <p>{verdict === 'concurrent' ? <Concurrent {...pair} /> : order.before(first, second)}</p>
      <VectorClockTable stamp={stamp} step={step} other={other} otherStep={otherStep} />
      {verdict !== 'concurrent' && (
        <CausalPath timeline={timeline} links={findShortestCausalChain(timeline.index, first, second) ?? []} />
      )}
    </>
  );
}

function Concurrent({ step, stamp, otherStep, other }: Pair) {
  const { order, common } = useText();
  const name = useHostNamer();
  const listHostsAhead = (a: LogicalTimestamp, b: LogicalTimestamp): string =>
    [...a.vector]
      .filter(([host, known]) => known > (b.vector.get(host) ?? 0))
      .map(([host]) => name(host))
      .join(common.signs.name);
  return order.concurrent(step, otherStep, listHostsAhead(stamp, other), listHostsAhead(other, stamp));
}

/** Shows a vector clock with one row per host, optionally compared with the clock of a second event. */
function VectorClockTable(props: Omit<Pair, 'other'> & { readonly other: LogicalTimestamp | null }) {
  const { step, stamp, otherStep, other } = props;
  const { order } = useText();
  const name = useHostNamer();
  return (
    <table className="value-table">
      <caption className="visually-hidden">{order.vector}</caption>
      <thead>
        <tr>
          <th scope="col">{order.host}</th>
          <th scope="col">{order.event(step)}</th>
          {other !== null && (
            <th scope="col">
              <span className="visually-hidden">{order.knows}</span>
            </th>
          )}
          {other !== null && <th scope="col">{order.event(otherStep)}</th>}
        </tr>
      </thead>
      <tbody>
        {[...stamp.vector]
          .sort(([a], [b]) => a - b)
          .map(([host, known]) => (
            <tr key={host}>
              <th scope="row">{name(host)}</th>
              <td>{known}</td>
              {other !== null && <ComparisonSign known={known} otherKnown={other.vector.get(host) ?? 0} />}
              {other !== null && <td>{other.vector.get(host) ?? 0}</td>}
            </tr>
          ))}
      </tbody>
    </table>
  );
}

function ComparisonSign({ known, otherKnown }: { readonly known: number; readonly otherKnown: number }) {
  const { order } = useText();
  const [sign, label] =
    known < otherKnown ? ['<', order.less] : known > otherKnown ? ['>', order.more] : ['=', order.same];
  return <td aria-label={label}>{sign}</td>;
}

/** Lists the causal chain between two events. Each row seeks to its event. */
function CausalPath({ timeline, links }: { readonly timeline: Timeline; readonly links: readonly CausalChainLink[] }) {
  const { order } = useText();
  const name = useHostNamer();
  const { index } = timeline;
  const host = (step: number): string => name(index.server(step) ?? 0);
  return (
    <>
      <h4>{order.chain(links.filter(({ by }) => by === 'message').length)}</h4>
      <EventLinkList
        links={links.map(({ from, to, by }) => ({
          step: to,
          i: 0,
          title: by === 'message' ? order.arrives(host(from), host(to)) : order.goesOn(host(to)),
        }))}
      />
    </>
  );
}

/**
 * Shows, for each other host, where the event's causal past ends and its causal future begins, as buttons that seek
 * there. Renders nothing during playback.
 */
export function CausalConesSection({ timeline, step, steps }: Omit<DisplayedStep, 'world'>) {
  const { order } = useText();
  const isPlaying = useAppState((state) => state.playing);
  const cones = useMemo(
    () => (isPlaying || step > steps ? null : getCausalCones(timeline, step)),
    [isPlaying, timeline, step, steps],
  );
  if (cones === null) return null;
  const own = timeline.index.server(step);
  const others = timeline
    .worldAt(step)
    .hosts.map(({ address }) => address)
    .filter((address) => address !== own);
  return (
    <InspectorSection title={order.cones}>
      <ConeBoundary
        title={order.past}
        hosts={others}
        reach={cones.past}
        formatLabel={order.upTo}
        none={order.nothingOf}
      />
      <ConeBoundary
        title={order.future}
        hosts={others}
        reach={cones.future}
        formatLabel={order.from}
        none={order.notYetAt}
      />
    </InspectorSection>
  );
}

interface ConeBoundaryProps {
  readonly title: string;
  readonly hosts: readonly number[];
  readonly reach: ReadonlyMap<number, number>;
  readonly formatLabel: (host: string, step: number) => string;
  readonly none: (hosts: string) => string;
}

function ConeBoundary({ title, hosts, reach, formatLabel, none }: ConeBoundaryProps) {
  const { signs } = useText().common;
  const name = useHostNamer();
  const missing = hosts.filter((host) => !reach.has(host));
  return (
    <>
      <h4>{title}</h4>
      <ul className="text-buttons">
        {hosts.map((host) => {
          const step = reach.get(host);
          if (step === undefined) return null;
          return (
            <li key={host}>
              <Button onClick={() => appStore.getState().seekStep(step)}>{formatLabel(name(host), step)}</Button>
            </li>
          );
        })}
        {missing.length > 0 && <li>{none(missing.map(name).join(signs.name))}</li>}
      </ul>
    </>
  );
}
