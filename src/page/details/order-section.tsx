import { useCallback, useMemo } from 'react';
import { diffWorlds } from '../../engine/cluster/differences.ts';
import {
  type CausalChainLink,
  findShortestCausalChain,
  getLogicalClocks,
  type LogicalTimestamp,
} from '../../run/timeline/causality.ts';
import { findDivergenceStep } from '../../run/timeline/edit.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { Button } from '../shared/button.tsx';
import { conesIn } from '../shared/cones.ts';
import { type GrownStep, isRunLong, useInTurn, useOwnTask } from '../shared/paced.ts';
import { type SlicedWork, useResult } from '../shared/slices.ts';
import { appStore, useApp, useAppObject } from '../state/hooks.ts';
import { useNames, useText } from '../state/text.ts';
import type { Branch } from '../state/types.ts';
import { DifferenceTable, EventLinks, Section } from './parts.tsx';

interface Props {
  readonly timeline: Timeline;
  readonly step: number;
}

/** The event that others are compared with, and its run. Null if there is none, or if its run was undone. */
function useKept(): { readonly step: number; readonly branch: Branch } | null {
  return useAppObject(({ compared, branches }) => {
    const branch = branches.find(({ id, timeline }) => id === compared?.branchId && compared.step <= timeline.steps);
    return compared === null || branch === undefined ? null : { step: compared.step, branch };
  });
}

/** So many steps get their clocks in a few milliseconds. */
const CLOCKS_AT_ONCE = 5000;

function* growClocks(timeline: Timeline, step: number): SlicedWork<true> {
  for (let to = CLOCKS_AT_ONCE; to < step; to += CLOCKS_AT_ONCE) {
    getLogicalClocks(timeline).growTo(to);
    yield;
  }
  return true;
}

/** Whether the run stands still and its clocks are known up to a step. A what-if works them out from the start. */
function useHasClocks(timeline: Timeline, step: number): boolean {
  const grow = useCallback(() => growClocks(timeline, step), [timeline, step]);
  return useResult(useApp((state) => state.playing) ? null : grow) !== null;
}

/** Which of two events came first, and what differs between their moments, also in two what-ifs. Nothing while it plays. */
export function ComparedSection({ timeline, step }: Props) {
  const { order } = useText();
  const kept = useKept();
  const hasClocks = useHasClocks(timeline, kept === null ? 0 : step);
  if (!hasClocks || kept === null) return null;
  const isSameRun = kept.branch.timeline === timeline;
  if (isSameRun && kept.step === step) return <p className="insp-note">{order.kept(step)}</p>;
  const stamp = getLogicalClocks(timeline).getTimestamp(step);
  const other = isSameRun ? getLogicalClocks(timeline).getTimestamp(kept.step) : null;
  return (
    <>
      {stamp !== null && other !== null && (
        <Section title={order.title} end={order.lamport(stamp.lamport)}>
          <Comparison timeline={timeline} step={step} stamp={stamp} otherStep={kept.step} other={other} />
        </Section>
      )}
      <Differences timeline={timeline} step={step} other={kept.branch} otherStep={kept.step} />
    </>
  );
}

/** The clocks of an event, unless a comparison shows them. */
export function OrderSection({ timeline, step }: Props) {
  const { order } = useText();
  const kept = useKept();
  const isCompared = kept?.branch.timeline === timeline && kept.step !== step;
  const stamp = !useHasClocks(timeline, step) || isCompared ? null : getLogicalClocks(timeline).getTimestamp(step);
  if (stamp === null) return null;
  return (
    <Section title={order.title} end={order.lamport(stamp.lamport)}>
      <Vectors stamp={stamp} step={step} other={null} otherStep={0} />
    </Section>
  );
}

export function CompareButton({ step }: Pick<Props, 'step'>) {
  const { order } = useText();
  const kept = useKept();
  const { setCompared, branchId } = appStore.getState();
  return (
    <Button onClick={() => setCompared(kept === null ? { branchId, step } : null)}>
      {kept === null ? order.keep : order.stop(kept.step)}
    </Button>
  );
}

