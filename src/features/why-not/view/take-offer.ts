import { performActions } from '#page/commands/action-command.ts';
import { askWhyNot } from '#page/layout/panes.ts';
import { withScriptRuntime } from '#page/script/open.ts';
import { getRunRules } from '#page/store/current-run.ts';
import { getWorldAtCursor } from '#page/store/hooks.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { listScriptReleases } from '#timeline/source-map.ts';
import type { Effect } from '../describe/offers.ts';

/** Takes a step of a remedy, and keeps the question open. */
export function takeOffer(effect: Effect): void {
  const store = appStore.getState();

  if ('untilUs' in effect) {
    // Waiting within a script would play its later lines, so it starts a what-if in which the timers run.
    store.applyActions(...listScriptReleases(currentTimeline(store).spec, getWorldAtCursor(store)));
    appStore.getState().seekTime(effect.untilUs);
    return;
  }
  if ('actions' in effect && getRunRules(store).action !== 'line') return performActions(...effect.actions);

  const question = store.whyNot;
  withScriptRuntime(({ writeInstruction }) => {
    if ('actions' in effect) performActions(...effect.actions);
    else writeInstruction(effect.instruction);

    // A new line makes another run, which closes the answer.
    if (question !== null) askWhyNot(question);
  });
}
