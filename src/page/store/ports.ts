import type { RunStop } from '#analysis/questions/answer.ts';
import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import { createPort } from '#base/lazy-module.ts';
import type { ClusterAction, ClusterSpec } from '#engine/cluster/types.ts';
import type { Scenario } from '#scenario/types.ts';
import type { Language } from '#texts/index.ts';
import type { StepDecision } from '#timeline/decisions.ts';
import type { LineTarget } from '#timeline/line-target.ts';
import type { UiCommand } from './command-types.ts';
import type { AppState, BreakpointTrigger } from './types.ts';

/** What the page needs from the languages. Each port is a chunk of its own, and extensions.ts provides them. */

interface LineBreakpoints {
  readonly createLineTrigger: (line: LineTarget) => BreakpointTrigger;
}

export const lineBreakpointsPort = createPort<LineBreakpoints>('line breakpoints');

/** What the script editor opens with: the current run, only its logs, an example, or a stored text. */
export type EditorRequest =
  | { readonly kind: 'run' }
  | { readonly kind: 'logs' }
  | { readonly kind: 'example'; readonly name: 'logs' | 'exercise' }
  | { readonly kind: 'saved'; readonly id: string; readonly text: string };

/** Keeps a script's text and its run in step. */
export interface ScriptRuntime {
  /** Resolves to the function that opens the editor, so that a later navigation can still win. */
  readonly prepareEditor: (request: EditorRequest) => Promise<() => void>;
  readonly leaveEditor: (onLeft?: () => void) => void;
  /** Compiles a script in time slices, under the code of a scenario. */
  readonly prepareDraft: (text: string, signal: AbortSignal | undefined, under: Scenario) => Promise<void>;
  /** Returns the run of a text, under the code of a scenario. */
  readonly compileScript: (text: string, under: Scenario) => Scenario;
  readonly getScriptStops: (scenario: Scenario, spec: ClusterSpec, language: Language) => readonly RunStop[];
  readonly reportOutdatedScript: () => Promise<void>;

  /** Returns false if no line can say it. */
  readonly writeActionsAsLines: (actions: readonly ClusterAction[]) => boolean;
  /** Returns false if no line can say it. */
  readonly writeOverrideAsLine: (step: number, decision: StepDecision) => boolean;
  readonly writeSettingsAsLines: (changed: Scenario) => void;
  readonly rearrangeLine: (line: number, to: number | null) => void;
  readonly editScript: (edit: { readonly text: string; readonly line: number }) => void;
  readonly addQuestionLine: () => void;
  readonly writeInstruction: (instruction: PlannedInstruction) => void;

  readonly stepByLine: (direction: 1 | -1) => void;
  readonly moveToLine: (line: number) => void;
  readonly returnToScript: () => void;
  readonly listLineCommands: (server: number) => UiCommand[] | null;
  readonly showsLogAnswer: (state: AppState) => boolean;
  readonly withoutNoteLines: (text: string) => string;
  /** Removes the comments too, except for a title before `firstStepLine`. */
  readonly keepPublicLines: (text: string, firstStepLine: number) => string;
  readonly formatAsMarkdown: (text: string, language: Language) => string;
}

export const scriptRuntimePort = createPort<ScriptRuntime>('script runtime');
