import { type MouseEvent, useMemo } from 'react';
import type { Visit } from '#languages/code/model/language/interpreter.ts';
import { Button } from '#page/controls/button.tsx';
import { focusInSight } from '#page/input/scrolling.ts';
import { useAppState } from '#page/store/hooks.ts';
import { findSteppingLimit, findVisibleStep } from '#page/store/playback/stepping.ts';
import { appStore } from '#page/store/store.ts';
import { jumpToStep } from '#page/store/view/view-actions.ts';
import { useCurrentEvent } from '../event/current-event.ts';
import type { SentDetail } from '../model/code-path.ts';
import { findDelivery, findSender } from '../model/message-jumps.ts';
import type { ValueContext } from './format-values.ts';

interface Props {
  readonly visit: Visit;
  readonly values: ValueContext;
  /** Whether the line is the first of the event's first handler. */
  readonly startsPath: boolean;
}

/** Leads from a line that sends a message to its handler, or from a handler to the sender. */
export function MessageButtons({ visit, values, startsPath }: Props) {
  if (startsPath) return <SenderButton values={values} />;

  const sent = visit.details.find((detail) => detail.kind === 'sent');
  return sent !== undefined && <ReceiverButton sent={sent} values={values} />;
}

/**
 * Moves the keyboard focus to the listing, because a jump removes its button. The listing passes it on to the new path.
 */
function keepFocusInListing({ currentTarget, detail }: MouseEvent<HTMLElement>): void {
  const isByKeyboard = detail === 0;
  if (isByKeyboard) focusInSight(currentTarget.closest<HTMLElement>('.code-view'));
}

/** Leads from a handler's first line to the line that sent its message. */
function SenderButton({ values: { texts, name } }: { readonly values: ValueContext }) {
  const { timeline, step } = useCurrentEvent();
  const sender = useMemo(() => findSender(timeline, step), [timeline, step]);
  const isVisible = useAppState((state) => sender !== null && findVisibleStep(state, sender.step, -1) === sender.step);
  if (sender === null || !isVisible) return null;

  const jump = (click: MouseEvent<HTMLElement>): void => {
    keepFocusInListing(click);
    jumpToStep(sender.step, { receiver: sender.to });
  };

  const { sentBy, toSender } = texts.listing.jumps;
  return (
    <Button className="code-round code-sender" title={toSender} onClick={jump}>
      {sentBy(name(sender.from))}
    </Button>
  );
}

/** Leads from a line that has sent a message to the event that handles it, or says why there is none. */
function ReceiverButton({ sent, values }: { readonly sent: SentDetail; readonly values: ValueContext }) {
  const { timeline, step } = useCurrentEvent();
  const { jumps, sentTo } = values.texts.listing;
  const receiver = values.name(sent.to);

  const jump = (click: MouseEvent<HTMLElement>): void => {
    const state = appStore.getState();
    const earlierSends = values.sends.filter(({ to }) => to === sent.to).indexOf(sent);
    const delivery = findDelivery(timeline, { step, to: sent.to, earlierSends });

    if (delivery.fate === 'pending') {
      state.setNotice({ kind: 'info', text: jumps.pending(receiver, delivery.seconds) });
    } else if (delivery.fate === 'unscripted' || delivery.step > findSteppingLimit(state)) {
      state.setNotice({ kind: 'info', text: jumps.unscripted(receiver) });
    } else if (delivery.fate === 'lost') {
      const action = { label: jumps.toLoss, run: () => jumpToStep(delivery.step) };
      state.setNotice({ kind: 'info', text: jumps.lost(receiver), action });
    } else {
      keepFocusInListing(click);
      jumpToStep(delivery.step);
    }
  };

  return (
    <Button className="code-round" title={jumps.toReceiver(receiver)} onClick={jump}>
      {`${sentTo(receiver)} →`}
    </Button>
  );
}
