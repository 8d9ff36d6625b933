/** The links to the article. It is in English only, and translations say so. */
export const labels = {
  invitation: 'New to Raft? Read the article',
  read: 'Read the article',
  teaser: 'Would you rather read? “Raft, by breaking it” explains Raft from the start, with figures to play with.',
};
