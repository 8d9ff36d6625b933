import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import type { MessageFate } from '#analysis/questions/message-fates.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { ClusterEnvelope, World } from '#engine/cluster/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import { getReceived, getServerStates, type StoryStep, startsElection } from '#story/story-step.ts';
import { isTransfer } from './log-moves.ts';
import type { Move } from './moves.ts';
import type { RunExcerpt } from './transcribe.ts';

/**
 * Reads the steps that give a server the term, the role, the votes and the commit index with which it ends. The earlier
 * failed elections and heartbeats leave no trace, and are not written.
 */

const FIELDS = ['currentTerm', 'role', 'commitIndex'] as const;
/** After the other moves of the step. */
const OFFSET = 0.5;

/** Returns moves only for the values in which a script's end differs from the run's. */
export function listFinalStateMoves(excerpt: RunExcerpt, scriptEnd: World): Move[] {
  const { steps, end } = excerpt;
  const original = listRaftStates(end);
  const lastChanges = new Set<StoryStep>();

  for (const [position, written] of listRaftStates(scriptEnd).entries()) {
    let isCampaignAdded = false;
    for (const field of FIELDS) {
      // A server that gets its term as a candidate may have become a follower since.
      const differs = written[field] !== original[position]?.[field] || (field === 'role' && isCampaignAdded);
      if (!differs) continue;

      const step = steps.findLast((other) => {
        const states = other.host === written.id ? getServerStates(other) : null;
        return other.after?.up === true && states !== null && states.was[field] !== states.is[field];
      });
      if (step === undefined) continue;

      lastChanges.add(step);
      if (startsElection(step)) isCampaignAdded = true;
    }
    for (const step of listMissingVotes(steps, original[position] ?? written, written)) lastChanges.add(step);
  }

  return [...lastChanges].map((step) => {
    const position = step.step + OFFSET;
    return { position, turns: new Map([[step.host ?? 0, position]]), alternatives: writeChange(step, excerpt) };
  });
}

/** Lists the steps that grant the votes which a candidate has at the end of the run, and lacks in the script. */
function listMissingVotes(steps: readonly StoryStep[], original: Server, written: Server): StoryStep[] {
  if (original.role !== 'candidate') return [];
  const { id, currentTerm, votesGranted } = original;
  const kept = written.role === 'candidate' && written.currentTerm === currentTerm ? written.votesGranted : [id];

  const hasVoted = (step: StoryStep): boolean => {
    const state = getServerStates(step)?.is;
    return state?.currentTerm === currentTerm && state.votedFor === id;
  };
  return votesGranted
    .filter((voter) => !kept.includes(voter))
    .flatMap((voter) => steps.find((step) => step.host === voter && hasVoted(step)) ?? []);
}

/** Returns null if the candidate counts the voter's reply. Any other reply could elect a leader that the run lacks. */
function findVoteFate(
  { steps, end }: RunExcerpt,
  voter: ServerId,
  candidate: ServerId,
  term: number,
): MessageFate | null {
  const isReply = ({ from, to, message }: ClusterEnvelope): boolean =>
    from === voter && to === candidate && message.type === 'RequestVoteResponse' && message.term === term;
  const isCounted = steps.some((step) => {
    const received = getReceived(step);
    const state = getServerStates(step)?.is;
    return received !== null && isReply(received) && state?.role === 'candidate' && state.currentTerm === term;
  });
  if (isCounted) return null;
  return messagesInFlight(end).some((envelope) => isReply(envelope) && !envelope.doomed) ? 'replyDelayed' : 'replyLost';
}

/** Returns the ways to write how a step changes its server's term, role or commit index. */
export function writeChange(step: StoryStep, excerpt: RunExcerpt): Move['alternatives'] {
  const state = getServerStates(step)?.is;
  // The moves for elections write who wins.
  if (state === undefined || state.role === 'leader') return [];

  const { id: server, role, currentTerm: term } = state;
  if (role === 'candidate') return [[{ kind: 'campaign', server, stage: 'candidate', term }]];
  if (role === 'pre-candidate') return [[{ kind: 'campaign', server, stage: 'timeout', term: null }]];

  const envelope = getReceived(step);
  if (envelope === null) return [];
  const { from, message } = envelope;
  if (isTransfer(envelope)) return [[{ kind: 'heartbeat', server: from, others: [server], fate: null }]];
  if (message.type !== 'RequestVoteRequest') return [];

  const fate = findVoteFate(excerpt, server, from, term);
  const campaign: PlannedInstruction = { kind: 'campaign', server: from, stage: 'candidate', term };
  const request: PlannedInstruction = { kind: 'requestVotes', server: from, others: [server], fate };
  return [[campaign, request], [request]];
}
