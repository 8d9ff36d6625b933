import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import type { StoryFact } from '#story/facts/types.ts';
import type { History } from '../history.ts';
import { listEndedOperations, type Step } from '../step.ts';
import { matches } from './evidence.ts';

/** Checks that an account which tells of a commit, a read or a reply also tells the request behind it. */

/** A message keeps its identity within one replay, also while it waits for a disk. */
function findProducer({ steps }: History, { message, from }: ClusterEnvelope): Step | undefined {
  return steps.find(({ after, sent }) => after?.address === from && sent.some((send) => send.message === message));
}

/** Returns the message that a step delivers, loses, holds or duplicates. */
function findHandled({ facts }: Step): ClusterEnvelope | undefined {
  return facts.flatMap((fact) => ('envelope' in fact && fact.type !== 'MessageSent' ? fact.envelope : []))[0];
}

/** Lists the steps, up to `last`, in which its leader first had a reply from each voter with at least this value. */
function listCountedReplies({ steps }: History, last: Step, member: 'matchIndex' | 'round', least: number): Step[] {
  const leader = last.was;
  if (leader?.role !== 'leader') return [];
  const { voters, old } = leader.configuration;

  const isCounted = ({ received, was, is }: Step, voter: number): boolean => {
    if (received?.from !== voter || received.to !== leader.id || was?.currentTerm !== leader.currentTerm) return false;
    if (was.role !== 'leader' || is?.role !== 'leader') return false;
    const [before = 0, after = 0] = [was, is].map(
      (each) => (member === 'round' ? each.rounds.answered : each.matchIndex)[voter],
    );
    return before < least && after >= least;
  };
  const past = steps.slice(0, last.number);
  return [...voters, ...(old ?? [])].flatMap((voter) => past.findLast((step) => isCounted(step, voter)) ?? []);
}

/** Lists the replies that have confirmed the leader for a read that is served in this step. */
function listConfirmations(history: History, served: Step): Step[] {
  const read = served.facts.find((fact) => fact.type === 'ReadServed');
  if (read === undefined || read.mode === 'local') return [];

  const given = history.steps
    .slice(0, served.number)
    .findLast(
      ({ received }) =>
        received?.to === served.is?.id && matches(received?.message, { type: 'ReadIndexResponse', read: read.tag }),
    )?.received;
  const answer = served.was?.role !== 'leader' && given ? findProducer(history, given) : served;
  const round = answer?.facts.find((fact) => fact.type === 'RoundAnswered');
  return answer !== undefined && round?.confirmed === true
    ? listCountedReplies(history, answer, 'round', round.round)
    : [];
}

/** Returns the facts of a story whose cause it has not told by then. */
export function findUntoldCauses(facts: readonly StoryFact[], history: History): string[] {
  const toldSteps = new Set<number>();
  const confirmations = new Set<string>();

  const isRequestTold = (step: Step): boolean => {
    const reply = findHandled(step);
    // A row tells equal rejections once.
    if (reply?.message.type !== 'AppendEntriesResponse' || !reply.message.success) return true;
    return toldSteps.has(findProducer(history, reply)?.number ?? 0);
  };
  const isConfirmationTold = (step: Step): boolean => {
    const reply = step.received;
    const round = reply?.message.type === 'AppendEntriesResponse' ? reply.message.round : 0;
    return confirmations.has([reply?.to, reply?.from, round].join());
  };

  const hasCause = (fact: StoryFact, step: Step): boolean => {
    if (fact.kind === 'commits')
      return listCountedReplies(history, step, 'matchIndex', fact.entries.last).every(isRequestTold);
    if (fact.kind === 'servesRead') return listConfirmations(history, step).every(isConfirmationTold);
    if (fact.kind === 'finishes')
      return listEndedOperations(step).every(({ startedStep }) => toldSteps.has(startedStep));
    return !['receives', 'replyLost', 'delayed', 'duplicated'].includes(fact.kind) || isRequestTold(step);
  };

  return facts.flatMap((fact) => {
    const steps = fact.steps.flatMap(({ step }) => history.steps[step - 1] ?? []);
    for (const { number, received } of steps) {
      toldSteps.add(number);
      if (fact.kind === 'confirmsLeader' && received?.message.type === 'AppendEntriesRequest')
        confirmations.add([fact.leader, received.to, received.message.round].join());
    }
    if (fact.kind === 'roundConfirmed')
      for (const follower of fact.followers) confirmations.add([fact.leader, follower, fact.round].join());

    return steps
      .filter((step) => !hasCause(fact, step))
      .map(({ number }) => `${fact.kind} at ${number} lacks its cause`);
  });
}

/** Returns the messages of a diagram whose cause it leaves out. */
export function findUndrawnCauses(drawn: readonly ClusterEnvelope[], history: History): string[] {
  const getName = ({ from, to, ordinal, copy }: ClusterEnvelope): string => `${from}>${to}#${ordinal}.${copy}`;
  const names = new Set(drawn.map(getName));
  const isDrawn = ({ received }: Step): boolean => received === null || names.has(getName(received));

  return history.steps.flatMap((step) => {
    const reply = findHandled(step);
    if (reply === undefined || !reply.message.type.endsWith('Response') || !names.has(getName(reply))) return [];
    const producer = findProducer(history, reply);
    const causes = producer === undefined ? [] : [producer, ...listConfirmations(history, producer)];
    return causes.every(isDrawn) ? [] : [`${getName(reply)} is drawn without its cause`];
  });
}
