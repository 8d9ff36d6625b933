import type { ClusterAction } from '#engine/cluster/types.ts';
import type { AppliedAction, Timeline } from './timeline.ts';

/** Outside a script, the driver's steps have no source map. They are recognised by the timers frozen around them. */

const DELIVERIES: readonly ClusterAction['do'][] = ['takeMessage', 'takeWrite', 'deliver'];
const DRIVER_ACTIONS: readonly ClusterAction['do'][] = [
  ...DELIVERIES,
  ...(['freezeTimer', 'takeTimer', 'fireTimer', 'shorten', 'drop', 'unfreezeTimer'] as const),
];

const isDelivery = ({ action }: AppliedAction): boolean => DELIVERIES.includes(action.do);
const isUnfreeze = (applied?: AppliedAction): boolean => applied?.action.do === 'unfreezeTimer';

/** Lists the sequences of consecutive steps that freeze timers, deliver messages, and unfreeze the timers. */
export function listDrivenSequences(actions: readonly AppliedAction[]): AppliedAction[][] {
  const sequences: AppliedAction[][] = [];
  for (const applied of actions) {
    const last = sequences.at(-1)?.at(-1);
    const isNext = last?.step === applied.step - 1 && DRIVER_ACTIONS.includes(applied.action.do);
    if (isNext && (isUnfreeze(applied) || !isUnfreeze(last))) sequences.at(-1)?.push(applied);
    else if (applied.action.do === 'freezeTimer') sequences.push([applied]);
  }
  return sequences.filter((sequence) => isUnfreeze(sequence.at(-1)) && sequence.some(isDelivery));
}

/** Returns the last step of the driven sequence that has this step, if there is one. */
export function findDrivenEnd({ appliedActions }: Timeline, step: number): number | undefined {
  const sequence = listDrivenSequences(appliedActions).find((other) => other.some((applied) => applied.step === step));
  return sequence?.at(-1)?.step;
}

/** At the end of a driven sequence, returns its last delivery. Returns any other step unchanged. */
export function skipDriverCleanup({ appliedActions }: Timeline, step: number): number {
  const sequence = listDrivenSequences(appliedActions).find((other) => other.at(-1)?.step === step);
  return sequence?.findLast(isDelivery)?.step ?? step;
}
