import { defaultScenario } from '#scenario/defaults.ts';
import type { Persisted } from './persisted.ts';
import type { AppState, Place, RunDocument } from './types.ts';
import { persistedPanes } from './view/pane-choice.ts';
import { persistedPreferences } from './view/preferences.ts';

/** One row for each field of the store, including those that features add. See "State" in src/page/README.md. */

/**
 * How long a value lasts.
 *
 * - `document` and `view` make up the place, and so last as long as the run. An edit changes the document, and undoing
 *   it leaves the view alone.
 * - `tab` stays when another place opens, and survives a reload.
 * - `address` is read from the URL.
 * - `browser` is shared by all tabs.
 * - `transient` ends with the page.
 */
export type Scope = 'document' | 'view' | 'tab' | 'address' | 'browser' | 'transient';

/** The widest circle that may see a value: a presentation's projector, the recipient of a link, or only its owner. */
type Viewer = 'projector' | 'recipient' | 'owner';

interface Row<Value, S extends Scope, V extends Viewer = Viewer> {
  readonly scope: S;
  readonly seenBy: V;
  readonly initial: Value;
}

interface BrowserRow<Value> {
  readonly scope: 'browser';
  readonly seenBy: 'owner';
  readonly persisted: Persisted<Value>;
}

type RowFor<Name, Value> = Name extends keyof RunDocument
  ? Row<Value, 'document'>
  : Name extends keyof Place
    ? Row<Value, 'view'>
    : Row<Value, 'tab' | 'address' | 'transient'> | BrowserRow<Value>;

/** The table of a state. The rows of a feature that has been removed may stay. */
export type FieldTable<State> = { readonly [Name in keyof State]-?: RowFor<Name, State[Name]> } & {
  readonly [name: string]: unknown;
};

function row<S extends Scope, V extends Viewer, const Value>(scope: S, seenBy: V, initial: Value): Row<Value, S, V> {
  return { scope, seenBy, initial };
}

