import './library.css';
import { CHAPTERS, LIBRARY, type ListedScene, MYTHS } from 'virtual:library';
import { useEffect, useRef } from 'react';
import { Button } from '#page/controls/button.tsx';
import { openSceneByRef } from '#page/scene/playlist.ts';
import { useLibrarySearch } from '#page/search/use-search.ts';
import { titleToFileName } from '#page/sharing/save-file.ts';
import { UnknownPageNotice } from '#page/sharing/unknown-page-notice.tsx';
import { RoutePageHeader } from '#page/shell/route-page.tsx';
import { RouteLink } from '#page/shell/top-bar.tsx';
import { useFeatureTexts, useSceneTextLocalizer } from '#page/store/texts.ts';
import { LIBRARY_PART, setRouteQuery, useRoute } from '#page/store/view/route.ts';
import { SYMPTOMS_PART } from '#scenario/library/demonstrations.ts';
import { SymptomsPage } from './causes/symptoms-page.tsx';
import { SceneCard } from './scene-card.tsx';
import { SearchResultList } from './search-results.tsx';
import { getLearnTexts } from './texts/index.ts';

/** A titled group of scenes or common misconceptions. */
interface Subject {
  readonly title: string;
  readonly about?: string;
  readonly scenes: readonly ListedScene[];
  readonly myths?: typeof MYTHS;
}

const isRaft = ({ isSmallProtocol }: ListedScene): boolean => !isSmallProtocol;
const OTHER_PROTOCOLS = LIBRARY.filter(({ isSmallProtocol }) => isSmallProtocol);
const ALL_SCENES = [...LIBRARY.filter(isRaft), ...OTHER_PROTOCOLS];

export const OTHER_PROTOCOLS_PART = 'other-protocols';

/** The route parts of the subjects that released links name by other words than their titles. */
const RELEASED_PARTS: Readonly<Record<string, string>> = { 'broken-rules': 'lab', 'repairing-logs': 'leader-changes' };

interface LibraryProps {
  /** Under Teach, the cards have the lecturer's links. */
  readonly route: 'learn' | 'teach';
  readonly part: string;
}

export function Library({ route, part }: LibraryProps) {
  return part.startsWith(SYMPTOMS_PART) ? <SymptomsPage part={part} /> : <SceneLibrary route={route} part={part} />;
}

/** The scene library. It shows all scenes, those of one subject, or the results of a search. */
function SceneLibrary({ route, part }: LibraryProps) {
  const { learn: messages, palette } = useFeatureTexts(getLearnTexts);
  const query = useRoute()?.query ?? '';
  const subjects = useSubjects();

  const all: Subject = { title: messages.all, about: messages.about, scenes: ALL_SCENES };
  const subject = query.trim() === '' ? (subjects.get(part) ?? all) : null;
  const results = useLibrarySearch(query);

  // Enter may come before the index has loaded.
  const pendingQuery = useRef<string | null>(null);
  const openFirstResult = (): void => {
    if (results === null) pendingQuery.current = query;
    else results.entries[0]?.open();
  };
  useEffect(() => {
    if (results === null) return;
    if (pendingQuery.current === query) results.entries[0]?.open();
    pendingQuery.current = null;
  }, [results, query]);

  const describeResults = (): string => {
    if (results === null) return palette.searching;
    if (results.entries.length === 0) return messages.none;
    return results.isNear ? palette.near : palette.found(results.entries.length);
  };
  const about = <span role="status">{subject === null ? describeResults() : subject.about}</span>;

  return (
    <>
      {part !== LIBRARY_PART && !subjects.has(part) && <UnknownPageNotice part={part} />}
      <RoutePageHeader title={subject?.title ?? messages.search} about={about}>
        <input
          type="search"
          className="palette-input"
          aria-label={messages.search}
          placeholder={messages.examples}
          value={query}
          onChange={(event) => setRouteQuery(event.target.value)}
          onKeyDown={({ key }) => {
            if (key === 'Enter') openFirstResult();
          }}
        />
      </RoutePageHeader>
      <nav className="learn-subjects" aria-label={messages.subjects(LIBRARY.length)}>
        <RouteLink className="button" route={route} part={LIBRARY_PART} aria-current={subject === all}>
          {messages.all}
        </RouteLink>
        {[...subjects].map(([name, { title }]) => (
          <RouteLink
            key={name}
            className="button"
            route={route}
            part={name}
            aria-current={subject !== null && name === part}
          >
            {title}
          </RouteLink>
        ))}
      </nav>
      {subject !== null && <SubjectScenes {...subject} isForLecturer={route === 'teach'} />}
      {results?.isPartial === true && <p className="window-note">{palette.partial}</p>}
      {results !== null && <SearchResultList entries={results.entries} isForLecturer={route === 'teach'} />}
    </>
  );
}

/** Returns the subjects by URL segment. The part of a chapter title after the colon is its description. */
function useSubjects(): ReadonlyMap<string, Subject> {
  const { learn: messages } = useFeatureTexts(getLearnTexts);
  const localize = useSceneTextLocalizer();
  const subjects = new Map<string, Subject>();
  for (const chapter of CHAPTERS.filter(({ scenes }) => scenes.some(isRaft))) {
    const [title = '', about = ''] = localize(chapter.title).split(/: |：/);
    const part = titleToFileName(chapter.title.replace(/:.*/, ''));
    subjects.set(RELEASED_PARTS[part] ?? part, {
      title,
      about,
      scenes: chapter.scenes.filter(isRaft),
    });
  }
  subjects.set(OTHER_PROTOCOLS_PART, { title: messages.others, about: messages.aboutOthers, scenes: OTHER_PROTOCOLS });
  return subjects.set('beliefs', { title: messages.myths, about: messages.aboutMyths, scenes: [], myths: MYTHS });
}

interface SubjectScenesProps extends Subject {
  readonly isForLecturer: boolean;
}

/** The cards of a subject's scenes. Near-duplicates are listed on the card of the best one. */
function SubjectScenes({ scenes, myths = [], isForLecturer }: SubjectScenesProps) {
  const { learn: messages } = useFeatureTexts(getLearnTexts);
  const localize = useSceneTextLocalizer();
  const grouped = scenes.filter(({ listedUnder }) => listedUnder !== undefined);
  const cards = scenes.filter((scene) => !grouped.includes(scene));

  return (
    <>
      <ul className="place-tiles learn-scenes">
        {cards.map((scene) => (
          <SceneCard
            key={scene.id}
            scene={scene}
            similar={grouped.filter(({ listedUnder }) => listedUnder === scene.id)}
            isForLecturer={isForLecturer}
            isUnfolded={false}
          />
        ))}
      </ul>
      {myths.length > 0 && (
        <ul className="pane place-box place-grid place-list">
          {myths.map(({ statement, scene: id, variant }) => (
            <li key={statement}>
              <Button onClick={() => void openSceneByRef({ id, variant })}>
                {messages.quoted(localize(statement))}
              </Button>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
