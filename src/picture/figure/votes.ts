import type { ClusterEnvelope, World } from '../../engine/cluster/types.ts';
import { messagesInFlight } from '../../engine/simulation/world.ts';
import { majorityOf, type ServerId } from '../../raft/configuration.ts';
import type { Server } from '../../raft/server.ts';
import { ORIGIN } from '../layout/point.ts';
import { LARGE_CLUSTER_SIZE } from '../layout/ring.ts';
import { estimateTextWidth } from '../layout/text-metrics.ts';
import { type Annotation, type AnnotationLayout, buildTextAnnotationVariants } from './annotations.ts';
import type { ClusterDrawContext } from './hosts.ts';
import {
  type ColourToken,
  circleMark,
  type FigureMark,
  groupAt,
  labelAt,
  roundToTenth,
  type ShapeStyle,
  strokedPathMark,
} from './mark.ts';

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

/**
 * Adds the vote tally beside a candidate. As space runs out, falls back to fewer dots, the heading alone, or just
 * numbers.
 */
export function addVoteAnnotations(
  notes: AnnotationLayout,
  candidate: Server,
  world: World,
  context: ClusterDrawContext,
): void {
  const poll = getVoteTally(candidate);
  if (poll === null) return;
  const { name, text } = context;
  const { cluster, common } = text;
  // In a joint configuration, the old and the new voters each need their own majority.
  const { voters, old } = candidate.configuration;
  for (const half of old === null ? (['all'] as const) : (['old', 'new'] as const)) {
    const votes = listVotes(candidate, messagesInFlight(world), (half === 'old' && old) || voters);
    const granted = votes.filter(({ state }) => state === 'granted').length;
    const needed = majorityOf(votes.length);
    const title = (poll.isPre ? cluster.preVotes : cluster.votesOf[half])(granted, needed);
    const strong = { ink: 'text', isStrong: true } as const;
    const forms = [
      ...(votes.length < LARGE_CLUSTER_SIZE ? [drawTally(title, votes, needed, context)] : []),
      drawTally(title, votes.slice(0, needed), needed, context),
      ...buildTextAnnotationVariants(title, strong).slice(0, -2),
      ...buildTextAnnotationVariants(`${granted}/${needed}`, strong).slice(0, 1),
    ];
    const descriptions = votes.map(({ voter, state }) => cluster.voter(name(voter), cluster.pips[state]));
    notes.add(
      candidate.id,
      'tally',
      forms,
      name(candidate.id) + common.signs.colon + [title, ...descriptions].join(common.signs.saying),
    );
  }
}

const PIP_STEP = 20;
const LINE_GAP = 8;

const PIPS: { readonly [state in VoteState]: ShapeStyle & { readonly ink: ColourToken } } = {
  granted: { fill: 'text', stroke: 'text', ink: 'paper' },
  coming: { fill: 'lit', stroke: 'accent', dash: [4.3, 2.6], ink: 'accent-text' },
  silent: { fill: 'paper', stroke: 'line-strong', ink: 'text-2' },
  refused: { fill: 'paper', stroke: 'line-strong', ink: 'text-2' },
};

/** Draws a heading, a dot for each vote and a line at the majority threshold. */
function drawTally(title: string, votes: readonly Vote[], needed: number, { name }: ClusterDrawContext): Annotation {
  const hasLine = votes.length > needed;
  const width = Math.max(votes.length * PIP_STEP + (hasLine ? LINE_GAP : 0), estimateTextWidth(title, 13));
  const left = -width / 2;
  const pips = votes.map(({ voter, state }, nth) => {
    const { ink, ...style } = PIPS[state];
    const short = /^S\d$|.../.test(name(voter)) ? String(voter) : name(voter);
    const marks: FigureMark[] = [circleMark(8.7, { ...style, thickness: 1.4 })];
    // If not every voter has a dot, an empty dot does not stand for a specific voter, so leave it unlabelled.
    if (hasLine || state !== 'silent') marks.push(labelAt(ORIGIN, short, 12, { ink }));
    if (state === 'refused') marks.push(strokedPathMark('M-6 6L6 -6', { stroke: ink, thickness: 1.4 }));
    const x = left + (nth + 0.5) * PIP_STEP + (nth < needed ? 0 : LINE_GAP);
    return groupAt({ x, y: 8 }, marks, { className: `pip ${state}` });
  });
  const line = strokedPathMark(`M${roundToTenth(left + needed * PIP_STEP + LINE_GAP / 2)} -2v20`, {
    className: 'majority-line',
  });
  const heading = labelAt({ x: left, y: -11 }, title, 13, { anchor: 'start', hasHalo: true });
  return { width, height: 38, marks: [heading, ...pips, ...(hasLine ? [line] : [])] };
}
