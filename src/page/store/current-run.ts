import { at } from '#base/assert.ts';
import type { Slide } from '#scenario/library/playlist.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { findScriptEnd } from '#timeline/source-map.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { hasStopList } from './scene/stop-list.ts';
import type { AppState, Branch, CodeExercise, ExampleRun, RunDocument } from './types.ts';

/** The one place that works out what kind of run is open, and what the user's input means in it. */

type BaseKind = 'free' | 'script' | 'scene' | 'task' | 'recording';
type RunKind = BaseKind | 'whatIf';

interface CurrentRun {
  readonly kind: RunKind;
  /** For a what-if, the kind of run that it branched from. Otherwise the same as `kind`. */
  readonly base: BaseKind;
  /** Where a what-if returns to. Null in other runs, and in a script's what-if that has come without its script's run. */
  readonly original: Branch | null;
}

export type RunState = Pick<RunDocument, 'scenario' | 'source' | 'branches' | 'branchId'>;

export function getCurrentBranch({ branches, branchId }: Pick<RunDocument, 'branches' | 'branchId'>): Branch {
  return branches.find(({ id }) => id === branchId) ?? at(branches, 0);
}

/** Returns the current branch, its parent and so on. The last one has no parent. */
export function listLineage(state: Pick<RunDocument, 'branches' | 'branchId'>): readonly Branch[] {
  const lineage = [getCurrentBranch(state)];
  // A branch is listed after its parent.
  for (const branch of state.branches.toReversed()) if (branch.id === lineage.at(-1)?.parent) lineage.push(branch);
  return lineage;
}

/** Returns whether the run belongs neither to the library nor to a feature. */
export function isStandaloneRun({ source }: Pick<RunState, 'source'>): boolean {
  return ['first', 'link', 'file', 'custom'].includes(source.kind);
}

const plain = (kind: BaseKind): CurrentRun => ({ kind, base: kind, original: null });
const whatIf = (base: BaseKind, original: Branch | null): CurrentRun => ({ kind: 'whatIf', base, original });

export function getCurrentRun(state: RunState): CurrentRun {
  const { scenario, source } = state;
  // A scene that was made from a script has both, and its stops come first.
  if (hasStopList(scenario)) return plain('scene');

  const { spec } = getCurrentBranch(state).timeline;
  const ancestors = listLineage(state).slice(1);
  const root = ancestors.at(-1);
  if (spec.recorded !== undefined) return root === undefined ? plain('recording') : whatIf('recording', root);

  // A reply to a reply leads back to the run that it answers, however the conversation began.
  const replies = listLineage(state).filter(({ isReceived }) => isReceived);
  if (replies.length > 1) return whatIf('free', at(ancestors, 0));

  const scene = ancestors.find(({ stops = [] }) => stops.length > 0);
  if (scene !== undefined) return whatIf('scene', scene);
  if (source.kind === 'task') return plain('task');

  // A counterexample in a presentation may be a script although the lecture is none, or the other way round.
  if ((root?.setup ?? state).scenario.script !== undefined) {
    // The original of a reply may itself be a what-if of the script.
    if (findScriptEnd(root?.timeline.spec ?? spec) === null)
      return root !== undefined && listLineage(state).some(({ isReceived }) => isReceived)
        ? whatIf('free', at(ancestors, 0))
        : whatIf('script', null);
    return root === undefined ? plain('script') : whatIf('script', root);
  }

  // The runs of features have their own ways back.
  const detourPosition = listLineage(state).findIndex(({ isDetour }) => isDetour);
  const parent = ancestors[Math.max(0, detourPosition)];
  return parent !== undefined && isStandaloneRun(state) ? whatIf('free', parent) : plain('free');
}

/** Returns the slide that is shown in place of the run, or null. A what-if that starts at a slide shows its run. */
export function getOpenSlide(state: RunState): Slide | null {
  const { source } = state;
  return source.kind === 'slide' && getCurrentBranch(state).parent === null ? source.slide : null;
}

/** Returns the scene or recording that the user has changed, or null. Its headline and its repairs say so. */
export function findOriginalSceneBranch(state: RunState): Branch | null {
  const { base, original } = getCurrentRun(state);
  return base === 'scene' || base === 'recording' ? original : null;
}

/** Returns the original of a what-if that someone else has made, or null. A what-if with stops of its own has one too. */
export function findReceivedOriginal(state: RunState): Branch | null {
  const [branch, parent] = listLineage(state);
  if (branch?.isReceived !== true) return null;
  // The versions of a script have no parents.
  return parent ?? state.branches.find(({ id }) => id < branch.id) ?? null;
}

type DiscussedState = RunState & Pick<RunDocument, 'notes'>;

/** Returns the run that a link has brought for discussion, which a reply answers. Null if there is none. */
export function findReceivedBranch(state: DiscussedState): Branch | null {
  return listLineage(state).find(({ isReceived }) => isReceived) ?? listLinkedBranches(state).at(-1) ?? null;
}

/** Returns all runs that a link has brought for discussion. They come before those that the user has added. */
export function listLinkedBranches({ branches, notes, source }: DiscussedState): readonly Branch[] {
  const isDiscussed = hasReceivedNotes({ notes }) || (source.kind === 'custom' && source.isReply === true);
  const lastReceived = branches.findLastIndex(({ isReceived }) => isReceived);
  return branches.slice(0, Math.max(lastReceived + 1, isDiscussed ? 1 : 0));
}

/**
 * Whether the run has come with notes, or has one of the user's ahead of the cursor. A change then starts a what-if, so
 * that a reply can say what was changed, and each note keeps its moment.
 */
