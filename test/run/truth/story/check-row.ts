import { at } from '../../../../src/base/assert.ts';
import type { StoryRow } from '../../../../src/run/story/rows.ts';
import type { Timeline } from '../../../../src/run/timeline/timeline.ts';
import type { StoryItemText } from '../../../../src/texts/describe/story/story.ts';
import { checkFacts, type FactCheck, type FactPattern, mergeChecks } from '../facts.ts';
import type { History } from '../history.ts';
import { checkFinding } from '../violation-facts.ts';
import { DEVIATION_FACTS } from './deviation-facts.ts';
import { ELECTION_FACTS } from './election-facts.ts';
import { FAULT_FACTS } from './fault-facts.ts';
import { LOG_FACTS } from './log-facts.ts';
import { MESSAGE_FACTS } from './message-facts.ts';
import type { Row } from './row.ts';

const ROW_FACTS: readonly FactPattern<Row>[] = [
  ...FAULT_FACTS,
  ...ELECTION_FACTS,
  ...LOG_FACTS,
  ...MESSAGE_FACTS,
  ...DEVIATION_FACTS,
];

/** A violation must be true of one step of the row. */
function checkNote(note: string, row: Row): FactCheck[] {
  const [, title, finding = ''] = /^“(.*?)” is violated: (.*)/.exec(note) ?? [];
  if (title === undefined) return [checkFacts(note, row, ROW_FACTS)];
  return row.steps
    .map(({ number }) => checkFinding(title, finding, row.history, number))
    .sort((a, b) => a.wrong.length - b.wrong.length)
    .slice(0, 1);
}

/** Checks the text of a row of the story of `timeline`, whose steps `history` has replayed. */
export function checkStoryRow(
  { sentence, notes }: StoryItemText,
  told: StoryRow,
  timeline: Timeline,
  history: History,
): FactCheck {
  const [steps = [], losses = []] = [told.steps, told.losses].map((list) =>
    list.map(({ step }) => at(history.steps, step - 1)),
  );
  const row = { steps, losses, history, timeline };
  return mergeChecks([checkFacts(sentence, row, ROW_FACTS), ...notes.flatMap((note) => checkNote(note, row))]);
}
