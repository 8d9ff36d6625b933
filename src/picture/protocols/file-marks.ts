import type { ClusterEnvelope, TraceEvent, World } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { fillTemplate } from '#texts/template.ts';
import type { ProtocolMoment } from '../cluster/cluster.ts';
import { getPathBetweenHosts } from '../cluster/cluster-layout.ts';
import type { ClusterDrawContext } from '../cluster/hosts.ts';
import { type AnnotationLayout, buildTextAnnotationVariants } from '../marks/annotations.ts';
import { type FigureMark, strokedPathMark } from '../marks/mark.ts';
import { inGeneral } from '../marks/meaning.ts';
import { getMessageLane } from '../messages/message-lane.ts';
import { formatTravelledPath, getPointOnPath } from '../messages/message-path.ts';
import { addMessageTrail, listReceived } from '../messages/message-trail.ts';
import {
  addAccentArrows,
  addHopNumber,
  addLostRequests,
  addReason,
  addSubjectArrows,
  coverArrowsIfNeeded,
} from './accents.ts';
import { buildCellRow, type Cell, listSizes } from './cells.ts';
import {
  getValuesBeforeCrash,
  listLosses,
  listPastEvents,
  listProcessEvents,
  listRecentEvents,
  type ProcessEvent,
  sinceLatestOrder,
} from './recent-events.ts';

const FILE_PARTS = [1, 2, 3, 4];

/** What the two file-sharing protocols remember, as far as it is drawn. */
interface Machine {
  readonly address: Address;
  readonly hasFile?: boolean;
  readonly hub?: Address | null;
  readonly index?: readonly (readonly [owner: Address, sinceUs: number])[];
  readonly parts?: readonly number[];
  readonly peers?: readonly (readonly [peer: Address, parts: readonly number[]])[];
}

function listRunningMachines({ hosts }: World): Machine[] {
  return hosts.flatMap(({ address, up, state }) =>
    up && state.kind === 'process' ? { ...state.values, address } : [],
  );
}

/** Shows who has the file and who keeps a list, and returns the ways of a question and its answers. */
export function addFileSearchMarks(
  annotations: AnnotationLayout,
  moment: ProtocolMoment,
  context: ClusterDrawContext,
): FigureMark[] {
  const { file, emptyList } = context.texts.protocolTexts;
  const machines = listRunningMachines(moment.world);
  for (const { address, hasFile, index = [] } of machines) {
    if (hasFile === true)
      annotations.add(
        address,
        'file-parts',
        listSizes(buildCellRow([{ label: file, look: 'solid' }]), context.layout.ring),
        {
          kind: 'processState',
          server: address,
        },
      );
    // A list with entries is the summary of its process.
    if (index.length === 0 && machines.some(({ hub }) => hub === address))
      annotations.add(address, 'empty-list', buildTextAnnotationVariants(emptyList), {
        kind: 'processState',
        server: address,
      });
  }

  const events = sinceLatestOrder(listRecentEvents(moment));
  const end = listProcessEvents(events, 'getsFile', 'hubIsSilent').at(-1);
  if (end !== undefined) {
    if (context.hidden.outcomes) return [];
    return end.deed === 'getsFile'
      ? addRoute(annotations, events, end, context)
      : addSilentHub(annotations, moment, end, context);
  }

  const trails = ['HIT', 'NOBODY', 'QUERY'].flatMap((name) =>
    addMessageTrail(annotations, { name, envelopes: listReceived(events, name), isDashed: name === 'QUERY' }, context),
  );
  return trails.length > 0 ? trails : addSubjectArrows(annotations, moment, context);
}

/** Of all the ways that a query has taken, keeps the one that has found the file, and adds the file's own. */
function addRoute(
  annotations: AnnotationLayout,
  events: readonly TraceEvent[],
  { process: asker, values }: ProcessEvent,
  context: ClusterDrawContext,
): FigureMark[] {
  const { protocolTexts } = context.texts;
  const owner = values['from'] as Address;
  const hits = listProcessEvents(events, 'hasFile', 'findsInIndex').filter((hit) =>
    (hit.values['owners'] as readonly Address[]).includes(owner),
  );
  const route = hits.map(({ step }) => traceQuery(events, step)).find(([first]) => first?.from === asker) ?? [];

  for (const [index, { from, to }] of route.entries())
    addHopNumber(annotations, getPointOnPath(getMessageLane(context.layout, from, to), 0.5), index + 1);
  const arrows = [
    ...addAccentArrows(annotations, 'QUERY', route, context),
    ...addMessageTrail(
      annotations,
      { name: protocolTexts.file, envelopes: [{ from: owner, to: asker }], isDashed: true },
      context,
    ),
  ];

  const way = [asker, ...route.map(({ to }) => to)].map((machine) => context.name(machine));
  if (route.length > 1)
    addReason(annotations, [asker, ...route.map(({ to }) => to), context.layout.ring.center], way.join('→'), context);

  const hub = route.at(-1)?.to ?? owner;
  if (hub !== owner)
    addReason(annotations, [hub], fillTemplate(protocolTexts.reasons.lists, { owner: context.name(owner) }), context);
  return arrows;
}

