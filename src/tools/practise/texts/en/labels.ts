/** The texts that the tool shows before its chunks have loaded. */
export const labels = {
  questions: 'Questions',
  yourTurn: { goal: 'Your turn: reach a goal', harm: 'Your turn: try it without the rule' },
  lab: 'Which rule is missing?',
  drawnLogs: 'Are these logs possible?',
};
