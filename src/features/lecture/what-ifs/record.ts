import { isDeepEqual } from '#base/deep-equal.ts';
import { hash64 } from '#base/hash.ts';
import type { Job } from '#base/job.ts';
import { omit } from '#base/omit.ts';
import { toMessageRef } from '#engine/simulation/world.ts';
import { describeWhatIfOutcome } from '#page/headline/what-if-outcome.ts';
import { getOriginalPosition, type PlaylistPosition } from '#page/scene/playlist.ts';
import { getActiveQuestion } from '#page/scene/quiz.ts';
import { findNextWhatIfStep } from '#page/scene/row-stepping.ts';
import { describeWhatIf, findForkStep } from '#page/scene/what-if-changes.ts';
import { findHeldMessage } from '#page/scene/withheld-messages.ts';
import { discloseScenario } from '#page/sharing/disclosure.ts';
import { applyActionsAtCursor, withCurrentBranch } from '#page/store/branches/branching.ts';
import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { getCurrentBranch, getCurrentRun, listLineage } from '#page/store/current-run.ts';
import { loadPictures, storePictures } from '#page/store/picture-store.ts';
import { getStopFinder } from '#page/store/scene/scene-stops.ts';
import { toSceneStopIndex } from '#page/store/scene/stop-selection.ts';
import { currentTimeline, isPresentationMode } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { getCurrentNamer } from '#page/store/texts.ts';
import type { AppState, Branch } from '#page/store/types.ts';
import { canonicalScenario } from '#scenario/format.ts';
import { getLectureId } from '#scenario/library/item-ids.ts';
import { listPictures } from '#scenario/library/pictures.ts';
import type { ClassWhatIf } from '#scenario/library/playlist.ts';
import { MAX_OUTCOME_LENGTH, MAX_TITLE_LENGTH } from '#scenario/library/playlist-schema.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { runJob } from '#scheduler/run-job.ts';
import { getTexts } from '#texts/index.ts';
import { getLectureName } from '../lecture-names.ts';
import {
  addLecture,
  countWaitingWhatIfs,
  findEntry,
  findSavedLecture,
  findStoredVersion,
  getSavedLectures,
  type LectureEntry,
  type SavedLecture,
  toSavedLecture,
  updateLecture,
} from '../saved-lectures.ts';
import { getLectureTexts } from '../texts/index.ts';
import { getOpenWhatIf } from './open-what-if.ts';
import { reviewWhatIfs } from './review.ts';

/** Stores the what-ifs of a presentation beside its lecture, without a word in front of the class. */

interface Recorder {
  /** The queue that records one what-if after the other, so that a later state of it always wins. */
  queue: Promise<void>;
  /** The run that was recorded last, and how far. */
  latest?: { readonly spec: object; readonly endStep: number };
  /** The lecture that has got what-ifs in this presentation. */
  lectureId?: string | undefined;
}

const recorder = pageState<Recorder>(() => ({ queue: Promise.resolve() }));

/** Records the what-if that a state shows, up to its outcome. */
export function recordWhatIf(state: AppState): Promise<void> {
  const run = (): Promise<void> => record(state);
  recorder().queue = recorder().queue.then(run, run);
  return recorder().queue;
}

/** After a presentation, says that what-ifs are waiting. Once the user's own lecture has ended, it shows them. */
export async function announceWhatIfs(isOver: boolean): Promise<void> {
  await recorder().queue;
  const state = appStore.getState();
  const saved = findSavedLecture(recorder().lectureId);
  if (saved === undefined || countWaitingWhatIfs(saved) === 0 || isPresentationMode(state)) return;

  recorder().lectureId = undefined;
  if (isOver && saved.borrowedFrom === undefined) {
    reviewWhatIfs(saved);
    return;
  }

  const { lectures } = getLectureTexts(state.language);
  const action = { label: lectures.review, run: () => reviewWhatIfs(saved) };
  state.setNotice({ kind: 'info', text: lectures.waiting(countWaitingWhatIfs(saved)), action });
}

async function record(state: AppState): Promise<void> {
  const { original } = getCurrentRun(state);
  const position = getOriginalPosition(state, state.linkOptions);
  const { spec } = currentTimeline(state);
  const { latest } = recorder();
  const isKnown = latest?.spec === spec && state.cursor.step <= latest.endStep;
  if (original === null || position === null || isKnown || getOpenWhatIf(state) !== null) return;

  const end = await runJob(playToOutcome(state));
  const run = toScenarioWithActions(omit(state.scenario, 'beats', 'title', 'about'), currentTimeline(end));
  // A later edit of the scene could not take a speaker's note out of this copy.
  const scenario = canonicalScenario(await discloseScenario(run, 'students'));
  const first = listLineage(state).find(({ parent }) => parent === original.id) ?? getCurrentBranch(state);
  const whatIf: ClassWhatIf = {
    id: hash64(`${state.runId} ${first.id}`).slice(0, 8),
    stop: findLeftStop(state, original),
    ...describe(end, original),
    scenario,
    startStep: Math.min(findStartStep(state, original), end.cursor.step),
    endStep: end.cursor.step,
  };

  // A received lecture is about to be stored, and its pictures may be only in memory.
  if (findStoredVersion(position) === undefined) await storePictures(await loadPictures(listPictures(position.list)));

  recorder().latest = { spec, endStep: whatIf.endStep };
  store(whatIf, position, state);
}

