import { groupBy } from '#base/arrays.ts';
import type { Address } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { formatHostList } from '#texts/describe/events/event-context.ts';
import { fillTemplate } from '#texts/template.ts';
import type { FigureInput } from '../figure-input.ts';

/** Lists the messages in flight, for a picture that has no cluster beside it to show them. */
export function describeMessagesInFlight({
  timeline,
  step,
  name,
  texts,
}: Pick<FigureInput, 'timeline' | 'step' | 'name' | 'texts'>): string {
  const messages = messagesInFlight(timeline.worldAt(step)).flatMap(({ from, to, message }) =>
    message.type === 'Telling' && !message.isQuiet ? { from, to, message: message.name } : [],
  );
  if (messages.length === 0) return '';

  const listHosts = (hosts: readonly Address[]): string =>
    formatHostList(
      [...new Set(hosts)].sort((a, b) => a - b),
      { name, texts },
    );
  const broadcasts = groupBy(messages, ({ message, from }) => `${message} ${from}`).map((sent) => ({
    ...sent[0],
    to: listHosts(sent.map(({ to }) => to)),
  }));

  const { sentence, item, separator } = texts.protocolTexts.inFlight;
  const items = groupBy(broadcasts, ({ message, to }) => `${message} ${to}`).map((alike) =>
    fillTemplate(item, { ...alike[0], from: listHosts(alike.map(({ from }) => from)) }),
  );
  return fillTemplate(sentence, { messages: items.join(separator) });
}
