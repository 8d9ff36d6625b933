import { clamp } from '#base/clamp.ts';
import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Pace } from '#timeline/playback/speed-limits.ts';
import { listFormerMembers } from '#timeline/removed-servers.ts';
import type { FigureInput } from '../figure-input.ts';
import { ORIGIN, type Size } from '../layout/point.ts';
import { type Figure, type FigureMark, groupAt } from '../marks/mark.ts';
import { layOutMessages } from '../messages/message-layout.ts';
import { drawMessageTrail, drawPlacedMessage } from '../messages/message-marks.ts';
import {
  drawMessageName,
  MIN_NAME_MS,
  type NameInput,
  nameMovingMessages,
  nameRestingMessages,
} from '../messages/message-names.ts';
import { formatFigureTitle } from '../svg/title.ts';
import { buildClusterAnnotations, type Highlights, listViolatingServers } from './cluster.ts';
import { getHostPosition, layOutCluster, simplifyForScene } from './cluster-layout.ts';
import { buildNetworkFigure } from './connections.ts';
import { buildHostFigure, getGaugeDashArray, type TimeGauge } from './hosts.ts';
import { buildProcessFigure } from './process-figure.ts';

const FADE_MS = 120;
const DEFAULT_SIZE = { width: 520, height: 476 };

interface ClusterFigureOptions extends Pick<Highlights, 'addMarks' | 'layer' | 'majorities' | 'omitsConfigurations'> {
  /** If set, the ring is simplified as in a scene, and these clients are left out. */
  readonly idleClients?: readonly Address[] | undefined;
  /** Whether the server table stands beside the ring, so that small discs can leave their values to it. */
  readonly hasTable?: boolean;
}

/** Draws the cluster at a moment. The live view draws the same layers in the same order, but updates each alone. */
export function buildClusterFigure(
  { timeline, step, atUs, pace, name, texts, hidden, omits }: FigureInput,
  size: Size = DEFAULT_SIZE,
  { idleClients, hasTable, ...overlays }: ClusterFigureOptions = {},
): Figure {
  const world = timeline.worldAt(step);
  const { spec } = timeline;
  const addresses = world.hosts.map(({ address }) => address);
  const whole = layOutCluster(addresses, world.links, size, hasTable);
  const layout = idleClients === undefined ? whole : simplifyForScene(whole, idleClients);
  const context = { layout, spec, name, texts, hidden, omits, removed: listFormerMembers(world) };

  const network = buildNetworkFigure(world.links, context);
  const { lines, annotations } = buildClusterAnnotations(world, network, context, {
    timeline,
    step,
    atUs,
    ...overlays,
    drawProcess: buildProcessFigure,
    violators: listViolatingServers({ timeline, step }),
  });
  const moment = { ...overlays.layer, timeline, world, step, atUs, usPerMs: pace?.(atUs) };
  const messages = layOutMessages(moment, context);

  const drawGauge = (gauge: TimeGauge): FigureMark => ({ ...gauge.mark, dash: getGaugeDashArray(gauge, world, atUs) });
  const shownHosts = world.hosts.filter(({ address }) => idleClients?.includes(address) !== true);
  const hosts = shownHosts.map((host) => {
    const { timer, marks } = (host.state.kind === 'process' ? buildProcessFigure : buildHostFigure)(host, context);
    return groupAt(getHostPosition(layout, host.address), [
      ...(timer ? [...timer.track, drawGauge(timer)] : []),
      ...marks,
    ]);
  });

  const marks = [
    ...network.ground,
    ...network.shores,
    ...network.connections.flatMap((connection) => connection.marks),
    ...lines,
    ...annotations.gauges.map(drawGauge),
    ...messages.map((message) => groupAt(ORIGIN, drawMessageTrail(message), { opacity: message.opacity })),
    ...hosts,
    ...annotations.marks,
    ...drawFigureNames({ messages, moment, context, taken: annotations.taken }, pace),
    ...messages
      .toReversed()
      .map((message) => groupAt(message.at, drawPlacedMessage(message), { opacity: message.opacity })),
  ];
  return { title: formatFigureTitle(texts.cluster.ring, { step, atUs, name, texts }), ...size, marks };
}

/** Draws the names of a figure. Its frames are independent, so its pace has to say how far each name has faded in. */
function drawFigureNames(input: NameInput, pace: Pace | undefined): FigureMark[] {
  if (pace === undefined) return nameRestingMessages(input).map(drawMessageName);

  const { atUs } = input.moment;
  const isReadable = ({ sentAtUs, dueAtUs }: ClusterEnvelope): boolean =>
    dueAtUs - sentAtUs >= MIN_NAME_MS * pace((sentAtUs + dueAtUs) / 2);

  return nameMovingMessages(input, isReadable).map((name) => {
    const marginUs = Math.min(atUs - name.envelope.sentAtUs, name.envelope.dueAtUs - atUs);
    return groupAt(ORIGIN, [drawMessageName(name)], { opacity: clamp(marginUs / pace(atUs) / FADE_MS, 0, 1) });
  });
}
