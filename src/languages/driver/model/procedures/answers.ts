import type { InstructionArguments } from '#analysis/questions/instructions.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import { buildClientHistory, initialStateHistory, listClients } from '#engine/safety/history.ts';
import { checkLinearizable } from '#engine/safety/linearizability.ts';
import { listRequestOutcomes, type RequestOutcome } from '#story/commands/outcome.ts';
import { Timeline } from '#timeline/timeline.ts';
import type { ScriptDriver } from '../driver.ts';
import { formatEntry } from '../entries.ts';

/** Answers what the client was told about its latest request, or about the latest one with an entry's command. */
export function answerClientQuestion(driver: ScriptDriver, question: InstructionArguments['showAnswer']): void {
  const { read, asks } = question;
  const outcomes = listOutcomes(driver);
  const entries = question.entries.flatMap((reference) => driver.entries.resolveAll(reference).at(-1) ?? []);

  for (const entry of entries.length === 0 ? [null] : entries) {
    const isMeant = ({ operation }: RequestOutcome): boolean => {
      if (entry !== null) return entry.command.kind === 'client' && isDeepEqual(entry.command.operation, operation);
      if (read === undefined) return true;
      return (
        operation.kind === 'get' && (read.key === undefined || operation.key === driver.entries.spellKey(read.key))
      );
    };
    const outcome = outcomes.findLast(isMeant);
    const hasRunTwice = (outcome?.runSteps.length ?? 0) > 1;

    if (asks === 'ranTwice' && outcome !== undefined && entry !== null && !hasRunTwice)
      driver.remarks.push({ key: 'notRunTwice', value: formatEntry(entry) });
    if (outcome !== undefined) driver.remarks.push({ key: 'request', outcome });
    else if (entry !== null) driver.remarks.push({ key: 'notRequested', value: formatEntry(entry) });
    else if (read?.key !== undefined) driver.remarks.push({ key: 'notRequested', value: `get ${read.key}` });
    else driver.remarks.push({ key: read === undefined ? 'noRequest' : 'noRead' });

    const hasReply = outcome !== undefined && outcome.told.kind !== 'waiting' && outcome.told.kind !== 'noReply';
    if (asks === 'anyReply') driver.answers.push(hasReply ? 'yes' : 'no');
    if (asks === 'ranTwice') driver.answers.push(hasRunTwice ? 'yes' : 'no');
  }
}

/** Answers from what the client was told alone, local reads included. */
export function answerIfLinearizable(driver: ScriptDriver): void {
  const timeline = replay(driver);
  const calls = buildClientHistory(listClients(timeline.worldAt(timeline.steps).hosts));
  const { verdict } = checkLinearizable([...initialStateHistory(timeline.worldAt(0)), ...calls]);
  driver.answers.push(({ linearizable: 'yes', violated: 'no', gaveUp: 'unknown' } as const)[verdict]);
  if (verdict === 'linearizable') driver.remarks.push({ key: 'isLinearizable' });
  if (verdict !== 'violated') return;

  driver.remarks.push({ key: 'notLinearizable' });
  const outcome = listRequestOutcomes(timeline, timeline.steps).find(({ harm }) => harm !== null);
  if (outcome !== undefined) driver.remarks.push({ key: 'request', outcome });
}

function listOutcomes(driver: ScriptDriver): RequestOutcome[] {
  const timeline = replay(driver);
  return listRequestOutcomes(timeline, timeline.steps);
}

/** Replays the driver's run as a timeline. The run itself has no monitor, whose facts an outcome is read from. */
function replay({ engine, actions, run }: ScriptDriver): Timeline {
  const placed = actions.map((action, position) => ({ place: { afterStep: position }, action }));
  const timeline = Timeline.of({ ...engine.spec, actions: placed });
  timeline.extendTo({ steps: run.step });
  return timeline;
}
