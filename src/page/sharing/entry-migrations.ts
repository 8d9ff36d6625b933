import { omit } from '#base/omit.ts';
import { type LinkDebug, type LinkScreen, NOTE_COLUMNS, type NoteMark } from '#scenario/links/link-screen.ts';
import { fromStoredMode } from '#scenario/links/scene-link.ts';
import type { StopJson } from '#scenario/types.ts';
import type { StoredBranch, StoredPlace, StoredWayBack } from '../store/stored-place.ts';
import type { ExampleRun, Place, ScenarioOrigin } from '../store/types.ts';
import { PLAIN_PICTURE } from '../store/view/pane-choice.ts';
import { ENTRY_VERSION, type HistoryEntry } from './history-entry.ts';
import { toPaneFields } from './link-screen.ts';

/** Reads a history entry of any version. No other code knows the shape of an older one. */

/** The migration at index N - 1 turns version N into the next. */
const MIGRATIONS: readonly ((entry: never) => object)[] = [migrateVersion1, migrateVersion2];

/**
 * Parses a history entry and migrates it. Null for an entry of a newer version. Entries are JSON text, which browsers
 * clone ten times faster than objects.
 */
export function readHistoryEntry(data: unknown): HistoryEntry | null {
  const stored = (typeof data === 'string' ? JSON.parse(data) : data) as { readonly version?: number } | null;
  const version = stored?.version ?? 1;
  if (stored === null || version > ENTRY_VERSION) return null;

  let entry: object = stored;
  for (const migrate of MIGRATIONS.slice(version - 1)) entry = migrate(entry as never);
  return entry as HistoryEntry;
}

/** Version 2, up to release 0.15.0, has one draft of a note, which is about the place's moment. */
interface Entry2 extends Omit<HistoryEntry, 'version' | 'place'> {
  readonly version: 2;
  readonly place?: Place2 | undefined;
}

interface Place2 extends StoredPlace {
  readonly noteDraft?: string | null;
  /** The mark's kind and values, separated by spaces. */
  readonly markDraft?: string | null;
}

function migrateVersion2({ place, ...entry }: Entry2): HistoryEntry {
  return { ...entry, version: 3, place: place && migratePlace2(place) };
}

function migratePlace2({ noteDraft, markDraft, wayBack, ...unchanged }: Place2): StoredPlace {
  const place = { ...unchanged, wayBack: wayBack && { ...wayBack, place: migratePlace2(wayBack.place) } };
  if (typeof noteDraft !== 'string') return place;

  const mark = migrateMarkKey2(markDraft ?? '');
  // An empty fingerprint fits any run that has the moment.
  const draft = { text: noteDraft, cursor: place.cursor ?? { step: 0, atUs: 0 }, fingerprint: '' };
  return { ...place, noteDrafts: [mark === null ? draft : { ...draft, mark }] };
}

function migrateMarkKey2(key: string): NoteMark | null {
  const [kind, ...values] = key.split(' ');
  const [first = 0, second = 0, ordinal = 0, copy = 0] = values.map(Number);
  if (kind === 'server') return { kind, id: first };
  if (kind === 'entry') return { kind, index: first, term: second };
  if (kind === 'message') return { kind, ref: { from: first, to: second, ordinal, copy } };

  const column = NOTE_COLUMNS.find((name) => name === values[1]);
  return column === undefined ? null : { kind: 'value', server: first, column };
}

/** Version 1, up to release 0.14.0, has no `version`. It spreads a place over four members. */
interface Entry1 extends Surroundings1 {
  readonly raftlight?: Session1;
  readonly tools?: Partial<Omit<StoredPlace, 'scenario' | 'branches'>>;
  readonly questions?: HistoryEntry['tab'];
  readonly language?: string;
}

interface Surroundings1 {
  readonly screen?: LinkScreen;
  readonly debug?: LinkDebug;
}

interface Session1 extends Omit<StoredPlace, 'source' | 'cursor' | 'branches'> {
  readonly session: number;
  readonly source: Origin1;
  readonly cursor: Place['cursor'];
  readonly branches: readonly (StoredBranch & { readonly beats?: readonly StopJson[] })[];
  readonly told?: number;
}

/** Each way back is a session inside the run's origin. */
type Origin1 = ScenarioOrigin & {
  readonly replaced?: Surroundings1 & { readonly text: string; readonly session: Session1 };
  readonly example?: ExampleRun & { readonly ownRun?: Session1 | null };
  readonly interruptedLecture?: Session1;
  /** The rule that an exercise asks for. Its editor was open, but was not stored. */
  readonly exercise?: string;
};

function migrateVersion1({ raftlight, tools, questions, language, ...surroundings }: Entry1): Entry2 {
  const place = raftlight?.session === 1 ? { ...migrateSession1(raftlight, surroundings), ...tools } : undefined;
  return { version: 2, place, tab: questions, language };
}

function migrateSession1(stored: Session1, { screen, debug }: Surroundings1 = {}): StoredPlace {
  const { session: _, told, source, branches, view = {}, guesses = {}, ...unchanged } = stored;
  const origins = [source, ...branches.flatMap(({ setup }) => setup?.source ?? [])];

  return {
    firstGuesses: guesses,
    ...unchanged,
    runId: Math.random(),
    guesses,
    dismissedStop: told ?? null,
    view: view.mode === undefined ? view : { ...view, mode: fromStoredMode(view.mode) },
    source: migrateOrigin1(source),
    branches: branches.map(({ beats, setup, ...branch }) => ({
      ...branch,
      ...(beats && { stops: beats }),
      ...(setup && { setup: { ...setup, source: migrateOrigin1(setup.source) } }),
    })),
    wayBack: origins.map(findWayBack1).find((wayBack) => wayBack !== undefined),
    ...migrateRuleExercise1(stored),
    ...(screen && migrateScreen1(screen)),
    ...(debug && { followedServers: debug.follow, linkedQueries: omit(debug, 'follow') }),
  };
}

function migrateScreen1({
  panes,
  selection,
  whyNot,
  columns,
}: LinkScreen): Partial<Omit<StoredPlace, 'scenario' | 'branches'>> {
  return {
    ...(panes === undefined ? { panes: PLAIN_PICTURE } : toPaneFields(panes, [])),
    selection: selection ?? null,
    whyNot: whyNot ?? null,
    columns: columns ?? {},
  };
}

/**
 * Returns the `ruleEditor` field for an exercise in an entry of version 1. The field belongs to a feature, which a
 * build may lack.
 */
function migrateRuleExercise1({ source: { exercise }, scenario }: Session1): object {
  const [name, source] = Object.entries(scenario.rules ?? {}).find(([rule]) => rule === exercise) ?? [];
  return name === undefined ? {} : { ruleEditor: { name, source, isExercise: true, layout: 'full' } };
}

function migrateOrigin1(origin: Origin1): ScenarioOrigin {
  const { example } = origin;
  const rest = omit(origin, 'replaced', 'interruptedLecture');
  return { ...rest, ...(example && { example: omit(example, 'ownRun') }) } as ScenarioOrigin;
}

function findWayBack1({ replaced, example, interruptedLecture }: Origin1): StoredWayBack | undefined {
  if (replaced) return { reason: 'script', text: replaced.text, place: migrateSession1(replaced.session, replaced) };
  if (example?.ownRun) return { reason: 'example', place: migrateSession1(example.ownRun) };
  return interruptedLecture && { reason: 'lecture', place: migrateSession1(interruptedLecture) };
}
