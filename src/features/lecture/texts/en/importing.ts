/** Texts for making slides of files. */
export const importing = {
  title: 'Import slides',
  opening: 'Opening…',
  read: (file: string, done: number, all: number) => `${file}: page ${done} of ${all}`,
  added: (count: number) => (count === 1 ? '1 slide was added.' : `${count} slides were added.`),
  replace: (file: string, lecture: string) => `Replace “${file}” in “${lecture}”`,
  aboutReplace: 'Your scenes, notes and titles stay with their pages.',
  addHere: 'Add its pages after the open item',
  asNewLecture: 'Begin a new lecture with it',
  replaced: (matched: number, added: number, removed: number, lost: number) =>
    `The PDF is replaced. Pages: ${matched} found again, ${added} new, ${removed} removed${lost === 0 ? '' : `, ${lost} marked as lost`}.`,
  changedElsewhere: 'Another tab has changed this lecture meanwhile, so nothing was replaced. Import the PDF again.',
  locked: (file: string) => `“${file}” is locked with a password. Export it again without one.`,
  damaged: (file: string) => `“${file}” is damaged, or is not a PDF. Export or download it again.`,
  badPage: (file: string, page: number) =>
    `Page ${page} of “${file}” cannot be drawn, so nothing was added. Export the PDF again, or try a newer browser.`,
  exportFirst: (file: string) => `Raftlight cannot read “${file}”. Export it as a PDF, and import that.`,
  notInSingleFile:
    'This single file cannot read a PDF. Import it at Raftlight’s web address, and save the lecture as a web page or a backup. Pictures of the pages work here too.',
  readerNotLoaded:
    'The PDF reader is not in the offline copy, and could not be downloaded. Connect to the network, reload the page, and try again. Pictures of the pages work offline too.',
  oldBrowser: 'This browser is too old to read a PDF. Update it, or export the pages as pictures and import those.',
  empty: (file: string) => `“${file}” is empty. Export or download it again.`,
  fileTooLarge: (file: string, maxMb: number) =>
    `“${file}” is larger than ${maxMb} MB. Export it with smaller pictures, or in parts.`,
  badPicture: (file: string) => `This browser cannot read “${file}” as a picture. Save it as PNG or JPEG.`,
  tooManyPages: (count: number, room: number, max: number) =>
    `This lecture has room for ${room} more slides, but you chose ${count}. A lecture holds up to ${max} scenes and slides. Split it into two lectures.`,
  picturesTooLarge: (maxMb: number) =>
    `The pictures of this lecture would take more than ${maxMb} MB. Split it into two lectures.`,
  storageFull:
    'This browser’s storage is full or blocked, so nothing was added. Delete what you do not need in “Your work”, and try again.',
  failed: (error: string) =>
    `The import failed, and nothing was added. Reload the page, or try another browser. (${error})`,
};
