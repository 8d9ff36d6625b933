import type {} from '#page/store/feature.ts';

declare module '#page/store/feature.ts' {
  interface FeatureSlotProps {
    /** Among the kinds of exercise on the Practise page. */
    exercises: object;
  }
}