/** What the worlds after two events do not have in common, and where their runs part if they are of two branches. */
function Differences(props: Props & { readonly other: Branch; readonly otherStep: number }) {
  const { timeline, step, other, otherStep } = useInTurn(props);
  const isDue = useOwnTask(isRunLong());
  const { order } = useText();
  const found = useMemo(
    () => (isDue ? diffWorlds(other.timeline.worldAt(otherStep), timeline.worldAt(step)) : null),
    [isDue, timeline, step, other, otherStep],
  );
  const parting = useMemo(
    () => (other.timeline === timeline ? null : findDivergenceStep(other.timeline, timeline)),
    [timeline, other],
  );
  const { seekStep } = appStore.getState();
  if (found === null) return null;
  return (
    <Section title={order.differs}>
      {parting !== null && (
        <p className="text-buttons">
          <Button onClick={() => seekStep(Math.min(parting, timeline.steps))}>{order.part(parting)}</Button>
        </p>
      )}
      {found.length === 0 ? (
        <p className="insp-note">{order.nothingDiffers}</p>
      ) : (
        <DifferenceTable found={found} titles={[order.moment(otherStep, other.name), order.event(step)]} />
      )}
    </Section>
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
      <Vectors stamp={stamp} step={step} other={other} otherStep={otherStep} />
      {verdict !== 'concurrent' && (
        <Way timeline={timeline} links={findShortestCausalChain(timeline.index, first, second) ?? []} />
      )}
    </>
  );
}

function Concurrent({ step, stamp, otherStep, other }: Pair) {
  const { order, common } = useText();
  const name = useNames();
  const more = (one: LogicalTimestamp, two: LogicalTimestamp): string =>
    [...one.vector]
      .filter(([host, known]) => known > (two.vector.get(host) ?? 0))
      .map(([host]) => name(host))
      .join(common.signs.name);
  return order.concurrent(step, otherStep, more(stamp, other), more(other, stamp));
}

/** A row per host; with another event beside it, who knows more. */
function Vectors(props: Omit<Pair, 'other'> & { readonly other: LogicalTimestamp | null }) {
  const { step, stamp, otherStep, other } = props;
  const { order } = useText();
  const name = useNames();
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
              {other !== null && <Sign known={known} otherKnown={other.vector.get(host) ?? 0} />}
              {other !== null && <td>{other.vector.get(host) ?? 0}</td>}
            </tr>
          ))}
      </tbody>
    </table>
  );
}

function Sign({ known, otherKnown }: { readonly known: number; readonly otherKnown: number }) {
  const { order } = useText();
  const [sign, words] =
    known < otherKnown ? ['<', order.less] : known > otherKnown ? ['>', order.more] : ['=', order.same];
  return <td aria-label={words}>{sign}</td>;
}

/** Every line jumps there. */
function Way({ timeline, links }: { readonly timeline: Timeline; readonly links: readonly CausalChainLink[] }) {
  const { order } = useText();
  const name = useNames();
  const { index } = timeline;
  const host = (step: number): string => name(index.server(step) ?? 0);
  return (
    <>
      <h4>{order.chain(links.filter(({ by }) => by === 'message').length)}</h4>
      <EventLinks
        links={links.map(({ from, to, by }) => ({
          step: to,
          i: 0,
          title: by === 'message' ? order.arrives(host(from), host(to)) : order.goesOn(host(to)),
        }))}
      />
    </>
  );
}

/** How far the past of an event reaches, and its future so far: by host, each a way there. Nothing while the run plays. */
export function ConeSection({ timeline, step, steps }: GrownStep) {
  const { order } = useText();
  const isPlaying = useApp((state) => state.playing);
  const cones = useMemo(
    () => (isPlaying || step > steps ? null : conesIn(timeline, step)),
    [isPlaying, timeline, step, steps],
  );
  if (cones === null) return null;
  const own = timeline.index.server(step);
  const others = timeline
    .worldAt(step)
    .hosts.map(({ address }) => address)
    .filter((address) => address !== own);
  return (
    <Section title={order.cones}>
      <Reach title={order.past} hosts={others} reach={cones.past} say={order.upTo} none={order.nothingOf} />
      <Reach title={order.future} hosts={others} reach={cones.future} say={order.from} none={order.notYetAt} />
    </Section>
  );
}

interface ReachProps {
  readonly title: string;
  readonly hosts: readonly number[];
  readonly reach: ReadonlyMap<number, number>;
  readonly say: (host: string, step: number) => string;
  readonly none: (hosts: string) => string;
}

function Reach({ title, hosts, reach, say, none }: ReachProps) {
  const { signs } = useText().common;
  const name = useNames();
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
              <Button onClick={() => appStore.getState().seekStep(step)}>{say(name(host), step)}</Button>
            </li>
          );
        })}
        {missing.length > 0 && <li>{none(missing.map(name).join(signs.name))}</li>}
      </ul>
    </>
  );
}
