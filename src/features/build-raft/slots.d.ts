import type {} from '#page/store/feature.ts';

declare module '#page/store/feature.ts' {
  interface FeatureSlotProps {
    /** In a dialog that sets homework, for a button that leads to grading it. */
    grading: object;
  }
}
