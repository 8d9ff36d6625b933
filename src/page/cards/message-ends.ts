import { US_PER_SECOND } from '#base/time.ts';
import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import { getMarkTexts } from '#picture/legend/texts/index.ts';
import { findProducingStep } from '#story/origins.ts';
import { listMessageTransits } from '#timeline/history/message-transits.ts';
import { simulateAhead } from '#timeline/playback/look-ahead.ts';
import { openPane } from '../layout/panes.ts';
import { getLayout } from '../layout/use-layout.ts';
import { findSteppingLimit } from '../store/playback/stepping.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { jumpToStep } from '../store/view/view-actions.ts';
import type { JumpSubject } from '../store/view/view-types.ts';

/** Leads from a message in flight to the events at its two ends. */

/** A message that is held, or waits for a frozen server, is followed for this long. */
const MAX_WAIT_US = 3 * US_PER_SECOND;

/** Jumps to an event. In the debugger, also opens the code, which shows the handler that runs there. */
function showEvent(step: number, subject: JumpSubject | null = null): void {
  jumpToStep(step, subject);
  if (getLayout(appStore.getState()).isDebugging) openPane('code');
}

export function goToSending(envelope: ClusterEnvelope): void {
  const timeline = currentTimeline(appStore.getState());
  showEvent(findProducingStep(timeline, envelope)?.step ?? envelope.sentStep, { receiver: envelope.to });
}

/** Goes to the event in which the message is handled, or lost. */
export function goToArrival(envelope: ClusterEnvelope): void {
  const state = appStore.getState();
  const endUs = (envelope.held ? state.cursor.atUs : Math.max(state.cursor.atUs, envelope.arriveAtUs)) + MAX_WAIT_US;
  const { run, lastStep } = simulateAhead(currentTimeline(state), endUs);
  const transits = listMessageTransits(run, state.cursor.step, Math.min(lastStep, run.index.stepAt(endUs)));
  const step = transits.find((transit) => isSameMessage(transit.envelope, envelope))?.endStep ?? null;

  if (step !== null && step <= findSteppingLimit(state)) showEvent(step);
  else state.setNotice({ kind: 'info', text: getMarkTexts(state.language).messageCard.noArrival });
}
