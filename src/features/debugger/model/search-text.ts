import type { TraceEvent } from '#engine/cluster/types.ts';
import { describeEvent } from '#texts/describe/events/events.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import { withRole } from '#texts/describe/story/event-in-run.ts';
import { toSearchText } from './row-search.ts';

/** Returns the text in which a search for words looks. `earlier` are the events before this one in its step. */
export function getSearchText(
  event: TraceEvent,
  earlier: readonly TraceEvent[],
  { timeline, texts, name }: StoryTextContext,
): string {
  // A timer's name depends on the role. Looking that up for every event would slow down a long search.
  const described = 'timer' in event.fact ? withRole(timeline, event) : event;
  const { title, sentence } = describeEvent(described, name, texts, null, earlier);
  return toSearchText(`#${event.step} ${event.fact.type} ${title} ${sentence}`);
}
