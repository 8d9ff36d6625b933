import { describeRemark } from '#languages/script/describe/script.ts';
import { getScriptTexts } from '#languages/script/texts/index.ts';
import { changeRunAtCursor } from '#page/commands/action-command.ts';
import { applyActionsAtCursor } from '#page/store/branches/branching.ts';
import { getCurrentBranch, getRunRules } from '#page/store/current-run.ts';
import { appStore } from '#page/store/store.ts';
import { getCurrentNamer } from '#page/store/texts.ts';
import { formatSteeringGoal, type SteeringGoal } from '#timeline/steering-goal.ts';
import { planSteering } from './model/plan-steering.ts';
import { getSteeringLabels } from './texts/labels.ts';

/** Adds the actions that reach the goal as one undo step, and stays paused. A refusal only shows its reasons. */
export function steerRun(goal: SteeringGoal): void {
  appStore.getState().pause();
  const state = appStore.getState();

  // Actions start from here: at the cursor's time, and after a script or an earlier command has released its timers.
  const start = applyActionsAtCursor(state, [], String);
  const { timeline } = getCurrentBranch(start);
  const world = { ...timeline.worldAt(start.cursor.step), nowUs: start.cursor.atUs };

  const plan = planSteering({ spec: timeline.spec, world }, goal);
  if (plan.ok) {
    const apply = (): void => state.applySteering(formatSteeringGoal(goal), plan.value);
    return getRunRules(state).action === 'join' ? changeRunAtCursor(apply) : apply();
  }

  const context = { name: getCurrentNamer(state), texts: getScriptTexts(state.language) };
  const refusal = getSteeringLabels(state.language).refusals[goal.kind](context.name(goal.server));
  const reasons = plan.error.map((remark) => describeRemark(remark, context));
  state.setNotice({ kind: 'info', text: [refusal, ...reasons].join(context.texts.betweenSentences) });
}
