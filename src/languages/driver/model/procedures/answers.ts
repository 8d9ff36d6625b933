import type { InstructionArguments } from '#analysis/questions/instructions.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import { listRequestOutcomes } from '#story/commands/outcome.ts';
import { Timeline } from '#timeline/timeline.ts';
import type { ScriptDriver } from '../driver.ts';
import { formatEntry } from '../entries.ts';

/** Answers what the client was told about its latest request, or about the latest one with an entry's command. */
export function answerClientQuestion(driver: ScriptDriver, question: InstructionArguments['showAnswer']): void {
  const timeline = replay(driver);
  const outcomes = listRequestOutcomes(timeline, timeline.steps);
  const entries = question.entries.map((reference) => driver.entries.resolve(reference, null));

  for (const entry of entries.length === 0 ? [null] : entries) {
    const outcome = outcomes.findLast(
      ({ operation }) =>
        entry === null || (entry.command.kind === 'client' && isDeepEqual(entry.command.operation, operation)),
    );

    if (outcome !== undefined) driver.remarks.push({ key: 'request', outcome });
    else
      driver.remarks.push(entry === null ? { key: 'noRequest' } : { key: 'notRequested', value: formatEntry(entry) });

    const hasReply = outcome !== undefined && outcome.told.kind !== 'waiting' && outcome.told.kind !== 'noReply';
    if (question.asksIfAny) driver.answers.push(hasReply ? 'yes' : 'no');
  }
}

/** Replays the driver's run as a timeline. The run itself has no monitor, whose facts an outcome is read from. */
function replay({ engine, actions, run }: ScriptDriver): Timeline {
  const placed = actions.map((action, position) => ({ place: { afterStep: position }, action }));
  const timeline = Timeline.of({ ...engine.spec, actions: placed });
  timeline.extendTo({ steps: run.step });
  return timeline;
}
