import { formatCommandLabel, formatOperation } from '#engine/cluster/command-text.ts';
import type { Operation } from '#raft/command.ts';
import type { ClientCall } from '#story/commands/calls.ts';
import type { RequestAnswer, RequestFact, RequestOutcome } from '#story/commands/outcome.ts';
import { fillTemplate } from '../../template.ts';
import type { TextContext } from '../../types.ts';
import { formatCommandResult } from '../events/message.ts';
import { nameOperation } from '../phrases.ts';

/** Puts the outcome of a request into words: the cells of its row, and the sentence that the row reads as. */

/** Returns what a request's chip says, such as `x=8` or `get x`. */
export function formatRequestLabel(operation: Operation): string {
  return operation.kind === 'get' ? formatOperation(operation) : formatCommandLabel({ kind: 'client', operation });
}

/** Returns the cell "was told", such as `done`, `7` or `no reply`. */
export function describeAnswer(operation: Operation, told: RequestAnswer, { texts }: TextContext): string {
  if (told.kind !== 'result') return texts.requests.told[told.kind];

  const { result } = told;
  if (result.ok && operation.kind === 'get' && result.value === null) return texts.requests.told.empty;
  // The result of these only repeats the value that the client has sent.
  const isEcho = result.ok && (operation.kind === 'set' || operation.kind === 'cas');
  return isEcho ? texts.results.done : formatCommandResult(result, texts);
}

/** Returns the same as a predicate, such as `is waiting` or `was told “done”`. */
export function describeBelief(operation: Operation, told: RequestAnswer, context: TextContext): string {
  const { belief } = context.texts.requests;
  if (told.kind === 'waiting' || told.kind === 'noReply') return belief[told.kind];
  return fillTemplate(belief.told, { answer: describeAnswer(operation, told, context) });
}

/** Returns the same as a label, such as `waiting` or `told “done”`. */
export function describeBeliefBriefly(operation: Operation, told: RequestAnswer, context: TextContext): string {
  const { line } = context.texts.requests;
  const answer = describeAnswer(operation, told, context);
  if (told.kind === 'waiting') return line.waiting;
  return told.kind === 'noReply' ? answer : fillTemplate(line.told, { answer });
}

/** Returns the cell "in fact", such as `overwritten by x=9`, and then its shorter forms. */
export function listFactPhrases({ fact, harm, runSteps }: RequestOutcome, context: TextContext): [string, ...string[]] {
  const { facts } = context.texts.requests;
  const phrases = describeFact(fact, context);

  switch (harm?.kind) {
    case 'stale':
      return describeStaleRead(harm.missed, harm.write, context);
    case 'ranTwice':
      return [runSteps.length === 2 ? facts.ranTwice : fillTemplate(facts.ranOften, { count: runSteps.length })];
    case 'lost':
      return [fillTemplate(facts.lost, { how: phrases[0] }), ...phrases];
    case 'wrong':
      return [facts.wrong];
    case 'falseFailure':
    case undefined:
      return phrases;
  }
}

/** Names the write that a stale read has missed, and the earlier read that shows it, if it is a read that does. */
function describeStaleRead(
  missed: ClientCall | null,
  write: Operation | null,
  context: TextContext,
): [string, ...string[]] {
  const { facts } = context.texts.requests;
  const phrases: [string, ...string[]] = [facts.stale];
  if (write !== null) phrases.unshift(fillTemplate(facts.missed, { write: formatRequestLabel(write) }));

  const result = missed?.operation.kind === 'get' ? missed.finished?.result : undefined;
  if (missed !== null && result) {
    const answer = describeAnswer(missed.operation, { kind: 'result', result }, context);
    phrases.unshift(fillTemplate(facts.afterRead, { stale: phrases[0], answer }));
  }
  return phrases;
}

function describeFact(fact: RequestFact, { texts, name }: TextContext): [string, ...string[]] {
  const { facts } = texts.requests;
  switch (fact.kind) {
    case 'unsent':
      return [fact.isWaiting ? facts.unsent : facts.neverSent];
    case 'unread':
      return [fact.isWaiting ? facts.unanswered : facts.unread];
    case 'committed':
      return fact.failure === null ? [facts.committed] : [facts.failures[fact.failure], facts.unchanged];
    case 'unappended':
      return [fact.isInFlight ? facts.inFlight : facts.unappended];
    case 'stored': {
      const stored = fillTemplate(facts.stored, fact);
      return fact.isDoomed ? [fillTemplate(facts.doomed, fact), stored] : [stored];
    }
    case 'overwritten':
      if (fact.rival?.kind !== 'client') return [facts.overwritten];
      return [
        fillTemplate(facts.overwrittenBy, { rival: formatRequestLabel(fact.rival.operation) }),
        facts.overwritten,
      ];
    case 'read':
      return [fact.isChecked ? facts.read : facts.unchecked];
    case 'readHeld':
    case 'readAnswered':
      return [fillTemplate(facts[fact.kind], { server: name(fact.server) })];
    case 'skipped':
    case 'erased':
      return [facts[fact.kind]];
  }
}

/** Returns two sentences: `C1 sent x=8 and was told “unknown”.` and `In fact: overwritten by x=9.` */
export function describeRequest(outcome: RequestOutcome, context: TextContext): [belief: string, fact: string] {
  const { client, operation, told, fact } = outcome;
  const { requests } = context.texts;
  const unsent = fact.kind === 'unsent' ? requests.unsent[fact.isWaiting ? 'waiting' : 'failed'] : undefined;
  const belief = describeBelief(operation, told, context);
  return [
    fillTemplate(unsent ?? requests.sentence, {
      client: context.name(client),
      command: nameOperation(operation),
      belief,
    }),
    fillTemplate(requests.inFact, { fact: listFactPhrases(outcome, context)[0] }),
  ];
}
