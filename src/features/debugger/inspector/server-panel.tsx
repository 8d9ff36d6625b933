import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { getShownPoll, listKnownHolders, tallyCopies } from '#analysis/tallies/tally.ts';
import { formatMs, usToMs } from '#base/time.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { listSortedKeyValues, machineFromSnapshotData } from '#engine/cluster/machine.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { type SessionTable as Sessions, sortResponsesByLogIndex } from '#engine/cluster/sessions.ts';
import { type ClusterHost, ELECTION_TIMER, HEARTBEAT_TIMER, type World } from '#engine/cluster/types.ts';
import type { ProcessMember } from '#engine/protocols/process.ts';
import { getClockRate, type HostClock, readClockAt } from '#engine/simulation/clock.ts';
import type { ServerValueTable } from '#page/controls/inspector/inspector-components.tsx';
import {
  DiskAndMemoryState,
  InspectorHeader,
  InspectorSection,
  InspectorTable,
  NameValueList,
  type NameValueRow,
  NameValueSection,
  useShowMoreList,
} from '#page/controls/inspector/inspector-components.tsx';
import { useDisplayedStep } from '#page/hooks/displayed-step.ts';
import { useAppState, useCurrentTimeline, useWorldAtCursor } from '#page/store/hooks.ts';
import { subscribeFrame } from '#page/store/playback/frame.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { getTimerRemainingUs } from '#picture/cluster/hosts.ts';
import { getReplicationFlow } from '#picture/logs/log-facts.ts';
import { getWriteProgress } from '#picture/marks/annotations.ts';
import { votersOf } from '#raft/configuration.ts';
import type { WaitingRead } from '#raft/extensions/state.ts';
import { mayBeReplacedByOrder } from '#raft/extensions/transfer.ts';
import type { Leader } from '#raft/server.ts';
import { type Durable, followersOf, peersOf, type Server } from '#raft/server.ts';
import { formatCommandResult } from '#texts/describe/events/message.ts';
import { describeClockRate, getMessageNoun } from '#texts/describe/phrases.ts';
import { getProtocolFormatters } from '#texts/protocols/formatters.ts';
import type { HostNamer } from '#texts/types.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { type DebuggerTexts, getDebuggerTexts } from '../texts/index.ts';
import { formatPersistentState, formatSnapshotState, formatVolatileState } from './changes.ts';
import { SINGLE_VALUE_SERVER_FIELDS, useServerStateEditor } from './edit-form.tsx';

/** Details panel for a server: its persistent and volatile state, its view of its peers and its state machine. */
export function ServerPanel({ host }: { readonly host: ClusterHost }) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { world } = useWorldAtCursor();
  const { inspector, common } = texts;
  const editor = useServerStateEditor(host);
  const member = host.state;
  if (member.kind !== 'server') return null;

  const { raft } = member;
  const status = !host.up ? common.down : common.roles[raft.role];
  const paused = host.paused ? common.signs.part + common.paused : '';
  // While writes are pending, the disk lags behind memory. Show the disk, since that is what a crash would leave.
  const durable = host.disk ?? raft;
  // In a script, a timer fires when a line needs it.
  const timers = name.script === undefined ? timerRows(world, host, raft, texts) : [];

  return (
    <>
      <InspectorHeader title={name(host.address)} about={`${inspector.roleIn(status, raft.currentTerm)}${paused}`} />
      <DiskAndMemoryState
        disk={
          durable.snapshot === null ? formatPersistentState(durable, texts, name) : withSnapshot(durable, texts, name)
        }
        memory={formatVolatileState(raft, texts, name)}
        renderValue={(name, value) => {
          const field = SINGLE_VALUE_SERVER_FIELDS.find((single) => single === name);
          return field === undefined ? value : editor.value({ field }, field, value);
        }}
      />
      {editor.form}
      <PeersSection host={host} server={raft} />
      {host.up && (
        <NameValueList
          rows={[
            ...clockRows(host.clock, world.nowUs, texts),
            ...timers,
            ...(host.inbox.length > 0 ? ([['inbox', inspector.waiting(host.inbox.length)]] as const) : []),
          ]}
        />
      )}
      <PendingWritesSection host={host} />
      <ClusterConfigurationSection server={raft} />
      <LeadershipTransferSection server={raft} />
      <PendingReadsSection server={raft} localUs={readClockAt(host.clock, world.nowUs)} />
      <SnapshotSection server={raft} />
      <FlowControlSection server={raft} />
      <KeyValueSection host={host} contents={member.machine.contents} />
      <ClientSessionTable sessions={member.machine.sessions} />
    </>
  );
}

