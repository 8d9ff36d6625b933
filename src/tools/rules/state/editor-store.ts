import { createStore } from 'zustand/vanilla';
import type { CustomRuleName } from '../../../engine/custom-rules/definitions.ts';
import type { RuleDeviation, RuleVerdict } from '../../../run/search/rule-verdict.ts';

/** What is known about the rule as it was when it was tried. */
export interface RuleTrial {
  readonly source: string;
  readonly events: number;
  readonly isRunning: boolean;
  /** Null until the search has reported. */
  readonly verdict: RuleVerdict | null;
  readonly deviation: RuleDeviation | null;
  /** In a lecture room the verdict waits, so that the class can predict it. */
  readonly isWithheld: boolean;
}

export interface RuleEditorState {
  readonly name: CustomRuleName;
  readonly source: string;
  readonly isExercise: boolean;
  readonly trial: RuleTrial | null;
}

/** The open editor, or null. It has a file of its own, because the tool reads it before the editor has loaded. */
export const ruleEditorStore = createStore<RuleEditorState | null>()(() => null);
