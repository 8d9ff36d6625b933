import { formatConfigurationLabel } from '#engine/cluster/command-text.ts';
import { isServerHost, listServerHosts } from '#engine/cluster/hosts.ts';
import type { ClusterHost, World } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { isVoter } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { isDriven } from '#timeline/scaffolding.ts';
import { findConnectionSpeed } from '#timeline/slowed-servers.ts';
import type { FigureInput } from '../figure-input.ts';
import type { Box } from '../layout/point.ts';
import {
  AnnotationLayout,
  addClientStatus,
  addDiskAnnotation,
  addFrozenAnnotation,
  addTransferBadge,
  buildConfigurationBadgeVariants,
  buildTextAnnotationVariants,
  buildTruncatableVariants,
  STRONG_TEXT,
  VIOLATION_OCTAGON,
} from '../marks/annotations.ts';
import { type FigureMark, withMeaning } from '../marks/mark.ts';
import { getGlyphBox, layOutMessages, type MessageEmphasis } from '../messages/message-layout.ts';
import { getAreasOccupiedByHosts, getHostPosition, type OccupiedAreas } from './cluster-layout.ts';
import {
  drawHostPointers,
  drawRing,
  listArrowPoints,
  listLostMessageAreas,
  type NetworkFigure,
} from './connections.ts';
import type { DetailLevel } from './detail-level.ts';
import {
  buildHostFigure,
  type ClusterDrawContext,
  getServerMeaning,
  getServerNameFontSize,
  showsInRing,
} from './hosts.ts';
import { listInnerShorePoints } from './islands.ts';
import { addMajorityLabels, drawMajorityOutlines, type LabelledMajority } from './majorities.ts';
import { addMajorityIslandName } from './majority-island.ts';
import { LARGE_CLUSTER_SIZE, SERVER_RADIUS } from './ring.ts';
import { addTimeoutLabel } from './timeout-label.ts';
import { addVoteAnnotations } from './votes.ts';

/** Returns the servers involved in an invariant violation at this step. */
export function listViolatingServers({ timeline, step }: Pick<FigureInput, 'timeline' | 'step'>): Address[] {
  return timeline.violations.flatMap((violation) => (violation.step === step ? violation.servers : []));
}

export interface ProtocolMoment extends Pick<FigureInput, 'timeline' | 'step'> {
  readonly world: World;
  readonly layer?: RingLayer | undefined;
}

/** Adds annotations, and returns the lines to draw below the hosts. It is passed in so that it can load lazily. */
export type ClusterOverlay = (
  annotations: AnnotationLayout,
  moment: ProtocolMoment,
  context: ClusterDrawContext,
) => readonly FigureMark[];

/** What a paused picture adds to the ring: emphasis on what the headline describes, and marks of recent events. */
export interface RingLayer extends Required<MessageEmphasis> {
  readonly addMarks: ClusterOverlay;
  readonly subjectStep: number | undefined;
  readonly subjectServers: readonly Address[];
  readonly isAnswer: boolean;
  readonly isStop: boolean;
  /** The frozen server that the subject's own label names as such. */
  readonly frozenSubject: Address | null;
  /** The clients that are drawn without their status. */
  readonly asideClients: readonly Address[];
  /** The servers that recede. */
  readonly asideServers: readonly Address[];
}

/** What to emphasize in addition to the cluster's state. */
export interface Highlights extends Pick<FigureInput, 'timeline' | 'step'> {
  readonly addMarks?: ClusterOverlay | undefined;
  /** Passed in, so that it loads with the small protocols. */
  readonly drawProcess?: typeof buildHostFigure | undefined;
  readonly violators: readonly Address[];
  readonly layer?: RingLayer | undefined;
  /** The time of a paused picture. Its annotations keep clear of the messages where they are then. */
  readonly atUs?: number | undefined;
  readonly selected?: Address | null;
  readonly majorities?: readonly LabelledMajority[];
  /** Leaves out each server's list of members, because tallies beside the cluster show the voters. */
  readonly omitsConfigurations?: boolean;
}

interface ClusterAnnotations {
  readonly lines: readonly FigureMark[];
  readonly annotations: AnnotationLayout;
}

/**
 * Builds the lines below the hosts and the annotations beside them. A paused picture makes all its notes and badges
 * compact if that lets more annotations fit. If the subject's label has no place even then, it is placed first.
 */
export function buildClusterAnnotations(
  world: World,
  network: NetworkFigure,
  context: ClusterDrawContext,
  highlights: Highlights,
): ClusterAnnotations {
  const layOut = (crowding: Crowding) => layOutAnnotations(world, network, context, highlights, crowding);
  const full = layOut('none');
  if (highlights.layer === undefined || !full.annotations.isCrowded) return full;

  const compact = layOut('compact');
  const fullest = compact.annotations.marks.length > full.annotations.marks.length ? compact : full;
  return fullest.annotations.lacksSubject ? layOut('subjectFirst') : fullest;
}

type Crowding = 'none' | 'compact' | 'subjectFirst';

