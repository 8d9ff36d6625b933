import { ok } from '#base/result.ts';
import { listCodeWarnings, prepareScenario } from '#scenario/checks/check-code.ts';
import { findUnusedInput, withoutSecrets } from '#scenario/checks/unused-input.ts';
import { isScript } from '#scenario/is-script.ts';
import { decodeFileText } from '#scenario/json/json-text.ts';
import { BYTES_PER_MB, MAX_PICTURE_FILE_MB } from '#scenario/library/pictures.ts';
import { isPlaylistFile, parsePlaylistFileWithPictures } from '#scenario/library/playlist-file.ts';
import { parseScenarioFile } from '#scenario/parse.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { runJob } from '#scheduler/run-job.ts';
import { summarizeUnusedInput } from '#texts/describe/problems.ts';
import { getTexts } from '#texts/index.ts';
import { findLastScriptedStep } from '#timeline/source-map.ts';
import { findRangeProblem } from '../scene/item-stops.ts';
import { openLecture } from '../scene/playlist.ts';
import { scriptReaderPort } from '../script/reader-port.ts';
import { getCurrentBranch, getCurrentRun } from '../store/current-run.ts';
import { getFeatures } from '../store/feature.ts';
import { beginNavigation, type Navigation } from '../store/navigation.ts';
import { createToolPlace } from '../store/new-place.ts';
import { holdPictures, storePictures } from '../store/picture-store.ts';
import { clampCursorToRun } from '../store/playback/playhead.ts';
import { loadWithRetry } from '../store/resource-loading.ts';
import { appStore } from '../store/store.ts';
import type { Place, ScenarioOrigin } from '../store/types.ts';
import { showContents } from '../store/view/view-actions.ts';
import { findInvalidQuestion } from './invalid-question.ts';
import { type OpenLinkResult, SUPERSEDED } from './link-result.ts';
import { getSharingTexts } from './texts/index.ts';
import { addWorkFile, isWorkFile } from './work-file.ts';

/** Larger files are rejected without being read, unless they may have pictures. */
const MAX_FILE_BYTES = 8_000_000;

/** A lecture and a file of work say what they are within this many bytes. */
const HEAD_BYTES = 200;

async function findSizeProblem(file: File): Promise<string | null> {
  if (file.size <= MAX_FILE_BYTES) return null;

  const { links, slidePictures } = getSharingTexts(appStore.getState().language);
  const head = await file.slice(0, HEAD_BYTES).text();
  if (!isWorkFile(head) && !isPlaylistFile(head)) return links.fileTooLarge;
  return file.size > MAX_PICTURE_FILE_MB * BYTES_PER_MB ? slidePictures.fileTooLarge(MAX_PICTURE_FILE_MB) : null;
}

/** Whether a file is slides for Marp, Slidev or reveal.js, which separate them with a line of three hyphens. */
function isMarkdownDeck(text: string, name: string): boolean {
  return /\.(md|markdown|qmd)$/i.test(name) && /^---\s*$/m.test(text) && !text.includes('"raftlight"');
}

async function openLectureFile(text: string, navigation: Navigation): Promise<OpenLinkResult> {
  const read = await runJob(parsePlaylistFileWithPictures(text));
  if (!read.ok) return { kind: 'problem', message: read.error };
  const { lecture, pictures } = read.value;
  const rangeProblem = await findRangeProblem(lecture.list);
  if (rangeProblem !== null) return { kind: 'problem', message: rangeProblem };

  holdPictures(pictures);
  const isStored = await storePictures(pictures);
  if (navigation.isSuperseded()) return SUPERSEDED;
  await openLecture(lecture, 0, () => showContents(true));

  const { language, setNotice } = appStore.getState();
  if (!isStored) setNotice({ kind: 'problem', text: getSharingTexts(language).slidePictures.onlyInThisTab });
  return { kind: 'fine' };
}

