/** The texts that the feature shows before its chunks have loaded. */
export const labels = {
  page: 'Search for a run',
  aboutPage: 'Break a rule, and look for a run that goes wrong',
  breakScript: 'Try to break it',
  anyRule: 'Can something go wrong from here?',
  event: 'Find a shorter path to this event',
  state: 'Find a shorter path to this state',
};
