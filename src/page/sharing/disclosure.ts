import { isDeepEqual } from '#base/deep-equal.ts';
import { omit } from '#base/omit.ts';
import {
  type ClassWhatIf,
  formatLecture,
  type Lecture,
  needsListLink,
  type PlaylistItem,
  type Slide,
} from '#scenario/library/playlist.ts';
import type { LinkDebug } from '#scenario/links/link-screen.ts';
import type { Scenario, StopJson } from '#scenario/types.ts';
import { getPaneChoice } from '../layout/layout-inputs.ts';
import { getLayout } from '../layout/use-layout.ts';
import { getActiveLecture } from '../scene/playlist.ts';
import { getBranchScenario } from '../store/branches/branching.ts';
import { hasStops, isShownToOthers, listLinkedBranches } from '../store/current-run.ts';
import { listFields, pickFields } from '../store/fields.ts';
import { type Disclosed, type DisclosedField, WITHHELD_FIELDS } from '../store/link-types.ts';
import { selectQueries } from '../store/place.ts';
import { scriptRuntimePort } from '../store/ports.ts';
import { loadWithRetry } from '../store/resource-loading.ts';
import { getScriptLine } from '../store/script/script.ts';
import { isPresentationMode } from '../store/selectors.ts';
import type { AppState, Branch, ScenarioOrigin } from '../store/types.ts';
import { PLAIN_PICTURE } from '../store/view/pane-choice.ts';
import { toLinkDebug } from './link-debug.ts';

/**
 * The one gate for what leaves the page. Every link, file and piece of embed code that *Share* offers is built from what
 * `disclose` returns, or from its parts for a scenario and a lecture. A backup is the user's own copy, and has everything.
 */

/** `notes` are those of senders, `queries` the breakpoints and watches, and `original` the run that a what-if has left. */
type PrivatePart = 'speakerNotes' | 'comments' | 'notes' | 'title' | 'queries' | 'original';

const PERMITTED = {
  /** A link or a file whose author has ticked the speaker notes. */
  speaker: ['speakerNotes', 'comments', 'notes', 'title', 'queries', 'original'],
  /** Any other link or file of a run, and the address bar. */
  recipient: ['comments', 'notes', 'title', 'queries', 'original'],
  /** Every character makes a code harder to scan, so it has no title either. */
  qrCode: ['queries'],
  /** Embed code, a lecture's link and file, and what a class takes home. */
  students: ['title'],
} as const satisfies Record<string, readonly PrivatePart[]>;

export type LinkPurpose = keyof typeof PERMITTED;

function permits(purpose: LinkPurpose, part: PrivatePart): boolean {
  const parts: readonly PrivatePart[] = PERMITTED[purpose];
  return parts.includes(part);
}

const DISCLOSED_FIELDS = [
  ...listFields(['document', 'view'], 'projector'),
  ...listFields(['document', 'view'], 'recipient'),
].filter((name): name is DisclosedField => !WITHHELD_FIELDS.some((withheld) => withheld === name));

export async function disclose(state: AppState, purpose: LinkPurpose): Promise<Disclosed> {
  // A presentation or an embed does not show the notes, so its user could not know that they are sent.
  const hasNotes = permits(purpose, 'notes') && !isShownToOthers(state);
  const presentsCode = isPresentationMode(state) && getLayout(state).column === 'code';
  const hasEditor = state.scriptDraft !== null && !presentsCode;

  const derived = {
    scriptLine: hasEditor ? (getScriptLine(state) ?? 0) : null,
    hasStops: hasStops(state),
    debug: permits(purpose, 'queries') ? getSharedDebug(state) : undefined,
    hasOriginal: permits(purpose, 'original'),
  };
  const fields: Disclosed['state'] = {
    ...pickFields(state, DISCLOSED_FIELDS),
    ...getSharedPanes(state, presentsCode),
    scenario: await discloseScenario(state.scenario, purpose),
    source: discloseOrigin(state.source, purpose),
    branches: await Promise.all(state.branches.map((branch) => discloseBranch(state, branch, purpose))),
    linkOptions: await discloseView(state, purpose),
    notes: hasNotes ? state.notes : [],
    sharedMoment: permits(purpose, 'title') ? state.sharedMoment : null,
  };
  return { ...derived, state: fields };
}

