import { useLayoutEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { assertNever } from '../../base/assert.ts';
import { formatCommand } from '../../engine/cluster/command-text.ts';
import type { ClusterHost } from '../../engine/cluster/types.ts';
import { buildStepPlotPath, timeToPlotX } from '../../picture/layout/plot.ts';
import { isQuorum } from '../../raft/configuration.ts';
import type { Query } from '../../run/query/compile.ts';
import { getWatchScan, type WatchReading } from '../../run/query/scan.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import type { Messages } from '../../texts/index.ts';
import { manualSchedulingStore } from '../choices/scheduling.ts';
import { Button } from '../shared/button.tsx';
import { ClaimStatus } from '../shared/claim-state.tsx';
import { useDeferredIfRunIsLong, useDisplayedStep } from '../shared/displayed-step.ts';
import { lazyComponent } from '../shared/lazy-component.ts';
import { ScanProgressBar, useScans } from '../shared/scan-progress.tsx';
import { useClaims, useWatches } from '../state/debug-queries.ts';
import { useAppState, useWorldAtCursor } from '../state/hooks.ts';
import { isAwaitingAnswer } from '../state/quiz.ts';
import { appStore } from '../state/store.ts';
import { useHostNamer, useText } from '../state/text.ts';
import type { Selection } from '../state/types.ts';
import { whyNotStore } from '../why-not/questions.ts';
import { ClientPanel } from './client-panel.tsx';
import { EventPanel } from './event-panel.tsx';
import { InspectorHeader, InspectorSection, NameValueSection } from './inspector-components.tsx';
import { LinkPanel, MessagePanel } from './message-panel.tsx';
import { ProcessPanel, ServerPanel } from './server-panel.tsx';

const ChoicesPanel = lazyComponent(() => import('../choices/choices-panel.tsx'));
const WhyNotPanel = lazyComponent(() => import('../why-not/why-not-panel.tsx'));

/**
 * The Details panel. Shows, in order of priority: an open "why not?" question, the manual scheduling list, the
 * selection, or the current event.
 */
export default function Inspector() {
  const { inspector } = useText();
  const selection = useDeferredIfRunIsLong(useAppState((state) => state.selection));
  const question = useStore(whyNotStore)?.question ?? null;
  const isScheduling = useStore(manualSchedulingStore);
  const overridePanel =
    question === null ? (
      isScheduling && <ChoicesPanel />
    ) : (
      <WhyNotPanel key={JSON.stringify(question)} question={question} />
    );
  const box = useRef<HTMLElement>(null);
  // Scroll to the top when the subject changes. Stepping keeps the scroll position, so a value can be followed.
  const compared = useAppState((state) => state.compared);
  const subject = question ?? (isScheduling || (selection ?? compared));
  const shown = useRef(subject);
  useLayoutEffect(() => {
    if (box.current !== null && shown.current !== subject) box.current.scrollTop = 0;
    shown.current = subject;
  }, [subject]);
  return (
    <aside ref={box} className="inspector" aria-label={inspector.region}>
      {overridePanel || (
        <>
          <Claims />
          <Watches />
          {selection !== null && (
            <p className="text-buttons insp-back">
              <Button onClick={() => appStore.getState().select(null)}>{inspector.back}</Button>
            </p>
          )}
          {selection === null ? <CurrentEvent /> : <Selected selection={selection} />}
        </>
      )}
    </aside>
  );
}

function CurrentEvent() {
  return <EventPanel {...useDisplayedStep()} i={null} />;
}

function Selected({ selection }: { readonly selection: Selection }) {
  const { world } = useWorldAtCursor();
  const { timeline, steps } = useDisplayedStep();
  switch (selection.kind) {
    case 'server':
    case 'client': {
      const host = world.hosts.find((other) => other.address === selection.id);
      if (host === undefined) return null;
      if (host.state.kind === 'process') return <ProcessPanel host={host} process={host.state} />;
      return host.state.kind === 'client' ? <ClientPanel client={host.state} /> : <ServerPanel host={host} />;
    }
    case 'link':
      return <LinkPanel from={selection.from} to={selection.to} />;
    case 'message':
      return <MessagePanel messageRef={selection.ref} />;
    case 'entry':
      return <EntryPanel index={selection.index} term={selection.term} />;
    case 'event':
      return selection.step <= timeline.steps ? (
        <EventPanel timeline={timeline} step={selection.step} steps={steps} i={selection.i} />
      ) : (
        <CurrentEvent />
      );
    default:
      return assertNever(selection);
  }
}

/** Details panel for a log entry: its command, which servers store it, and whether it is committed. */
function EntryPanel({ index, term }: { readonly index: number; readonly term: number }) {
  const text = useText();
  const name = useHostNamer();
  const { world } = useWorldAtCursor();
  const { inspector } = text;
  const hidesAnswer = useAppState(isAwaitingAnswer);
  const servers = world.hosts.filter((host) => host.state.kind === 'server');
  const holders = servers.filter((host) => termAt(host, index) === term);
  const entry = holders.map((host) => entryAt(host, index)).find((found) => found !== undefined);
  return (
    <>
      <InspectorHeader
        title={inspector.entry(index, term)}
        about={entry === undefined ? text.common.none : formatCommand(entry.command)}
      />
      {!hidesAnswer && (
        <p className="insp-why">{isCommitted(servers, index, term) ? inspector.committed : inspector.uncommitted}</p>
      )}
      <NameValueSection
        title={inspector.hasIt}
        end={inspector.storedBy(holders.length, servers.length)}
        rows={servers.map((host) => [name(host.address), describeEntryStatus(host, index, term, text)])}
      />
    </>
  );
}

function termAt({ state }: ClusterHost, index: number): number | undefined {
  return state.kind === 'server' ? state.raft.log.termAt(index) : undefined;
}

function entryAt({ state }: ClusterHost, index: number) {
  return state.kind === 'server' ? state.raft.log.entryAt(index) : undefined;
}

/**
 * Returns whether the entry is committed: a server's commitIndex covers it, or it is from a leader's current term and
 * on a majority of disks. An entry from an older term is not committed merely by being on a majority.
 */
function isCommitted(servers: readonly ClusterHost[], index: number, term: number): boolean {
  const known = servers.some(
    ({ state }) => state.kind === 'server' && state.raft.commitIndex >= index && state.raft.log.termAt(index) === term,
  );
  if (known) return true;
  return servers.some(({ state }) => {
    if (state.kind !== 'server' || state.raft.role !== 'leader' || state.raft.currentTerm !== term) return false;
    const holders = servers.filter(({ disk }) => disk?.log.termAt(index) === term).map(({ address }) => address);
    return state.raft.log.termAt(index) === term && isQuorum(state.raft.configuration, holders);
  });
}

function describeEntryStatus(host: ClusterHost, index: number, term: number, { inspector }: Messages): string {
  if (host.state.kind !== 'server') return '';
  const { raft } = host.state;
  const own = raft.log.termAt(index);
  if (own === undefined) return inspector.hasNone;
  if (own !== term) return inspector.hasOther(own);
  if (raft.lastApplied >= index) return inspector.applied;
  if (raft.commitIndex >= index) return inspector.knows;
  return host.disk?.log.termAt(index) === term ? inspector.onDisk : inspector.ahead;
}

const PLOT_SIZE = { width: 240, height: 28 };

/** Lists the watch expressions, each with a plot of its value over time. Clicking a plot seeks to that time. */
function Watches() {
  const labels = useText().watches;
  const queries = useWatches();
  const { timeline, step } = useDisplayedStep();
  if (queries.length === 0) return null;
  return (
    <InspectorSection title={labels.title}>
      <ul className="watches">
        {queries.map((query) => (
          <li key={query.source} className="text-buttons">
            <WatchRow timeline={timeline} query={query} step={step} />
          </li>
        ))}
      </ul>
    </InspectorSection>
  );
}

function WatchRow({
  timeline,
  query,
  step,
}: {
  readonly timeline: Timeline;
  readonly query: Query;
  readonly step: number;
}) {
  const labels = useText().watches;
  const watch = getWatchScan(timeline, query);
  const scanning = useScans([watch], timeline.steps);
  const all = watch.readings;
  const past = all.filter((reading) => reading.step <= step);
  const now = past.at(-1);
  if (now === undefined) return null;
  const { seekStep, seekTime } = appStore.getState();
  return (
    <>
      <p className="watch-now">
        <code>{query.source}</code> <output>{labels.value(now.value)}</output>
      </p>
      <Plot
        readings={all}
        endUs={timeline.endUs}
        atUs={timeline.index.atUs(step)}
        label={labels.history(query.source, past.length - 1, labels.since(now.step))}
        onSeek={seekTime}
      />
      {past.length > 1 && (
        <Button
          aria-label={labels.toLast(query.source)}
          onClick={() => seekStep(now.step === step ? (past.at(-2)?.step ?? 0) : now.step)}
        >
          {labels.since(now.step)}
        </Button>
      )}
      <ScanProgressBar scanning={scanning} />
    </>
  );
}

function Plot(props: {
  readonly readings: readonly WatchReading[];
  readonly endUs: number;
  readonly atUs: number;
  readonly label: string;
  readonly onSeek: (atUs: number) => void;
}) {
  const { readings, endUs, atUs, label, onSeek } = props;
  const x = timeToPlotX(PLOT_SIZE, endUs, atUs);
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the scrubber and the adjacent button offer keyboard access.
    <svg
      className="watch-plot"
      viewBox={`0 0 ${PLOT_SIZE.width} ${PLOT_SIZE.height}`}
      preserveAspectRatio="none"
      role="img"
      aria-label={label}
      onClick={(event) => {
        const box = event.currentTarget.getBoundingClientRect();
        onSeek(Math.round(((event.clientX - box.left) / Math.max(1, box.width)) * endUs));
      }}
    >
      <path d={buildStepPlotPath(readings, PLOT_SIZE, endUs)} />
      <line x1={x} x2={x} y1="0" y2={PLOT_SIZE.height} />
    </svg>
  );
}

/** Lists the claims about the run, each with its verdict so far. Renders nothing if there are none. */
function Claims() {
  const labels = useText().claims;
  const claims = useClaims();
  if (claims.length === 0) return null;
  return (
    <InspectorSection title={labels.title}>
      <ul className="claims">
        {claims.map((claim) => (
          <li key={claim.source}>
            <code>{claim.source}</code>
            <ClaimStatus claim={claim} />
          </li>
        ))}
      </ul>
    </InspectorSection>
  );
}
