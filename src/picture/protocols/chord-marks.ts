import type { TraceEvent, World } from '#engine/cluster/types.ts';
import type { ChordNode } from '#engine/protocols/chord-ring.ts';
import { isEmptyChordPosition } from '#engine/protocols/process-state.ts';
import type { Address } from '#engine/simulation/types.ts';
import { fillTemplate } from '#texts/template.ts';
import type { ProtocolMoment } from '../cluster/cluster.ts';
import { type ClusterLayout, getHostPosition } from '../cluster/cluster-layout.ts';
import { getRingPointerPath } from '../cluster/connections.ts';
import type { ClusterDrawContext } from '../cluster/hosts.ts';
import { interpolatePoint } from '../layout/point.ts';
import type { AnnotationLayout } from '../marks/annotations.ts';
import type { FigureMark } from '../marks/mark.ts';
import { addAccentArrows, addHopNumber, addReason, addSubjectArrows } from './accents.ts';
import { buildCellRow, listSizes } from './cells.ts';
import { getValuesBeforeCrash, listProcessEvents, listRecentEvents, sinceLatestOrder } from './recent-events.ts';

/** The process with address n stands at position n - 1 of the ring. */

/** Wide enough to surround an empty position. */
const RANGE_THICKNESS = 44;
const RANGE_SEGMENTS = 48;
const HOP_THICKNESS = 3;
/** Labels keep clear of this many points of a hop. */
const HOP_POINTS = 24;

interface Lookup {
  readonly key: number;
  readonly way: readonly Address[];
  /** The step of its latest hop. */
  readonly step: number;
}

/** Returns a user's lookup or join, with the nodes that it has visited. */
function findLookup(events: readonly TraceEvent[]): Lookup | undefined {
  let lookup: Lookup | undefined;
  for (const { fact, step } of events) {
    if (fact.type !== 'MessageReceived' || fact.envelope.message.type !== 'Telling') continue;
    const { ask, key, way, isHolder } = fact.envelope.message.values;
    if (isHolder !== undefined && ask !== 'FINGER') lookup = { key: Number(key), way: way as readonly Address[], step };
  }
  return lookup;
}

/** Shows the keys, the numbered hops of the latest lookup, its result, and the range in which its key lies. */
export function addChordMarks(
  annotations: AnnotationLayout,
  moment: ProtocolMoment,
  context: ClusterDrawContext,
): FigureMark[] {
  const { protocolTexts } = context.texts;
  const events = sinceLatestOrder(listRecentEvents(moment));
  addKeys(annotations, moment, events, context);

  const finger = listProcessEvents(events, 'setsFinger').find(({ step }) => step === moment.layer?.subjectStep);
  if (finger !== undefined) {
    const { key, node } = finger.values as { readonly key: number; readonly node: Address };
    const from = finger.process;
    const arrows = from === node ? [] : addAccentArrows(annotations, '', [{ from, to: node }], context);
    addReason(
      annotations,
      [from],
      fillTemplate(protocolTexts.reasons.finger, { key, node: context.name(node) }),
      context,
    );
    addRange(annotations, moment.world, key, context);
    // The arrow is a row of the table, and not a message.
    return arrows.map((mark) => ({ ...mark, meaning: { kind: 'processReason' } }));
  }

  const subjectNodes = moment.layer?.subjectServers ?? [];
  for (const node of subjectNodes) addRange(annotations, moment.world, node - 1, context);
  if (subjectNodes.length > 0) return [];

  const lookup = findLookup(events);
  if (lookup === undefined) return addSubjectArrows(annotations, moment, context);

  const { key, way } = lookup;
  const isHandingOver = listProcessEvents(events, 'getsKeys').some(({ step }) => step > lookup.step);
  const hops = isHandingOver ? [] : addHops(annotations, way, context.layout);
  const [miss] = listProcessEvents(events, 'hasNoValue');
  if (miss !== undefined)
    addReason(
      annotations,
      [miss.process, ...way.slice(0, 1)],
      fillTemplate(protocolTexts.reasons.notFound, { key }),
      context,
    );

  // An answer is about the way of a lookup, and not about the reply that ends it.
  const hasEnded = listProcessEvents(events, 'learnsValue', 'learnsOfNoValue').length > 0;
  const isAboutHops = lookup.step === moment.step || (hasEnded && moment.layer?.isAnswer === true);
  const arrows = isAboutHops ? [] : addSubjectArrows(annotations, moment, context);
  addRange(annotations, moment.world, key, context);
  return [...hops, ...arrows];
}

