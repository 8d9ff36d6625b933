import { createPageStore } from '#page/store/page-store.ts';
import { getStorageKey } from '#page/store/persisted.ts';
import { sessionValue } from '#page/store/session-value.ts';
import { LAST_STEP } from '../model/step-numbers.ts';

const storedStep = sessionValue<unknown>(getStorageKey('assignedStep'));

function readStoredStep(): number | null {
  const step = storedStep.get();
  return typeof step === 'number' && Number.isInteger(step) && step >= 1 && step <= LAST_STEP ? step : null;
}

/**
 * The last step that the lecturer has chosen as due, for the students' link and for grading. Null stands for all steps.
 * The step that is due for the user's own work is part of their progress instead.
 */
export const assignmentStore = createPageStore<{ readonly dueStep: number | null }>(() => ({
  dueStep: readStoredStep(),
}));

/** The choice outlasts a reload of the tab. */
export function assignStep(dueStep: number): void {
  storedStep.set(dueStep);
  assignmentStore.setState({ dueStep });
}
