/**
 * The task with which a scene of the learning path ends, by scene. In a task of the kind `harm` a rule is broken, and
 * the goal is what that rule prevents.
 */
export const PATH_TASKS: { readonly [scene: string]: { readonly name: string; readonly kind: 'goal' | 'harm' } } = {
  'first-election': { name: 'new-leader', kind: 'goal' },
  'one-vote-per-term': { name: 'forgotten-vote', kind: 'harm' },
  'lagging-commit': { name: 'three-are-enough', kind: 'goal' },
  'two-leaders': { name: 'two-leaders-without-a-cut', kind: 'goal' },
  'who-could-win': { name: 'longer-log-wins', kind: 'harm' },
};
