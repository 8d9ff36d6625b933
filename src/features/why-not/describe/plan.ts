import { formatMs } from '#base/time.ts';
import { formatLine } from '#languages/script/model/writing/format-instructions.ts';
import { formatListWithAnd } from '#texts/describe/events/event-context.ts';
import { fillTemplate } from '#texts/template.ts';
import type { PlanStep } from '../model/plan.ts';
import type { WhyNotTextContext } from '../texts/index.ts';
import { getActionsLabel, getInterventionLabel, toClause } from './repairs.ts';

/** Returns the label of the step at this position of a plan. Only the first can be taken now. */
export function describePlanStep(step: PlanStep, position: number, context: WhyNotTextContext): string {
  const { name, texts } = context;
  const { steps } = texts.whyAnswers;

  switch (step.kind) {
    case 'wait': {
      const wait = name.script ? steps.letTimePass : texts.whyNot.outlook.goThere(formatMs(step.untilUs));
      return step.caughtUp === null ? wait : fillTemplate(steps.catchUp, { wait, server: name(step.caughtUp) });
    }
    case 'line':
      return fillTemplate(steps.addLine, { line: formatLine([step.instruction], name) });
    case 'repair': {
      const [first = '', ...others] = step.repairs.map((repair) => getInterventionLabel(repair, context));
      return formatListWithAnd([first, ...others.map(toClause)], texts);
    }
    case 'timeOut':
      if (step.actions.length === 1 && position === 0) return texts.whyNot.acts.timeOut(name(step.server));
      if (step.actions.length === 1) return fillTemplate(steps.timeOut, { server: name(step.server) });
      return fillTemplate(steps.timeOutRepeatedly, { server: name(step.server), count: step.actions.length });
    case 'heartbeat':
      return texts.whyNot.acts.heartbeat(name(step.server));
    case 'deliver':
      return steps.deliver;
    case 'other':
      return getActionsLabel(step.actions, context);
  }
}

/** Returns all steps of a plan as one label. */
export function describePlan(plan: readonly PlanStep[], context: WhyNotTextContext): string {
  const [first = '', ...others] = plan.map((step, position) => describePlanStep(step, position, context));
  return [first, ...others.map(toClause)].join(context.texts.whyAnswers.steps.between);
}