/** Places the ring's annotations. Those that are added first get the best positions. */
function layOutAnnotations(
  world: World,
  network: NetworkFigure,
  context: ClusterDrawContext,
  highlights: Highlights,
  crowding: Crowding,
): ClusterAnnotations {
  const isCompact = crowding !== 'none';
  const { layout, spec } = context;
  const { detail } = layout.ring;
  const { layer } = highlights;
  const taken = getOccupiedAreas(world, network, context);
  // Labels avoid message arrows only while paused. During playback, they would jump with every message.
  const arrows = layer === undefined ? [] : listArrowPoints(world, layer, context);
  const annotations = new AnnotationLayout(
    layout,
    { ...taken, arrows },
    isCompact,
    listRestingGlyphs(world, context, highlights),
  );
  const servers = listServerHosts(world).map(({ up, state }) => ({ up, raft: state.raft }));
  const hosts = world.hosts.filter(({ address }) => layer?.asideClients.includes(address) !== true);

  const addOverlay = (addMarks: ClusterOverlay | undefined): readonly FigureMark[] =>
    addMarks?.(annotations, { ...highlights, world }, context) ?? [];
  const earlySubjectLines = crowding === 'subjectFirst' ? addOverlay(layer?.addMarks) : null;

  // Votes and a client's status must stay next to their host, so they are placed first.
  const labelled = context.showsClientState === true ? hosts.filter(isServerHost) : hosts;
  addAnchoredLabels(annotations, labelled, world, context);

  // Add permanent annotations next, so that they keep their position while others come and go.
  addLongNames(annotations, context);
  if (spec.raft.membership !== 'off' && highlights.omitsConfigurations !== true) {
    for (const raft of listServersWithBadge(servers, detail))
      annotations.add(raft.id, 'membership-badge', buildConfigurationBadgeVariants(raft, context, isCompact), {
        kind: 'configuration',
        server: raft.id,
      });
  }
  for (const server of layout.servers.filter((address) => highlights.violators.includes(address)))
    annotations.add(server, 'octagon', [VIOLATION_OCTAGON], { kind: 'violation', server });
  const { majorities = [] } = highlights;
  addMajorityLabels(annotations, layout, majorities);

  for (const { raft } of servers.filter(({ up }) => up)) addTransferBadge(annotations, raft, context);

  // Timers are not labelled in a script or a steering command, at the answer to a question, or at a stop that is about messages.
  const isAboutMessages = layer !== undefined && (layer.accented.length > 0 || layer.namesOnlySubject);
  const hasOtherSubject = layer !== undefined && (layer.isAnswer || (layer.isStop && isAboutMessages));
  const labelsTimers = !isDriven(spec, world) && !hasOtherSubject && showsInRing(context, 'timers');
  addHostWords(annotations, world, context, { labelsTimers, frozenSubject: layer?.frozenSubject });
  addSlowWords(annotations, world, context);

  const overlayLines = [...addOverlay(highlights.addMarks), ...(earlySubjectLines ?? addOverlay(layer?.addMarks))];
  addStatusAnnotations(annotations, world, context, highlights);
  addMajorityIslandName(annotations, world, context);

  const lines = [
    ...drawMajorityOutlines(layout, majorities),
    ...annotations.backdrop,
    ...drawRing(context),
    ...listPointingHosts(hosts, world, layer).flatMap((host) =>
      drawHostPointers(host, context, host.address === highlights.selected),
    ),
    ...withMeaning({ kind: 'subject' }, overlayLines),
    ...network.signs,
  ];

  if (labelsTimers && detail.hasCaptions && !isAboutMessages && !isStopWithLeader(layer, servers))
    addTimeoutLabel(annotations, world, highlights.timeline, context);
  return { lines, annotations };
}

/** Returns the boxes of the message glyphs at rest, except for the faint ones, which hide nothing. */
function listRestingGlyphs(world: World, context: ClusterDrawContext, highlights: Highlights): Box[] {
  const { timeline, step, atUs, layer } = highlights;
  if (layer === undefined || atUs === undefined) return [];

  const messages = layOutMessages({ ...layer, timeline, world, step, atUs }, context);
  return messages.filter(({ opacity }) => opacity === 1).map(getGlyphBox);
}

interface ServerState {
  readonly up: boolean;
  readonly raft: Server;
}

/**
 * Whether the ring shows a stop at which a leader is running. Many scenes cut a follower off only to keep its log
 * short, and its timer is then beside the point.
 */
function isStopWithLeader(layer: RingLayer | undefined, servers: readonly ServerState[]): boolean {
  return layer?.isStop === true && servers.some(({ up, raft }) => up && raft.role === 'leader');
}

/** Leaves out a client whose line to its server would bring back the path of a reply that has receded. */
function listPointingHosts(hosts: readonly ClusterHost[], world: World, layer: RingLayer | undefined): ClusterHost[] {
  const receded = layer === undefined ? [] : messagesInFlight(world).filter(layer.isAside);
  return hosts.filter(({ address, state }) => state.kind !== 'client' || receded.every(({ to }) => to !== address));
}

