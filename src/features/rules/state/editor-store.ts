import type { CustomRuleName } from '#engine/custom-rules/definitions.ts';
import type { ScriptedCounterexample } from '#features/find-run/model/counterexample-script.ts';
import type { RuleVerdict } from '#features/find-run/model/rule-verdict.ts';
import type { AppState } from '#page/store/types.ts';

/** What is known about the rule as it was when it was tried. It is sent to the other window of a lecture. */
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
  /** How many rows the clicker has moved the counterexample on, in the projector window. */
  readonly offset: number;
}

/** What the place keeps of the editor. */
interface OpenRule {
  readonly name: CustomRuleName;
  readonly source: string;
  readonly isExercise: boolean;
  /** Its record in *Your work*. Absent until something has been typed. */
  readonly savedId?: string;
  /** The editor fills the window, or leaves room for the run. */
  readonly layout: 'full' | 'side';
}

export interface RuleEditorState extends OpenRule {
  readonly trial: RuleTrial | null;
  /** Whether closing the editor returns to a lecture. */
  readonly interruptsLecture: boolean;
}

declare module '#page/store/view/view.ts' {
  interface PlaceView {
    readonly ruleEditor?: OpenRule | undefined;
  }
}

declare module '#page/store/view/view-types.ts' {
  interface OverlayState {
    /** A search does not outlast the page, so the trial is no part of the place. */
    readonly ruleTrial?: RuleTrial | null;
  }
}

/** Returns the open editor, as a new object. */
export function getRuleEditor({ ruleEditor, overlay, wayBack }: AppState): RuleEditorState | undefined {
  return (
    ruleEditor && { ...ruleEditor, trial: overlay.ruleTrial ?? null, interruptsLecture: wayBack?.reason === 'rule' }
  );
}