/** Returns no rows for a clock that has never drifted or jumped. */
function clockRows(clock: HostClock, nowUs: number, texts: DebuggerTexts): (readonly [string, string])[] {
  const { inspector } = texts;
  if (clock === null) return [];
  return [
    [
      inspector.clock,
      inspector.clockReads(describeClockRate(clock.ratePpm, texts), formatMs(readClockAt(clock, nowUs))),
    ],
  ];
}

function timerRows(world: World, host: ClusterHost, { role }: Server, { inspector }: DebuggerTexts): NameValueRow[] {
  const rows: NameValueRow[] = [
    [inspector.electionTimer, <TimerValue key="e" world={world} host={host} timer={ELECTION_TIMER} />],
  ];

  // A candidate uses the same timer to repeat its requests.
  const value = <TimerValue key="h" world={world} host={host} timer={HEARTBEAT_TIMER} />;
  if (role !== 'follower') rows.push([role === 'leader' ? inspector.heartbeatTimer : inspector.retryTimer, value]);
  return rows;
}

function withSnapshot(durable: Durable, texts: DebuggerTexts, name: HostNamer): ServerValueTable {
  return new Map([...formatPersistentState(durable, texts, name), ...formatSnapshotState(durable, texts)]);
}

function TimerValue({
  world,
  host,
  timer,
}: {
  readonly world: World;
  readonly host: ClusterHost;
  readonly timer: number;
}) {
  const { inspector } = useFeatureTexts(getDebuggerTexts);
  const atUs = useAppState(({ playing, cursor }) =>
    playing || cursor.step !== world.step ? world.nowUs : cursor.atUs,
  );
  if (host.frozen[timer] === true) return <>{inspector.frozen}</>;

  const hostIndex = world.hosts.findIndex(({ address }) => address === host.address);
  const remainingUs = getTimerRemainingUs(world, hostIndex, timer, atUs);
  return <>{remainingUs === null ? inspector.stopped : inspector.left(String(Math.ceil(usToMs(remainingUs))))}</>;
}

const FOLLOWER_VALUES = ['matchIndex', 'nextIndex'] as const;

/** Shows a leader's matchIndex and nextIndex for each follower, or the votes that a candidate has received. */
function PeersSection({ host, server }: { readonly host: ClusterHost; readonly server: Server }): ReactNode {
  const { inspector, common } = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const editor = useServerStateEditor(host);
  const { spec } = useCurrentTimeline();
  const others = server.role === 'leader' ? followersOf(server) : peersOf(server);
  if (others.length === 0) return null;

  const poll = getShownPoll(server, spec);
  if (poll !== null) {
    const { granted, refused, of } = poll;
    const answer = (id: number): string => {
      if (granted.includes(id)) return inspector.votesFor;
      return refused.includes(id) ? inspector.votesAgainst : inspector.votesOpen;
    };
    return (
      <InspectorSection title={of === 'preVotes' ? inspector.preVotes : inspector.votes}>
        <NameValueList
          rows={votersOf(server.configuration).map(
            (id) => [name(id), editor.value({ field: 'votes' }, `votes, ${name(id)}`, answer(id))] as const,
          )}
        />
        {editor.form}
      </InspectorSection>
    );
  }

  if (server.role !== 'leader') return null;
  return (
    <InspectorSection title={inspector.followers}>
      <InspectorTable
        className="insp-followers"
        head={[common.server, ...others.map(name)]}
        rows={FOLLOWER_VALUES.map((field) => [
          field,
          ...others.map((id) =>
            editor.value({ field, of: id }, `${field}[${name(id)}]`, String(server[field][id] ?? 0)),
          ),
        ])}
      />
      {editor.form}
    </InspectorSection>
  );
}

