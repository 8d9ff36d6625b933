import { createFeatureFieldAction } from '#page/store/view/view-actions.ts';

/** A request to continue a script until it violates a safety rule. */
export interface ScriptSearchRequest {
  readonly text: string;
  /** Whether the lines that are found are added without a further click. */
  readonly addsLines: boolean;
}

declare module '#page/store/view/view.ts' {
  interface ViewState {
    readonly scriptSearch?: ScriptSearchRequest | undefined;
  }
}

export const requestScriptSearch = createFeatureFieldAction('scriptSearch');