/** Returns the chain of queries that has led to a step. A hub forwards a query in the step in which it receives it. */
function traceQuery(events: readonly TraceEvent[], lastStep: number): ClusterEnvelope[] {
  const [query] = listReceived(
    events.filter(({ step }) => step === lastStep),
    'QUERY',
  );
  return query === undefined ? [] : [...traceQuery(events, query.sentStep), query];
}

/** Shows the query that got no reply and, if the hub has crashed, the list that was lost with it. */
function addSilentHub(
  annotations: AnnotationLayout,
  moment: ProtocolMoment,
  { process: asker, values }: ProcessEvent,
  context: ClusterDrawContext,
): FigureMark[] {
  const { layout, name, texts } = context;
  const { reasons } = texts.protocolTexts;
  const hub = values['gone'] as Address;
  const losses = listLosses(listRecentEvents(moment), 'QUERY', asker).slice(-1);
  const lines = addLostRequests(annotations, losses, moment, context);

  const isRunning = listRunningMachines(moment.world).some(({ address }) => address === hub);
  const { index = [] }: Partial<Machine> = isRunning ? {} : getValuesBeforeCrash(moment, hub);
  const cells = index.map(([owner]): Cell => ({ label: name(owner), look: 'lost' }));
  if (cells.length > 0)
    annotations.add(hub, 'lost-index', listSizes(buildCellRow(cells, reasons.lostIndex), layout.ring), {
      kind: 'lostState',
      server: hub,
    });

  addReason(annotations, [asker], fillTemplate(reasons.noReply, { silent: name(hub) }), context);
  return lines;
}

/**
 * Shows whom the tracker knows, and the parts of each machine that takes part or has just tried to. Returns an arrow
 * wherever a part has travelled, and a dotted line for each other pair of machines of which one knows the other.
 */
export function addFilePartMarks(
  annotations: AnnotationLayout,
  moment: ProtocolMoment,
  context: ClusterDrawContext,
): FigureMark[] {
  const { layout, name, texts } = context;
  const transfers = listProcessEvents(listPastEvents(moment), 'getsPart', 'hasAllParts').map(({ process, values }) => ({
    from: values['from'] as Address,
    to: process,
    part: values['part'],
  }));
  const arrows = addAccentArrows(annotations, '', transfers, context);
  const hasSent = (a: Address, b: Address): boolean => transfers.some(({ from, to }) => from === a && to === b);

  const lines = new Set<string>();
  // At the start, only the tracker knows others without having a part.
  const tracker = listRunningMachines(moment.timeline.worldAt(0)).find(
    ({ parts = [], peers = [] }) => parts.length === 0 && peers.length > 0,
  );
  const newcomer = listRecentEvents(moment).findLast(({ fact }) => fact.type === 'OrderGiven')?.server;

  for (const { address, parts = [], peers = [] } of listRunningMachines(moment.world)) {
    const known = peers.map(([peer]) => peer).sort((a, b) => a - b);
    if (address === tracker?.address) {
      const cells = known.map((peer): Cell => ({ label: name(peer), look: 'outlined' }));
      annotations.add(
        address,
        'tracker-list',
        listSizes(buildCellRow(cells, texts.protocolTexts.tracker), layout.ring),
        {
          kind: 'processState',
          server: address,
        },
      );
    } else if (parts.length + known.length > 0 || address === newcomer) {
      const cells = FILE_PARTS.map((part): Cell => {
        if (!parts.includes(part)) return { label: '', look: 'empty' };
        const origin = transfers.findLast((transfer) => transfer.to === address && transfer.part === part);
        return { label: String(part), look: 'solid', note: origin && name(origin.from) };
      });
      const withoutOrigins = buildCellRow(cells.map(({ label, look }) => ({ label, look })));
      const forms = [...listSizes(buildCellRow(cells), layout.ring), withoutOrigins];
      if (parts.length === FILE_PARTS.length)
        forms.push(buildCellRow([{ label: texts.protocolTexts.file, look: 'solid' }]));
      coverArrowsIfNeeded(
        annotations,
        () => annotations.add(address, 'file-parts', forms, { kind: 'fileParts', server: address }) !== null,
      );
      for (const peer of known.filter((other) => !hasSent(address, other) && !hasSent(other, address)))
        lines.add(
          formatTravelledPath(getPathBetweenHosts(layout, Math.min(address, peer), Math.max(address, peer)), 1),
        );
    }
  }

  return [
    ...[...lines].map((d) =>
      strokedPathMark(d, { stroke: 'line-strong', dash: [0.1, 5], className: 'knows', meaning: inGeneral('peer') }),
    ),
    ...arrows,
    ...addSubjectArrows(annotations, moment, context),
  ];
}
