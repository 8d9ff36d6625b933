import type { TraceEvent } from '#engine/cluster/types.ts';
import { type EventTextContext, formatHostList } from '#texts/describe/events/event-context.ts';
import { describeEvent } from '#texts/describe/events/events.ts';
import { getMessageNoun } from '#texts/describe/phrases.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import { fillTemplate } from '#texts/template.ts';
import type { HostNamer } from '#texts/types.ts';
import type { DebuggerTextContext, DebuggerTexts } from '../texts/index.ts';

/** Briefly describes the outcome of a step that was simulated as a preview. */
export function describeStepPreview(events: readonly TraceEvent[], name: HostNamer, texts: DebuggerTexts): string {
  const principal = pickPrincipalEvent(events);
  if (principal === null) return texts.choiceTexts.nothing;
  const { server } = principal;
  const context = { self: server, who: server === null ? '' : name(server), name, texts };
  return (
    describeByConsequence(principal, context, describeSentMessages(events, context)) ??
    describeEvent(principal, name, texts, null, events).title
  );
}

/** Describes the messages sent in a step, such as `S1 sends a heartbeat to S2 and S3`. Null if there are none. */
function describeSentMessages(
  events: readonly TraceEvent[],
  context: EventTextContext & DebuggerTextContext,
): string | null {
  const sent = events.flatMap(({ fact }) => (fact.type === 'MessageSent' ? [fact.envelope] : []));
  const [first] = sent;
  if (first === undefined) return null;
  const receivers = formatHostList(
    [...new Set(sent.map(({ to }) => to))].sort((a, b) => a - b),
    context,
  );
  const { who, texts } = context;
  return fillTemplate(texts.choiceTexts.sends, { who, message: getMessageNoun(first.message, texts), receivers });
}

/** Describes an event by its consequences if they matter more than the event itself. Null for all other events. */
function describeByConsequence(
  { fact }: TraceEvent,
  { who, texts }: EventTextContext & DebuggerTextContext,
  sending: string | null,
): string | null {
  const { choiceTexts } = texts;
  switch (fact.type) {
    case 'MessageReceived':
      return sending ?? fillTemplate(choiceTexts.onlyReceived, { who });
    case 'MessageLost':
      return fact.reason === 'down' ? fillTemplate(choiceTexts.receiverCrashed, { who }) : choiceTexts.lost;
    case 'MessageWaits':
      return fillTemplate(choiceTexts.waits, { who });
    case 'TimerFired':
      return sending ?? choiceTexts.nothingFollows;
    case 'WriteCompleted':
      return sending === null ? choiceTexts.onDisk : fillTemplate(choiceTexts.onDiskAndSends, { sending });
    default:
      return null;
  }
}
