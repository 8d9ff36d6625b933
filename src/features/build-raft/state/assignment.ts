import { createPageStore } from '#page/store/page-store.ts';

/**
 * The last step that the lecturer has chosen as due, for the students' link and for grading. Null stands for all steps.
 * The step that is due for the user's own work is part of their progress instead.
 */
export const assignmentStore = createPageStore<{ readonly dueStep: number | null }>(() => ({ dueStep: null }));
