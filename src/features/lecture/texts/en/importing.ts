/** Texts for making slides of files. */
export const importing = {
  title: 'Import slides',
  opening: 'Opening…',
  read: (file: string, done: number, all: number) => `${file}: page ${done} of ${all}`,
  added: (count: number) => (count === 1 ? '1 slide was added.' : `${count} slides were added.`),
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
