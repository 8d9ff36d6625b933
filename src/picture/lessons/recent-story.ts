import { listPaxosChosenValues } from '../../engine/protocols/process-state.ts';
import { buildStory, sliceStory } from '../../run/story/story.ts';
import type { Figure } from '../figure/mark.ts';
import type { FigureInput } from '../figure/subject.ts';
import type { Size } from '../layout/point.ts';
import { drawStory } from '../story/story-figure.ts';

type StoryInput = Pick<FigureInput, 'timeline' | 'step' | 'name' | 'text' | 'isCommitmentHidden'>;

/** No picture has room for the rows of more steps. */
const MAX_STEPS = 200;

/** Draws as many of the latest rows as fit, and at least one. The lanes begin with what the earlier rows have left. */
export function buildRecentStory(input: StoryInput, { width, height }: Size): Figure {
  const { timeline, step, name, text } = input;
  const whole = buildStory(timeline, { firstStep: Math.max(1, step - MAX_STEPS), lastStep: step });
  const story = { ...whole, items: whole.items.filter(({ kind }) => kind !== 'quiet') };
  const options = { name, texts: text, title: text.shell.story, width, headings: listChosenValues(input) };
  const drawLast = (count: number): Figure => drawStory(sliceStory(story, story.items.length - count), options);
  let figure = drawLast(Math.min(1, story.items.length));
  for (let count = 2; count <= story.items.length; count++) {
    const longer = drawLast(count);
    if (longer.height > height) break;
    figure = longer;
  }
  return figure;
}

/** What Paxos has chosen is a fact that no single server may know yet, and that a question may ask for. */
function listChosenValues({ timeline, step, text, isCommitmentHidden }: StoryInput) {
  const { hosts } = timeline.worldAt(step);
  const servers = hosts.flatMap(({ state }) =>
    state.kind === 'process' && 'accepted' in state.values ? [state.values] : [],
  );
  if (servers.length === 0 || isCommitmentHidden === true) return [];
  const chosen = listPaxosChosenValues(servers);
  return [{ text: text.chosenText(chosen), isWarning: chosen.length > 1 }];
}
