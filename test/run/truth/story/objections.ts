import { type FactPattern, isTruePhrase } from '../facts.ts';
import type { ServerStep } from '../step.ts';
import { findReceived } from './row.ts';

export const findVoteRequest = (step: ServerStep, from?: number) =>
  findReceived(step, 'RequestVoteRequest', from) ?? findReceived(step, 'PreVoteRequest', from);

function hasVoted(step: ServerStep, id: number): boolean {
  const request = findVoteRequest(step);
  return step.was.votedFor === id && step.was.currentTerm === request?.term && request.candidateId !== id;
}

const OBJECTIONS: readonly FactPattern<ServerStep>[] = [
  [
    '(S\\d)’s term, #, is older than (?:its|their) #',
    ({ received, was }, [from], [theirs = 0], [own = 0]) =>
      received !== null &&
      received.from === from &&
      'term' in received.message &&
      received.message.term === theirs &&
      was.currentTerm === own &&
      theirs < own,
  ],
  [
    '(S\\d)’s last term, #, is older than (?:its|their) #',
    (step, [from], [theirs = 0], [own = 0]) =>
      findVoteRequest(step, from)?.lastLogTerm === theirs && step.was.log.lastTerm === own && theirs < own,
  ],
  [
    '(S\\d)’s log ends at index #, and (?:its own|theirs) at #',
    (step, [from], [theirs = 0], [own = 0]) =>
      findVoteRequest(step, from)?.lastLogIndex === theirs && step.was.log.lastIndex === own && theirs < own,
  ],
  [
    'entry # is from term #, not #',
    (step, [index = 0], [own], [theirs]) => {
      const request = findReceived(step, 'AppendEntriesRequest');
      return (
        request?.prevLogIndex === index &&
        request.prevLogTerm === theirs &&
        step.was.log.termAt(index) === own &&
        own !== theirs
      );
    },
  ],
  [
    'no entry #',
    (step, [index = 0]) =>
      findReceived(step, 'AppendEntriesRequest')?.prevLogIndex === index && step.was.log.lastIndex < index,
  ],
  ['already voted for (S\\d)', (step, [id = 0]) => hasVoted(step, id)],
  ['voted for itself', (step) => hasVoted(step, step.was.id)],
  ['still hears? from a leader', ({ was }) => was.leaderId !== null],
];

/** Whether the reason against the request that a step receives is true. A statement need not give one. */
export const isTrueObjection = (reason: string, step: ServerStep): boolean => isTruePhrase(reason, step, OBJECTIONS);
