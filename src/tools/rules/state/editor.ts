import { CUSTOM_RULE_NAMES, CUSTOM_RULES, type CustomRuleName } from '../../../engine/custom-rules/definitions.ts';
import {
  appStore,
  closeRoute,
  isPresentationMode,
  notifyToolsChanged,
  openBesideVariant,
  openVariant,
  persistedValue,
  withRaftRules,
} from '../../../page/api/state.ts';
import type { Scenario } from '../../../run/scenario/types.ts';
import { findFirstDeviation, type RuleVerdict } from '../../../run/search/rule-verdict.ts';
import { type BackgroundJobHandle, startBackgroundJob } from '../../../runner/background-job.ts';
import { EXERCISES, NAIVE_RULES } from '../model/exercises.ts';
import { getRuleTexts } from '../texts/index.ts';
import { type RuleEditorState, type RuleTrial, ruleEditorStore } from './editor-store.ts';
import type { VerdictUpdate } from './verdict-job.ts';

/** The user's solution of each exercise that they have solved. */
export const solvedRules = persistedValue<{ readonly [N in CustomRuleName]?: string }>(
  'rules',
  (text) => {
    const stored = Object.entries({ ...(JSON.parse(text ?? '{}') as Record<string, unknown>) });
    return Object.fromEntries(stored.filter(([, source]) => typeof source === 'string'));
  },
  JSON.stringify,
);

let job: BackgroundJobHandle | null = null;

function update(change: Partial<RuleEditorState>): void {
  const editor = ruleEditorStore.getState();
  if (editor !== null) ruleEditorStore.setState({ ...editor, ...change }, true);
}

function updateTrial(change: Partial<RuleTrial>): void {
  const trial = ruleEditorStore.getState()?.trial ?? null;
  if (trial !== null) update({ trial: { ...trial, ...change } });
}

function openEditor(name: CustomRuleName, source: string, isExercise: boolean): void {
  job?.stop();
  ruleEditorStore.setState({ name, source, isExercise, trial: null }, true);
  appStore.setState({ firstVisit: false });
}

/** Opens the editor beside the current run, with the rule that its servers use. */
export function changeRule(name: CustomRuleName): void {
  appStore.getState().pause();
  openEditor(name, appStore.getState().scenario.rules?.[name] ?? CUSTOM_RULES[name].raft, false);
}

/** Opens an exercise with the user's solution or else the naive rule. Without a name, opens the first unsolved one. */
export function openExercise(
  name = EXERCISES.find((exercise) => solvedRules.get()[exercise] === undefined) ?? 'win',
): void {
  const source = solvedRules.get()[name] ?? NAIVE_RULES[name];
  openRun({ raftlight: 1, servers: 3, rules: { [name]: source } });
  openEditor(name, source, true);
  closeRoute();
}

/** Opens the editor for the rule that a link names. */
export function openLinkedRule(written: string): void {
  const name = CUSTOM_RULE_NAMES.find((ruleName) => ruleName === written);
  if (name !== undefined) changeRule(name);
}

export function closeEditor(): void {
  job?.stop();
  ruleEditorStore.setState(null, true);
  notifyToolsChanged();
}

export function setSource(source: string): void {
  update({ source });
}

function openRun(scenario: Scenario): void {
  const title = getRuleTexts('en').rules.title;
  appStore.getState().openScenario({ ...scenario, title }, { kind: 'rule' });
}

/** Searches for a run in which the editor's rule fails. The rule must be valid. */
export function tryRule(): void {
  const editor = ruleEditorStore.getState();
  if (editor === null) return;
  const { name, source } = editor;
  const isWithheld = isPresentationMode(appStore.getState());
  job?.stop();
  update({ trial: { source, events: 0, isRunning: true, verdict: null, deviation: null, isWithheld } });
  const loadJob = async () => (await import('./verdict-job.ts')).verdictJob;
  job = startBackgroundJob(import('./worker.ts?worker&inline'), loadJob, { rules: { [name]: source } }, receiveUpdate);
}

const identify = (verdict: RuleVerdict | null): string =>
  verdict === null ? '' : 'step' in verdict ? `${verdict.kind} ${verdict.step}` : verdict.kind;

function receiveUpdate({ events, verdict, isDone }: VerdictUpdate): void {
  const { name, isExercise, trial } = ruleEditorStore.getState() ?? {};
  if (name === undefined || trial === null || trial === undefined) return;
  if (isDone) job?.stop();
  if (identify(verdict) === identify(trial.verdict)) return updateTrial({ events, isRunning: !isDone });
  updateTrial({
    events,
    isRunning: !isDone,
    verdict,
    deviation: 'step' in verdict ? findFirstDeviation(verdict) : null,
  });
  if (verdict.kind === 'sameAsRaft' && isExercise === true)
    solvedRules.update((all) => ({ ...all, [name]: trial.source }));
  if (!trial.isWithheld) showVerdict();
}

/** Stops the search, and keeps what it has found. */
export function stopTrial(): void {
  job?.stop();
  updateTrial({ isRunning: false });
}

/** Opens the counterexample at its last event. An exercise without one gets a cluster that uses the rule, for its link. */
function showVerdict(): void {
  const editor = ruleEditorStore.getState();
  const verdict = editor?.trial?.verdict ?? null;
  if (verdict !== null && 'step' in verdict) {
    openRun(verdict.scenario);
    appStore.getState().seekStep(verdict.step);
  } else if (editor?.isExercise === true && editor.trial !== null) {
    openRun({ raftlight: 1, servers: 3, rules: { [editor.name]: editor.trial.source } });
  }
  notifyToolsChanged();
}

/** Shows the verdict that the class has predicted, and plays its counterexample with Raft beside it. */
export function revealVerdict(): void {
  const verdict = ruleEditorStore.getState()?.trial?.verdict ?? null;
  updateTrial({ isWithheld: false });
  if (verdict === null || !('step' in verdict)) return;
  // A shorter run would replace the one that is playing.
  stopTrial();
  openRun(verdict.scenario);
  showRaftBeside();
  appStore.getState().play();
}

/** Replays the current run with the editor's rule, as a what-if that keeps the user's actions. */
export function applyRuleToRun(): void {
  const editor = ruleEditorStore.getState();
  if (editor === null) return;
  const { name, source } = editor;
  const { yours } = getRuleTexts(appStore.getState().language).rules;
  openVariant((scenario) => ({ ...scenario, rules: { ...scenario.rules, [name]: source } }), yours);
}

/** Shows the same events under Raft's own rules beside the current run. */
export function showRaftBeside(): void {
  const { scenario, cursor, language } = appStore.getState();
  const { yours, raftName } = getRuleTexts(language).rules;
  openBesideVariant({
    scenario,
    source: { kind: 'rule' },
    change: withRaftRules,
    names: [yours, raftName],
    step: cursor.step,
  });
}

// The editor belongs to the run that it was opened in, and to the runs that it opens itself.
appStore.subscribe(({ source }, before) => {
  const isOwn = source.kind === 'rule' || source.kind === 'custom';
  if (source !== before.source && !isOwn && ruleEditorStore.getState() !== null) closeEditor();
});
