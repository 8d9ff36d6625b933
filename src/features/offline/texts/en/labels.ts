export const labels = {
  save: 'Save for offline use (3 MB)',
  saved: 'Raftlight now works offline.',
  failed: 'The offline copy could not be saved. Check your connection, and try again.',
};