function KeyValueSection(props: {
  readonly host: ClusterHost;
  readonly contents: ReadonlyMap<string, number | string>;
}) {
  const { host, contents } = props;
  const { inspector, edits } = useFeatureTexts(getDebuggerTexts);
  const editor = useServerStateEditor(host);
  const [shown, more] = useShowMoreList([...contents]);

  return (
    <InspectorSection title={inspector.keyValue}>
      {contents.size === 0 ? (
        <p className="insp-note">{inspector.noKeys}</p>
      ) : (
        <NameValueList
          rows={shown.map(
            ([key, value]) =>
              [key, editor.value({ field: 'contents', key }, `${edits.contents} ${key}`, String(value))] as const,
          )}
        />
      )}
      {more}
      {editor.form}
    </InspectorSection>
  );
}

/** Details panel for a process of a small protocol: its local state. */
export function ProcessPanel({ host, process }: { readonly host: ClusterHost; readonly process: ProcessMember }) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const { inspector, protocols } = texts;
  const name = useHostNamer();
  const { world } = useWorldAtCursor();

  const { clock } = host;
  let status = '';
  if (!host.up) status = protocols.down;
  else if (host.paused) status = protocols.paused;
  else if (process.leads) status = protocols.coordinates;

  const fields = getProtocolFormatters()
    .formatProcessFields(process.values, { name, texts })
    .filter(([, value]) => value !== '');
  const reads = inspector.clockReads(
    describeClockRate(getClockRate(clock), texts),
    formatMs(readClockAt(clock, world.nowUs)),
  );

  return (
    <>
      <InspectorHeader title={name(host.address)} about={status} />
      {host.up && (
        <InspectorSection title={protocols.remembers}>
          {fields.length === 0 && <p className="insp-note">{protocols.remembersNothing}</p>}
          <NameValueList rows={clock === null ? fields : [...fields, [inspector.clock, reads]]} />
        </InspectorSection>
      )}
    </>
  );
}

/** Shows a server's cluster configuration, whether it is committed, and the progress of a membership change. */
function ClusterConfigurationSection({ server }: { readonly server: Server }) {
  const { inspector, common } = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const isOn = useAppState((state) => (state.scenario.raft?.membership ?? 'off') !== 'off');
  const { timeline, world } = useDisplayedStep();
  if (!isOn) return null;

  const { configurationIndex: index, commitIndex } = server;
  const view = new ClusterView(timeline.spec, world);
  const configuration = view.configurationOf(server);
  const { voters, learners, old } = configuration;
  const list = (servers: readonly number[]): string => servers.map(name).join(common.signs.name);

  const rows: NameValueRow[] = [];
  const voterNames = voters.length === 0 ? common.none : list(voters);
  if (old === null) rows.push([inspector.voters, voterNames]);
  else rows.push([inspector.oldVoters, list(old)], [inspector.newVoters, voterNames]);
  if (learners.length > 0) rows.push([inspector.learners, list(learners)]);

  // The index is that of the latest configuration, which a broken rule may ignore.
  if (configuration === server.configuration) {
    const origin = index === 0 ? inspector.initially : inspector.fromIndex(index, index <= commitIndex);
    rows.push([inspector.from, origin]);
  }
  if (server.role === 'leader') rows.push(...changeRows(view, server, inspector, name));

  return <NameValueSection title={inspector.configuration} rows={rows} />;
}

function changeRows(
  view: ClusterView,
  leader: Leader,
  labels: DebuggerTexts['inspector'],
  name: (id: number) => string,
): NameValueRow[] {
  const { change, log } = leader;
  const catchUp = change?.catchUp ?? null;
  if (catchUp !== null) {
    return catchUp.servers.map((id): NameValueRow => {
      const matchIndex = leader.matchIndex[id] ?? 0;
      return [labels.catchesUp(name(id)), labels.round(catchUp.round, matchIndex, catchUp.endIndex)];
    });
  }
  if (leader.configurationIndex <= leader.commitIndex) return [];

  const { halves } = tallyCopies(view, leader, log.lastIndex, listKnownHolders(view, leader, log.lastIndex));
  const titles = { all: labels.storedBoth, old: labels.storedOld, new: labels.storedNew };
  return halves.map(({ side, counted, voters, needed }) => [
    titles[side],
    labels.storedOf(counted.length, voters.length, needed),
  ]);
}