/** Puts each key at its position on the circle. The keys of a crashed node are marked as lost. */
function addKeys(
  annotations: AnnotationLayout,
  moment: ProtocolMoment,
  events: readonly TraceEvent[],
  { layout, name, texts, hidden }: ClusterDrawContext,
): void {
  const { storedAt, reasons } = texts.protocolTexts;
  // Nodes store only keys, so a name is known only while it is being looked up.
  const hashed = listProcessEvents(events, 'hashes')[0]?.values;

  for (const { address, up, state } of moment.world.hosts) {
    if (state.kind !== 'process' || (!up && hidden.outcomes)) continue;

    const { keys = [] }: Partial<ChordNode> = up ? state.values : getValuesBeforeCrash(moment, address);
    for (const [key, value] of keys) {
      const cells = [
        { label: fillTemplate(texts.protocolTexts.storedKey, { key, value }), look: up ? 'solid' : 'lost' },
      ] as const;
      const caption = fillTemplate(up ? storedAt : reasons.lostWith, { node: name(address) });
      const named = hashed?.['key'] === key ? [`${String(hashed['name'])} ${caption}`] : [];
      const forms = [...named, caption, ''].flatMap((words) => listSizes(buildCellRow(cells, words), layout.ring));
      annotations.add(key + 1, 'chord-key', forms, { kind: up ? 'storedKey' : 'lostState', server: address });
    }
  }
}

/** A hop to a successor covers the pointer that it follows. */
function addHops(annotations: AnnotationLayout, way: readonly Address[], layout: ClusterLayout): FigureMark[] {
  return way.slice(1).flatMap((to, index): FigureMark[] => {
    const from = way[index] ?? to;
    if (from === to) return [];

    const { start, end } = getRingPointerPath(layout, from, to);
    addHopNumber(annotations, interpolatePoint(start, end, 0.5), index + 1);
    annotations.taken.arrows.push(
      ...Array.from({ length: HOP_POINTS }, (_, point) => interpolatePoint(start, end, point / HOP_POINTS)),
    );
    return [
      {
        kind: 'line',
        points: [start, end],
        stroke: 'accent',
        thickness: HOP_THICKNESS,
        hasArrow: true,
        meaning: { kind: 'hop', count: index + 1 },
      },
    ];
  });
}

/** Shades the positions that belong to the same running node as a key, if there are several. */
function addRange(annotations: AnnotationLayout, { hosts }: World, key: number, context: ClusterDrawContext): void {
  const { layout, name, texts, hidden } = context;
  const nodes = hosts
    .filter(({ up, state }) => up && state.kind === 'process' && !isEmptyChordPosition(state.values))
    .map(({ address }) => address);
  const owner = nodes.find((node) => node > key) ?? nodes[0];
  // A partition rearranges the positions, and each side has owners of its own.
  if (owner === undefined || hidden.outcomes || layout.groups.length > 1) return;

  const predecessor = nodes.at(nodes.indexOf(owner) - 1) ?? owner;
  const first = (predecessor % hosts.length) + 1;
  if (first === owner) return;

  const range = { node: name(owner), first: first - 1, last: owner - 1 };
  const beforeOwner = owner === 1 ? hosts.length : owner - 1;
  addReason(annotations, [owner, beforeOwner, first], fillTemplate(texts.protocolTexts.reasons.owns, range), context);
  annotations.backdrop.push(drawArc(layout, first, owner));
}

function drawArc(layout: ClusterLayout, first: Address, last: Address): FigureMark {
  const { center, radius } = layout.ring;
  const getAngle = (address: Address): number => {
    const { x, y } = getHostPosition(layout, address);
    return Math.atan2((y - center.y) / radius.y, (x - center.x) / radius.x);
  };

  const start = getAngle(first);
  const sweep = (getAngle(last) - start + 2 * Math.PI) % (2 * Math.PI);
  const points = Array.from({ length: RANGE_SEGMENTS + 1 }, (_, index) => {
    const angle = start + (sweep * index) / RANGE_SEGMENTS;
    return { x: center.x + radius.x * Math.cos(angle), y: center.y + radius.y * Math.sin(angle) };
  });
  return {
    kind: 'line',
    points,
    stroke: 'lit',
    thickness: RANGE_THICKNESS,
    isRound: true,
    className: 'chord-range',
    meaning: { kind: 'keyRange', server: last },
  };
}
