/** The texts that the feature shows before its chunks have loaded. */
export const labels = {
  aboutSafetyRules:
    'A safety rule is something that must always hold in Raft. The page checks these rules at every step. The legend explains each symbol.',
  symptoms: 'Find a bug from its symptom',
  typeLogs: 'Check logs from an exam',
  writeExercise: 'Write your own homework',
  toSequel: 'Continue to the next question',
  toTask: 'Continue to the task',
  toRule: 'Continue: write the rule',
  toChapter: (number: number) => `Continue to chapter ${number}`,
  toRecap: 'Continue to the rules of Raft',
};
