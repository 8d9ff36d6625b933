import type { World } from '#engine/cluster/types.ts';
import type { ProcessValues } from '#engine/protocols/process.ts';
import type { Address } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { fillTemplate } from '#texts/template.ts';
import type { ProtocolMoment } from '../cluster/cluster.ts';
import type { ClusterDrawContext } from '../cluster/hosts.ts';
import type { AnnotationLayout } from '../marks/annotations.ts';
import type { FigureMark } from '../marks/mark.ts';
import { addMessageTrail, listReceived } from '../messages/message-trail.ts';
import { addAccentArrows, addReason, addSubjectArrows } from './accents.ts';
import { addBullyMarks } from './bully-marks.ts';
import { buildCellRow, type Cell, listSizes, stackAnnotations } from './cells.ts';
import { addChordMarks } from './chord-marks.ts';
import { addFilePartMarks, addFileSearchMarks } from './file-marks.ts';
import { findPaxosMajorities } from './paxos-attempts.ts';
import { getValuesBeforeCrash, listProcessEvents, listRecentEvents } from './recent-events.ts';

/** What a small protocol is about, drawn into the cluster: a queue, the parts of a file, lists or keys. */

/** The latest message of each of these kinds stays in the picture. */
const LOCK_MESSAGES = ['REQUEST', 'GRANT', 'RELEASE'];
/** More lists than this do not fit inside the ring. The latest are shown. */
const MAX_LISTS = 3;

/** Adds the annotations, and returns the lines that go below the processes. */
export function addProtocolMarks(
  annotations: AnnotationLayout,
  moment: ProtocolMoment,
  context: ClusterDrawContext,
): FigureMark[] {
  const processes = listRunningProcesses(moment.world);
  const remembers = (field: string): boolean => processes.some(({ values }) => field in values);
  if (remembers('successors')) return addChordMarks(annotations, moment, context);
  if (remembers('hasFile')) return addFileSearchMarks(annotations, moment, context);
  if (remembers('parts')) return addFilePartMarks(annotations, moment, context);
  if (remembers('election')) return addBullyMarks(annotations, moment, context);
  if (remembers('promised')) return addPaxosMarks(annotations, moment, context);
  if (remembers('queue')) return addLockMarks(annotations, moment, context);

  if (processes.length > 0 && context.spec.smallProtocol?.ring !== undefined) {
    addElectionLists(annotations, processes, context);
    // The lists decide an election, and not the message that has arrived last.
    if (moment.layer?.isAnswer === true) return [];
  }

  const arrows = addSubjectArrows(annotations, moment, context);
  if (remembers('commands')) addReplicaValues(annotations, moment, context);
  return arrows;
}

/** An answer about a later attempt rests on the promise of the server that both majorities share. */
function addPaxosMarks(
  annotations: AnnotationLayout,
  moment: ProtocolMoment,
  context: ClusterDrawContext,
): FigureMark[] {
  if (moment.layer?.isAnswer !== true) return addSubjectArrows(annotations, moment, context);

  const { tallies, shared } = findPaxosMajorities(moment);
  const attempt = tallies.at(-1)?.attempt;
  const witness = shared.find(({ address }) => address !== attempt?.proposer && attempt?.counted.promises.has(address));
  if (attempt === undefined || witness === undefined) return addSubjectArrows(annotations, moment, context);

  const { common, protocolTexts } = context.texts;
  const name = `PROMISE ${attempt.number}${common.signs.colon}${witness.reported ?? protocolTexts.majorities.nothing}`;
  return addAccentArrows(annotations, name, [{ from: witness.address, to: attempt.proposer }], context);
}

/** Shows what its latest command has given each replica, and compares the copies, once all messages have arrived. */
function addReplicaValues(annotations: AnnotationLayout, moment: ProtocolMoment, context: ClusterDrawContext): void {
  const { world, layer } = moment;
  const replicas = listRunningProcesses(world);
  if (layer === undefined || context.hidden.outcomes || replicas.length < 2 || messagesInFlight(world).length > 0)
    return;

  const updates = listProcessEvents(listRecentEvents(moment), 'executes', 'copies');
  for (const { address } of replicas) {
    const { command, x } = updates.findLast(({ process }) => process === address)?.values ?? {};
    if (typeof command === 'string') addReason(annotations, [address], `${command} → ${String(x)}`, context);
  }

  const copies = replicas.map(({ values }) => String(values['x']));
  const comparison = copies.map((x, index) => (index === 0 ? x : `${x === copies[index - 1] ? '=' : '≠'} ${x}`));
  addReason(annotations, [context.layout.ring.center], comparison.join(' '), context);
}

