import { isDeepEqual } from '#base/deep-equal.ts';
import { captureDocument, continuesUndoStep } from './change-place.ts';
import { appStore, changePlace } from './store.ts';
import type { History, RecordChange, RecordKind, UndoStep } from './types.ts';

/**
 * The one call that edits saved work. It saves the change, and puts it into an undo step. With `skip`, the page's undo
 * leaves it alone, as for a field that has its own.
 */
export function editRecord<State>(kind: RecordKind<State>, change: RecordChange<State>, history: History): void {
  kind.save(change);
  if (history === 'skip') return;

  if (!continuesUndoStep(appStore.getState(), history))
    changePlace({ document: captureDocument(appStore), cause: 'edit', history });

  const { undoStack } = appStore.getState();
  const step = undoStack.at(-1);
  if (step !== undefined) appStore.setState({ undoStack: undoStack.with(-1, withChange(step, kind, change)) });
}

/** Adds a change to a step. One that goes on from the record's previous change is joined with it. */
function withChange(step: UndoStep, kind: RecordKind<unknown>, change: RecordChange<unknown>): UndoStep {
  const index = step.records.findLastIndex((other) => other.kind === kind && other.change.id === change.id);
  const previous = step.records[index]?.change;
  const records =
    previous !== undefined && isDeepEqual(previous.after, change.before)
      ? step.records.with(index, { kind, change: { ...change, before: previous.before } })
      : [...step.records, { kind, change }];
  return { ...step, records };
}
