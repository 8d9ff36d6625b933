import { findRulesToBreakAt } from '#analysis/broken-rules/broken-rule-effects.ts';
import { weakMemoize } from '#base/memoize.ts';
import { formatWholeMs } from '#base/time.ts';
import { type BrokenRuleName, getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { isClient } from '#engine/simulation/types.ts';
import { toMessageRef } from '#engine/simulation/world.ts';
import { findTimePastRow } from '#story/navigation.ts';
import { describeUserAction } from '#texts/describe/actions.ts';
import type { Texts } from '#texts/texts.ts';
import type { TextContext } from '#texts/types.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { isRoutineDecision, listDecisionsAt, type StepDecision, toFlippingAction } from '#timeline/decisions.ts';
import { canReplayAfter, insertActions } from '#timeline/editing/edit.ts';
import {
  findMovable,
  findReceivedAt,
  isEditable,
  listActionsBehind,
  type Movable,
  planMove,
} from '#timeline/editing/move.ts';
import { getRunAhead } from '#timeline/playback/look-ahead.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { withScriptRuntime } from '../script/open.ts';
import { editActions } from '../store/branches/action-edit.ts';
import { findCodeRefusal } from '../store/code-refusals.ts';
import { type CommandContext, createCommand, type UiCommand, withOptions } from '../store/command.ts';
import { findMovableLine } from '../store/script/script.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore, pointAtStep } from '../store/store.ts';
import { findActionRefusal } from './action-command.ts';
import { applySettings } from './apply-settings.ts';
import { listMessageCommands } from './message-commands.ts';

/** Returns the commands that change a step of the current run. */
export function listEditCommands(step: number, context: CommandContext): UiCommand[] {
  const line = findMovableLine(context.store, step);
  if (line !== null) return withOptions({ contextMenu: 'compact' }, listScriptCommands(step, line, context));

  const actions = listActionCommands(step, context);
  // Delete removes the user's own action if there is one, and else loses the message.
  const messages = listArrivalCommands(step, context, 'delay').map((command) =>
    actions.length > 0 ? { ...command, keys: [] } : command,
  );
  const others = [...listDecisionCommands(step, context), ...listMoveCommands(step, context)];
  return withOptions({ contextMenu: 'compact' }, [...actions, ...messages, ...others]);
}

/** Moves a script line to line `to`, or deletes it if `to` is null. */
export function moveScriptLine(line: number, to: number | null): void {
  withScriptRuntime(({ rearrangeLine }) => rearrangeLine(line, to));
}

/**
 * Returns the commands for a step that belongs to a script's line. The Delete key loses a message from a server, and
 * otherwise removes the line.
 */
function listScriptCommands(step: number, line: number, context: CommandContext): UiCommand[] {
  const { store, texts, item, why } = context;
  const timeline = currentTimeline(store);
  const envelope = findReceivedAt(timeline, step);
  const isFromServer = envelope !== undefined && !isClient(envelope.from);
  const messages = isFromServer ? listArrivalCommands(step, context, 'hold') : [];
  const remove = createCommand('removeLine', texts.workbench.removeLine(line), () => moveScriptLine(line, null), {
    keys: isFromServer ? [] : ['Delete'],
  });

  const lines = timeline.spec.script?.lines.map((played) => played.line) ?? [];
  const moves = ([-1, 1] as const).map((direction) => {
    const to = lines[lines.indexOf(line) + direction];
    const reason = direction === 1 ? texts.workbench.isLastLine : why.notEarlier;
    return item(direction === 1 ? 'moveDown' : 'moveUp', () => moveScriptLine(line, to ?? line), {
      reasonIfNot: to === undefined ? reason : null,
      group: 'move',
    });
  });
  return [...messages, remove, ...listDecisionCommands(step, context), ...moves];
}

function listActionCommands(step: number, { store, texts, name, item }: CommandContext): UiCommand[] {
  const timeline = currentTimeline(store);
  const actions = listActionsBehind(timeline, step);
  const [first] = actions;
  if (first === undefined || !isEditable(first) || !canReplayAfter(timeline, step)) return [];
  const title = texts.branches.without(describeUserAction(first.action, name, texts));
  return [
    item('switchOff', () => editActions(new Map(actions.map((placed) => [placed, [{ ...placed, off: true }]])), title)),
    item('removeAction', () => editActions(new Map(actions.map((placed) => [placed, []])), title), {
      keys: ['Delete'],
    }),
  ];
}

/** The commands of a message in flight, applied just before it arrives. */
function listArrivalCommands(step: number, context: CommandContext, delayId: 'delay' | 'hold'): UiCommand[] {
  const timeline = currentTimeline(context.store);
  const envelope = findReceivedAt(timeline, step);
  if (envelope === undefined) return [];
  return listMessageCommands(toMessageRef(envelope), { ...context, world: timeline.worldAt(step - 1) })
    .filter(({ id, group }) => ['drop', delayId, 'duplicate'].includes(id) || group === 'shorten')
    .map((command) => {
      const run = (): void => {
        pointAtStep(step - 1);
        command.run();
      };
      return { ...command, contextMenu: 'compact', run };
    });
}

/** Lets a decision of a step go the other way: by an `anyway` in a script that is being edited, or else in a what-if. */
export function flipDecision(step: number, check: StepDecision, isLasting: boolean, context: TextContext): void {
  const state = appStore.getState();
  const refusal = findCodeRefusal(state, [toFlippingAction(check, isLasting)]);
  if (refusal !== null) return state.setNotice({ kind: 'info', text: context.texts.menus.notNow(refusal) });

  if (isLasting || findMovableLine(state, step) === null) {
    openFlippedBranch(step, check, isLasting, context);
    return;
  }
  withScriptRuntime(({ writeOverrideAsLine }) => {
    if (!writeOverrideAsLine(step, check)) openFlippedBranch(step, check, false, context);
  });
}

function openFlippedBranch(step: number, check: StepDecision, isLasting: boolean, { texts, name }: TextContext): void {
  const store = appStore.getState();
  const flipped = insertActions(currentTimeline(store), step - 1, [toFlippingAction(check, isLasting)]);
  const { rule, outcome } = check.decision;
  const answer = outcome ? texts.common.no : texts.common.yes;
  const title = texts.workbench.flipped(name(check.server), texts.ruleTitle(rule), answer);
  store.openBranch(flipped, step - 1, title, []);
  // The order itself takes a step.
  store.seekStep(step + 1);
}

/** Says what a rule's yes or no means. */
export function describeOutcome(
  rule: StepDecision['decision']['rule'],
  outcome: boolean,
  { workbench }: Texts,
  hasPreVote = false,
): string {
  const labels = hasPreVote ? workbench.preVoteOutcomes[rule] : undefined;
  return (labels ?? workbench.outcomes[rule])[outcome ? 0 : 1];
}

/**
 * Caches the rules that can be broken, by timeline. An open menu is rebuilt on every change of the store, and each
 * broken rule costs a replay.
 */
const getRulesToBreakCache = weakMemoize((_: Timeline) => new Map<number, readonly BrokenRuleName[]>());

/** Offers the opposite of each decision, and the known mistakes that would change the step. */
function listDecisionCommands(step: number, context: CommandContext): UiCommand[] {
  const { store, texts } = context;
  const timeline = currentTimeline(store);

  const checks = listDecisionsAt(timeline, step).filter(
    ({ canBeFlipped, decision }) => canBeFlipped && !isRoutineDecision(decision),
  );
  const flips = [...new Map(checks.map((check) => [check.decision.rule, check])).values()].flatMap((check) =>
    [false, true].map((isLasting) => {
      const { rule, outcome } = check.decision;
      const { preVote } = new ClusterView(timeline.spec, timeline.worldAt(step)).config(check.server);
      const label = texts.workbench[isLasting ? 'flipAlways' : 'flipOnce'](
        describeOutcome(rule, !outcome, texts, preVote),
      );
      return createCommand(`decide.${rule}.${isLasting}`, label, () => flipDecision(step, check, isLasting, context), {
        reasonIfNot: findActionRefusal(context, [toFlippingAction(check, isLasting)]),
      });
    }),
  );

  const cache = getRulesToBreakCache(timeline);
  const rules = cache.get(step) ?? findRulesToBreakAt(timeline, step);
  cache.set(step, rules);
  const mistakes = rules.map((rule) =>
    createCommand(`break.${rule}`, texts.workbench.breakRule(texts.brokenRules[rule]), () => {
      const title = texts.branches.variant.rule(texts.ruleTitle(getBrokenRule(rule).breaks), true);
      applySettings((scenario) => ({ ...scenario, broken: [...(scenario.broken ?? []), rule] }), title);
    }),
  );

  return [...flips, ...mistakes].map((command) => ({ ...command, group: 'decide' }));
}

/** Names the what-if in which something has been moved. */
export function describeMove(movable: Movable, atUs: number, { texts, name }: TextContext): string {
  const action =
    movable.kind === 'actions'
      ? movable.actions[0].action
      : ({ do: 'deliver', message: toMessageRef(movable.envelope) } as const);
  return texts.pins.at(describeUserAction(action, name, texts), formatWholeMs(atUs));
}

/** The equivalent of dragging, for the keyboard. */
function listMoveCommands(step: number, context: CommandContext): UiCommand[] {
  const { store, item, why } = context;
  const timeline = currentTimeline(store);
  const movable = findMovable(timeline, step);
  if (movable === null) return [];

  return ([-1, 1] as const).map((direction) => {
    const atUs = findTimePastRow(getRunAhead(timeline), step, direction);
    const isPossible = atUs !== null && (movable.kind === 'actions' || atUs > movable.envelope.sentAtUs);
    const move = (): void => {
      if (!isPossible) return;
      const { replacements, added } = planMove(timeline, movable, atUs);
      editActions(replacements, describeMove(movable, atUs, context), added);
      store.seekTime(atUs);
    };
    return item(direction === 1 ? 'moveDown' : 'moveUp', move, {
      reasonIfNot: isPossible ? null : why.notEarlier,
      group: 'move',
    });
  });
}
