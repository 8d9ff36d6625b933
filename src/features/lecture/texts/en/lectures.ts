const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? '' : 's'}`;

function listItems(scenes: number, slides: number): string[] {
  if (slides === 0) return [count(scenes, 'scene')];
  return scenes === 0 ? [count(slides, 'slide')] : [count(scenes, 'scene'), count(slides, 'slide')];
}

/** Texts for the Teach page, and for a student's way through a lecture. */
export const lectures = {
  teach: 'Teach Raft',
  aboutTeach: 'Drop your own slides here as a PDF, or present a ready-made lecture.',
  browse: 'Browse scenes',
  importPdf: 'Import a PDF',
  newLecture: 'New lecture',
  yours: 'Your lectures',
  keptHere: 'Kept in this browser, at this address',
  readyMadeHeading: 'Ready-made',
  readyMade: {
    'short-lecture': { title: 'A 45-minute lecture', topics: 'Elections, majorities and the log' },
    lecture: { title: 'A 90-minute lecture', topics: 'From clocks to safety and membership' },
    'short-lecture-2': { title: 'A lecture on part two', topics: 'Snapshots, membership and clients' },
  },
  untitled: 'Untitled lecture',
  copyOf: (name: string) => `${name} (copy)`,
  summary: (scenes: number, slides: number, minutes: number) =>
    [...listItems(scenes, slides), `${minutes} min`].join(', '),
  received: (summary: string) => `Shared with you: ${summary}`,
  version: {
    open: (summary: string) => `Another version, from a file or a link: ${summary}`,
    added: (time: string) => `Another version, added ${time}`,
    inContents: 'This is another version of one of your lectures. “Teach” lists both.',
  },
  unreadable: (number: number) =>
    `${count(number, 'item')} cannot be opened by this version of Raftlight, and ${number === 1 ? 'is' : 'are'} kept`,
  backup: {
    save: 'Save a backup',
    short: 'Back up',
    needed: 'The latest changes have no backup.',
    why: 'This browser may erase your lectures. The latest changes to this one have no backup.',
    saved: 'The backup includes your speaker notes. Do not give it to students.',
  },
  hasLostMoment: 'A stop has lost its moment',
  hasLostPage: 'A page is not in the new PDF',
  pages: (number: number) => count(number, 'page'),
  waiting: (number: number) => `${count(number, 'what-if')} from class to keep or discard`,
  review: 'Review',
  present: 'Present',
  edit: 'Edit',
  editCopy: 'Edit a copy',
  editLecture: 'Edit the lecture',
  read: 'Open the contents',
  delete: 'Delete',
  deleted: (name: string) => `“${name}” is deleted.`,
  added: (place: number, name: string) => `This is item ${place} of “${name}”.`,
  full: (max: number) => `A lecture can hold up to ${max} scenes and slides. Remove one, or begin another lecture.`,
  homework: {
    set: 'Set homework',
    about: 'The course, the lab or your own exercise. The lab can be graded here.',
    parts: { course: 'Part one:', 'course-2': 'Part two:' },
    names: { course: 'Course scenes as homework', 'course-2': 'Scenes of part two as homework' },
  },
  contents: 'Contents',
  holds: (scenes: number, slides: number, whatIfs: number) =>
    listItems(scenes, slides).join(', ') + (whatIfs === 0 ? '' : ` and ${count(whatIfs, 'what-if')} from class`),
  readCount: (read: number, all: number) => `${read} of ${all} read`,
  isRead: 'Read:',
  place: (place: number, all: number) => `${place} / ${all}`,
  previous: (title: string) => `Previous scene: ${title}`,
  untitledWhatIf: 'A what-if from class',
  answerFirst: 'Answer this question first. The what-if follows it.',
  toOutcome: 'Skip to the outcome',
};
