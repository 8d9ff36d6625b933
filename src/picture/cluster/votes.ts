import { getShownPoll, tallyVotes } from '#analysis/tallies/tally.ts';
import { at } from '#base/assert.ts';
import type { World } from '#engine/cluster/types.ts';
import { majorityOf } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import { formatTallyHalf } from '#texts/describe/tally.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { interpolatePoint, type Point } from '../layout/point.ts';
import { type AnnotationLayout, buildTextLines, STRONG_TEXT } from '../marks/annotations.ts';
import { isClearOfLanes, listServerTagPositions, toTag } from '../marks/tags.ts';
import { listLanesOfHost } from '../messages/message-lane.ts';
import { getHostPosition } from './cluster-layout.ts';
import type { ClusterDrawContext } from './hosts.ts';
import { OUTER_RADIUS } from './ring.ts';

/** The rim lies at about this share of the way from a server's centre to its tag. */
const RIM_SHARE = 0.7;

/** How far a vote or its request reaches to each side of its lane. */
const GLYPH_REACH = 7;
const DROP_BELOW_LANES = 28;

const TALLY_SIDES = {
  all: ['bottom', 'top', 'left', 'right'],
  old: ['top', 'left', 'right', 'bottom'],
  new: ['bottom', 'right', 'left', 'top'],
} as const;

/** Adds the votes beside a candidate, as a phrase or, if space is short, as two numbers. */
export function addVoteAnnotations(
  annotations: AnnotationLayout,
  candidate: Server,
  world: World,
  context: ClusterDrawContext,
): void {
  const poll = getShownPoll(candidate, context.spec);
  if (poll === null || context.hidden.term.includes(candidate.id)) return;

  const { layout, name, texts } = context;
  const { cluster, common, marks } = texts;
  for (const half of tallyVotes(new ClusterView(context.spec, world), candidate, poll).halves) {
    const { counted, voters, needed, side } = half;
    const short = `${marks.voters[side]}${counted.length}/${voters.length}`;
    const count = side === 'all' ? marks[poll.of](counted.length, voters.length) : formatTallyHalf(half, texts);
    // The threshold is shown only if a broken or custom rule makes it differ from a majority.
    const title = needed === null || needed === majorityOf(voters.length) ? count : marks.needs(count, needed);
    const labels = layout.ring.detail.spellsOutCounts && side === 'all' ? [title, short] : [short];
    const options = labels.flatMap((words) => {
      const tag = toTag(buildTextLines([words], STRONG_TEXT), 'line');
      const positions = listServerTagPositions(layout, candidate.id, tag);
      return TALLY_SIDES[side].map((place) => ({ middle: positions[place], tag }));
    });

    const fitting = options.filter(({ middle, tag }) => annotations.hasRoomForTag(candidate.id, middle, tag));
    // In a narrow ring, a tag on the inside also reaches the lanes between other servers.
    const lanes = layout.servers.flatMap((id) => listLanesOfHost(layout, id));
    // The votes are never left out. Without any free place, their short form moves onto the rim.
    const shortest = at(options, options.length - TALLY_SIDES[side].length);
    const onRim = {
      ...shortest,
      middle: interpolatePoint(getHostPosition(layout, candidate.id), shortest.middle, RIM_SHARE),
    };
    // In a bottom corner, the only free side lies between two lanes, so the tag moves below them.
    const centre = getHostPosition(layout, candidate.id);
    const lowered = fitting
      .filter(({ middle }) => middle.y === centre.y)
      .map(({ middle, tag }) => ({ tag, middle: slideDownTimer(middle, tag.height, centre, layout.ring.scale) }))
      .filter(({ middle, tag }) => annotations.hasRoomForTag(candidate.id, middle, tag));
    const chosen =
      [...fitting, ...lowered].find((option) => isClearOfLanes(option, lanes, GLYPH_REACH)) ??
      fitting.find((option) => isClearOfLanes(option, lanes)) ??
      onRim;

    const descriptions = voters.map((voter) => {
      const missing = poll.refused.includes(voter) ? 'refused' : 'silent';
      return cluster.voter(name(voter), cluster.voteStates[poll.granted.includes(voter) ? 'granted' : missing]);
    });
    const label = name(candidate.id) + common.signs.colon + [title, ...descriptions].join(common.signs.saying);
    annotations.addTag(chosen, 'tally', label, {
      kind: 'votes',
      server: candidate.id,
      count: counted.length,
      total: voters.length,
    });
  }
}

/** Moves a tag from a server's side down along its timer, so that the tag's upper corner still touches it. */
function slideDownTimer(middle: Point, tagHeight: number, centre: Point, scale: number): Point {
  const radius = OUTER_RADIUS * scale;
  const cornerDrop = Math.min(radius, DROP_BELOW_LANES - tagHeight / 2);
  const inward = radius - Math.sqrt(radius * radius - cornerDrop * cornerDrop);
  return { x: middle.x + Math.sign(centre.x - middle.x) * inward, y: centre.y + cornerDrop + tagHeight / 2 };
}
