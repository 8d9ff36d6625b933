import { getRaftState } from '#engine/cluster/hosts.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import { getReceived, getServerStates, type StoryStep, winsElection } from '#story/story-step.ts';
import { SEND_OFFSET } from './log-moves.ts';
import type { Move } from './moves.ts';
import { writeChange } from './state-moves.ts';
import type { RunExcerpt } from './transcribe.ts';

/**
 * A script leaves out most heartbeats and failed elections, so a server can miss a term. A later line such as
 * `S1 becomes leader in term 3` then gets there through an election that the run lacks. These moves write the message
 * from which the server really learnt the term.
 */

/** After the lines for the entries of the same message, which make such a move unnecessary. */
const OFFSET = SEND_OFFSET + 0.05;

function getTermAfter({ after }: StoryStep): number {
  return getRaftState(after)?.currentTerm ?? 0;
}

function adoptsTerm(step: StoryStep): boolean {
  const states = getServerStates(step);
  return getReceived(step) !== null && states?.is.role === 'follower' && states.is.currentTerm > states.was.currentTerm;
}

/** Lists the steps at which the run's servers adopt the terms for which a script has added elections. */
export function listTermAdoptions({ steps }: RunExcerpt, addedElections: readonly Server[]): StoryStep[] {
  const adoptions = steps.filter(adoptsTerm);
  const needed = new Set<StoryStep>();

  for (const { id, currentTerm } of addedElections) {
    const adoption = adoptions.find((step) => step.host === id && getTermAfter(step) >= currentTerm);
    if (adoption !== undefined) needed.add(adoption);
  }

  const winners = steps.filter(winsElection).flatMap(({ after }) => getRaftState(after) ?? []);
  // The line for a win writes these.
  const isVoteForWinner = (step: StoryStep): boolean =>
    winners.some(
      ({ id, currentTerm }) => currentTerm === getTermAfter(step) && getRaftState(step.after)?.votedFor === id,
    );

  // Each sender must reach its term without an added election too. The loop also visits the steps that it adds.
  for (const adoption of needed) {
    const sender = getReceived(adoption)?.from;
    const earlier = adoptions.findLast((step) => step.host === sender && getTermAfter(step) <= getTermAfter(adoption));
    if (earlier !== undefined && !isVoteForWinner(earlier)) needed.add(earlier);
  }
  return [...needed];
}

/** Like a copy, an adoption is written where its message was sent. */
export function listTermMoves(excerpt: RunExcerpt, adoptions: Iterable<StoryStep>): Move[] {
  const moves: Move[] = [];

  for (const step of adoptions) {
    const envelope = getReceived(step);
    if (envelope === null) continue;

    const { from, to, sentStep } = envelope;
    const position = sentStep + OFFSET;
    moves.push({
      position,
      turns: new Map<ServerId, number>([
        [from, position],
        [to, step.step + OFFSET],
      ]),
      alternatives: writeChange(step, excerpt),
      isDone: (driver) => driver.state(to).currentTerm >= getTermAfter(step),
    });
  }
  return moves;
}
