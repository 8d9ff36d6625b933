import type { SceneRef } from '#scenario/library/playlist.ts';

declare module '#page/store/feature.ts' {
  interface FeatureSlotProps {
    /** On the Learn page, among the links below the chapters. */
    courseLinks: object;
    /** On the Learn page, a row below the last chapter. */
    afterCourse: object;
    /** On the card of a scene of the library. */
    sceneCard: { readonly scene: SceneRef; readonly title: string };
  }
}
