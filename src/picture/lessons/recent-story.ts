import { groupBy } from '../../base/arrays.ts';
import { listPaxosChosenValues } from '../../engine/protocols/process-state.ts';
import type { Address } from '../../engine/simulation/types.ts';
import { messagesInFlight } from '../../engine/simulation/world.ts';
import { buildStory, sliceStory } from '../../run/story/story.ts';
import { formatHostList } from '../../texts/describe/event-context.ts';
import { getLessonFormatters } from '../../texts/describe/lesson-formatters.ts';
import { fillTemplate } from '../../texts/text.ts';
import { type Figure, groupAt } from '../figure/mark.ts';
import type { FigureInput } from '../figure/subject.ts';
import { FontSize } from '../layout/font-size.ts';
import type { Size } from '../layout/point.ts';
import { MARGIN } from '../story/layout.ts';
import { drawParagraph } from '../story/painter.ts';
import { drawStory } from '../story/story-figure.ts';

type StoryInput = Pick<FigureInput, 'timeline' | 'step' | 'name' | 'text' | 'hidden'>;

/** No picture has room for the rows of more steps. */
const MAX_STEPS = 200;

/**
 * Draws as many of the latest rows as fit, and at least one, above the messages in flight. The lanes begin with what the
 * earlier rows have left.
 */
export function buildRecentStory(input: StoryInput, { width, height }: Size): Figure {
  const { timeline, step, name, text } = input;
  const whole = buildStory(timeline, { firstStep: Math.max(1, step - MAX_STEPS), lastStep: step });
  const story = { ...whole, items: whole.items.filter(({ kind }) => kind !== 'quiet') };
  const options = { name, texts: text, title: text.shell.story, width, headings: listChosenValues(input) };
  const drawLast = (count: number): Figure => drawStory(sliceStory(story, story.items.length - count), options);
  const inFlight = describeMessagesInFlight(input);
  const footer = drawParagraph(inFlight, MARGIN, 0, width - 2 * MARGIN, { size: FontSize.body, ink: 'accent-text' });
  let figure = drawLast(Math.min(1, story.items.length));
  for (let count = 2; count <= story.items.length; count++) {
    const longer = drawLast(count);
    if (longer.height + footer.height > height) break;
    figure = longer;
  }
  const marks = [...figure.marks, groupAt({ x: 0, y: figure.height - MARGIN / 2 }, footer.marks)];
  return { ...figure, height: figure.height + footer.height, marks };
}

/** A row tells of a message only once it has arrived, and a phone has no cluster beside the story to show it. */
function describeMessagesInFlight({ timeline, step, name, text }: StoryInput): string {
  const messages = messagesInFlight(timeline.worldAt(step)).flatMap(({ from, to, message }) =>
    message.type === 'Telling' && !message.isQuiet ? { from, to, message: message.name } : [],
  );
  if (messages.length === 0) return '';

  const listHosts = (hosts: readonly Address[]): string =>
    formatHostList(
      [...new Set(hosts)].sort((a, b) => a - b),
      { name, texts: text },
    );
  const broadcasts = groupBy(messages, ({ message, from }) => `${message} ${from}`).map((sent) => ({
    ...sent[0],
    to: listHosts(sent.map(({ to }) => to)),
  }));

  const { sentence, item, separator } = text.lessonTexts.inFlight;
  const items = groupBy(broadcasts, ({ message, to }) => `${message} ${to}`).map((alike) =>
    fillTemplate(item, { ...alike[0], from: listHosts(alike.map(({ from }) => from)) }),
  );
  return fillTemplate(sentence, { messages: items.join(separator) });
}

/** What Paxos has chosen is a fact that no single server may know yet, and that a question may ask for. */
function listChosenValues({ timeline, step, text, hidden }: StoryInput) {
  const { hosts } = timeline.worldAt(step);
  const servers = hosts.flatMap(({ state }) =>
    state.kind === 'process' && 'accepted' in state.values ? [state.values] : [],
  );
  if (servers.length === 0 || hidden.outcomes) return [];
  const chosen = listPaxosChosenValues(servers);
  return [{ text: getLessonFormatters().describePaxosChosenValues(chosen, text), isWarning: chosen.length > 1 }];
}