/** Returns the panes that a link carries. Of the presenter's panes, the audience sees at most the code. */
function getSharedPanes(state: AppState, presentsCode: boolean): Pick<AppState, 'panes' | 'tabs'> {
  if (presentsCode) return { panes: { isDebuggerOpen: true, sidePanes: ['code'] }, tabs: ['code'] };
  if (isPresentationMode(state)) return { panes: PLAIN_PICTURE, tabs: [] };
  return { panes: getPaneChoice(state, state.firstVisit), tabs: state.tabs };
}

/**
 * Returns the breakpoints and watches that a link carries. The user's own are shared only while the debugger shows
 * them, and those of a link are always passed on. Either could point to a hidden rule, or to a task's solution.
 */
export function getSharedDebug(state: AppState): LinkDebug | undefined {
  const hasSecret = state.branches.some(({ timeline }) => timeline.spec.secret === true);
  const isExercise = state.source.kind === 'task' || state.source.asksForRule === true;
  if (hasSecret || isExercise || isPresentationMode(state)) return undefined;
  return toLinkDebug(getLayout(state).isDebugging ? state : { followedServers: [], ...selectQueries(state, 'linked') });
}

/** Whether the place holds speaker notes other than the library's, which travel in no link. */
export async function hasSpeakerNotes(state: AppState): Promise<boolean> {
  const listPrivateParts = (each: Disclosed['state']): unknown[] => {
    const ownBranches = each.branches.filter(({ setup }) => (setup ?? each).source.kind !== 'scene');
    const scenarios = ownBranches.map((branch) => getBranchScenario(each, branch));
    return [each.linkOptions.list, each.source, scenarios.map(({ beats, script }) => [beats, script?.text])];
  };
  return !isDeepEqual(listPrivateParts((await disclose(state, 'recipient')).state), listPrivateParts(state));
}

async function discloseBranch(state: AppState, branch: Branch, purpose: LinkPurpose): Promise<Branch> {
  const { id, stops, setup } = branch;
  const copy = { ...branch, ...(stops && { stops: discloseStops(stops, purpose) }) };
  if (setup === undefined) return copy;

  const isShown = id === state.branchId || id === state.besideId;
  const isPublic = setup.source.kind === 'scene' || listLinkedBranches(state).includes(branch);
  const scenario = isShown || isPublic ? setup.scenario : await withoutDeletedComments(setup.scenario, state.scenario);
  const source = discloseOrigin(setup.source, purpose);
  return { ...copy, setup: { ...setup, source, scenario: await discloseScenario(scenario, purpose) } };
}

function discloseOrigin(source: ScenarioOrigin, purpose: LinkPurpose): ScenarioOrigin {
  return source.kind === 'slide' ? { ...source, slide: discloseSlide(source.slide, purpose) } : source;
}

/** The name of a PDF's file is as private as a note. */
function discloseSlide(slide: Slide, purpose: LinkPurpose): Slide {
  return permits(purpose, 'speakerNotes') ? slide : omit(slide, 'notes', 'pdf');
}

/**
 * Returns a run that is not on the screen with only those comments that the shown one has too. An earlier text of the
 * user's own may have some that they have deleted since.
 */
