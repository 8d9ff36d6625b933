import type { ReactNode } from 'react';
import { formatMs } from '../../base/time.ts';
import { type ClusterHost, ELECTION_TIMER, HEARTBEAT_TIMER, type World } from '../../engine/cluster/types.ts';
import type { ProcessMember } from '../../engine/protocols/process.ts';
import { getClockRate, type HostClock, readClockAt } from '../../engine/simulation/clock.ts';
import { getVoteTally } from '../../picture/figure/votes.ts';
import { votersOf } from '../../raft/configuration.ts';
import { type Durable, followersOf, peersOf, type Server } from '../../raft/server.ts';
import type { Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import { useWorldAtCursor } from '../state/hooks.ts';
import { useHostNamer, useText } from '../state/text.ts';
import {
  formatPersistentState,
  formatSnapshotState,
  formatVolatileState,
  type ServerValueTable,
  timerLeftUs,
} from './changes.ts';
import { SINGLE_VALUE_SERVER_FIELDS, useServerStateEditor } from './edit-form.tsx';
import {
  DiskAndMemoryState,
  InspectorHeader,
  InspectorSection,
  InspectorTable,
  NameValueList,
  useShowMoreList,
} from './inspector-components.tsx';
import {
  ClientSessionTable,
  ClusterConfigurationSection,
  FlowControlSection,
  LeadershipTransferSection,
  PendingReadsSection,
  PendingWritesSection,
  SnapshotSection,
} from './server-sections.tsx';

/** Details panel for a server: its persistent and volatile state, its view of its peers and its state machine. */
export function ServerPanel({ host }: { readonly host: ClusterHost }) {
  const text = useText();
  const name = useHostNamer();
  const { world } = useWorldAtCursor();
  const { inspector, common } = text;
  const editor = useServerStateEditor(host);
  const member = host.state;
  if (member.kind !== 'server') return null;
  const { raft } = member;
  const status = !host.up ? common.down : common.roles[raft.role];
  const paused = host.paused ? common.signs.part + common.paused : '';
  // While writes are pending, the disk lags behind memory. Show the disk, since that is what a crash would leave.
  const durable = host.disk ?? raft;
  return (
    <>
      <InspectorHeader title={name(host.address)} about={`${inspector.roleIn(status, raft.currentTerm)}${paused}`} />
      <DiskAndMemoryState
        disk={
          durable.snapshot === null ? formatPersistentState(durable, text, name) : withSnapshot(durable, text, name)
        }
        memory={formatVolatileState(raft, text, name)}
        renderValue={(name, value) => {
          const field = SINGLE_VALUE_SERVER_FIELDS.find((single) => single === name);
          return field === undefined ? value : editor.value({ field }, field, value);
        }}
      />
      {editor.form}
      {host.up && (
        <NameValueList
          rows={[
            ...clockRows(host.clock, world.nowUs, text),
            [inspector.electionTimer, <TimerValue key="e" world={world} host={host} timer={ELECTION_TIMER} />],
            [inspector.heartbeatTimer, <TimerValue key="h" world={world} host={host} timer={HEARTBEAT_TIMER} />],
            ...(host.inbox.length > 0 ? ([['inbox', inspector.waiting(host.inbox.length)]] as const) : []),
          ]}
        />
      )}
      <PendingWritesSection host={host} />
      <ClusterConfigurationSection server={raft} />
      <LeadershipTransferSection server={raft} />
      <PendingReadsSection server={raft} localUs={readClockAt(host.clock, world.nowUs)} />
      <SnapshotSection server={raft} />
      <PeersSection host={host} server={raft} />
      <FlowControlSection server={raft} />
      <KeyValueSection host={host} contents={member.machine.contents} />
      <ClientSessionTable sessions={member.machine.sessions} />
    </>
  );
}

/** Returns no rows for a clock that has never drifted or jumped. */
function clockRows(clock: HostClock, nowUs: number, { inspector, clockRate }: Messages): (readonly [string, string])[] {
  if (clock === null) return [];
  return [[inspector.clock, inspector.clockReads(clockRate(clock.ratePpm), formatMs(readClockAt(clock, nowUs)))]];
}

function withSnapshot(durable: Durable, text: Messages, name: HostNamer): ServerValueTable {
  return new Map([...formatPersistentState(durable, text, name), ...formatSnapshotState(durable, text)]);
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
  const { inspector } = useText();
  if (host.frozen[timer] === true) return inspector.frozen;
  const left = timerLeftUs(world, host.address, timer);
  return left === null ? inspector.stopped : inspector.left(formatMs(left));
}

const FOLLOWER_VALUES = ['matchIndex', 'nextIndex'] as const;

/** Shows a leader's matchIndex and nextIndex for each follower, or the votes that a candidate has received. */
function PeersSection({ host, server }: { readonly host: ClusterHost; readonly server: Server }): ReactNode {
  const { inspector, common } = useText();
  const name = useHostNamer();
  const editor = useServerStateEditor(host);
  const others = server.role === 'leader' ? followersOf(server) : peersOf(server);
  if (others.length === 0) return null;
  const poll = getVoteTally(server);
  if (poll !== null) {
    const { granted, refused, isPre } = poll;
    const answer = (id: number): string =>
      granted.includes(id) ? inspector.votesFor : refused.includes(id) ? inspector.votesAgainst : inspector.votesOpen;
    return (
      <InspectorSection title={isPre ? inspector.preVotes : inspector.votes}>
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
        head={[common.server, ...FOLLOWER_VALUES]}
        rows={others.map((id) => [
          name(id),
          ...FOLLOWER_VALUES.map((field) =>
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
  const { inspector, edits } = useText();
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

/** Details panel for a process of a lesson protocol: its local state. */
export function ProcessPanel({ host, process }: { readonly host: ClusterHost; readonly process: ProcessMember }) {
  const { inspector, lessons, clockRate, fieldsOf } = useText();
  const name = useHostNamer();
  const { world } = useWorldAtCursor();
  const { clock } = host;
  const status = !host.up ? lessons.down : host.paused ? lessons.paused : process.leads ? lessons.coordinates : '';
  const fields = fieldsOf(process.values, name).filter(([, value]) => value !== '');
  const reads = inspector.clockReads(clockRate(getClockRate(clock)), formatMs(readClockAt(clock, world.nowUs)));
  return (
    <>
      <InspectorHeader title={name(host.address)} about={status} />
      {host.up && (
        <InspectorSection title={lessons.remembers}>
          {fields.length === 0 && <p className="insp-note">{lessons.remembersNothing}</p>}
          <NameValueList rows={clock === null ? fields : [...fields, [inspector.clock, reads]]} />
        </InspectorSection>
      )}
    </>
  );
}