/** Shows the coordinator's queue and its latest messages, or the requests that it has lost in a crash. */
function addLockMarks(
  annotations: AnnotationLayout,
  moment: ProtocolMoment,
  context: ClusterDrawContext,
): FigureMark[] {
  const { name, texts, hidden } = context;
  const processes = listRunningProcesses(moment.world);
  const coordinator = processes.find(({ leads }) => leads);
  if (coordinator === undefined) return addSubjectArrows(annotations, moment, context);

  const { address: to, values } = coordinator;
  const { queue: before = [] }: Partial<LockQueue> = hidden.outcomes ? {} : getValuesBeforeCrash(moment, to);
  const { holder, queue } = values as LockQueue;
  const forgotten = processes
    .filter((process) => process.values['standing'] === 'waiting')
    .map(({ address }) => address)
    .filter((address) => before.includes(address) && !queue.includes(address) && address !== holder);

  const requests = addAccentArrows(
    annotations,
    'REQUEST',
    forgotten.map((from) => ({ from, to })),
    context,
  );
  addQueue(annotations, coordinator, forgotten, context);
  for (const address of forgotten)
    addReason(annotations, [address], fillTemplate(texts.protocolTexts.reasons.noReply, { silent: name(to) }), context);

  const events = listRecentEvents(moment);
  const latest = LOCK_MESSAGES.flatMap((kind) =>
    addMessageTrail(annotations, { name: kind, envelopes: listReceived(events, kind).slice(-1) }, context),
  );
  return [...requests, ...latest];
}

type LockQueue = { readonly holder: Address | null; readonly queue: readonly Address[] };

interface Process {
  readonly address: Address;
  readonly values: ProcessValues;
  readonly leads: boolean;
}

function listRunningProcesses({ hosts }: World): Process[] {
  return hosts.flatMap(({ up, state }) => (up && state.kind === 'process' ? [state] : []));
}

/** The process that has been let in, and the queue behind it, with a free place at its end. */
function addQueue(
  annotations: AnnotationLayout,
  { address: at, values }: Process,
  forgotten: readonly Address[],
  { layout, name, texts }: ClusterDrawContext,
): void {
  const { holder, queue } = values as LockQueue;
  const { fields, reasons } = texts.protocolTexts;
  const free = { label: '', look: 'empty' } as const;
  const waiting = queue.map((address): Cell => ({ label: name(address), look: 'outlined' }));
  const lost = forgotten.map((address): Cell => ({ label: name(address), look: 'lost' }));
  const rows = [
    buildCellRow([holder === null ? free : { label: name(holder), look: 'solid' }], fields.holder),
    buildCellRow(
      [...lost, ...waiting, free],
      lost.length > 0 && waiting.length === 0 ? reasons.lostQueue : fields.queue,
    ),
  ];
  annotations.add(at, 'lock-queue', [...listSizes(stackAnnotations(rows), layout.ring), ...rows.slice(1)], {
    kind: 'processState',
    server: at,
  });
}

type PendingList = readonly [kind: string, list: readonly Address[], to: Address, sinceUs: number];

/** Shows each list that is going round in the middle of the ring. Its last sender holds it until it is acknowledged. */
function addElectionLists(
  annotations: AnnotationLayout,
  processes: readonly Process[],
  context: ClusterDrawContext,
): void {
  const { layout, name, texts } = context;
  const pending = processes.flatMap(({ values }) => values['pending'] as readonly PendingList[]);
  const latest = new Map(pending.sort((a, b) => a[3] - b[3]).map((sent) => [sent[1][0] ?? 0, sent]));
  const rows = [...latest]
    .slice(-MAX_LISTS)
    .sort(([a], [b]) => a - b)
    .map(([, [kind, list, to]]) => {
      const winner = kind === 'COORDINATOR' ? Math.max(...list) : null;
      const cells = list.map(
        (address): Cell => ({ label: name(address), look: address === winner ? 'accented' : 'outlined' }),
      );
      return buildCellRow(cells, fillTemplate(texts.protocolTexts.unacknowledged, { message: kind, to: name(to) }));
    });
  if (rows.length === 0) return;
  const { center } = layout.ring;
  const sizes = listSizes(stackAnnotations(rows, 8), layout.ring);
  if (!sizes.some((lists) => annotations.addAt(center, 'election-lists', lists, { kind: 'remark' })))
    annotations.add(center, 'election-lists', sizes, { kind: 'remark' });
}