/** Shows the progress of a leadership transfer. Renders nothing if none is in progress. */
function LeadershipTransferSection({ server }: { readonly server: Server }) {
  const { inspector } = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  if (server.role !== 'leader' || server.transfer === null) return null;

  const { to, startedUs } = server.transfer;
  const matchIndex = server.matchIndex[to] ?? 0;
  const { lastIndex } = server.log;
  const progress =
    matchIndex >= lastIndex ? inspector.transferReady : inspector.transferProgress(matchIndex, lastIndex);

  return (
    <NameValueSection
      title={inspector.transfer}
      rows={[
        [inspector.transferTo, name(to)],
        [inspector.transferTarget, progress],
        [inspector.transferStarted, `${formatMs(startedUs)} ms`],
        [inspector.transferCommands, inspector.transferRefused],
      ]}
    />
  );
}

/**
 * Shows a leader's lease and read confirmation rounds, and a server's pending reads. Renders nothing if there are none.
 */
function PendingReadsSection({ server, localUs }: { readonly server: Server; readonly localUs: number }) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const usesLease = useAppState((state) => state.scenario.raft?.reads === 'lease');
  const { inspector } = texts;
  const leads = server.role === 'leader';
  const [reads, more] = useShowMoreList(server.reads.toArray());

  const rows: NameValueRow[] = [];
  if (leads && usesLease) rows.push([inspector.lease, leaseText(server, localUs, texts)]);
  if (leads && server.rounds.started > 0)
    rows.push([inspector.readRound, inspector.roundOf(server.rounds.confirmed, server.rounds.started)]);
  for (const read of reads) rows.push([describeRequester(read, name), describeReadStatus(read, server, texts, name)]);
  if (rows.length === 0) return null;

  return (
    <InspectorSection title={inspector.reads}>
      <NameValueList rows={rows} />
      {more}
    </InspectorSection>
  );
}

function leaseText(leader: Leader, localUs: number, { inspector }: DebuggerTexts): string {
  const { leaseUntilUs } = leader.rounds;
  if (leaseUntilUs === 0) return inspector.leaseNone;
  if (leaseUntilUs <= localUs) return inspector.leaseOver;
  return mayBeReplacedByOrder(leader) ? inspector.leaseVoid : inspector.leaseLeft(formatMs(leaseUntilUs - localUs));
}

function describeRequester({ asker, tag }: WaitingRead, name: HostNamer): string {
  const of = `${formatAddress(tag.client)} #${tag.request}`;
  return asker.type === 'server' ? `${of} (${name(asker.id)})` : `${formatCommandLabel(asker.command)} (${of})`;
}

function describeReadStatus(read: WaitingRead, server: Server, { inspector }: DebuggerTexts, name: HostNamer): string {
  const { readWaits } = inspector;
  const { readIndex, round, leader, confirmed, asker } = read;
  if (confirmed) return readWaits.apply(Math.max(readIndex ?? 0, asker.type === 'client' ? asker.minIndex : 0));
  if (leader !== server.id) return readWaits.leader(name(leader));
  return readIndex === null ? readWaits.commit : readWaits.round(round);
}

/** Shows the contents of a server's snapshot, snapshot transfers in progress, and the distance to the next snapshot. */
function SnapshotSection({ server }: { readonly server: Server }) {
  const { inspector } = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const raft = useAppState((state) => state.scenario.raft);
  const { snapshot, partial } = server;
  const [items, more] = useShowMoreList(
    snapshot === null ? [] : listSortedKeyValues(machineFromSnapshotData(snapshot.data)),
  );

  const rows = items.map(([key, value]): NameValueRow => [key, String(value)]);
  if (partial !== null) {
    const part = inspector.snapshotPart(partial.received, partial.snapshot.data.size);
    rows.push([inspector.partialSnapshot(name(partial.leaderId)), part]);
  }
  if (server.role === 'leader') {
    server.installing.forEach((transfer, id) => {
      if (transfer === null) return;
      rows.push([
        inspector.sendingSnapshot(name(id)),
        inspector.snapshotPart(transfer.offset, transfer.snapshot.data.size),
      ]);
    });
  }

  const entries = raft?.snapshotEntries ?? 0;
  if (entries > 0) {
    const limit = Math.max(entries, (raft?.snapshotFactor ?? 0) * (snapshot?.data.size ?? 0));
    rows.push([inspector.logGauge, inspector.logGaugeValue(server.lastApplied - server.log.baseIndex, limit)]);
  }

  if (rows.length === 0 && snapshot === null) return null;
  const end = snapshot === null ? undefined : inspector.snapshotEnd(snapshot.lastIndex, snapshot.lastTerm);
  return (
    <InspectorSection title={inspector.snapshot} {...(end !== undefined && { end })}>
      <NameValueList rows={rows} />
      {more}
    </InspectorSection>
  );
}

