/** Playlists, and the problems of a scene that is being written. */

/** Texts for playlists, which are sequences of scenes for a lecture. */
export const playlists = {
  region: 'Lecture',
  copied: 'Link copied.',
  notCopied: (link: string) => `The browser blocked clipboard access. Here is the link: ${link}`,
  placeSaid: (place: number, all: number) => `Scene ${place} of ${all} in the lecture`,
  next: (title: string) => `Next scene: ${title}`,
  nextSlide: (title: string) => `Next slide: ${title}`,
  noPrevious: 'This is the first scene in the lecture',
  noNext: 'This is the last scene in the lecture',
  nextScene: 'Next scene in the lecture',
  previousScene: 'Previous scene in the lecture',
  noSuchStop: (item: number, stop: number, count: number) =>
    `Item ${item} of the lecture names stop ${stop}, but its scene ends at stop ${count}. Correct its range.`,
  leave: 'Leave the lecture',
  notIn: 'No lecture is open.',
};

/** Validation messages for a scene being authored. Stops are numbered from 1. */
export const sceneProblems = {
  ignoredAction: 'Event {step}: “{action}” does nothing there: {reason}. Move it to a different time or remove it.',
  unreached: 'The run never reaches stop {stop}, or never reaches the point where its answer is revealed.',
  momentLost: 'Stop {stop} has lost its moment, because the run has changed. Open the stop, and move it or keep it.',
  unreachedFrame:
    'Stop {stop}: the run has not reached frame {frame} of its figure by then. Choose an earlier moment in the scene’s file.',
  noChoiceHolds: 'Stop {stop}: none of the choices turns out to be correct.',
  undecided: 'Stop {stop}: {holding} choices turn out to be correct.',
  unreadable: 'Stop {stop}: {member} cannot be parsed.',
  silent: 'Stop {stop} has no text.',
  broken: 'Event {step} violates {invariant}, although no rule is broken on purpose.',
  noStops: 'There are no stops yet.',
  noTitle: 'The scene has no title.',
} as const;
