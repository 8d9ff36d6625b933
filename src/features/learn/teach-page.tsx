import { startScriptFromLogs, type ToolSlotProps, useToolTexts } from '../../page/api/state.ts';
import { Button, RouteCard, RoutePageHeader, ToolSlot } from '../../page/api/ui.ts';
import { NAMED_PLAYLISTS } from '../../run/scenario/playlist.ts';
import { Library } from './library.tsx';
import { PlaylistsSection } from './playlist-cards.tsx';
import { getLearnTexts } from './texts/index.ts';

/** What a lecturer needs: the lectures, their own playlist, the class, and material for a course. */
export default function TeachPage({ part }: ToolSlotProps['teach']) {
  const { teach } = useToolTexts(getLearnTexts);
  if (part !== '') return <Library route="teach" part={part} />;

  return (
    <>
      <RoutePageHeader title={teach.title} about={teach.about} />
      <PlaylistsSection />
      <ul className="place-tiles">
        <RouteCard title={teach.example} about={teach.aboutExample}>
          <Button className="place-link" onClick={startScriptFromLogs}>
            {teach.writeScript}
          </Button>
        </RouteCard>
        <ToolSlot at="forLecturers" />
        <RouteCard title={teach.homework} about={teach.aboutHomework}>
          <ToolSlot at="scenes" name={teach.course} list={NAMED_PLAYLISTS.course} />
        </RouteCard>
        <RouteCard title={teach.homeworkTwo} about={teach.aboutHomeworkTwo}>
          <ToolSlot at="scenes" name={teach.courseTwo} list={NAMED_PLAYLISTS['course-2']} />
        </RouteCard>
      </ul>
    </>
  );
}
