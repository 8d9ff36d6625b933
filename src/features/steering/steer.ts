import { describeRemark } from '#languages/script/describe/script.ts';
import { getScriptTexts } from '#languages/script/texts/index.ts';
import { changeRunAtCursor } from '#page/commands/action-command.ts';
import { applyActionsAtCursor } from '#page/store/branches/branching.ts';
import { getCurrentBranch, getRunRules } from '#page/store/current-run.ts';
import { appStore } from '#page/store/store.ts';
import { getCurrentNamer } from '#page/store/texts.ts';
import { formatHostList } from '#texts/describe/events/event-context.ts';
import { formatSteeringGoal, type SteeringGoal } from '#timeline/steering-goal.ts';
import { findMatchingLogs, planSteering } from './model/plan-steering.ts';
import { getSteeringLabels } from './texts/labels.ts';

/**
 * Adds the actions that reach the goal as one undo step, and stays paused. A refusal only shows its reasons,
 * and a copy without effect only says so.
 */
export function steerRun(goal: SteeringGoal): void {
  appStore.getState().pause();
  const state = appStore.getState();

  // Actions start from here: at the cursor's time, and after a script or an earlier command has released its timers.
  const start = applyActionsAtCursor(state, []);
  const { timeline } = getCurrentBranch(start);
  const world = { ...timeline.worldAt(start.cursor.step), nowUs: start.cursor.atUs };

  const context = { name: getCurrentNamer(state), texts: getScriptTexts(state.language) };
  const labels = getSteeringLabels(state.language);
  const server = context.name(goal.server);
  const inform = (text: string): void => state.setNotice({ kind: 'info', text });

  const moment = { spec: timeline.spec, world };
  const plan = planSteering(moment, goal);
  if (!plan.ok) {
    const reasons = plan.error.map((remark) => describeRemark(remark, context));
    return inform([labels.refusals[goal.kind](server), ...reasons].join(context.texts.betweenSentences));
  }

  const matching = findMatchingLogs(moment, goal);
  const followers = matching && formatHostList(matching.followers, context);
  if (followers !== null && matching?.isSettled === true) return inform(labels.logsMatch.unchanged(server, followers));

  const apply = (): void => {
    state.applySteering(formatSteeringGoal(goal), plan.value);
    if (followers !== null) inform(labels.logsMatch.exchanged(server, followers));
  };
  return getRunRules(state).action === 'join' ? changeRunAtCursor(apply) : apply();
}
