import type { Lecture } from '#scenario/library/playlist.ts';

declare module '#page/store/feature.ts' {
  interface FeatureSlotProps {
    /** In the dialog that shares a lecture. `onAddress` is told where the user has uploaded its web page. */
    lecturePage: {
      readonly name: string;
      readonly lecture: Lecture;
      readonly withSpeakerNotes: boolean;
      readonly onAddress: (address: string | undefined) => void;
    };
  }
}
