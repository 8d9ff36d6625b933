/** The texts that only the code of this folder reads, and that load with it. */
export const messages = {
  workFile: {
    fileAdded: 'The file’s work and progress have been added to this browser.',
    unreadableFile:
      'This file of work is damaged, or is from a newer version of Raftlight. Nothing was added. Save it again, or open it in that version.',
    tooManyPictures: (maxMb: number) =>
      `The file has no pictures of slides, because they take more than ${maxMb} MB together. Save a backup of each lecture under “Teach”.`,
  },
  markdownDeck: 'This looks like slides in Markdown. Export them as a PDF, and drop that here.',
  slidePictures: {
    missing:
      'This browser does not have the picture of this slide, and a link cannot hold it. Open the lecture’s web page or file.',
    leftOut: (count: number) =>
      `The file lacks ${count} of the slides’ pictures, because this browser does not have them. Open the lecture’s file or backup first, and save again.`,
    notStored:
      'This browser cannot store the pictures, because its storage is full or blocked. Nothing was added. Free some disk space, or leave private browsing, and try again.',
    onlyInThisTab:
      'This browser cannot store the pictures, because its storage is full or blocked. They show only in this tab, until you reload it.',
    fileTooLarge: (maxMb: number) =>
      `This file is larger than ${maxMb} MB and was not opened. Save each lecture in a file of its own.`,
  },
};
