import { useLayoutEffect, useMemo, useRef } from 'react';
import type { EntryId } from '#analysis/logs/entry-copies.ts';
import { judgeCommitment, surveyStartingLogs } from '#analysis/logs/entry-verdict.ts';
import { assertNever } from '#base/assert.ts';
import { runToCompletion } from '#base/job.ts';
import { formatCommand } from '#engine/cluster/command-text.ts';
import { listServerHosts } from '#engine/cluster/hosts.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import type { ClusterHost } from '#engine/cluster/types.ts';
import { HistoryList } from '#page/cards/history-list.tsx';
import { Button } from '#page/controls/button.tsx';
import { InspectorHeader, NameValueSection } from '#page/controls/inspector/inspector-components.tsx';
import { useDeferredIfRunIsLong } from '#page/hooks/displayed-step.ts';
import { useLayout } from '#page/layout/use-layout.ts';
import { lazyComponent } from '#page/loading/lazy-component.ts';
import { CommandHistoryView, useCommandHistory } from '#page/requests/command-history.tsx';
import { isAwaitingAnswer } from '#page/scene/quiz.ts';
import { useAppState, useCurrentTimeline, useWorldAtCursor } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import type { Selection } from '#page/store/view/view-types.ts';
import { EventPanel } from '../event/event-panel.tsx';
import FollowBar from '../story/follow-bar.tsx';
import { type DebuggerTexts, getDebuggerTexts } from '../texts/index.ts';
import { ClientPanel } from './client-panel.tsx';
import { LinkPanel, MessagePanel } from './message-panel.tsx';
import { ProcessPanel, ServerPanel } from './server-panel.tsx';

const WhyNotPanel = lazyComponent(() => import('#features/why-not/view/why-not-panel.tsx'));

/** The Details panel. Shows, in order of priority: an open "why not?" question, the selection, or the current event. */
export default function Inspector() {
  const { inspector } = useFeatureTexts(getDebuggerTexts);
  const selection = useDeferredIfRunIsLong(useAppState((state) => state.selection));
  const question = useAppState((state) => state.whyNot);
  const box = useRef<HTMLElement>(null);
  const { isDebugging, column } = useLayout();

  // Scroll to the top when the subject changes. Stepping keeps the scroll position, so a value can be followed.
  const subject = question ?? selection;
  const shown = useRef(subject);
  useLayoutEffect(() => {
    if (box.current !== null && shown.current !== subject) box.current.scrollTop = 0;
    shown.current = subject;
  }, [subject]);

  return (
    <aside ref={box} className="inspector" aria-label={inspector.region}>
      {question !== null ? (
        <WhyNotPanel key={JSON.stringify(question)} question={question} />
      ) : (
        <>
          {isDebugging && column === null && <FollowBar />}
          {selection !== null && selection.kind !== 'event' && (
            <p className="text-buttons insp-back">
              <Button onClick={() => appStore.getState().select(null)}>{inspector.back}</Button>
            </p>
          )}
          {selection === null ? <EventPanel /> : <Selected selection={selection} />}
        </>
      )}
    </aside>
  );
}

function Selected({ selection }: { readonly selection: Selection }) {
  const { world } = useWorldAtCursor();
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
      return <EventPanel />;
    default:
      return assertNever(selection);
  }
}

/** Details panel for a log entry: its command, which servers store it, and whether it is committed. */
function EntryPanel({ index, term }: { readonly index: number; readonly term: number }) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { world } = useWorldAtCursor();
  const { inspector } = texts;
  const hidesAnswer = useAppState(isAwaitingAnswer);
  const isPlaying = useAppState((state) => state.playing);
  const subject = useMemo(() => ({ index, term }), [index, term]);

  const { spec, commitments: history } = useCurrentTimeline();
  const moment = { spec, world, committed: history.getActualCommitPoint(spec, world) };
  const commitment = judgeCommitment(moment, runToCompletion(surveyStartingLogs(spec)), { index, term });
  const yes = hasKnownHandlers(spec) ? inspector.committed : inspector.committedByCode;
  const commitments = { yes, no: inspector.uncommitted, unknown: inspector.mayBeCommitted };

  const servers = listServerHosts(world);
  const holders = servers.filter((host) => termAt(host, index) === term);
  const entry = holders.map((host) => entryAt(host, index)).find((found) => found !== undefined);

  return (
    <>
      <InspectorHeader
        title={inspector.entry(index, term)}
        about={entry === undefined ? texts.common.none : formatCommand(entry.command)}
      />
      {!hidesAnswer && <p className="insp-why">{commitments[commitment]}</p>}
      {!hidesAnswer && !isPlaying && <EntryHistory entry={subject} isCommitted={commitment === 'yes'} />}
      <NameValueSection
        title={inspector.hasIt}
        end={inspector.storedBy(holders.length, servers.length)}
        rows={servers.map((host) => [name(host.address), describeEntryStatus(host, index, term, texts)])}
      />
    </>
  );
}

/**
 * Shows the history of an entry's command, or else the entry's milestones. Of a committed entry those say enough, and
 * they are all there is for one that no client has sent.
 */
function EntryHistory({ entry, isCommitted }: { readonly entry: EntryId; readonly isCommitted: boolean }) {
  const history = useCommandHistory(entry);
  const isFromClient = typeof history !== 'string';
  return isFromClient && !isCommitted ? <CommandHistoryView history={history} /> : <HistoryList subject={entry} />;
}

function termAt({ state }: ClusterHost, index: number): number | undefined {
  return state.kind === 'server' ? state.raft.log.termAt(index) : undefined;
}

function entryAt({ state }: ClusterHost, index: number) {
  return state.kind === 'server' ? state.raft.log.entryAt(index) : undefined;
}

function describeEntryStatus(host: ClusterHost, index: number, term: number, { inspector }: DebuggerTexts): string {
  if (host.state.kind !== 'server') return '';
  const { raft } = host.state;
  const own = raft.log.termAt(index);
  if (own === undefined) return inspector.hasNone;
  if (own !== term) return inspector.hasOther(own);
  if (raft.lastApplied >= index) return inspector.applied;
  if (raft.commitIndex >= index) return inspector.knows;
  return host.disk?.log.termAt(index) === term ? inspector.onDisk : inspector.ahead;
}
