export const labels = {
  addScript: 'Add to playlist',
  addAsNew: 'Add as a new scene',
  replaceScript: 'Replace the saved scene',
  addRun: 'Add your own run',
  unsaved: 'unsaved changes',
  edit: 'Edit',
  editScene: (title: string) => `Edit ${title}`,
};