/** Shows the leader's flow-control state and window usage for each follower. Renders nothing without `pipelining`. */
function FlowControlSection({ server }: { readonly server: Server }) {
  const { inspector, common } = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { raft } = useCurrentTimeline().spec;
  if (server.role !== 'leader') return null;
  const rows = followersOf(server).flatMap((id) => {
    const flow = getReplicationFlow(server, id, raft);
    return flow === null ? [] : [[name(id), common.flow(flow.state, flow.underWay, flow.window)] as const];
  });
  return <NameValueSection title={inspector.flows} rows={rows} />;
}

/** Lists the client sessions in a server's state machine, with their cached responses. Renders nothing if empty. */
function ClientSessionTable({ sessions }: { readonly sessions: Sessions }) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const { inspector, common } = texts;
  if (sessions.size === 0) return null;
  return (
    <InspectorSection title={inspector.sessions}>
      <InspectorTable
        head={['id', inspector.lastUsed, inspector.responses]}
        rows={[...sessions.values()].map(({ id, usedIndex, responses }) => [
          String(id),
          usedIndex,
          sortResponsesByLogIndex(responses)
            .map(({ sequence, index, result }) =>
              inspector.response(sequence, index, formatCommandResult(result, texts)),
            )
            .join(common.signs.part),
        ])}
      />
    </InspectorSection>
  );
}

type Write = ClusterHost['writes'][number];

/** Lists pending disk writes in order, with their progress and the messages held back until each is durable. */
function PendingWritesSection({ host }: { readonly host: ClusterHost }) {
  const { inspector } = useFeatureTexts(getDebuggerTexts);
  const [writes, more] = useShowMoreList(host.writes);
  if (!host.up || host.writes.length === 0) return null;
  return (
    <InspectorSection title={inspector.diskQueue} end={inspector.pendingWrite(host.writes.length)}>
      <ol className="insp-operations">
        {writes.map((write) => (
          <WriteItem key={write.ordinal} write={write} />
        ))}
      </ol>
      {more}
    </InspectorSection>
  );
}

function WriteItem({ write }: { readonly write: Write }) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { inspector } = texts;
  const { disk, ordinal, dueAtUs, sends } = write;

  return (
    <li>
      <span>
        {disk === null ? inspector.write(ordinal) : inspector.writeOf(ordinal, disk.currentTerm, disk.log.lastIndex)}
      </span>
      <span>{inspector.durableAt(formatMs(dueAtUs))}</span>
      <WriteProgressBar write={write} />
      {sends.length > 0 && (
        <ul>
          {sends.map(({ to, message }, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the same message can be queued twice, and the order is fixed
            <li key={index}>{inspector.waitsForDisk(getMessageNoun(message, texts), name(to))}</li>
          ))}
        </ul>
      )}
    </li>
  );
}

/** Updates the progress bar through a ref on every frame, without re-rendering. */
function WriteProgressBar({ write }: { readonly write: Write }) {
  const bar = useRef<HTMLProgressElement>(null);
  useEffect(
    () =>
      subscribeFrame(({ displayUs }) => {
        if (bar.current !== null) bar.current.value = getWriteProgress(write, displayUs);
      }),
    [write],
  );
  return <progress ref={bar} aria-label={useFeatureTexts(getDebuggerTexts).inspector.write(write.ordinal)} />;
}
