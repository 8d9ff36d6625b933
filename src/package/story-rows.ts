import { usToMs } from '#base/time.ts';
import { getFirstStep, type StoryRow } from '#story/rows.ts';
import { listStepNumbers } from '#story/story.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import { describeStoryItem, toPlainText } from '#texts/describe/story/story.ts';
import type { RunStoryRow } from './run.ts';

/** Converts a row to its published form, which `story --json` prints and a run's `story()` returns. */
export function storyRowToJson(row: StoryRow, context: StoryTextContext): RunStoryRow {
  return {
    kind: row.kind,
    ms: usToMs(getFirstStep(row).atUs),
    text: toPlainText(describeStoryItem(row, context), context),
    steps: listStepNumbers(row),
  };
}
