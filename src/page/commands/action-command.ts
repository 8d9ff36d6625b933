import { lazyModule } from '#base/lazy-module.ts';
import { type ClusterAction, isTimeOutOrder } from '#engine/cluster/types.ts';
import { isClient } from '#engine/simulation/types.ts';
import { getTexts } from '#texts/index.ts';
import { getLayout } from '../layout/use-layout.ts';
import { withScriptRuntime } from '../script/open.ts';
import { findCodeRefusal } from '../store/code-refusals.ts';
import type { CommandOptions } from '../store/command.ts';
import { type CommandContext, createCommand, createCommandContext, type UiCommand } from '../store/command.ts';
import { findOriginalSceneBranch, getRunRules } from '../store/current-run.ts';
import { getFeatures } from '../store/feature.ts';
import { getWorldAtCursor } from '../store/hooks.ts';
import { loadWithRetry } from '../store/resource-loading.ts';
import { appStore } from '../store/store.ts';

/** Returns why the current task or edited code does not allow one of the actions, or null if all are allowed. */
export function findActionRefusal(context: CommandContext, actions: readonly ClusterAction[]): string | null {
  if (getRunRules(context.store).action !== 'move') return findCodeRefusal(context.store, actions);
  const reasons = getFeatures().flatMap(({ refuseAction }) => actions.map((action) => refuseAction?.(action, context)));
  return reasons.find((reason) => typeof reason === 'string') ?? null;
}

const leftOutActions = lazyModule(() => import('./left-out-actions.ts'));

/** Makes a change at the cursor. If that starts a what-if without the run's later actions, a notice says so. */
export function changeRunAtCursor(change: () => void): void {
  const before = appStore.getState();
  change();

  const { branchId, editId } = appStore.getState();
  if (branchId === before.branchId) return;
  void loadWithRetry('rest', leftOutActions.load).then(({ reportLeftOutActions }) => {
    if (appStore.getState().editId === editId) reportLeftOutActions(before);
  });
}

/**
 * Applies actions to the current run, and points out if a client's command has to wait for playback. A link opens
 * paused, so a command seems to hang. Whoever steps through the debugger knows why it does.
 */
function joinRun(actions: readonly ClusterAction[]): void {
  changeRunAtCursor(() => appStore.getState().applyActions(...actions));

  const state = appStore.getState();
  const isCommand = actions.some(
    (action) => action.do === 'tell' && isClient(action.address) && !isTimeOutOrder(action.order),
  );
  // A task and a scene's what-if have a button of their own for playing on.
  const hasPlayButton = state.source.kind === 'task' || findOriginalSceneBranch(state) !== null;
  if (!isCommand || state.playing || hasPlayButton || getLayout(state).isDebugging) return;

  const { actionBar, transport } = getTexts(state.language);
  state.setNotice({
    kind: 'info',
    text: actionBar.pausedAfterSending,
    holds: () => !appStore.getState().playing,
    action: { label: transport.play, run: state.play },
  });
}

/** Does what the user's actions mean in the current run. Every control that acts on the cluster calls this. */
export function performActions(...actions: readonly ClusterAction[]): void {
  if (actions.length === 0) return;
  const store = appStore.getState();

  const context = createCommandContext(getWorldAtCursor(store), store);
  const refusal = findActionRefusal(context, actions);
  if (refusal !== null) return store.setNotice({ kind: 'info', text: context.texts.menus.notNow(refusal) });

  switch (getRunRules(store).action) {
    case 'line':
      return withScriptRuntime(({ writeActionsAsLines }) => {
        if (!writeActionsAsLines(actions)) store.applyActions(...actions);
      });
    case 'move':
    case 'join':
      return joinRun(actions);
    case 'whatIf':
      return store.applyActions(...actions);
  }
}

/** Creates a command that applies actions at the cursor. It is disabled if a feature refuses one of them. */
export function createActionCommand(
  context: CommandContext,
  id: string,
  label: string,
  actions: readonly ClusterAction[],
  options: CommandOptions = {},
): UiCommand {
  const run = (): void => performActions(...actions);
  const reasonIfNot = findActionRefusal(context, actions) ?? options.reasonIfNot ?? null;
  return createCommand(id, label, run, { ...options, reasonIfNot });
}
