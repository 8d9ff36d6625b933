import type {} from '#page/store/feature.ts';

declare module '#page/store/feature.ts' {
  interface FeatureSlotProps {
    /** Below the text in the script editor. `edit` replaces the text, and goes to `line`. */
    scriptEnd: {
      readonly text: string;
      /** True if the user has just broken a rule to let the last line happen, and wants to see what comes of it. */
      readonly asksForOutcome: boolean;
      readonly edit: (edit: { readonly text: string; readonly line: number; readonly playFrom?: number }) => void;
    };
  }
}
