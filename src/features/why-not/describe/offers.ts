import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import { formatMs } from '#base/time.ts';
import type { ClusterAction } from '#engine/cluster/types.ts';
import type { WhyNotFinding } from '../model/finding.ts';
import { getWantedCandidate } from '../model/moves.ts';
import type { WhyNotTextContext } from '../texts/index.ts';
import { describePlanStep } from './plan.ts';
import { describeExperiment } from './repairs.ts';

/** What one button does. */
export type Effect =
  | { readonly actions: readonly ClusterAction[] }
  | { readonly untilUs: number }
  | { readonly instruction: PlannedInstruction };

export type Offer = Effect & { readonly text: string };

export interface Offers {
  /** The steps that lead to the event, in order. Only the first can be taken at this moment. */
  readonly plan: readonly Offer[];
  /** Other ways, each of which is enough by itself. */
  readonly alternatives: readonly Offer[];
}

/** Lists what has led to the event in question in a trial run, each thing once. */
export function listOffers(finding: WhyNotFinding, nowUs: number, context: WhyNotTextContext): Offers {
  const plan = (finding.outlook?.plan ?? []).map(
    (step, position): Offer => ({ ...step, text: describePlanStep(step, position, context) }),
  );

  // The other remedies were tried as actions, and a line does more than its action.
  if (finding.outlook?.writesLines === true && finding.question.kind !== 'anyLeader') return { plan, alternatives: [] };

  const remedies = describeExperiment(finding, context)?.helping ?? [];
  const others = [
    ...remedies.flatMap(({ text, actions }) => (actions === null ? [] : [{ text, actions }])),
    ...listWaiting(finding, nowUs, context),
  ];

  const effects = [...plan.slice(0, 1), ...others].map(getEffectKey);
  const isNew = (offer: Offer, index: number): boolean =>
    effects.indexOf(getEffectKey(offer)) === index + Math.min(1, plan.length);
  return { plan, alternatives: others.filter(isNew) };
}

/** Equal for two buttons that do the same. */
export function getEffectKey(effect: Effect): string {
  if ('instruction' in effect) return JSON.stringify(effect.instruction);
  return JSON.stringify('actions' in effect ? effect.actions : effect.untilUs);
}

/** Offers to wait until the event happens by itself. In a script, nothing does. */
function listWaiting(
  { question, happened, outlook }: WhyNotFinding,
  nowUs: number,
  context: WhyNotTextContext,
): Offer[] {
  const waiting = outlook?.waiting ?? null;
  if (waiting === null || context.name.script !== undefined || waiting.leads === 'now' || waiting.atUs <= nowUs)
    return [];

  const wanted = getWantedCandidate(question);
  const isGoal = (waiting.outcome ?? 'ok') === 'ok' && (wanted === null || wanted === waiting.server);
  if (!isGoal || (happened && question.kind !== 'anyLeader')) return [];
  return [{ text: context.texts.whyNot.outlook.goThere(formatMs(waiting.atUs)), untilUs: waiting.atUs }];
}
