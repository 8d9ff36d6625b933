import { CUSTOM_RULE_SCRIPTS } from 'virtual:demonstrations';
import type { Job } from '#base/job.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import { isGuaranteeViolation } from '#languages/driver/model/guarantees.ts';
import { type CompiledScript, compileDraft } from '#languages/script/model/compile.ts';
import { compileIfValid, replayScript } from '#languages/script/model/transcription/transcribe.ts';
import { formatOnOneLine } from '#scenario/conditions/tokens.ts';
import { DEMONSTRATIONS, type Symptom } from '#scenario/library/demonstrations.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import type { RuleSources } from '#story/custom-rules.ts';
import { findScriptLine } from '#timeline/source-map.ts';
import { detectPermanentStall, THOROUGH_STALL_CHECK } from './lasting-harm.ts';
import { listRuleDifferences, type RuleVerdict } from './rule-verdict.ts';

/** Tries a custom rule on the stored scripts, which are easier to read than a run that a search finds. */

const UNSAFE_SYMPTOMS: readonly Symptom[] = ['two-leaders', 'lost-write', 'different-commands'];

/** Returns the verdict of the first stored script that shows harm, or null. */
export function* tryStoredScripts(rules: RuleSources): Job<RuleVerdict | null> {
  // A stored script tests one decision. Several rules may make up for each other, as a small quorum for votes and a
  // large one for commits do, and are left to the random search.
  if (listRuleDifferences(rules).length !== 1) return null;
  return (yield* findViolation(rules)) ?? (yield* findStall(rules));
}

/** Lists the demonstrations of these symptoms that are scripts. */
export function listDemonstrationScripts(symptoms: readonly Symptom[]): string[] {
  const demonstrations = DEMONSTRATIONS.filter(({ symptom }) => symptoms.includes(symptom));
  return demonstrations.flatMap(({ script }) => script ?? []);
}

export function sortByLineCount(texts: readonly string[]): string[] {
  return texts.toSorted((a, b) => a.split('\n').length - b.split('\n').length);
}

/** Returns the shortest stored script in which the rules break a guarantee. A test shows that Raft breaks none there. */
function* findViolation(rules: RuleSources): Job<RuleVerdict | null> {
  const texts = [...listDemonstrationScripts(UNSAFE_SYMPTOMS), ...CUSTOM_RULE_SCRIPTS].map((source) =>
    withRules(source, rules),
  );

  for (const text of sortByLineCount(texts)) {
    const { script } = yield* compileDraft(text);
    const found = script !== null && isBasicRaft(script.scenario) ? yield* cutAfterViolation(script) : null;
    if (found !== null) return found;
  }
  return null;
}

/** Returns the first stored script whose question about the future gets a no, and after which only Raft recovers. */
function* findStall(rules: RuleSources): Job<RuleVerdict | null> {
  for (const source of CUSTOM_RULE_SCRIPTS) {
    const text = withRules(source, rules);
    const script = yield* compileIfValid(text);
    const question = script?.lines.at(-1);
    if (script === null || question?.answer !== 'no') continue;

    const { scenario, world, setup } = script;
    const harm = detectPermanentStall(scenarioToSpec(scenario), world, THOROUGH_STALL_CHECK);
    if (harm === null) continue;

    const crashed = world.hosts.filter(({ up }) => !up).map(({ address }) => address);
    const stored = { text, invariant: null, firstLine: setup.length + 1, harmLine: question.line - 1 };
    return { kind: 'stuck', harm, crashed, scenario, step: world.step, isStuck: true, stored };
  }
  return null;
}

/** Puts the rules in the place of a script's broken rule. What it says about that rule may be untrue of them. */
function withRules(source: string, rules: RuleSources): string {
  const lines = source.split('\n').filter((line) => !/^(?:#|say: )/.test(line));
  const ruleLines = Object.entries(rules).map(([name, rule]) => `rule ${name}: ${formatOnOneLine(rule)}`);
  const setup = lines.filter((line) => /^(?:servers|with):/.test(line));
  const steps = lines.filter((line) => !/^(?:servers|with|break):/.test(line));
  return [...setup, ...ruleLines, ...steps].join('\n');
}

/** Whether a scenario sets no switches. Custom rules are judged without switches or changes of members. */
function isBasicRaft({ raft = {} }: Scenario): boolean {
  return Object.keys(raft).length === 0;
}

function hasSameServers(world: World, other: World): boolean {
  const others = listRaftStates(other);
  return listRaftStates(world).every((server, index) => server === others[index]);
}

/** Ends a script at the line that first violates a guarantee, unless only checks follow that still hold. */
function* cutAfterViolation(whole: CompiledScript): Job<RuleVerdict | null> {
  const { spec, violations } = yield* replayScript(whole);
  const harms = violations.filter(isGuaranteeViolation);
  const violation = harms.findLast(({ step }) => step === harms[0]?.step);
  const harm = violation && whole.lines.find(({ line }) => line === findScriptLine(spec, violation.step));
  if (violation === undefined || harm === undefined || harm.status === 'refused') return null;

  const later = whole.lines.filter(({ line }) => line > harm.line);
  const endsWithChecks = later.every(({ status, world }) => status !== 'refused' && hasSameServers(world, harm.world));
  const lines = (whole.scenario.script?.text ?? '').split('\n');
  const text = (endsWithChecks ? lines : lines.slice(0, harm.line)).join('\n');
  const script = yield* compileIfValid(text);
  if (script === null) return null;

  const stored = { text, invariant: violation.invariant, firstLine: whole.setup.length + 1, harmLine: harm.line };
  return { kind: 'unsafe', violation, scenario: script.scenario, step: violation.step, stored };
}
