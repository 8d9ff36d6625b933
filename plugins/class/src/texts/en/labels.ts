/** The texts that the feature shows before its chunks have loaded. */
export const labels = {
  aboutPolls: 'Students answer with cards, or on their phones if you run a server.',
  command: 'Ask the class…',
};
