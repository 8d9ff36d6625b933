/** The texts of a request's card, and of the list of all requests. */
export const messages = {
  requestCard: {
    allSteps: 'All {count} steps',
    share: 'Share {count:this step|these # steps}',
    code: 'Show the line that answered',
    earlier: 'Show {count} earlier {count:request|requests}',
    notSent: 'No client has sent this command in the run so far.',
    hidden: 'The history is hidden until you answer the question.',
  },
} as const;
