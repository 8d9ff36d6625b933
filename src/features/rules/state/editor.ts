import { CUSTOM_RULE_NAMES, CUSTOM_RULES, type CustomRuleName } from '#engine/custom-rules/definitions.ts';
import { tryStoredScripts } from '#features/find-run/model/stored-scripts.ts';
import { writeVerdictScript } from '#features/find-run/model/verdict-script.ts';
import type { RuleSearchTask, VerdictUpdate } from '#features/find-run/state/verdict-job.ts';
import { startVerdictSearch } from '#features/find-run/state/verdict-search.ts';
import { openScriptInEditor } from '#languages/script/page/open-compiled.ts';
import { toggleDebugger } from '#page/layout/panes.ts';
import { getLayout } from '#page/layout/use-layout.ts';
import { isCourseActive } from '#page/scene/playlist.ts';
import { takeWindowSyncLead } from '#page/scene/projector.ts';
import { openTool } from '#page/scene/tools.ts';
import { openVariant, showVariantBeside, withRaftRules } from '#page/store/branches/variants.ts';
import { findSettingsRefusal } from '#page/store/code-refusals.ts';
import { editRecord } from '#page/store/edit-record.ts';
import type { LinkContext } from '#page/store/link-types.ts';
import { watchStore } from '#page/store/page-store.ts';
import type { PieceContent } from '#page/store/pieces.ts';
import { NO_CONTENT, savedRules } from '#page/store/saved-work.ts';
import { schedulePause } from '#page/store/scene/scene-actions.ts';
import { isPresentationMode } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { Place, ScenarioOrigin } from '#page/store/types.ts';
import { endFirstVisit } from '#page/store/view/page-actions.ts';
import { updateOverlay } from '#page/store/view/presentation-overlay.ts';
import { closeRoute, openRoute } from '#page/store/view/route.ts';
import { createFeatureFieldAction } from '#page/store/view/view-actions.ts';
import { createWayBack, setWayBack, takeWayBack } from '#page/store/ways-back.ts';
import type { Scenario } from '#scenario/types.ts';
import type { BackgroundJobHandle } from '#scheduler/background-job.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { runJob } from '#scheduler/run-job.ts';
import { EXERCISES, NAIVE_RULES } from '../model/exercises.ts';
import { getRuleTexts } from '../texts/index.ts';
import { getRuleLabels } from '../texts/labels.ts';
import { getRuleEditor, type RuleEditorState, type RuleTrial } from './editor-store.ts';
import { solvedRules } from './solved-rules.ts';
import { getSettledVerdict, getShownCounterexample, getShownRows, toClassQuestion } from './trial.ts';

const background = pageState<{ job: BackgroundJobHandle | null }>(() => ({ job: null }));

const getEditor = (): RuleEditorState | undefined => getRuleEditor(appStore.getState());

const setOpenRule = createFeatureFieldAction('ruleEditor');

function setTrial(ruleTrial: RuleTrial | null): void {
  const texts = getRuleTexts(appStore.getState().language);
  updateOverlay({ ruleTrial, question: ruleTrial?.prediction ? toClassQuestion(ruleTrial, texts) : undefined });
}

function endTrial(): void {
  background().job?.stop();
  if (appStore.getState().overlay.ruleTrial) setTrial(null);
}

function update(change: Partial<NonNullable<Place['ruleEditor']>>): void {
  const { ruleEditor } = appStore.getState();
  if (ruleEditor !== undefined) setOpenRule({ ...ruleEditor, ...change });
}

function updateTrial(change: Partial<RuleTrial>): void {
  const trial = getEditor()?.trial;
  if (trial) setTrial({ ...trial, ...change });
}

function openEditor(name: CustomRuleName, source: string, isExercise: boolean): void {
  endTrial();
  const isLecture = isPresentationMode(appStore.getState());
  if (isLecture) setWayBack(createWayBack('rule'));
  setOpenRule({ name, source, isExercise, layout: isExercise || isLecture ? 'full' : 'side' });
  endFirstVisit();
}

