import { US_PER_MS } from '../../../base/time.ts';
import { getFirstStep } from '../../../run/story/rows.ts';
import type { Story } from '../../../run/story/story.ts';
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