/** The lecturer may have left before the outcome, so this plays on in a copy of the run, as → would. */
function* playToOutcome(state: AppState): Job<AppState> {
  const shown = currentTimeline(state);
  const timeline = shown.branchWithActionList(shown.steps, shown.spec.actions);
  const branches = state.branches.map((branch) => (branch.id === state.branchId ? { ...branch, timeline } : branch));

  let played: AppState = { ...state, branches, playing: false, glide: null };
  for (;;) {
    const step = findNextWhatIfStep(played);
    const held = findHeldMessage(played);
    if (step !== null) {
      currentTimeline(played).extendTo({ steps: step });
      played = { ...played, cursor: { step, atUs: currentTimeline(played).index.atUs(step) } };
    } else if (held !== undefined) {
      const deliver = { do: 'deliver', message: toMessageRef(held) } as const;
      played = { ...played, ...applyActionsAtCursor(played, [deliver], { mayJoin: true }) };
    } else return played;
    yield;
  }
}

function describe(end: AppState, original: Branch): Pick<ClassWhatIf, 'title' | 'outcome'> {
  const texts = getTexts(end.language);
  const context = { texts, name: getCurrentNamer(end) };
  const { tag, above } = describeWhatIf(end, original, context);
  const isQuestion = tag === texts.scenePlayback.whatIf && above !== getCurrentBranch(end).name;
  const title = isQuestion ? texts.scenePlayback.inFull(above) : above;
  const outcome = describeWhatIfOutcome(end, context)?.sentences.join(texts.betweenSentences) ?? '';
  return { title: title.slice(0, MAX_TITLE_LENGTH), outcome: outcome.slice(0, MAX_OUTCOME_LENGTH) };
}

/**
 * Returns the step at which a recorded what-if begins. Other settings replay the run from its start, but the class has
 * seen them from the moment of the stop.
 */
function findStartStep(state: AppState, original: Branch): number {
  if (listLineage(state).some(({ isDetour }) => isDetour)) return 0;
  return findForkStep(state, original) || currentTimeline(state).index.stepAt(original.cursor.atUs);
}

/** Returns the number of the stop that the what-if has left. An answer between stops belongs to its question. */
function findLeftStop(state: AppState, original: Branch): number {
  const scene = { ...state, ...withCurrentBranch(state, original.id), playing: false };
  const finder = getStopFinder(scene);
  const stopIndex =
    finder.at(scene.cursor) ?? getActiveQuestion(scene)?.stopIndex ?? finder.nearest(scene.cursor, -1)?.stopIndex;
  return toSceneStopIndex(scene, stopIndex ?? -1) + 1;
}

/** Returns the user's own lecture if that is being presented. Any other is stored as a borrowed one, with its IDs. */
function findOrBorrow(position: PlaylistPosition, { linkOptions, language }: AppState): SavedLecture {
  const borrowedFrom = hash64(linkOptions.list ?? '');
  const known = [findStoredVersion(position), getSavedLectures().find((other) => other.borrowedFrom === borrowedFrom)];
  const saved = known.find((other) => other !== undefined && findEntry(other, position, position.index) !== undefined);
  if (saved !== undefined) return saved;

  const lecture = { ...position, id: getLectureId(position), title: getLectureName(position, language) };
  const borrowed = { ...toSavedLecture(lecture), borrowedFrom };
  addLecture(borrowed);
  return borrowed;
}

function store(whatIf: ClassWhatIf, position: PlaylistPosition, state: AppState): void {
  const saved = findOrBorrow(position, state);
  const key = findEntry(saved, position, position.index)?.key;
  const isSame = ({ stop, scenario }: ClassWhatIf): boolean =>
    stop === whatIf.stop && isDeepEqual(scenario, whatIf.scenario);

  const withWhatIf = (entry: LectureEntry): LectureEntry => {
    const others = entry.waiting.filter(({ id }) => id !== whatIf.id);
    const isRepeated = [...others, ...(entry.item.whatIfs ?? [])].some(isSame);
    return { ...entry, waiting: isRepeated ? others : [...others, whatIf] };
  };
  updateLecture(saved.id, (lecture) => ({
    ...lecture,
    entries: lecture.entries.map((entry) => (entry.key === key ? withWhatIf(entry) : entry)),
  }));
  recorder().lectureId = saved.id;
}