export const FIELDS = {
  scenario: row('document', 'projector', defaultScenario),
  source: row('document', 'projector', { kind: 'first' }),
  // A timeline grows in place, so each run makes its own first branch.
  branches: row('document', 'projector', []),
  branchId: row('document', 'projector', 1),
  besideId: row('document', 'projector', null),
  cursor: row('document', 'projector', { step: 0, atUs: 0 }),
  scriptDraft: row('document', 'projector', null),
  chosenLine: row('document', 'projector', null),
  guesses: row('document', 'projector', {}),
  firstGuesses: row('document', 'projector', {}),
  dismissedStop: row('document', 'projector', null),
  notes: row('document', 'recipient', []),
  sharedMoment: row('document', 'recipient', null),

  runId: row('view', 'projector', 0),
  wayBack: row('view', 'projector', null),
  linkOptions: row('view', 'projector', {}),
  isAtClosingScreen: row('view', 'projector', false),
  selection: row('view', 'recipient', null),
  whyNot: row('view', 'recipient', null),
  panes: row('view', 'recipient', null),
  tabs: row('view', 'recipient', []),
  columns: row('view', 'recipient', {}),
  followedServers: row('view', 'recipient', []),
  linkedQueries: row('view', 'recipient', { breakpoints: [], watches: [] }),
  openNote: row('view', 'recipient', null),
  firstVisit: row('view', 'owner', false),
  bet: row('view', 'owner', { after: 0, server: null }),
  table: row('view', 'owner', null),
  diagram: row('view', 'owner', null),
  timestamps: row('view', 'owner', null),
  isEditingCode: row('view', 'owner', null),
  everyEvent: row('view', 'owner', null),
  lastJump: row('view', 'owner', null),
  arePanesCovered: row('view', 'owner', false),
  isShareDocked: row('view', 'owner', false),
  noteDrafts: row('view', 'owner', []),
  titleDraft: row('view', 'owner', null),
  recordIds: row('view', 'owner', {}),

  breakpoints: row('tab', 'recipient', []),
  watches: row('tab', 'recipient', []),
  claims: row('tab', 'owner', []),
  commandDraft: row('tab', 'owner', null),
  areContentsOpen: row('tab', 'owner', false),

  route: row('address', 'recipient', null),
  resultLinks: row('address', 'recipient', []),
  language: row('address', 'recipient', 'en'),
  languageOfLink: row('address', 'owner', false),

  preferences: { scope: 'browser', seenBy: 'owner', persisted: persistedPreferences },
  savedPanes: { scope: 'browser', seenBy: 'owner', persisted: persistedPanes },

  playing: row('transient', 'projector', false),
  speed: row('transient', 'projector', null),
  hasStepped: row('transient', 'projector', false),
  isReplaying: row('transient', 'projector', false),
  playUntil: row('transient', 'projector', null),
  glide: row('transient', 'projector', null),
  overlay: row('transient', 'projector', {
    blank: false,
    frozen: false,
    hand: 'none',
    pointer: null,
    strokes: [],
    showsStory: false,
  }),
  editId: row('transient', 'owner', 0),
  revision: row('transient', 'owner', 0),
  progress: row('transient', 'owner', null),
  undoStack: row('transient', 'owner', []),
  redoStack: row('transient', 'owner', []),
  undoGroup: row('transient', 'owner', null),
  hasForgottenUndo: row('transient', 'owner', false),
  viewport: row('transient', 'owner', {
    screen: 'wide',
    isTall: true,
    isVeryTall: true,
    isSpacious: true,
    fitsThreePanes: true,
  }),
  discLines: row('transient', 'owner', null),
  hasRequestRows: row('transient', 'owner', false),
  isOpeningLink: row('transient', 'owner', false),
  dialog: row('transient', 'owner', null),
  menu: row('transient', 'owner', null),
  notice: row('transient', 'owner', null),
  hover: row('transient', 'owner', null),
  isLegendOpen: row('transient', 'owner', false),
  isCodeEditorOpen: row('transient', 'owner', false),
  areActionsUnfolded: row('transient', 'owner', false),
  isChoosing: row('transient', 'owner', false),
  jumpCount: row('transient', 'owner', 0),
  clickedCard: row('transient', 'owner', null),
  storySubject: row('transient', 'owner', null),
  insertionPoint: row('transient', 'owner', null),
  firstDifferenceUs: row('transient', 'owner', null),
  requestedRule: row('transient', 'owner', null),
  requestedField: row('transient', 'owner', null),

  // The fields of features. Each declares its type by augmenting `PlaceView` or `ViewState`.
  sceneEditor: row('view', 'owner', undefined),
  ruleEditor: row('view', 'projector', undefined),
  searchRequest: row('view', 'owner', undefined),
  scriptSearch: row('transient', 'owner', undefined),
  foundEvent: row('transient', 'owner', undefined),
} as const satisfies FieldTable<AppState>;

type Fields = typeof FIELDS;

/** The names of the fields that have one of these scopes, and one of these circles. */
export type FieldName<S extends Scope = Scope, V extends Viewer = Viewer> = {
  [Name in keyof AppState]-?: Fields[Name] extends { scope: S; seenBy: V } ? Name : never;
}[keyof AppState];

export function listFields<S extends Scope, V extends Viewer = Viewer>(
  scopes: readonly S[],
  seenBy?: V,
): readonly FieldName<S, V>[] {
  const rows = Object.entries(FIELDS).filter(
    ([, field]) => scopes.some((scope) => scope === field.scope) && (seenBy === undefined || seenBy === field.seenBy),
  );
  return rows.map(([name]) => name as FieldName<S, V>);
}

/**
 * Copies the named fields. The result has each of the names, also those that `source` lacks, so that setting it clears
 * them.
 */
export function pickFields<Source, Name extends keyof Source>(
  source: Source,
  names: readonly Name[],
): Pick<Source, Name> {
  return Object.fromEntries(names.map((name) => [name, source[name]])) as Pick<Source, Name>;
}

/** Returns the values with which the page starts. */
export function readInitialFields<S extends Scope>(...scopes: readonly S[]): Pick<AppState, FieldName<S>> {
  const entries = listFields(scopes).map((name: FieldName) => {
    const field = FIELDS[name];
    return [name, field.scope === 'browser' ? field.persisted.get() : field.initial];
  });
  return Object.fromEntries(entries) as Pick<AppState, FieldName<S>>;
}

export function getFieldStorage<Name extends FieldName<'browser'>>(name: Name): Persisted<AppState[Name]> {
  const stored: { readonly [Each in FieldName<'browser'>]: BrowserRow<AppState[Each]> } = FIELDS;
  return stored[name].persisted;
}
