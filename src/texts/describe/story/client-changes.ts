import { isDeepEqual } from '#base/deep-equal.ts';
import { listRequestChanges, type RequestChange } from '#story/commands/changes.ts';
import type { RequestOutcome } from '#story/commands/outcome.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { fillTemplate } from '../../template.ts';
import type { TextContext } from '../../types.ts';
import { nameOperation } from '../phrases.ts';
import { describeBelief, listFactPhrases } from './requests.ts';

/**
 * Says in one sentence what a what-if has changed for the clients by a step, or that it has changed nothing. Null if the
 * run has no clients, or if the two runs cannot be compared at once.
 */
export function describeClientChanges(
  whatIf: Timeline,
  step: number,
  original: Timeline,
  context: TextContext,
): string | null {
  const changes = whatIf.spec.clients === 0 ? null : listRequestChanges(whatIf, step, original);
  if (changes === null) return null;

  const { changes: templates } = context.texts.requests;
  const [first, ...others] = changes;
  if (first === undefined) return templates.none;

  const change = describeChange(first, context);
  if (others.length === 0) return change + context.texts.fullStop;
  return fillTemplate(templates.withOthers, { change, count: others.length });
}

function describeChange(change: RequestChange, context: TextContext): string {
  const { changes: templates } = context.texts.requests;
  const { outcome } = change;
  const request = { client: context.name(outcome.client), command: nameOperation(outcome.operation) };

  if (change.kind === 'omitted') return fillTemplate(templates.omitted, request);
  if (change.kind !== 'ending')
    return fillTemplate(templates[change.kind], { ...request, belief: describeEnding(outcome, false, context) });

  const isSameAnswer = isDeepEqual(outcome.told, change.original.told);
  const belief = describeEnding(outcome, isSameAnswer, context);
  const before = describeEnding(change.original, isSameAnswer, context);
  return fillTemplate(templates.ending, { ...request, belief, before });
}

/** Adds what has happened in fact where the answer does not imply it, or where that is the only difference. */
function describeEnding(outcome: RequestOutcome, needsFact: boolean, context: TextContext): string {
  const { operation, told, harm, fact } = outcome;
  const belief = describeBelief(operation, told, context);
  const isCommittedUntold = fact.kind === 'committed' && told.kind !== 'result' && operation.kind !== 'get';
  if (!needsFact && harm === null && !isCommittedUntold) return belief;

  return fillTemplate(context.texts.requests.changes.withFact, { belief, fact: listFactPhrases(outcome, context)[0] });
}
