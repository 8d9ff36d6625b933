import { useMemo } from 'react';
import { isClient } from '#engine/simulation/types.ts';
import { useDisplayedStep } from '#page/hooks/displayed-step.ts';
import { useAppState } from '#page/store/hooks.ts';
import { findVisibleStep } from '#page/store/playback/stepping.ts';
import { findSender } from '../model/message-jumps.ts';

/** If a client gets a reply at the cursor, returns the event that sent it. A client runs no code, so its path is shown. */
export function useReplyOrigin(): ReturnType<typeof findSender> {
  const { timeline, step: cursorStep } = useDisplayedStep();
  const step = useAppState((state) => (state.playing ? 0 : findVisibleStep(state, cursorStep, -1)));
  const sender = useMemo(() => (step === 0 ? null : findSender(timeline, step)), [timeline, step]);
  return sender !== null && isClient(sender.to) ? sender : null;
}
