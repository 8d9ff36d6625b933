import type { Visit } from '#languages/code/model/language/interpreter.ts';
import type { HandlerPath } from '#languages/code/model/paths/path.ts';
import { getListingTexts } from '#languages/code/texts/listing.ts';
import type { TimelineStep } from '#page/hooks/displayed-step.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import type { JumpSubject } from '#page/store/view/view-types.ts';
import { findCrashStack, findLastVisit, getAssignedName, listSends } from '../model/code-path.ts';
import type { ValueContext } from './format-values.ts';
import { useDeviation } from './use-deviation.ts';
import { useReplyOrigin } from './use-reply-origin.ts';

/** Returns a function that gives each path of an event what its values are shown with. */
export function usePathValues(
  { timeline, step }: TimelineStep,
  paths: readonly HandlerPath[],
): (path: HandlerPath) => ValueContext {
  const texts = useFeatureTexts(getListingTexts);
  const name = useHostNamer();
  const note = useDeviation({ timeline, step });
  const jumpSubject = useAppState(({ lastJump }) => (lastJump?.step === step ? lastJump.subject : null));
  const reply = useReplyOrigin();
  const subject = reply?.step === step ? { receiver: reply.to } : jumpSubject;

  const areMessagesHeld =
    paths.length > 0 && timeline.eventsOf(step).some(({ fact }) => fact.type === 'MessagesHeldBack');
  const sends = paths.flatMap(({ visit }) => listSends(visit));

  return (path) => {
    const crashStack = findCrashStack(path);
    const subjectStack = subject === null ? [] : findLastVisit(path.visit, (visit) => isAbout(visit, subject));
    const deviationStack =
      note === null || note.standsAboveCode ? [] : findLastVisit(path.visit, ({ block }) => block.id === note.lineId);

    const keyStack = [crashStack, subjectStack, deviationStack].find(({ length }) => length > 0) ?? [];
    const deviation = note && { sentence: note.sentence, visit: deviationStack.at(-1) };
    return { texts, name, handled: path.handled, areMessagesHeld, crashStack, keyStack, deviation, sends };
  };
}

function isAbout(visit: Visit, subject: JumpSubject): boolean {
  const { details } = visit;
  if ('receiver' in subject) return details.some((detail) => detail.kind === 'sent' && detail.to === subject.receiver);

  return getAssignedName(visit) === subject.variable && details.some(({ kind }) => kind === 'change');
}
