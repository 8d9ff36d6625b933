import { Button } from '#page/controls/button.tsx';
import { PopoverMenu } from '#page/controls/popover-menu.tsx';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { startScriptFromLogs } from '#page/script/open.ts';
import { RouteCard } from '#page/shell/route-card.tsx';
import { RoutePageHeader } from '#page/shell/route-page.tsx';
import type { FeatureSlotProps } from '#page/store/feature.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { GRADING_PART } from '#page/store/view/route.ts';
import { COURSE_PARTS } from '#scenario/library/course.ts';
import { NAMED_PLAYLISTS } from '#scenario/library/playlist.ts';
import { Library } from './library.tsx';
import { PlaylistCards } from './playlist-cards.tsx';
import { getLearnTexts } from './texts/index.ts';
import { getLearnLabels } from './texts/labels.ts';
import { startWritingExercise } from './write-exercise.ts';

/** What a lecturer needs: the lectures, their own playlist, the class, and material for a course. */
export default function TeachPage({ part }: FeatureSlotProps['teach']) {
  const { teach } = useFeatureTexts(getLearnTexts);
  if (part === GRADING_PART) return null;
  if (part !== '') return <Library route="teach" part={part} />;

  return (
    <>
      <RoutePageHeader title={teach.title} about={teach.about} />
      <ul className="place-tiles teach-tiles">
        <PlaylistCards />
        <RouteCard title={teach.example} about={teach.aboutExample}>
          <Button variant="secondary" onClick={startScriptFromLogs}>
            {teach.writeScript}
          </Button>
        </RouteCard>
        <FeatureSlot at="newScene" />
        <FeatureSlot at="forLecturers" />
        <RouteCard title={teach.homework} about={teach.aboutHomework}>
          <PopoverMenu label={teach.homework} button={{ variant: 'secondary', children: teach.chooseHomework }}>
            {COURSE_PARTS.map(({ playlist }) => (
              <span key={playlist}>
                {teach.parts[playlist]}
                <FeatureSlot at="scenes" name={teach.courses[playlist]} list={NAMED_PLAYLISTS[playlist]} />
              </span>
            ))}
            <FeatureSlot at="homework" />
            <WriteExerciseButton />
          </PopoverMenu>
        </RouteCard>
      </ul>
    </>
  );
}

function WriteExerciseButton() {
  return <Button onClick={startWritingExercise}>{useFeatureTexts(getLearnLabels).writeExercise}</Button>;
}