export function isRunUnderDiscussion(state: RunDocument & Pick<AppState, 'noteDrafts'>): boolean {
  if (isSceneDraft(state)) return false;
  const { parent, isReceived = false } = getCurrentBranch(state);
  if ((parent === null || isReceived) && hasReceivedNotes(state)) return true;

  // Of several runs, another may have the moment of a later event.
  const { branches, cursor } = state;
  return [...state.notes, ...state.noteDrafts].some(({ cursor: { step, atUs } }) =>
    step === cursor.step ? atUs > cursor.atUs : step > cursor.step && branches.length === 1,
  );
}

export function hasReceivedNotes({ notes }: Pick<RunDocument, 'notes'>): boolean {
  return notes.some(({ isOwn }) => isOwn !== true);
}

/** Whether the user has left the runs of a link for a what-if of their own. */
export function isInOwnWhatIf({ branches, branchId }: Pick<RunDocument, 'branches' | 'branchId'>): boolean {
  return branches.some(({ id, parent, isReceived }) => id === branchId && parent !== null && isReceived !== true);
}

/** Whether the run is free play or a what-if of it. No scene, script, playlist or tool then has a screen of its own. */
export function isPlainRun(state: ShownRunState): boolean {
  const isFree = getCurrentRun(state).base === 'free' && isStandaloneRun(state) && getExampleRun(state) === undefined;
  return (
    isFree && !isSmallProtocol(state.scenario) && state.scriptDraft === null && state.linkOptions.list === undefined
  );
}

export function getExampleRun({ source }: Pick<RunState, 'source'>): ExampleRun | undefined {
  return source.kind === 'custom' ? source.example : undefined;
}

export function getCodeExercise(state: Pick<RunState, 'source'>): CodeExercise | undefined {
  return getExampleRun(state)?.exercise;
}

/** Whether the way back leads from an example to the user's own run. A presentation never replaces its run. */
export function canLeaveExample(state: Pick<AppState, 'source' | 'linkOptions' | 'wayBack'>): boolean {
  const isPresented = state.linkOptions.mode === 'presentation' || state.linkOptions.mode === 'speaker';
  return !isPresented && getExampleRun(state) !== undefined && state.wayBack?.reason === 'example';
}

/** Returns the open example if `timeline` is its run as it was opened. */
export function findUnchangedExample(state: RunState, { spec }: Timeline): ExampleRun | undefined {
  const example = getExampleRun(state);
  const opened = state.branches.find(({ id }) => id === example?.branchId);
  const isAsOpened = spec.actions.length === example?.actionCount && spec.code?.text === example.code;
  return opened?.timeline.spec === spec && isAsOpened ? example : undefined;
}

/** Returns whether the user is writing this scene, and has not saved it yet. */
export function isSceneDraft({ source, scenario }: RunState): boolean {
  return source.kind === 'custom' && source.isDraft === true && hasStopList(scenario);
}

interface RunRules {
  /**
   * `join`: it joins the run, or starts a what-if in the past. `line`: it is written into the script if a line can say
   * it. `whatIf`: it leaves the run as it is. `move`: it joins the run, unless the task forbids it.
   */
  readonly action: 'join' | 'line' | 'whatIf' | 'move';
  /** What the arrow keys go through. With `whatIfRows`, → returns to the original after the last row. */
  readonly arrows: 'rows' | 'lines' | 'stops' | 'whatIfRows';
  /** A task's goal comes from its feature, above the story. */
  readonly headline: 'story' | 'stop' | 'event';
}

/**
 * What actions, the arrow keys and the headline do in each kind of run. The top bar's switch keeps each kind, except
 * that *Script* replaces a run that has no script.
 */
const RULES: { readonly [Kind in RunKind]: RunRules } = {
  free: { action: 'join', arrows: 'rows', headline: 'story' },
  whatIf: { action: 'join', arrows: 'rows', headline: 'story' },
  script: { action: 'line', arrows: 'lines', headline: 'story' },
  scene: { action: 'whatIf', arrows: 'stops', headline: 'stop' },
  task: { action: 'move', arrows: 'rows', headline: 'story' },
  recording: { action: 'whatIf', arrows: 'rows', headline: 'event' },
};

/** Whether the run is shown to an audience, in a presentation or in an embed. Nothing may then change the author's work. */
export function isShownToOthers({ linkOptions }: Pick<AppState, 'linkOptions'>): boolean {
  return linkOptions.mode === 'presentation' || linkOptions.mode === 'speaker' || linkOptions.mode === 'embed';
}

type ShownRunState = RunState & Pick<AppState, 'linkOptions' | 'scriptDraft'>;

/**
 * Whether a script is shown as a scene. It is while it is shown to others, in the editor of lectures, and for whoever
 * gets it from elsewhere.
 */
function isScriptShownAsScene(state: ShownRunState): boolean {
  const { source } = state;
  const isReceived = source.kind === 'link' ? source.isDebugged !== true : ['own', 'scene'].includes(source.kind);
  const isDraft = source.kind === 'custom' && source.isDraft === true;
  return isShownToOthers(state) || ((isReceived || isDraft) && state.scriptDraft === null);
}

/** Whether the run is read stop by stop. */
export function hasStops(state: ShownRunState): boolean {
  return getRunRules(state).arrows === 'stops';
}

export function getRunRules(state: ShownRunState): RunRules {
  const { kind, base, original } = getCurrentRun(state);
  if (kind === 'script' && isScriptShownAsScene(state)) return RULES.scene;

  const rules = RULES[kind];
  if (!isShownToOthers(state)) return isSceneDraft(state) ? { ...rules, action: 'join' } : rules;

  const interruptsLecture =
    original !== null && (base === 'scene' || base === 'script') && state.linkOptions.mode !== 'embed';
  return interruptsLecture ? { ...rules, arrows: 'whatIfRows' } : rules;
}
