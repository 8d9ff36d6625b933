import { listRaftStates } from '../../engine/cluster/hosts.ts';
import type { World } from '../../engine/cluster/types.ts';
import type { PlannedInstruction } from '../driver/instructions.ts';
import { getReceived, getServerStates, type StoryStep, startsElection } from '../story/story-step.ts';
import { isTransfer } from './log-moves.ts';
import type { Move } from './moves.ts';
import type { RunExcerpt } from './transcribe.ts';

/**
 * Reads the steps that give a server the term, the role and the commit index with which it ends. The earlier failed
 * elections and heartbeats leave no trace, and are not written.
 */

const FIELDS = ['currentTerm', 'role', 'commitIndex'] as const;
/** After the other moves of the step. */
const OFFSET = 0.5;

/** Returns moves only for the values in which a script's end differs from the run's. */
export function listFinalStateMoves({ steps, end }: RunExcerpt, scriptEnd: World): Move[] {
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
  }

  return [...lastChanges].map((step) => {
    const position = step.step + OFFSET;
    return { position, turns: new Map([[step.host ?? 0, position]]), wordings: writeChange(step) };
  });
}

function writeChange(step: StoryStep): Move['wordings'] {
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

  // A vote that is not counted cannot elect a leader that the run does not have.
  const campaign: PlannedInstruction = { kind: 'campaign', server: from, stage: 'candidate', term };
  const request: PlannedInstruction = { kind: 'requestVotes', server: from, others: [server], fate: 'replyLost' };
  return [[campaign, request], [request]];
}