async function withoutDeletedComments(scenario: Scenario, shown: Scenario): Promise<Scenario> {
  const { script, code } = scenario;
  const copy = code === undefined ? scenario : { ...scenario, code: withoutCodeComments(code, shown.code) };
  if (script === undefined || script.text === shown.script?.text) return copy;

  const { keepPublicLines } = await loadWithRetry('rest', scriptRuntimePort.load);
  const publicLines = keepPublicLines(script.text, 0).split('\n');
  const shownLines = new Set(shown.script?.text.split('\n'));
  const lines = script.text
    .split('\n')
    .map((line, index) => (shownLines.has(line) ? line : (publicLines[index] ?? '')));
  // A script's title is its first comment.
  const title = shown.title === undefined ? {} : { title: shown.title };
  return { ...omit(copy, 'title'), ...title, script: { ...script, text: lines.join('\n') } };
}

/**
 * Returns the link options without what this purpose must not reveal, since an active playlist holds its own scenes
 * whole.
 */
async function discloseView(state: AppState, purpose: LinkPurpose): Promise<AppState['linkOptions']> {
  if (!needsListLink(state.linkOptions.list ?? '')) return state.linkOptions;
  return { ...state.linkOptions, list: formatLecture(await discloseLecture(getActiveLecture(state), purpose)) };
}

export async function discloseLecture(lecture: Lecture, purpose: LinkPurpose): Promise<Lecture> {
  const { id, title, address, itemIds, list } = lecture;
  return { id, title, address, itemIds, list: await Promise.all(list.map((item) => discloseItem(item, purpose))) };
}

async function discloseItem(item: PlaylistItem, purpose: LinkPurpose): Promise<PlaylistItem> {
  const discloseWhatIf = async (whatIf: ClassWhatIf): Promise<ClassWhatIf> => ({
    ...whatIf,
    scenario: await discloseScenario(whatIf.scenario, purpose),
  });

  const copy = { ...item };
  if (copy.slide !== undefined) copy.slide = discloseSlide(copy.slide, purpose);
  if (copy.own !== undefined) copy.own = { ...copy.own, scenario: await discloseScenario(copy.own.scenario, purpose) };
  if (copy.whatIfs !== undefined) copy.whatIfs = await Promise.all(copy.whatIfs.map(discloseWhatIf));
  return copy;
}

/**
 * Removes the speaker notes and comments that this purpose must not reveal. A script and a program keep their line
 * numbers, by which the run refers to them.
 */
export async function discloseScenario(scenario: Scenario, purpose: LinkPurpose): Promise<Scenario> {
  if (permits(purpose, 'speakerNotes')) return scenario;

  const { beats, script, code } = scenario;
  const keepsComments = permits(purpose, 'comments');
  const copy = { ...scenario };
  if (beats !== undefined) copy.beats = discloseStops(beats, purpose);
  if (code !== undefined && !keepsComments) copy.code = withoutCodeComments(code);
  if (script === undefined) return copy;

  const { withoutNoteLines, keepPublicLines } = await loadWithRetry('rest', scriptRuntimePort.load);
  const firstStepLine = script.lines[0]?.line ?? Infinity;
  const text = keepsComments ? withoutNoteLines(script.text) : keepPublicLines(script.text, firstStepLine);
  return { ...copy, script: { ...script, text } };
}

function discloseStops(stops: readonly StopJson[], purpose: LinkPurpose): readonly StopJson[] {
  return permits(purpose, 'speakerNotes') ? stops : stops.map((stop) => omit(stop, 'notes'));
}

const DOCSTRING = /^[ \t]*(?<quotes>"{3}|'{3}|"|')[\s\S]*?\k<quotes>/;
/** Matches a string literal, in which a # begins no comment. */
const STRING = /"[^"\n]*"|'[^'\n]*'/;
const COMMENT_OR_STRING = new RegExp(String.raw`(${DOCSTRING.source}|[ \t]*#.*)|${STRING.source}`, 'gm');

/** Removes the comments and docstrings of a program, except those that `kept` has too. */
function withoutCodeComments(code: string, kept = ''): string {
  return code.replace(COMMENT_OR_STRING, (found, comment?: string) =>
    comment === undefined || kept.includes(comment) ? found : comment.replace(/.+/g, ''),
  );
}
