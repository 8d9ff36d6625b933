import { at } from '#base/assert.ts';
import { US_PER_SECOND } from '#base/time.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { findProducingStep } from '#story/origins.ts';
import { findStoryStep } from '#story/rows.ts';
import { describeEvent } from '#texts/describe/events/events.ts';
import { getTexts } from '#texts/index.ts';
import { findFirstCausalReply } from '#timeline/causality/cones.ts';
import { listMessageTransits } from '#timeline/history/message-transits.ts';
import type { UncheckedSteps } from '#timeline/line-target.ts';
import type { StepIndex } from '#timeline/step-index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { playStep } from '../scene/played-step.ts';
import { findNextBreakpointHit, findPreviousBreakpointHit } from '../store/breakpoints/breakpoints.ts';
import { searchRunAhead } from '../store/navigation-actions.ts';
import { findSteppingLimit, findVisibleStep } from '../store/playback/stepping.ts';
import { pauseWithNotice } from '../store/scene/scene-actions.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { getCurrentNamer } from '../store/texts.ts';

/**
 * Seeks to the next event of the selected server or client, or else of the current event's host, skipping all others.
 */
export function stepOver(): void {
  const { step } = appStore.playhead.settle();
  const { selection } = appStore.getState();
  const { index } = currentTimeline(appStore.getState());
  const isHost = selection?.kind === 'server' || selection?.kind === 'client';
  const host = isHost ? selection.id : index.server(step);
  // `host` is null for a network event, in which case this seeks to the very next event.
  seekAhead((lastChecked) => findNextStepOfHost(index, host, lastChecked + 1));
}

/**
 * Seeks to the arrival of the reply with which the current event answers a request. For any other event, seeks to the
 * first step at which a consequence returns to its host.
 */
export function stepOut(): void {
  const { step } = appStore.playhead.settle();
  const state = appStore.getState();
  const timeline = currentTimeline(state);

  const loss = findLossOfAllMessages(timeline, step);
  if (loss === undefined) return seekAhead(() => findReplyStep(timeline, step));

  const texts = getTexts(state.language);
  pauseWithNotice(texts.dialogs.breakpoints.noReply(describeEvent(loss, getCurrentNamer(state), texts, null).sentence));
}

function findReplyStep(timeline: Timeline, step: number): number | null {
  const { transit, sent = [] } = findStoryStep(timeline, step) ?? {};
  const asker = transit?.envelope.from;
  const sendsReply = sent.some(({ to, message }) => to === asker && message.type.endsWith('Response'));
  if (!sendsReply) return findFirstCausalReply(timeline.index, step);

  // The reply may wait for the disk, and leave in a later step.
  const lastStep = Math.min(timeline.steps, step + MAX_FLIGHT_STEPS);
  const arrival = listMessageTransits(timeline, step, lastStep)
    .filter(({ envelope, fate }) => fate === 'arrived' && envelope.to === asker)
    .find(({ envelope }) => findProducingStep(timeline, envelope)?.step === step);
  return arrival?.endStep ?? null;
}

/**
 * Returns the `MessageLost` event that explains why a step gets no reply: either the step is itself a loss, or every
 * message that it sends is lost.
 */
function findLossOfAllMessages(timeline: Timeline, step: number): TraceEvent | undefined {
  const findLoss = (at: number): TraceEvent | undefined =>
    timeline.eventsOf(at).find(({ fact }) => fact.type === 'MessageLost');
  const sent = messagesInFlight(timeline.worldAt(step)).filter(({ sentStep }) => sentStep === step);
  if (sent.length === 0) return findLoss(step);

  const atUs = Math.max(...sent.map(({ arriveAtUs }) => arriveAtUs));
  timeline.extendTo({ atUs, steps: step + MAX_FLIGHT_STEPS });
  const lastStep = Math.min(timeline.index.stepAt(atUs), step + MAX_FLIGHT_STEPS);
  const transits = listMessageTransits(timeline, step, lastStep).filter(({ envelope }) => envelope.sentStep === step);
  return transits.every(({ fate }) => fate === 'lost') ? findLoss(transits[0]?.endStep ?? step) : undefined;
}

/** A message is followed for this many steps to see whether it is lost. */
const MAX_FLIGHT_STEPS = 2000;

function seekAhead(find: (lastChecked: number) => number | null): void {
  const { seekStep, language } = appStore.getState();
  const { noSuchEventAhead: text } = getTexts(language).shell;
  searchRunAhead(appStore, find, (found) => {
    if (found !== null) playStep(() => seekStep(found));
    else pauseWithNotice(text);
  });
}

function findNextStepOfHost(index: StepIndex, host: number | null, from: number): number | null {
  for (let step = from; step <= index.steps; step++) {
    const isVisible = findVisibleStep(appStore.getState(), step, 1) === step;
    if (isVisible && (host === null || index.server(step) === host)) return step;
  }
  return null;
}

/** How far a breakpoint search extends the run, in virtual time and in steps. */
export const BREAKPOINT_SEARCH_LIMIT = { us: 60 * US_PER_SECOND, steps: 200_000 };

/** Seeks to the next or previous breakpoint hit. Searching forward extends the run by at most 60 virtual seconds, and stops at a script's end. */
export function runToBreakpointHit(direction: 1 | -1): void {
  const { step } = appStore.playhead.settle();
  const { breakpoints, language } = appStore.getState();
  const labels = getTexts(language).dialogs.breakpoints;
  const enabled = breakpoints.filter(({ isOn }) => isOn);
  if (enabled.length === 0) return pauseWithNotice(labels.noneOn);

  const reasonsIfOff = enabled.flatMap(({ trigger }) => trigger.findReasonIfOff?.(appStore.getState()) ?? []);
  if (reasonsIfOff.length === enabled.length) return pauseWithNotice(at(reasonsIfOff, 0));

  const timeline = currentTimeline(appStore.getState());
  const stepsInScript = findSteppingLimit(appStore.getState()) - step;
  const limit = stepsInScript === Infinity ? BREAKPOINT_SEARCH_LIMIT : { us: Infinity, steps: stepsInScript };
  const unchecked: UncheckedSteps = new Map();
  const search =
    direction === 1
      ? findNextBreakpointHit(timeline, enabled, step, limit, unchecked)
      : findPreviousBreakpointHit(timeline, enabled, step, unchecked);

  const reportNoHit = (text: string): void => {
    const describe = enabled.find(({ trigger }) => trigger.describeUnchecked !== undefined)?.trigger.describeUnchecked;
    pauseWithNotice(unchecked.size > 0 && describe !== undefined ? describe(unchecked, appStore.getState()) : text);
  };

  appStore.playhead.runTask(search, (found) => {
    if (found !== null) {
      appStore.getState().seekStep(found);
      appStore.playhead.announceBreakpoint();
    } else if (direction === -1) reportNoHit(labels.noneBefore);
    else if (stepsInScript === Infinity) reportNoHit(labels.noneAhead);
    else {
      appStore.getState().seekStep(step + stepsInScript);
      reportNoHit(labels.noneInScript);
    }
  });
}
