/** The texts that only the code of this folder reads, and that load with it. */
export const messages = {
  workFile: {
    fileAdded: 'The file’s work and progress have been added to this browser.',
    unreadableFile:
      'This file of work is damaged, or is from a newer version of Raftlight. Nothing was added. Save it again, or open it in that version.',
  },
};
