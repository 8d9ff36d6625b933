import type { ClusterAction } from '#engine/cluster/types.ts';
import { describeUserAction } from '#texts/describe/actions.ts';
import { formatHostList, formatListWithAnd } from '#texts/describe/events/event-context.ts';
import { getTimerLabel } from '#texts/describe/phrases.ts';
import { formatDurationMs, toTemplateValues } from '#texts/describe/template-values.ts';
import { fillTemplate, fillTemplateUnchecked } from '#texts/template.ts';
import { type Experiment, type HelpingSet, listSetActions } from '../model/experiment.ts';
import type { Intervention } from '../model/factors.ts';
import type { WhyNotFinding } from '../model/finding.ts';
import { getWantedCandidate } from '../model/moves.ts';
import type { WhyNotTextContext } from '../texts/index.ts';
import { formatConnections, quoteActions, quoteAll } from './causes.ts';

interface DescribedRepair {
  readonly text: string;
  /** Null if a member takes another scenario, not an action. */
  readonly actions: readonly ClusterAction[] | null;
}

interface Remedy extends DescribedRepair {
  /** Whether it changes the past, and so has helped only in a replay. */
  readonly isReplay: boolean;
}

export interface ExperimentReport {
  readonly heading: string;
  readonly helping: readonly Remedy[];
  /** What has been tried alone. */
  readonly tried: readonly string[];
  /** Stands for `tried` in one line. */
  readonly summary: string;
}

/** Describes what an experiment has found so far. Null while there is nothing to report. */
export function describeExperiment(finding: WhyNotFinding, context: WhyNotTextContext): ExperimentReport | null {
  const { question, happened, outlook } = finding;
  const experiment = outlook?.experiment ?? null;
  if (outlook === null || experiment === null || (happened && question.kind !== 'anyLeader')) return null;

  // Its trials look for any leader, so they do not show what elects one particular server.
  if (getWantedCandidate(question) !== null) return null;

  const { singles } = experiment;
  const helping = describeRemedies(finding, context);
  if (helping.length === 0 && (!outlook.isComplete || singles.length === 0)) return null;

  const tried = [...new Set(describeHelpingSets(singles, context).map(({ text }) => text))];
  const { trials } = context.texts.outages;
  return {
    heading: describeResult(experiment, outlook.outage === null || outlook.reachesGoal.size > 0, context),
    helping,
    tried,
    summary: fillTemplate(experiment.spent === 1 ? trials.exhausted : trials.tried, {
      count: tried.length,
      trials: experiment.trials,
    }),
  };
}

function describeResult(
  { sets, largeSet, onsetUs }: Experiment,
  isAboutEvent: boolean,
  { texts }: WhyNotTextContext,
): string {
  const { goal, service, large, earlier } = texts.outages.trials;
  if (sets.length === 0 && largeSet.length > 0) return fillTemplate(large, { count: largeSet.length });
  if (onsetUs !== null) return fillTemplate(earlier, { time: formatDurationMs(onsetUs) });
  return isAboutEvent ? goal : service;
}

function describeRemedies(finding: WhyNotFinding, context: WhyNotTextContext): Remedy[] {
  const sets = finding.outlook?.experiment?.helping ?? [];
  return sets
    .filter((set) => servesQuestion(set, finding))
    .map((set) => ({ ...describeSet(set, context), isReplay: set.from !== 'now' }));
}

/** What ends an outage may elect another server, or overwrite the entry that the user asked about. */
function servesQuestion({ members, from }: HelpingSet, { question, outlook }: WhyNotFinding): boolean {
  // Once a request has ended, only later ones can fare better.
  if (outlook === null || question.kind === 'anyLeader' || outlook.horizonUs === null) return true;
  return from === 'now' ? outlook.reachesGoal.get(members) === true : !outlook.isAboutLaterCommands;
}

export function describeHelpingSets(sets: readonly HelpingSet[], context: WhyNotTextContext): DescribedRepair[] {
  return sets.map((set) => describeSet(set, context));
}

