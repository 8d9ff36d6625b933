import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { RouteLink } from '#page/shell/top-bar.tsx';
import type { FeatureSlotProps } from '#page/store/feature.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { isLibraryRoute, LIBRARY_PART } from '#page/store/view/route.ts';
import { RECAP_PART } from './course.ts';
import { CoursePage } from './course-page.tsx';
import { Library } from './library.tsx';
import { Recap } from './recap.tsx';
import { getLearnTexts } from './texts/index.ts';

/** The tabs *Course* and *Scenes*, and the pages one level below them. */
export default function LearnPage({ part }: FeatureSlotProps['learn']) {
  // Published links name this address for the Teach page.
  if (part === 'playlists') return <FeatureSlot at="teach" part="" />;
  if (part === RECAP_PART) return <Recap />;

  return (
    <>
      {(part === '' || isLibraryRoute({ place: 'learn', part })) && <LearnTabs isCourse={part === ''} />}
      {part === '' ? <CoursePage /> : <Library route="learn" part={part} />}
    </>
  );
}

/** Links rather than ARIA tabs, because each has an address of its own. */
function LearnTabs({ isCourse }: { readonly isCourse: boolean }) {
  const { learn, topbar } = useFeatureTexts(getLearnTexts);

  return (
    <nav className="learn-tabs" aria-label={topbar.places.learn}>
      <RouteLink route="learn" aria-current={isCourse ? 'page' : undefined}>
        {learn.course}
      </RouteLink>
      <RouteLink route="learn" part={LIBRARY_PART} aria-current={isCourse ? undefined : 'page'}>
        {topbar.scenes}
      </RouteLink>
    </nav>
  );
}
