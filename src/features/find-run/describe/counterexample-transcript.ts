import { type Story, splitAtFirstDifference } from '#story/story.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import { formatTranscript } from '#texts/describe/story/transcript.ts';
import type { CounterexampleStories } from '../model/counterexample-stories.ts';

/** Returns a counterexample as lines of plain text: the common beginning, then the rest of its story and of Raft's. */
export function formatCounterexample(
  { own, raft }: CounterexampleStories,
  context: Omit<StoryTextContext, 'timeline'>,
): string[] {
  const format = (story: Story): string[] =>
    formatTranscript(story, { ...context, timeline: story.timeline }).map((line) => `  ${line}`);
  if (raft === null) return format(own);
  const [shared, rest, raftRest] = splitAtFirstDifference(own, raft);
  const { counterexample } = context.texts.story;
  const heading = context.rules === undefined ? counterexample.broken : counterexample.custom;
  return [...format(shared), `${heading}:`, ...format(rest), `${counterexample.raft}:`, ...format(raftRest)];
}
