import { getPoll, tallyVotes } from '#analysis/tallies/tally.ts';
import { at } from '#base/assert.ts';
import type { World } from '#engine/cluster/types.ts';
import type { Server } from '#raft/server.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { type AnnotationLayout, buildTextLines, STRONG_TEXT } from '../marks/annotations.ts';
import { frameAsTag, isClearOfLanes, listRimPositions } from '../marks/tags.ts';
import { listLanesOfHost } from '../messages/message-lane.ts';
import type { ClusterDrawContext } from './hosts.ts';
import { SERVER_RADIUS } from './ring.ts';

/** A tag may be this many times as wide as its server's disc. */
const MAX_TAG_WIDTH_RATIO = 1.4;

const TALLY_SIDES = {
  all: ['bottom', 'top', 'left', 'right'],
  old: ['top', 'left'],
  new: ['bottom', 'right'],
} as const;

/** Adds the votes on a candidate's rim, as a phrase or, if space is short, as two numbers. */
export function addVoteAnnotations(
  annotations: AnnotationLayout,
  candidate: Server,
  world: World,
  context: ClusterDrawContext,
): void {
  const poll = getPoll(candidate);
  if (poll === null || context.hidden.term.includes(candidate.id)) return;

  const { layout, name, texts } = context;
  const { cluster, common, marks } = texts;
  for (const half of tallyVotes(new ClusterView(context.spec, world), candidate, poll).halves) {
    const { counted, voters, needed } = half;
    const prefix = marks.voters[half.side];
    const fraction = `${counted.length}/${voters.length}`;
    const short = half.side === 'all' && poll.of === 'votes' ? marks.votesShort(fraction) : prefix + fraction;
    const title = needed === null ? short : prefix + marks[poll.of](counted.length, needed);
    const wordings = { sentence: [title, short, fraction], phrase: [short, fraction], fraction: [fraction] };
    const tags = wordings[layout.ring.detail.tally].map((words) =>
      frameAsTag(buildTextLines([words], STRONG_TEXT), `term-${candidate.currentTerm}`),
    );

    const options = TALLY_SIDES[half.side].flatMap((side) =>
      tags.map((tag) => ({ middle: listRimPositions(layout, candidate.id, tag)[side], tag })),
    );
    const maxWidth = MAX_TAG_WIDTH_RATIO * 2 * SERVER_RADIUS * layout.ring.scale;
    const fitting = options.filter(
      ({ middle, tag }) => tag.width <= maxWidth && annotations.hasRoomForTag(candidate.id, middle, tag),
    );
    // A large ring has no need to give up words for the sake of an arrow.
    const acceptable =
      layout.ring.detail.tally === 'sentence' ? fitting.filter(({ tag }) => tag === fitting[0]?.tag) : fitting;
    // In a narrow ring, a tag on the inside also reaches the lanes between other servers.
    const lanes = layout.servers.flatMap((id) => listLanesOfHost(layout, id));
    const clear = acceptable.find((option) => isClearOfLanes(option, lanes));
    // The shortest tag barely leaves its server's outline, so it is never left out.
    const chosen = clear ?? fitting[0] ?? at(options, tags.length - 1);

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
