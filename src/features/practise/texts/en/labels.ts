/** The texts that the feature shows before its chunks have loaded. */
export const labels = {
  questions: 'Questions',
  sheets: 'Print questions',
  aboutSheets: 'Sheets for an exercise or an exam, with an answer key.',
  lab: 'Which rule is missing?',
  drawnLogs: 'Are these logs possible?',
  nextQuestion: 'Next question',
};
