import type { Lecture } from '#scenario/library/playlist.ts';

declare module '#page/store/feature.ts' {
  interface FeatureSlotProps {
    /** On the Teach page, an item in the menu of homework. */
    homework: object;
    /** On the Teach page, an item in the list of what else a lecturer needs. */
    forLecturers: object;
    /** For the button that shares a scene or a lecture. `name` stands in for a title that it lacks. */
    scenes: { readonly name: string; readonly lecture: Lecture };
    /** In the speaker's window, above the notes. */
    speakerNotes: object;
    /** Among the what-ifs of the speaker's window. What it positions absolutely covers the picture and its controls. */
    speakerTools: object;
  }
}
