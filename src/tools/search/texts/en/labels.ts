/** The texts that the tool shows before its chunks have loaded. */
export const labels = {
  anyRule: 'Can something go wrong from here?',
  event: 'Find a shorter way to this event',
  state: 'Find a shorter way to this state',
};