/**
 * Returns the fields for the runs that the editor opens itself, which keep it open, and keep its way back to a lecture.
 */
function getEditorFields(): Partial<Place> {
  const { ruleEditor, wayBack } = appStore.getState();
  return { ruleEditor, wayBack: wayBack?.reason === 'rule' ? wayBack : null };
}

/** Opens the editor for the current run, with the rule that its servers use. */
export function changeRule(name: CustomRuleName): void {
  appStore.getState().pause();
  openEditor(name, appStore.getState().scenario.rules?.[name] ?? CUSTOM_RULES[name].raft, false);
}

/** Opens an exercise with what the user has typed last, or else the naive rule. Without a name, opens the first unsolved one. */
export function openExercise(
  name = EXERCISES.find((exercise) => solvedRules.get()[exercise] === undefined) ?? 'win',
): void {
  const source = solvedRules.get()[name] ?? NAIVE_RULES[name];
  openPlainCluster(name, source);
  openEditor(name, source, true);

  const latest = savedRules.get().find(({ id }) => id.startsWith(getSavedIdPrefix(name, true)));
  if (latest !== undefined) update({ source: latest.text, savedId: latest.id });
}

/** The ID of a saved rule begins with the editor that it was typed in. */
function getSavedIdPrefix(name: CustomRuleName, isExercise: boolean): string {
  return `${name} ${isExercise ? 'exercise' : 'run'} `;
}

/** Opens a rule of "Your work" in the editor that it was typed in. */
export function openSavedRule(text: string, savedId: string): void {
  const name = CUSTOM_RULE_NAMES.find((ruleName) => savedId.startsWith(`${ruleName} `));
  if (name === undefined) return;

  if (savedId.startsWith(getSavedIdPrefix(name, true))) openExercise(name);
  else {
    closeRoute();
    changeRule(name);
  }
  update({ source: text, savedId });
}

/** Adds the editor for the rule that a link names, and schedules its verdict. A link to a moment keeps that in view. */
export function withLinkedRule(place: Place, { page, afterOpen }: LinkContext): Place {
  const name = CUSTOM_RULE_NAMES.find((ruleName) => ruleName === place.linkOptions.rule);
  if (name === undefined) return place;

  const source = place.scenario.rules?.[name] ?? CUSTOM_RULES[name].raft;
  afterOpen(() => startSearch(name, createTrial(source)));
  return {
    ...place,
    ruleEditor: { name, source, isExercise: false, layout: place.cursor.step > 0 ? 'side' : 'full' },
    wayBack: isPresentationMode(page) ? { reason: 'rule', place } : null,
  };
}

/** Closes the editor. A lecture goes on from the moment at which it was left, and an exercise returns to its list. */
export function closeEditor(): void {
  const state = appStore.getState();
  const editor = getEditor();
  if (editor?.interruptsLecture === true) takeWayBack('rule');
  else if (editor?.isExercise === true && !isPresentationMode(state)) {
    // The editor stays behind the list, since the exercise's cluster is empty without it.
    endTrial();
    openRoute(isCourseActive(state) ? 'learn' : 'practise');
  } else discardEditor();
}

/** Closes the editor, and stays in the current run. */
export function discardEditor(): void {
  const { wayBack } = appStore.getState();
  if (wayBack?.reason === 'rule') setWayBack(wayBack.place.wayBack);
  setOpenRule(undefined);
}

/**
 * Sets the rule's text, and saves it, valid or not. In a lecture, typing ends the last trial, so that the presentation
 * shows the rule again.
 */
