/** The texts that the feature shows before its chunks have loaded. */
export const labels = {
  letFaultsHappen: 'Let faults happen',
  alreadyViolated: 'a safety rule is already violated',
};