/** Opens a scenario, script, playlist or file of work. Errors give their location, and warnings are shown as a notice. */
export async function openScenarioFile(file: File): Promise<OpenLinkResult> {
  const navigation = beginNavigation();
  const source: ScenarioOrigin = { kind: 'file', name: file.name };
  const { language } = appStore.getState();
  const texts = getTexts(language);
  const { links } = texts;
  const sizeProblem = await findSizeProblem(file);
  if (sizeProblem !== null) return { kind: 'problem', message: sizeProblem };

  const bytes = new Uint8Array(await file.arrayBuffer());
  const { text } = decodeFileText(bytes);
  if (isWorkFile(text)) {
    const problem = await addWorkFile(text);
    return problem === null ? { kind: 'fine' } : { kind: 'problem', message: problem };
  }

  if (isPlaylistFile(text)) return openLectureFile(text, navigation);

  if (isMarkdownDeck(text, file.name)) return { kind: 'problem', message: getSharingTexts(language).markdownDeck };

  // An image or an archive has enough words in it to pass for a script.
  const isBinary = text.includes('\0');
  if (!isBinary && isScript(text, file.name)) {
    const { readScript } = await loadWithRetry('file', scriptReaderPort.load);
    const run = await readScript(text, source, appStore.getState());
    if (!run.ok) return { kind: 'problem', message: run.error };
    return navigation.open(createToolPlace(appStore.getState(), 'scene', run.value)) ? { kind: 'fine' } : SUPERSEDED;
  }

  const read = parseScenarioFile(bytes);
  if (!read.ok) {
    // A position helps only in a file that may have been meant as a scenario.
    const namesFormat = text.includes('"raftlight"');
    const problems = namesFormat || /^\s*\{/.test(text) ? read.error.map(formatScenarioProblem) : [];
    return { kind: 'problem', message: (namesFormat ? problems : [links.notAScenario, ...problems]).join('\n') };
  }
  const { scenario } = read.value;

  const prepared = await prepareScenario(ok(scenario));
  if (!prepared.ok) return { kind: 'problem', message: prepared.error.map(formatScenarioProblem).join('\n') };
  const ofCode = listCodeWarnings(scenario);
  const warnings = [...read.value.warnings, ...ofCode.warnings, ...ofCode.notes, ...read.value.notes];

  const problem = await runJob(findInvalidQuestion(scenario, language));
  if (problem !== null) return { kind: 'problem', message: problem };
  if (!navigation.open(withScriptInSight(createToolPlace(appStore.getState(), 'scene', { scenario, source }))))
    return SUPERSEDED;

  const notice = [
    warnings.length === 0 ? '' : links.warnings(file.name, warnings.map(formatScenarioProblem).join('; ')),
    summarizeUnusedInput(withoutSecrets(findUnusedInput(scenario), scenario), texts),
  ]
    .filter(Boolean)
    .join(' ');
  if (notice !== '') appStore.getState().setNotice({ kind: 'info', text: notice });
  return { kind: 'fine' };
}

/** Opens a saved script like its text: in the editor, at its last line. An embed has no editor. */
function withScriptInSight(place: Place): Place {
  const { script } = place.scenario;
  if (script === undefined || getCurrentRun(place).base !== 'script' || place.linkOptions.mode === 'embed')
    return place;

  const { timeline } = getCurrentBranch(place);
  const step = findLastScriptedStep(timeline.spec);
  timeline.extendTo({ steps: step });
  return { ...place, scriptDraft: script.text, cursor: clampCursorToRun(timeline, { step, atUs: 0 }) };
}

/** Hands files to the feature that makes slides of them. Returns false if none takes them. */
export function openAsSlides(files: readonly File[]): boolean {
  return getFeatures().some(({ openSlides }) => openSlides?.(files));
}

/**
 * Takes slides as slides. Otherwise tries a single file as a scenario first, then offers the files to the features. Shows a notice if that file is
 * unreadable.
 */
export async function openDroppedFiles(files: readonly File[]): Promise<void> {
  if (openAsSlides(files)) return;

  const [file, ...more] = files;
  const outcome = file === undefined || more.length > 0 ? null : await openScenarioFile(file);
  if (outcome !== null && outcome.kind !== 'problem') return;
  for (const { openFiles } of getFeatures()) if ((await openFiles?.(files)) === true) return;
  if (file === undefined || outcome === null) return;
  appStore.getState().setNotice({ kind: 'problem', text: `${file.name}: ${outcome.message}` });
}