export function setSource(source: string): void {
  const editor = getEditor();
  if (editor === undefined) return;
  if (editor.trial?.prediction) endTrial();
  if (source === editor.source) return;

  const { name, isExercise } = editor;
  const { savedId = getSavedIdPrefix(name, isExercise) + crypto.getRandomValues(new Uint32Array(1)).join('') } = editor;
  const labels = getRuleLabels(appStore.getState().language);
  const toContent = (text: string): PieceContent => ({ text, title: labels.typedRule(labels.rules[name], text) });
  // A text that has solved the exercise stays as an earlier version.
  const before = solvedRules.get()[name] === editor.source ? NO_CONTENT : toContent(editor.source);
  editRecord(savedRules, { id: savedId, before, after: toContent(source) }, 'skip');
  update({ source, savedId });
}

export function showFullEditor(): void {
  appStore.getState().pause();
  update({ layout: 'full' });
}

export function withTitle(scenario: Scenario): Scenario {
  return { ...scenario, title: getRuleTexts('en').rules.title };
}

/** Opens a cluster that uses an exercise's rule, so that the page's link is one to the user's answer. */
function openPlainCluster(name: CustomRuleName, source: string): void {
  const scenario = withTitle({ raftlight: 1, servers: 3, rules: { [name]: source } });
  const origin: ScenarioOrigin = { kind: 'rule', exercise: name, asksForRule: true };
  openTool('exercise', { scenario, source: origin, fields: getEditorFields() });
}

/** Searches for a run in which the editor's rule fails. The rule must be valid. */
export function tryRule(): void {
  const editor = getEditor();
  if (editor === undefined) return;
  const { name, source, isExercise } = editor;
  if (isExercise) openPlainCluster(name, source);
  showFullEditor();
  startSearch(name, createTrial(source));
}

function createTrial(source: string): RuleTrial {
  const prediction = isPresentationMode(appStore.getState()) ? 'open' : null;
  return { source, seed: 1, events: 0, progress: 'running', verdict: null, script: null, prediction, offset: 0 };
}

/** Goes on with other random runs, after a search that has found nothing. */
export function searchOn(): void {
  const { name, trial } = getEditor() ?? {};
  if (name === undefined || !trial) return;
  showFullEditor();
  startSearch(name, { ...trial, seed: trial.seed + 1, progress: 'running' });
}

function startSearch(name: CustomRuleName, trial: RuleTrial): void {
  background().job?.stop();
  setTrial(trial);

  const controller = new AbortController();
  background().job = { stop: () => controller.abort() };
  const rules = { [name]: trial.source };
  void runJob(tryStoredScripts(rules), { signal: controller.signal }).then((known) => {
    if (known === undefined) return;
    background().job = startVerdictSearch({ rules, seed: trial.seed, known }, (news) => receiveUpdate(trial, news));
  });
}

function receiveUpdate(started: RuleTrial, { events, verdict, isDone }: VerdictUpdate<RuleSearchTask>): void {
  const editor = getEditor();
  // The other window of a lecture may have ended the search, or begun another.
  const isCurrent = editor?.trial?.progress === 'running' && editor.trial.source === started.source;
  if (isDone || !isCurrent) background().job?.stop();
  if (!isCurrent) return;
  takeWindowSyncLead();
  updateTrial({ events: started.events + events, verdict });
  if (isDone) endSearch('done');
  if (verdict.kind === 'sameAsRaft' && editor.isExercise)
    solvedRules.update((all) => ({ ...all, [editor.name]: started.source }));
}

/** Stops the search, and keeps what it has found. */
export function stopTrial(): void {
  if (getEditor()?.trial?.progress === 'running') endSearch('stopped');
}

/** Stops the search. A counterexample is then written as a script, in time slices, before its verdict is shown. */
function endSearch(progress: 'stopped' | 'done'): void {
  background().job?.stop();
  const { verdict, source } = getEditor()?.trial ?? {};
  if (!verdict || !('step' in verdict)) return updateTrial({ progress });

  const controller = new AbortController();
  background().job = { stop: () => controller.abort() };
  updateTrial({ progress: 'writing' });
  void runJob(writeVerdictScript(verdict), { signal: controller.signal }).then((script) => {
    const trial = getEditor()?.trial;
    if (script === undefined || trial?.progress !== 'writing' || trial.source !== source) return;
    takeWindowSyncLead();
    updateTrial({ progress, script });
  });
}

