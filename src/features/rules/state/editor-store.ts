import type { CustomRuleName } from '#engine/custom-rules/definitions.ts';
import type { ScriptedCounterexample } from '#features/find-run/model/counterexample-script.ts';
import type { RuleVerdict } from '#features/find-run/model/rule-verdict.ts';
import type { serializeSession } from '#page/store/session.ts';
import type { AppState } from '#page/store/types.ts';

/** What is known about the rule as it was when it was tried. */
export interface RuleTrial {
  readonly source: string;
  /** Each further search for the same rule has the next seed. */
  readonly seed: number;
  /** The events of this search and the earlier ones. */
  readonly events: number;
  /** `writing`: the search is over, and its counterexample is being written as a script. */
  readonly progress: 'running' | 'writing' | 'stopped' | 'done';
  /** Null until the search has reported. */
  readonly verdict: RuleVerdict | null;
  /** The verdict's counterexample, if a script reproduces it. */
  readonly script: ScriptedCounterexample | null;
  /** In a lecture the verdict waits, so that the class can predict it. Null elsewhere. */
  readonly prediction: 'open' | 'revealed' | null;
  /** How many rows the clicker has moved the counterexample on, in the audience's window. */
  readonly offset: number;
}

/** Plain data, because it is sent to the other window of a lecture. */
export interface RuleEditorState {
  readonly name: CustomRuleName;
  readonly source: string;
  readonly isExercise: boolean;
  /** The editor fills the window, or leaves room for the run. */
  readonly layout: 'full' | 'side';
  readonly trial: RuleTrial | null;
  /** The moment of the lecture at which the editor was opened. */
  readonly lecture: ReturnType<typeof serializeSession> | null;
}

declare module '#page/store/view/view-types.ts' {
  interface OverlayState {
    readonly ruleEditor?: RuleEditorState | undefined;
  }
}

/** Returns the open editor. It has a file of its own, because the feature reads it before the editor has loaded. */
export function getRuleEditor({ overlay }: AppState): RuleEditorState | undefined {
  return overlay.ruleEditor;
}
