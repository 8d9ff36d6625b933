import type { AsyncJob } from '#base/job.ts';
import type { LinkViewOptions } from '#scenario/links/scene-link.ts';
import { runJob } from '#scheduler/run-job.ts';
import { getComparedBranches } from '../store/branches/comparison.ts';
import type { FieldName, Scope } from '../store/fields.ts';
import type { Disclosed } from '../store/link-types.ts';
import { loadWithRetry } from '../store/resource-loading.ts';
import type { Place } from '../store/types.ts';
import { readDebug, writeDebug } from './link-debug.ts';
import {
  readLastStep,
  readNotes,
  readOpeningNote,
  readTitle,
  writeHasNoStops,
  writeLastStep,
  writeNotes,
  writeOpeningNote,
  writeTitle,
} from './link-moment.ts';
import { writeOriginal } from './link-original.ts';
import type { FieldReader, FieldWriter, LinkParts, ReadContext } from './link-parts.ts';
import {
  readColumns,
  readPanes,
  readScriptLine,
  readSelection,
  readTie,
  readWhyNot,
  writeColumns,
  writePanes,
  writeScriptLine,
  writeSelection,
  writeTie,
  writeWhyNot,
} from './link-screen.ts';

/** How each field that a recipient may see travels in a link. See "Links" in src/page/README.md. */

/** `run` stands for the run's own payload, which write-link.ts writes and link-run.ts reads before any part. */
interface CarriedRow {
  readonly write: FieldWriter | 'run';
  readonly read: FieldReader | 'run';
}

interface OmittedRow {
  /** Why no link carries the field. */
  readonly reason: string;
}

type VisibleField = FieldName<Scope, 'projector' | 'recipient'>;

/** The rows of a feature that has been removed may stay. */
export type LinkFieldTable<Name extends string = VisibleField> = Record<Name, CarriedRow | OmittedRow>;

export function loadComparisonLinks() {
  return loadWithRetry('rest', () => import('./link-beside.ts'));
}

const writeBeside: FieldWriter = async ({ state }) => {
  const pair = getComparedBranches(state);
  if (pair === null) return {};
  return { screen: { beside: await runJob((await loadComparisonLinks()).describeBeside(state, pair)) } };
};

const readBeside: FieldReader = async (place, { screen }, context) => {
  if (screen?.beside === undefined) return place;
  return runJob((await loadComparisonLinks()).withBeside(place, screen.beside, context));
};

export function loadNoteRunLinks() {
  return loadWithRetry('rest', () => import('./link-note-runs.ts'));
}

const writeNotesWithRuns: FieldWriter = async (content, view) => {
  const { notes, branches } = content.state;
  if (notes.length === 0 || branches.length === 1) return writeNotes(content, view);

  const runs = await runJob((await loadNoteRunLinks()).describeRuns(content, view));
  return { ...(await writeNotes(content, view)), runs };
};

const readNotesWithRuns: FieldReader = async (place, parts, context) => {
  const noted = await readNotes(place, parts, context);
  return parts.runs === undefined ? noted : runJob((await loadNoteRunLinks()).withRuns(noted, parts.runs, context));
};

const IN_RUN = { write: 'run', read: 'run' } as const;
const DEBUG = { write: writeDebug, read: readDebug };
const PANES = { write: writePanes, read: readPanes };
const SCRIPT_LINE = { write: writeScriptLine, read: readScriptLine };
const ANSWERS = { reason: 'The recipient answers the questions anew.' };
const PLAYBACK = { reason: 'A link opens paused, and plays at the speed that its recipient has chosen.' };

/** The readers run in this order, and each sees what those above it have read. Fields may share a row. */
export const LINK_FIELDS = {
  scenario: IN_RUN,
  linkOptions: IN_RUN,
  language: IN_RUN,
  source: { write: writeHasNoStops, read: 'run' },
  branchId: { write: writeOriginal, read: 'run' },
  followedServers: DEBUG,
  linkedQueries: DEBUG,
  breakpoints: DEBUG,
  watches: DEBUG,
  besideId: { write: writeBeside, read: readBeside },
  branches: { write: writeLastStep, read: readLastStep },
  cursor: { write: writeTie, read: readTie },
  selection: { write: writeSelection, read: readSelection },
  whyNot: { write: writeWhyNot, read: readWhyNot },
  panes: PANES,
  tabs: PANES,
  columns: { write: writeColumns, read: readColumns },
  scriptDraft: SCRIPT_LINE,
  chosenLine: SCRIPT_LINE,
  notes: { write: writeNotesWithRuns, read: readNotesWithRuns },
  sharedMoment: { write: writeTitle, read: readTitle },
  openNote: { write: writeOpeningNote, read: readOpeningNote },

  guesses: ANSWERS,
  firstGuesses: ANSWERS,
  dismissedStop: ANSWERS,
  runId: { reason: 'Each opening of a link is a run of its own.' },
  wayBack: { reason: 'It holds places that are not on the screen.' },
  isAtClosingScreen: { reason: 'A link leads to the last stop, from where the closing screen is one key away.' },
  route: { reason: 'A route page has a link of its own, without a place (route-link.ts).' },
  resultLinks: { reason: 'Only the link of a route page has one.' },
  playing: PLAYBACK,
  speed: PLAYBACK,
  hasStepped: PLAYBACK,
  isReplaying: PLAYBACK,
  playUntil: PLAYBACK,
  glide: PLAYBACK,
  overlay: { reason: 'The pointer and the strokes belong to a running presentation.' },
  ruleEditor: { reason: 'Its text is a draft. The feature names the rule in `view`, and opens it with the run’s own.' },
} as const satisfies LinkFieldTable & Record<string, CarriedRow | OmittedRow>;

export type CarriedField = {
  [Name in keyof typeof LINK_FIELDS]: (typeof LINK_FIELDS)[Name] extends CarriedRow ? Name : never;
}[keyof typeof LINK_FIELDS];

const CARRIED_ROWS = [...new Set<CarriedRow | OmittedRow>(Object.values(LINK_FIELDS))].filter((row) => 'write' in row);

export async function writeParts(content: Disclosed, view: LinkViewOptions): Promise<LinkParts> {
  let parts: LinkParts = {};
  for (const { write } of CARRIED_ROWS) {
    if (write === 'run') continue;
    const { details, screen, ...others } = await write(content, view);
    parts = { ...parts, ...others, details: { ...parts.details, ...details }, screen: { ...parts.screen, ...screen } };
  }
  return parts;
}

export async function* readParts(start: Place, parts: LinkParts, context: ReadContext): AsyncJob<Place, undefined> {
  let place = start;
  for (const { read } of CARRIED_ROWS) {
    if (read !== 'run') place = await read(place, parts, context);
    yield;
  }
  return place;
}
