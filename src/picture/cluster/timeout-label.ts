import { weakMemoize } from '#base/memoize.ts';
import { isServerHost } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import { isVoter } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { ORIGIN, polarToPoint } from '../layout/point.ts';
import { type AnnotationLayout, buildTextAnnotationVariants } from '../marks/annotations.ts';
import { groupAt, strokedPathMark } from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import { getHostPosition, getLinkBetween } from './cluster-layout.ts';
import { type ClusterDrawContext, TIMER_ARC_RADIUS } from './hosts.ts';

/** Angles are in radians, clockwise from the positive x axis. */
const CALLOUT_START_ANGLE = -1.4;
const CALLOUT_ANGLE = -1;

export function listRunningServers({ hosts }: World): Server[] {
  const running = hosts.filter(isServerHost).filter(({ up, paused }) => up && !paused);
  return running.map(({ state }) => state.raft);
}

const getInitialServers = weakMemoize((timeline: Timeline) => listRunningServers(timeline.worldAt(0)));

/** The length of the line between the label and its arc, in px. */
const CALLOUT_LENGTH = 7;

/**
 * Labels one timer arc while arcs first matter: a follower hears from no leader, and the run has seen at most one
 * election. The label goes to the first follower that has space, so it does not give away who times out first.
 */
export function addTimeoutLabel(
  annotations: AnnotationLayout,
  world: World,
  timeline: Timeline,
  { layout, texts }: ClusterDrawContext,
): void {
  const servers = listRunningServers(world);
  const initialTerm = Math.max(0, ...getInitialServers(timeline).map(({ currentTerm }) => currentTerm));
  if (servers.some(({ role, currentTerm }) => role.endsWith('candidate') || currentTerm > initialTerm + 1)) return;

  const leaders = servers.filter(({ role }) => role === 'leader');
  const waiting = servers.filter(
    ({ id, role, configuration }) =>
      role === 'follower' &&
      isVoter(configuration, id) &&
      leaders.every((leader) => getLinkBetween(world, layout, leader.id, id)?.cut === true),
  );

  for (const form of buildTextAnnotationVariants(texts.marks.electionTimeout).slice(0, 3)) {
    for (const { id } of waiting) {
      // An arc shrinks towards the top of its server, so that is where it stays longest.
      const top = polarToPoint(
        getHostPosition(layout, id),
        TIMER_ARC_RADIUS * layout.ring.scale + 2,
        CALLOUT_START_ANGLE,
      );
      const end = polarToPoint(ORIGIN, CALLOUT_LENGTH, CALLOUT_ANGLE);
      const middle = { x: top.x + end.x + form.width / 2 - 4, y: top.y + end.y - form.height / 2 };
      const meaning: Meaning = { kind: 'timer', server: id };
      const isPlaced = [middle, { ...middle, x: top.x + end.x }].some((at) =>
        annotations.addAt(at, 'timeout-word', form, meaning),
      );
      if (!isPlaced) continue;
      const callout = strokedPathMark(`M0 0L${Math.round(end.x)} ${Math.round(end.y)}`, {
        stroke: 'text-2',
        thickness: 1,
      });
      annotations.marks.push(groupAt(top, [callout], { className: 'callout', meaning }));
      return;
    }
  }
}
