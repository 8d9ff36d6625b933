export const labels = {
  addScript: 'Add to playlist',
  addAsNew: 'Add as a new scene',
  replaceScript: 'Replace the saved scene',
  ownScene: 'Your own scene',
  aboutOwnScene: 'Play a run, and add stops with your own texts and questions.',
  writeScene: 'Write a scene',
  edit: 'Edit',
  editScene: (title: string) => `Edit ${title}`,
  editUnsaved: 'Edit (unsaved)',
  editUnsavedScene: (title: string) => `Edit (unsaved) ${title}`,
  unsaved: {
    title: 'Unsaved changes',
    about: 'The presentation will show your changes only after you save them in the playlist.',
    open: (title: string) => `Open the changes to “${title}”`,
    present: 'Present without the changes',
  },
};
