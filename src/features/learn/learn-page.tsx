import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import type { FeatureSlotProps } from '#page/store/feature.ts';
import { RECAP_PART } from './course.ts';
import { CoursePage } from './course-page.tsx';
import { Library } from './library.tsx';
import { Recap } from './recap.tsx';

/** The course, and the pages one level below it. */
export default function LearnPage({ part }: FeatureSlotProps['learn']) {
  if (part === '') return <CoursePage />;
  // Published links name this address for the Teach page.
  if (part === 'playlists') return <FeatureSlot at="teach" part="" />;
  return part === RECAP_PART ? <Recap /> : <Library route="learn" part={part} />;
}
