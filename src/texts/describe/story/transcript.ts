import { US_PER_MS } from '../../../base/time.ts';
import type { CounterexampleStories } from '../../../run/story/counterexample.ts';
import { getFirstStep } from '../../../run/story/rows.ts';
import { type Story, splitAtFirstDifference } from '../../../run/story/story.ts';
import type { StoryTextContext } from './context.ts';
import { describeViolations } from './notes.ts';
import { describeStoryItem } from './story.ts';

/** Returns a story as lines of plain text: each row after its time, `+` before a fold and `!` before a note. */
export function formatTranscript(story: Story, context: StoryTextContext): string[] {
  const lines = story.items.flatMap((item): (readonly [margin: string, text: string])[] => {
    const { sentence, notes } = describeStoryItem(item, context);
    if (item.kind === 'quiet') return [['', `(${sentence})`]];
    if (item.kind === 'fold') return [['+', sentence]];
    const row = [`${Math.round(getFirstStep(item).atUs / US_PER_MS)} ms`, sentence] as const;
    return [row, ...notes.map((note) => ['!', note] as const)];
  });
  const initial = describeViolations(story.initialViolations, context).map((text) => ['!', text] as const);
  const width = lines.reduce((widest, [margin]) => Math.max(widest, margin.length), 1);
  return [...initial, ...lines].map(([margin, text]) => `${margin.padStart(width)}  ${text}`);
}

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
