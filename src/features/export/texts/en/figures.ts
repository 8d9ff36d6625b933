import { labels } from './labels.ts';

/** Texts for the export dialogs. */
export const figures = {
  title: labels.title,
  about: labels.about,
  open: labels.open,
  /** Texts for exporting a view as a file. */
  picture: {
    heading: 'Picture of this moment',
    about: 'SVG and TikZ (for LaTeX) stay sharp at any size. Mermaid and Markdown list the messages.',
    redrawn: (figures: readonly string[]) =>
      `TikZ differs from the preview: it has the text and the standard picture of “${figures.join('” and “')}”.`,
    of: 'Picture of',
    screen: 'Screen',
    failed: 'The browser could not create this picture. Try a different format.',
    ground: 'Background',
    grounds: { light: 'light', dark: 'dark' },
    width: 'PNG width',
    pixels: (width: number) => `${width} pixels`,
    /** Label of the time range for diagrams, message lists and recordings. */
    stretch: 'Time before this moment',
    ms: (ms: number) => (ms < 1000 ? `${ms} ms` : `${ms / 1000} s`),
    all: 'from the start',
    aboutStretch: 'Stories, diagrams, recordings and message lists (Mermaid and Markdown) cover this period.',
  },
  /** Texts for exporting the time before a moment as an animation. */
  recording: {
    heading: 'Recording',
    shows: (figure: string) => `It shows only “${figure}”.`,
    about: (seconds: number) => `The animation ends at this moment and lasts ${seconds} seconds.`,
    pace: 'Playback per second',
    drawn: (percent: number) => `${percent}% rendered`,
    stop: 'Stop',
    impossible: (kind: string) =>
      `This browser cannot create ${kind} videos. Try the other video format, or save a GIF.`,
    failed: 'The recording could not be created. Try a shorter time range, or save it as a GIF.',
  },
  /** Texts for printing a scene's stops as a handout. */
  handout: {
    heading: 'Print this scene’s stops',
    about:
      'A handout lists the questions; a filmstrip shows every stop. You can save either as a PDF from the print dialog.',
    of: 'Pictures show',
    fitting: 'what each stop is about',
    print: { handout: 'Print a handout with questions', key: 'Print answer key', strip: 'Print a filmstrip' },
    part: (number: number, before: number) =>
      `Part ${number}. Do not read this until you have finished part ${before}, because it may give away some of the answers.`,
    key: 'Answer key',
    whatIfs: 'What-ifs from class. Read these last, because they may give away some of the answers.',
  },
  course: {
    title: (name: string) => `Share “${name}”`,
    about: (whatIfs: number) =>
      `The link holds it as it is now${whatIfs === 0 ? '' : `, with ${whatIfs} ${whatIfs === 1 ? 'what-if' : 'what-ifs'} from class`}. Send a new link after you change it.`,
    tooLong: 'This link is long, and some email programs cut long links. A file is safer.',
    noPictures: 'A link or embed code cannot hold the pictures of your slides. The link has only their titles.',
    opensPresentation: 'Open as a presentation',
    print: 'Print: handout, answer key',
    files: 'Embed or file: lecture, GIFT, CSV',
    saveLecture: 'Save the lecture as a file',
    aboutFile:
      'The lecture’s file holds the same as the link, and the pictures. For your own complete copy, save a backup under “Teach”.',
    untitled: 'A Raft exercise',
    link: 'Link for your students',
    noSecret:
      'The embed code leaves out your notes and comments. The answers are computed in the browser, so they are no secret.',
    frames: 'Embed code for your course page',
    coming: 'Running the scenes to work out the answers…',
    aboutQuestions: 'Use GIFT for Moodle and CSV for spreadsheets. The browser’s print dialog can save a PDF.',
    needLink: (count: number) =>
      `${count} of the questions may need timing or a picture that the export lacks. Such a question says so, and links to its moment if this site is online.`,
    columns: ['Minute', 'Scene', 'Questions'] as readonly string[],
  },
};
