export const labels = {
  addScript: 'Add to playlist',
  addAsNew: 'Add as a new scene',
  replaceScript: 'Replace the saved scene',
  addRun: 'Add your own run',
  edit: 'Edit',
  editScene: (title: string) => `Edit ${title}`,
  editUnsaved: 'Edit (unsaved)',
  editUnsavedScene: (title: string) => `Edit (unsaved) ${title}`,
};
