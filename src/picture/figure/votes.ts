import { at } from '../../base/assert.ts';
import { getConfigurationInUse } from '../../engine/broken-rules/behaviour.ts';
import type { ClusterEnvelope, World } from '../../engine/cluster/types.ts';
import { messagesInFlight } from '../../engine/simulation/world.ts';
import { majorityOf, type ServerId } from '../../raft/configuration.ts';
import type { Server } from '../../raft/server.ts';
import { SERVER_RADIUS } from '../layout/ring.ts';
import { type AnnotationLayout, buildTextLines, STRONG_TEXT } from './annotations.ts';
import type { ClusterDrawContext } from './hosts.ts';
import { frameAsTag, listRimPositions } from './tags.ts';

/** A tag may be this many times as wide as its server's disc. */
const MAX_TAG_WIDTH_RATIO = 1.4;

const TALLY_SIDES = {
  all: ['bottom', 'top', 'left', 'right'],
  old: ['top', 'left'],
  new: ['bottom', 'right'],
} as const;

type VoteState = 'granted' | 'coming' | 'refused' | 'silent';

interface Vote {
  readonly voter: number;
  readonly state: VoteState;
}

const STATE_ORDER: readonly VoteState[] = ['granted', 'coming', 'silent', 'refused'];

/** Returns the state of each voter's vote or pre-vote: counted, in flight, refused or outstanding. */
export function listVotes(
  candidate: Server,
  inFlight: readonly ClusterEnvelope[],
  half: readonly number[] = candidate.configuration.voters,
): Vote[] {
  const poll = getVoteTally(candidate);
  if (poll === null) return [];

  const [type, term] = poll.isPre
    ? (['PreVoteResponse', candidate.currentTerm + 1] as const)
    : (['RequestVoteResponse', candidate.currentTerm] as const);
  const coming = (voter: number): boolean =>
    inFlight.some(
      ({ from, to, message }) =>
        from === voter && to === candidate.id && message.type === type && message.voteGranted && message.term === term,
    );
  const stateOf = (voter: number): VoteState => {
    if (poll.granted.includes(voter)) return 'granted';
    if (poll.refused.includes(voter)) return 'refused';
    return coming(voter) ? 'coming' : 'silent';
  };

  const votes = half.map((voter): Vote => ({ voter, state: stateOf(voter) }));
  return votes.sort((a, b) => STATE_ORDER.indexOf(a.state) - STATE_ORDER.indexOf(b.state) || a.voter - b.voter);
}

/** The responses that a candidate or pre-candidate has received so far. */
export interface VoteTally {
  readonly isPre: boolean;
  readonly granted: readonly ServerId[];
  readonly refused: readonly ServerId[];
}

/** Returns the tally of a candidate or pre-candidate, or null for other roles. */
export function getVoteTally(server: Server): VoteTally | null {
  if (server.role === 'candidate') {
    return { isPre: false, granted: server.votesGranted, refused: server.votesRefused };
  }
  if (server.role !== 'pre-candidate') return null;
  return { isPre: true, granted: server.preVotesGranted, refused: server.preVotesRefused };
}

/** Returns the fewest votes that win: a majority, unless a custom rule decides. */
function countVotesNeeded({ rules }: ClusterDrawContext['spec'], servers: number): number {
  const counts = Array.from({ length: servers }, (_, nth) => nth + 1);
  return counts.find((votes) => rules?.win?.({ votes, servers }) === true) ?? majorityOf(servers);
}

/** Adds the votes on a candidate's rim, as a phrase or, if space is short, as two numbers. */
export function addVoteAnnotations(
  notes: AnnotationLayout,
  candidate: Server,
  world: World,
  context: ClusterDrawContext,
): void {
  const poll = getVoteTally(candidate);
  if (poll === null) return;

  const { scene, name, text } = context;
  const { cluster, common, marks } = text;
  // In a joint configuration, the old and the new voters each need their own majority.
  const { voters, old } = getConfigurationInUse(context.spec.broken, candidate);
  for (const half of old === null ? (['all'] as const) : (['old', 'new'] as const)) {
    const votes = listVotes(candidate, messagesInFlight(world), (half === 'old' && old) || voters);
    const granted = votes.filter(({ state }) => state === 'granted').length;
    const needed = countVotesNeeded(context.spec, votes.length);

    const title = marks.voters[half] + (poll.isPre ? marks.preVotes : marks.votes)(granted, needed);
    const fraction = `${granted}/${needed}`;
    const short = half === 'all' && !poll.isPre ? marks.votesShort(fraction) : marks.voters[half] + fraction;
    const wordings = { sentence: [title, short, fraction], phrase: [short, fraction], fraction: [fraction] };
    const tags = wordings[scene.ring.detail.tally].map((words) =>
      frameAsTag(buildTextLines([words], STRONG_TEXT), `term-${candidate.currentTerm}`),
    );

    const options = TALLY_SIDES[half].flatMap((side) =>
      tags.map((tag) => ({ middle: listRimPositions(scene, candidate.id, tag)[side], tag })),
    );
    const maxWidth = MAX_TAG_WIDTH_RATIO * 2 * SERVER_RADIUS * scene.ring.scale;
    const fitting = options.filter(
      ({ middle, tag }) => tag.width <= maxWidth && notes.hasRoomForTag(candidate.id, middle, tag),
    );
    // A large ring has no need to give up words for the sake of an arrow.
    const acceptable =
      scene.ring.detail.tally === 'sentence' ? fitting.filter(({ tag }) => tag === fitting[0]?.tag) : fitting;
    const clear = acceptable.find(({ middle, tag }) => !notes.coversArrow(middle, tag));
    // The shortest tag barely leaves its server's outline, so it is never left out.
    const chosen = clear ?? fitting[0] ?? at(options, tags.length - 1);

    const descriptions = votes.map(({ voter, state }) => cluster.voter(name(voter), cluster.voteStates[state]));
    const label = name(candidate.id) + common.signs.colon + [title, ...descriptions].join(common.signs.saying);
    notes.addTag(candidate.id, chosen.middle, 'tally', chosen.tag, label);
  }
}