function describeSet(set: HelpingSet, context: WhyNotTextContext): DescribedRepair {
  const [first = '', ...others] = set.members.map((member) => getInterventionLabel(member, context));
  const repair = formatListWithAnd([first, ...others.map(toClause)], context.texts);
  const text = set.from === 'start' ? fillTemplate(context.texts.outages.repairs.fromStart, { repair }) : repair;
  return { text, actions: listSetActions(set) };
}

/** Turns the label of a repair, which begins with a verb, into part of a sentence. */
export function toClause(label: string): string {
  return label.charAt(0).toLowerCase() + label.slice(1);
}

export function getInterventionLabel({ factor, actions }: Intervention, context: WhyNotTextContext): string {
  const { name, texts } = context;
  const { repairs } = texts.outages;
  const fill = (template: string, more = {}): string =>
    fillTemplateUnchecked(template, { ...toTemplateValues(factor, name), ...more });

  switch (factor.kind) {
    case 'crashed':
    case 'frozen':
    case 'timerFrozen':
    case 'cut':
    case 'nudge':
      return getActionsLabel(actions ?? [], context);
    case 'disk': {
      const isRestored = actions?.some((action) => action.do === 'setDisk' && action.speed === null) === true;
      const names = formatHostList(factor.servers, context);
      return isRestored
        ? fill(texts.actions.setDisk.repair, { server: names })
        : fill(repairs.instantDisks, { names, count: factor.servers.length });
    }
    case 'loss':
    case 'latency':
    case 'duplicates': {
      const connections = formatConnections(factor.pairs, context);
      const isLocal = factor.kind !== 'duplicates' && !factor.isEverywhere;
      return fill(isLocal ? repairs[`${factor.kind}On`] : repairs[factor.kind], { connections });
    }
    case 'recurring':
      return fill(repairs.recurring, { action: describeUserAction(factor.action, name, texts) });
    case 'broken':
      return factor.rule === null
        ? repairs.broken
        : fill(repairs.brokenRule, { label: quoteAll([texts.brokenRules[factor.rule]], context) });
    case 'pastAction':
      return fill(repairs.pastAction, { actions: quoteActions(factor.actions, context) });
    default:
      return fill(repairs[factor.kind]);
  }
}

/** Returns the label of one action, or of the two that restore both directions of a link. */
export function getActionsLabel(actions: readonly ClusterAction[], context: WhyNotTextContext): string {
  const { name, texts } = context;
  const [first, second] = actions;
  if (first?.do === 'heal' && second?.do === 'heal' && first.from === second.to && first.to === second.from)
    return fillTemplate(texts.actions.heal.repairBoth, { from: name(first.from), to: name(first.to) });
  return actions.map((action) => getActionLabel(action, context)).join(texts.betweenNames);
}

function getActionLabel(action: ClusterAction, { name, texts }: WhyNotTextContext): string {
  switch (action.do) {
    case 'restart':
    case 'resume':
    case 'crash':
      return fillTemplate(texts.actions[action.do].repair, { server: name(action.server) });
    case 'fireTimer':
      return texts.whyNot.acts.timeOut(name(action.server));
    case 'unfreezeTimer': {
      const timer = getTimerLabel(action.timer, { self: action.server, name, texts });
      return fillTemplate(texts.actions.unfreezeTimer.repair, { server: name(action.server), timer });
    }
    case 'setSwitches': {
      const which = 'preVote' in action.switches ? 'PreVote' : 'CheckQuorum';
      return fillTemplate(texts.actions.setSwitches.repair, { server: name(action.server), name: which });
    }
    // As a repair of its own, `setLink` ends the loss of every message.
    case 'setLink':
    case 'heal':
      return fillTemplate(texts.actions.heal.repair, { from: name(action.from), to: name(action.to) });
    case 'tell': {
      const { order } = action;
      if ('operation' in order) return texts.actions.tell.repairByCommand;
      const isRemoval = order.type === 'ChangeConfiguration' && order.change.kind === 'removeServer';
      if (isRemoval) return fillTemplate(texts.actions.tell.repairByRemoval, { server: name(order.change.server) });
      return describeUserAction(action, name, texts);
    }
    default:
      return describeUserAction(action, name, texts);
  }
}
