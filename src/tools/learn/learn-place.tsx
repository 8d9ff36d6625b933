import { CHAPTERS, LIBRARY, type ListedScene, MYTHS } from 'virtual:library';
import { useState, useSyncExternalStore } from 'react';
import { Button } from '../../page/shared/button.tsx';
import { getPageBaseUrl } from '../../page/shared/page-url.ts';
import { buildPlaylistSchedule, useSceneTitle } from '../../page/shared/playlist-schedule.ts';
import { searchItems, toSearchableScene } from '../../page/shared/search.ts';
import { ToolSlot } from '../../page/shared/tool-slot.tsx';
import { LazySceneThumbnail, RoutePageHeader } from '../../page/shell/route-page.tsx';
import { RouteLink } from '../../page/shell/top-bar.tsx';
import { persistedAnswers } from '../../page/state/answers.ts';
import { appStore } from '../../page/state/hooks.ts';
import { openDialog } from '../../page/state/open-dialog.ts';
import { openPlaylist, openSceneByRef } from '../../page/state/playlist.ts';
import { titleToFileName } from '../../page/state/share.ts';
import { useSceneTextLocalizer, useText } from '../../page/state/text.ts';
import type { ToolSlotProps } from '../../page/state/tool.ts';
import { NAMED_PLAYLISTS } from '../../run/scenario/playlist.ts';
import { AddButton, Playlists } from './playlists.tsx';

/** Scenes, and what people believe, under a heading. */
interface Subject {
  readonly title: string;
  readonly about?: string;
  readonly scenes: readonly ListedScene[];
  readonly myths?: typeof MYTHS;
}

const isRaft = ({ isLesson }: ListedScene): boolean => !isLesson;
const OTHER_PROTOCOLS = LIBRARY.filter(({ isLesson }) => isLesson);

/** A path of ten scenes and all subjects; or the scenes of one subject; or those that a search has found. */
export default function LearnPlace({ part }: ToolSlotProps['learn']) {
  const { learn: words } = useText();
  const [sought, setSought] = useState('');
  const subjects = useSubjects();
  const subject = useFound(sought) ?? subjects.get(part);
  const answered = useSyncExternalStore(persistedAnswers.subscribe, persistedAnswers.get);
  const done = NAMED_PLAYLISTS.path.map(({ id }) => id in answered);
  const aboutPath = words.about(
    buildPlaylistSchedule(NAMED_PLAYLISTS.path).at(-1)?.to ?? 0,
    done.filter(Boolean).length,
  );
  const about = <span role="status">{subject === undefined ? aboutPath : subject.about}</span>;
  return (
    <>
      <RoutePageHeader title={subject?.title ?? words.title} about={about}>
        <input
          type="search"
          className="palette-input"
          aria-label={words.search}
          placeholder={words.examples}
          value={sought}
          onChange={(event) => setSought(event.target.value)}
          onKeyDown={({ key, nativeEvent }) => {
            const [first] = sought.trim() === '' ? [] : (subject?.scenes ?? []);
            // While Chinese is being typed, Enter only confirms the letters.
            if (key === 'Enter' && !nativeEvent.isComposing && first)
              void openSceneByRef(appStore, { id: first.id, variant: null });
          }}
        />
      </RoutePageHeader>
      {subject === undefined ? <Path done={done} /> : <Scenes {...subject} />}
      <h2>{words.subjects(LIBRARY.length)}</h2>
      <ul className="place-grid place-list learn-subjects">
        {[...subjects].map(([name, { title, scenes, myths }]) => (
          <li key={name}>
            <RouteLink route="learn" part={name} aria-current={name === part}>
              {title} <small>{(myths ?? scenes).length}</small>
            </RouteLink>
          </li>
        ))}
      </ul>
      <Playlists />
    </>
  );
}

