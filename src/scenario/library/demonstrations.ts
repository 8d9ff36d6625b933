import { DEMONSTRATION_TRANSLATIONS, DEMONSTRATIONS as FILES } from 'virtual:demonstrations';
import { assert } from '#base/assert.ts';
import { findClosestName } from '#base/closest-name.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import type { Scenario } from '../types.ts';

/** The harm that a demonstration ends with, the worst first. Each is a folder of src/scenes/demonstrations. */
export const SYMPTOMS = [
  'two-leaders',
  'lost-write',
  'different-commands',
  'wrong-answer',
  'runs-twice',
  'no-leader',
  'never-catches-up',
  'extra-election',
  'wasted-messages',
  'wrong-belief',
] as const;
export type Symptom = (typeof SYMPTOMS)[number];

/** The subpage of Learn that lists all symptoms. */
export const SYMPTOMS_PART = 'bugs';

/** Returns the subpage of Learn that lists the causes of one symptom. */
export function toSymptomPart(symptom: Symptom): string {
  return `${SYMPTOMS_PART}-${symptom}`;
}

/**
 * The stored example of a broken rule. It is a script with two `say:` lines, or a scenario with two stops if it
 * depends on time. The first tells the mistake, and the second the harm.
 */
export type Demonstration = { readonly rule: BrokenRuleName; readonly symptom: Symptom } & (
  | { readonly script: string; readonly scenario: null }
  | { readonly script: null; readonly scenario: Scenario }
);

export const DEMONSTRATIONS = FILES as readonly Demonstration[];

function findDemonstration(rule: string): Demonstration | undefined {
  return DEMONSTRATIONS.find((demonstration) => demonstration.rule === rule);
}

export function getDemonstration(rule: BrokenRuleName): Demonstration {
  const demonstration = findDemonstration(rule);
  assert(demonstration !== undefined, 'every broken rule has a demonstration');
  return demonstration;
}

export const DEMONSTRATION_PREFIX = 'bug:';

/** Returns the text of the file that `bug:<rule>` names. The error is an English message. */
export function readDemonstrationFile(name: string): Result<string, string> {
  const rule = name.slice(DEMONSTRATION_PREFIX.length);
  const demonstration = findDemonstration(rule);
  if (demonstration !== undefined) return ok(demonstration.script ?? JSON.stringify(demonstration.scenario));

  const rules = DEMONSTRATIONS.map((other) => other.rule);
  const meant = findClosestName(rule, rules);
  const hint = meant === null ? `there are ${rules.join(', ')}` : `did you mean "${meant}"?`;
  return fail(`there is no broken rule "${rule}"; ${hint}`);
}

/** A script's title and its `say:` lines. */
const PROSE_LINE = /^(# |say: )(.*)$/gm;

export function getDemonstrationTitle({ script, scenario }: Demonstration): string {
  return script === null ? (scenario.title ?? '') : script.slice('# '.length, script.indexOf('\n'));
}

/** Returns a demonstration with its title and sentences in a language. The steps of a script stay in English. */
export function translateDemonstration(demonstration: Demonstration, language: string): Demonstration {
  const translate = (english: string): string => DEMONSTRATION_TRANSLATIONS[language]?.[english] ?? english;
  if (demonstration.script !== null) {
    const script = demonstration.script.replace(
      PROSE_LINE,
      (_, start: string, text: string) => start + translate(text),
    );
    return { ...demonstration, script };
  }

  const { scenario } = demonstration;
  const beats = (scenario.beats ?? []).map((stop) => ({
    ...stop,
    text: { ...stop.text, [language]: translate(stop.text.en) },
  }));
  return { ...demonstration, scenario: { ...scenario, title: translate(scenario.title ?? ''), beats } };
}
