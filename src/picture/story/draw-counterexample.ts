import type { CounterexampleStories } from '../../run/story/counterexample-stories.ts';
import { sliceStory } from '../../run/story/story.ts';
import type { Figure } from '../figure/mark.ts';
import { drawStory, drawStoryComparison, type StoryFigureOptions } from './story-figure.ts';

/** Draws a counterexample, alone or beside Raft, from the item at `first` on. The deciding rows are framed. */
export function drawCounterexample(
  { own, raft, deciding }: CounterexampleStories,
  options: Pick<StoryFigureOptions, 'name' | 'texts' | 'rules' | 'width' | 'describe'>,
  first: number,
  showsRaft: boolean,
): Figure {
  const { counterexample, name: title } = options.texts.story;
  const story = sliceStory(own, first);
  if (raft === null || deciding === null) return drawStory(story, { ...options, title });
  const heading = options.rules === undefined ? counterexample.broken : counterexample.custom;
  const { row, raftRow } = deciding;
  if (!showsRaft) return drawStory(story, { ...options, title, framed: [row], isDense: true });

  return drawStoryComparison(
    [
      { story, headings: [{ text: heading, isWarning: true }] },
      { story: sliceStory(raft, first), headings: [{ text: counterexample.raft }] },
    ],
    {
      ...options,
      title: counterexample.title,
      framed: raftRow === null ? [row] : [row, raftRow],
      stacksSides: true,
      isDense: true,
    },
  );
}