/** By the name in their address. What follows the colon in the title of a chapter explains it. */
function useSubjects(): ReadonlyMap<string, Subject> {
  const { learn: words } = useText();
  const say = useSceneTextLocalizer();
  const subjects = new Map<string, Subject>();
  for (const chapter of CHAPTERS.filter(({ scenes }) => scenes.some(isRaft))) {
    const [title = '', about = ''] = say(chapter.title).split(/: |：/);
    subjects.set(titleToFileName(chapter.title.replace(/:.*/, '')), {
      title,
      about,
      scenes: chapter.scenes.filter(isRaft),
    });
  }
  subjects.set('other-protocols', { title: words.others, about: words.aboutOthers, scenes: OTHER_PROTOCOLS });
  return subjects.set('beliefs', { title: words.myths, about: words.aboutMyths, scenes: [], myths: MYTHS });
}

function useFound(sought: string): Subject | null {
  const { learn: words, palette } = useText();
  const say = useSceneTextLocalizer();
  if (sought.trim() === '') return null;
  const all = [
    ...[...LIBRARY.filter(isRaft), ...OTHER_PROTOCOLS].map((scene) => ({ ...toSearchableScene(scene, say), scene })),
    ...MYTHS.map((myth) => ({ label: '', said: say(myth.statement), myth })),
  ];
  const { found, isNear } = searchItems(all, sought);
  return {
    title: words.search,
    about: isNear ? (found.length > 0 ? palette.near : words.none) : palette.found(found.length),
    scenes: found.flatMap((one) => ('scene' in one ? one.scene : [])),
    myths: found.flatMap((one) => ('myth' in one ? one.myth : [])),
  };
}

/** The scenes open within their list, so that each hands over to the next. */
function Path({ done }: { readonly done: readonly boolean[] }) {
  const titleOf = useSceneTitle();
  return (
    <ol className="place-grid learn-path">
      {NAMED_PLAYLISTS.path.map((ref, place) => (
        <li key={ref.id}>
          <Button
            className="place-card"
            aria-current={place === done.indexOf(false)}
            onClick={() => void openPlaylist(appStore, NAMED_PLAYLISTS.path, place)}
          >
            <LazySceneThumbnail scene={ref.id} />
            <b>{done[place] ? '✓' : place + 1}</b> {titleOf(ref)}
          </Button>
        </li>
      ))}
    </ol>
  );
}

function Scenes({ scenes, myths = [] }: Subject) {
  const { learn: words } = useText();
  const say = useSceneTextLocalizer();
  return (
    <>
      <ul className="place-grid learn-scenes">
        {scenes.map((scene) => (
          <SceneCard key={scene.id} {...scene} />
        ))}
      </ul>
      <ul className="place-grid place-list">
        {myths.map(({ statement, scene: id, variant }) => (
          <li key={statement}>
            <Button onClick={() => void openSceneByRef(appStore, { id, variant })}>
              {words.quoted(say(statement))}
            </Button>
          </li>
        ))}
      </ul>
    </>
  );
}

function SceneCard({ id, goal, minutes, slide, variants }: ListedScene) {
  const { learn: words, embed } = useText();
  const say = useSceneTextLocalizer();
  const titleOf = useSceneTitle();
  const { url, isPublic } = getPageBaseUrl();
  const scene = { id, variant: null };
  const title = titleOf(scene);
  const showCode = (): void => openDialog({ kind: 'code', url: `${url}#/scene/${id}`, title });
  return (
    <li>
      <Button className="place-card" onClick={() => void openSceneByRef(appStore, scene)}>
        <LazySceneThumbnail scene={id} />
        {title}
      </Button>
      <small>{words.goal(say(goal), minutes, slide === undefined ? null : say(slide))}</small>
      <div className="place-row">
        {variants.map(({ id: variant, title: own }) => (
          <Button
            key={variant}
            className="place-link"
            aria-label={titleOf({ id, variant })}
            onClick={() => void openSceneByRef(appStore, { id, variant })}
          >
            {say(own)}
          </Button>
        ))}
        <AddButton scene={scene} title={title} />
        <ToolSlot at="scenes" name={title} list={[scene]} />
        {isPublic && (
          <Button className="place-link" aria-label={embed.qrOf(title)} onClick={showCode}>
            {embed.qr}
          </Button>
        )}
      </div>
    </li>
  );
}
