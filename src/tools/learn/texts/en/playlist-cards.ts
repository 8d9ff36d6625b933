import { fillTemplate } from '../../../../texts/text.ts';

/** Texts for choosing, editing and stepping through playlists, beyond the page's own `playlists`. */
export const playlistCards = {
  heading: 'Playlists',
  shortLecture: 'A 45-minute lecture',
  lecture: 'A 90-minute lecture',
  own: 'Your playlist',
  about: (scenes: number, minutes: number) =>
    fillTemplate('{scenes} {scenes:scene|scenes}, {minutes} min', { scenes, minutes }),
  empty: 'Open a subject and add scenes. Then present your list, or send it as a link.',
  open: 'Open',
  openList: (name: string) => `Open: ${name}`,
  present: 'Present',
  presentList: (name: string) => `Present: ${name}`,
  copy: 'Copy link',
  copyList: (name: string) => `Copy link: ${name}`,
  clear: 'Empty it',
  add: 'Add to your playlist',
  addThis: (title: string) => `Add ${title} to your playlist`,
  full: (most: number) => `A playlist holds ${most} scenes at most.`,
  isIn: 'In your playlist',
  remove: (title: string) => `Remove ${title}`,
  earlier: (title: string) => `${title} earlier`,
  later: (title: string) => `${title} later`,
  place: (place: number, all: number) => `${place} / ${all}`,
  previous: (title: string) => `Previous scene: ${title}`,
};
