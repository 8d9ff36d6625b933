import { useEffect } from 'react';
import { lazyModule } from '#base/lazy-module.ts';
import { isClient } from '#engine/simulation/types.ts';
import { findActionRefusal } from '#page/commands/action-command.ts';
import { lazyComponent } from '#page/loading/lazy-component.ts';
import { type CommandContext, createCommand, replayBlockedReason, type UiCommand } from '#page/store/command.ts';
import { getCurrentBranch, getCurrentRun } from '#page/store/current-run.ts';
import type { Feature } from '#page/store/feature.ts';
import { findLatestViolation, getWorldAtCursor, useAppState } from '#page/store/hooks.ts';
import { loadWithRetry } from '#page/store/resource-loading.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import type { AppState } from '#page/store/types.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import type { FaultOutcome } from './model/random-faults.ts';
import { findReachedOutcome, hasChangedRules } from './outcome.ts';
import { getFaultsLabels } from './texts/labels.ts';

declare module '#page/store/types.ts' {
  interface Branch {
    /** Set in a what-if of random faults that violates no safety rule. */
    readonly faultOutcome?: FaultOutcome;
  }
}

const randomFaults = lazyModule(() => import('./let-faults-happen.ts'));
const RetryOffer = lazyComponent(
  () => import('./retry-offer.tsx'),
  'rest',
  () => null,
);
const HarmlessRunOffer = lazyComponent(
  () => import('./harmless-run-offer.tsx'),
  'rest',
  () => null,
);

/** Lets things go wrong: a stretch of random faults, and the retry that follows a lost reply. */
export const faultsFeature: Feature = {
  slots: { card: CardSlot },
  commands: (target, context) => {
    const isInMore = target.kind === 'actions' && target.menu === 'improvise';
    if ((!isInMore && target.kind !== 'cluster') || isSmallProtocol(context.store.scenario)) return [];
    return [{ ...createFaultsCommand(context), ...(isInMore && { keys: ['F'] }) }];
  },
  onArrowKey: (direction) => direction === 1 && randomFaults.peek()?.stepToOutcome() === true,
  headline: (state) => randomFaults.peek()?.describeOutcome(state) ?? null,
};

function createFaultsCommand(context: CommandContext): UiCommand {
  const { store, why } = context;
  const labels = getFaultsLabels(store.language);
  const reasonIfNot =
    replayBlockedReason(context) ??
    (getCurrentRun(store).kind === 'task' ? why.task : null) ??
    findActionRefusal(context, [{ do: 'crash', server: 1 }]) ??
    (findLatestViolation(store) === null ? null : labels.alreadyViolated);

  const run = (): void => void randomFaults.load().then(({ letFaultsHappen }) => letFaultsHappen());
  return createCommand('randomFaults', labels.letFaultsHappen, run, { reasonIfNot, contextMenu: 'full' });
}

/** Loads the code that ends a what-if of random faults, since a reload brings such a what-if back without it. */
function useRandomFaultsCode(): void {
  const isNeeded = useAppState((state) => getCurrentBranch(state).faultOutcome !== undefined);
  useEffect(() => {
    if (isNeeded) void loadWithRetry('rest', randomFaults.load);
  }, [isNeeded]);
}

/** Whether a message to a client can have been lost. Other runs do not load the search for such a reply. */
function mayHaveLostReply(state: AppState): boolean {
  const { kind, base } = getCurrentRun(state);
  if ((kind !== 'free' && kind !== 'whatIf') || base === 'recording' || isSmallProtocol(state.scenario)) return false;

  const { hosts, links } = getWorldAtCursor(state);
  const leadsToClient = (index: number): boolean => isClient(hosts[index % hosts.length]?.address ?? 0);
  return (
    currentTimeline(state).appliedActions.some(({ action }) => action.do === 'drop' && isClient(action.message.to)) ||
    links.some(({ cut, lossPpm }, index) => (cut || lossPpm > 0) && leadsToClient(index))
  );
}

function CardSlot() {
  useRandomFaultsCode();
  const wasHarmless = useAppState((state) => findReachedOutcome(state) !== null && hasChangedRules(state.scenario));
  const mayRetry = useAppState(mayHaveLostReply);
  return wasHarmless ? <HarmlessRunOffer /> : mayRetry && <RetryOffer />;
}
