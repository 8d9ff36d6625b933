export const labels = {
  addScript: 'Add to playlist',
  updateScript: 'Save in playlist',
  addRun: 'Add your own run',
  edit: 'Edit',
  editScene: (title: string) => `Edit ${title}`,
};