/** Shows the verdict that the class has predicted. It must not change while the class reads it. */
export function revealVerdict(): void {
  stopTrial();
  updateTrial({ prediction: 'revealed' });
}

/**
 * In a lecture, the clicker reveals the verdict, moves through the stories row by row, and after the last row returns
 * to the lecture. Returns false if the key is not for the editor.
 */
export function handleArrowKey(direction: 1 | -1): boolean {
  const editor = getEditor();
  if (editor?.layout !== 'full') return false;
  const { trial } = editor;
  if (!trial?.prediction) return true;
  if (trial.prediction === 'open') {
    if (direction === 1 && getSettledVerdict(trial) !== null) revealVerdict();
    return true;
  }
  const shown = getShownCounterexample(trial);
  const { first, count } =
    shown === null ? { first: direction, count: 0 } : getShownRows(shown, trial.offset + direction);
  if (first >= count) closeEditor();
  else if (first >= 0) updateTrial({ offset: trial.offset + direction });
  return true;
}

/** Replays the current run with the editor's rule, as a what-if that keeps the user's actions. */
export function applyRuleToRun(): void {
  const editor = getEditor();
  if (editor === undefined) return;
  const { name, source } = editor;
  const { yours } = getRuleTexts(appStore.getState().language).rules;
  const withRule = (scenario: Scenario): Scenario => ({ ...scenario, rules: { ...scenario.rules, [name]: source } });
  update({ layout: 'side' });

  const state = appStore.getState();
  const refusal = findSettingsRefusal(state, withRule(state.scenario));
  if (refusal === null) openVariant(withRule, yours);
  else state.setNotice({ kind: 'info', text: refusal });
}

function getCounterexampleOrigin(): ScenarioOrigin {
  return { kind: 'rule', asksForRule: getEditor()?.isExercise === true };
}

/** Plays the counterexample from just before its deciding row. */
export function playCounterexample(): void {
  const shown = getShownCounterexample(getEditor()?.trial);
  if (shown === null) return;
  const { counterexample, timeline, deciding } = shown;
  const { seekStep, play } = appStore.getState();
  const scenario = withTitle(counterexample.scenario);
  openTool('result', { scenario, source: getCounterexampleOrigin(), fields: getEditorFields() });
  update({ layout: 'side' });
  seekStep(deciding === null ? 0 : deciding.rowStart - 1);
  play();
  const { step, isStuck = false } = counterexample;
  if (!isStuck) schedulePause({ step, atUs: timeline.index.atUs(step) });
}

/** Opens the counterexample's script in the script editor, which takes the place of this one. */
export function editCounterexample(): void {
  const script = getShownCounterexample(getEditor()?.trial)?.script?.own.script;
  if (script === undefined) return;
  openScriptInEditor(script.scenario, script.world.step);
}

/** Opens the counterexample in the debugger, beside the same run under Raft, at the wrong decision. */
export function debugCounterexample(): void {
  const shown = getShownCounterexample(getEditor()?.trial);
  if (shown === null) return;
  const { scenario, step } = shown.counterexample;
  const { yours, raftName } = getRuleTexts(appStore.getState().language).rules;
  // The debugger needs the whole width, so the editor stays behind. The decision leads back to it.
  openTool('result', { scenario: withTitle(scenario), source: getCounterexampleOrigin() });
  showVariantBeside(withRaftRules, [yours, raftName]);
  appStore.getState().openAt(shown.deciding?.step ?? step, 0);
  if (!getLayout(appStore.getState()).isDebugging) toggleDebugger();
}

// A trial belongs to the rule that is open. The other window of a lecture may send both at once.
watchStore(appStore, ({ ruleEditor, overlay }, before) => {
  if (ruleEditor?.name !== before.ruleEditor?.name && overlay.ruleTrial === before.overlay.ruleTrial) endTrial();
});