/** Names what is frozen, and the roles that do not fit into their discs. */
function addHostWords(
  annotations: AnnotationLayout,
  world: World,
  context: ClusterDrawContext,
  {
    labelsTimers,
    frozenSubject,
  }: { readonly labelsTimers: boolean; readonly frozenSubject: Address | null | undefined },
): void {
  const lostPaths = listLostMessageAreas(world, context.layout);
  for (const host of world.hosts) {
    if ((labelsTimers || host.paused) && host.address !== frozenSubject)
      addFrozenAnnotation(annotations, host, context);
    if (!isServerHost(host)) continue;
    const variants = buildTextAnnotationVariants(buildHostFigure(host, context).beside, STRONG_TEXT);
    const isRemoved = context.removed?.includes(host.address) === true;
    const meaning = getServerMeaning(host.state.raft, host.up, context.hidden, isRemoved);
    annotations.addRoleWord(host.address, variants, meaning, lostPaths);
  }
}

function addSlowWords(annotations: AnnotationLayout, world: World, { layout, spec, texts }: ClusterDrawContext): void {
  for (const server of layout.servers) {
    if (findConnectionSpeed(spec, world, server) !== 'slow') continue;
    const variants = [texts.marks.slowConnections, texts.marks.slow].flatMap((word) =>
      buildTextAnnotationVariants(word),
    );
    annotations.add(server, 'slow-word', variants, { kind: 'slowConnections', server });
  }
}

function addLongNames(annotations: AnnotationLayout, { layout, name }: ClusterDrawContext): void {
  for (const server of layout.servers.filter(
    (address) => getServerNameFontSize(name(address), layout.ring.scale) === null,
  )) {
    annotations.add(server, 'long-name', buildTruncatableVariants(name(server), STRONG_TEXT), 'decoration');
  }
}

function addAnchoredLabels(
  annotations: AnnotationLayout,
  hosts: readonly ClusterHost[],
  world: World,
  context: ClusterDrawContext,
): void {
  for (const { up, state } of hosts) {
    if (state.kind === 'server' && up) addVoteAnnotations(annotations, state.raft, world, context);
    if (state.kind === 'client') addClientStatus(annotations, state, context);
  }
}

/** Labels what each host is busy with: a disk write or the state of a process. */
function addStatusAnnotations(
  annotations: AnnotationLayout,
  world: World,
  context: ClusterDrawContext,
  { drawProcess }: Highlights,
): void {
  for (const host of world.hosts) {
    const { address, state } = host;
    addDiskAnnotation(annotations, host);
    if (state.kind === 'process' && drawProcess !== undefined)
      annotations.add(address, 'process-word', buildTruncatableVariants(drawProcess(host, context).beside), {
        kind: 'processState',
        server: address,
      });
  }
}

/**
 * Returns the servers that show their configuration, while it is joint or they disagree about it. If all agree, or the
 * ring is crowded, only the newest leader and the servers that differ from it show theirs.
 */
function listServersWithBadge(
  hosts: readonly ServerState[],
  { showsAllConfigurations }: DetailLevel,
): readonly Server[] {
  // Ask the other servers: one that was removed and shut down still lists itself as a member.
  const isMember = ({ id }: Server): boolean =>
    hosts.some(({ raft }) => raft.id !== id && isVoter(raft.configuration, id));
  const servers = hosts.filter(({ up, raft }) => up || isMember(raft)).map(({ raft }) => raft);
  const getLabel = ({ configuration }: Server): string => formatConfigurationLabel(configuration);
  // A server that waits to be added has no configuration yet, which its disc shows.
  const members = servers.filter(({ configuration }) => configuration.voters.length > 0);
  const allAgree = new Set(members.map(getLabel)).size < 2;
  if (allAgree && members.every(({ configuration }) => configuration.old === null)) return [];

  const hasRoom = showsAllConfigurations && servers.length < LARGE_CLUSTER_SIZE;
  const leader = servers.filter(({ role }) => role === 'leader').sort((a, b) => b.currentTerm - a.currentTerm)[0];
  if (leader === undefined || (!allAgree && hasRoom)) return members;
  return members.filter((server) => server === leader || getLabel(server) !== getLabel(leader));
}

function getOccupiedAreas(world: World, { boxes }: NetworkFigure, { layout, spec }: ClusterDrawContext): OccupiedAreas {
  const taken = { ...getAreasOccupiedByHosts(layout), boxes: [...boxes], cuts: listInnerShorePoints(layout) };
  if (!isSmallProtocol(spec)) return taken;
  // A process has no timer arc, so it takes less space.
  const circles = world.hosts.map((host) => ({
    ...getHostPosition(layout, host.address),
    radius: SERVER_RADIUS * (isVacant(host, spec) ? VACANT_SCALE : layout.ring.scale) + 3,
  }));
  return { ...taken, circles };
}

/** Scale of an unoccupied position on the identifier ring, which is just large enough for its name. */
export const VACANT_SCALE = 0.42;

export function isVacant({ up, state }: ClusterHost, { smallProtocol }: ClusterDrawContext['spec']): boolean {
  return up && state.kind === 'process' && smallProtocol?.ring?.isVacant?.(state.values) === true;
}
