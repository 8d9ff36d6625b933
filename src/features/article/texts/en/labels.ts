/** The links to the article and the manual. They are in English only, and translations say so. */
export const labels = {
  invitation: 'New to Raft? Read the article',
  shortInvitation: 'Article',
  read: 'Read the article',
  manual: 'Manual',
  /** By their paths below `manual/`. */
  manualPages: { 'tutorial/': 'Tutorial', 'scripts/': 'Scripts', 'debugging/': 'Debugging', 'lecturing/': 'Lecturing' },
  manualElsewhere: (path: string) =>
    `This copy has no manual. You can find it at ${path} on the Raftlight site, or in the docs folder of the package.`,
};
