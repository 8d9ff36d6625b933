import { LIBRARY } from 'virtual:library';
import { Button } from '#page/controls/button.tsx';
import { useAppState } from '#page/store/hooks.ts';
import type { SearchEntry } from '#page/store/search-entry.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { CauseList, listFoundCauses } from './causes/cause-list.tsx';
import { SceneCard } from './scene-card.tsx';
import { getLearnTexts } from './texts/index.ts';

interface Props {
  readonly entries: readonly SearchEntry[];
  readonly isForLecturer: boolean;
}

export function SearchResultList({ entries, isForLecturer }: Props) {
  const { learn, symptoms } = useFeatureTexts(getLearnTexts);
  const language = useAppState((state) => state.language);
  const beliefs = entries.filter(({ kind }) => kind === 'belief');
  const causes = listFoundCauses(entries);

  const areCausesFirst = entries[0]?.kind === 'cause';
  const causeSection = causes.length > 0 && (
    <section>
      <h2>{symptoms.possibleCauses}</h2>
      <CauseList causes={causes} />
    </section>
  );

  return (
    <>
      {areCausesFirst && causeSection}
      <ul className="place-tiles learn-scenes">
        {entries.map((entry) => {
          if (entry.kind === 'article') return <ArticleCard key={`article.${entry.id}`} {...entry} />;
          const scene = LIBRARY.find(({ id }) => entry.kind === 'scene' && id === entry.id);
          return (
            scene && <SceneCard key={scene.id} scene={scene} similar={[]} isForLecturer={isForLecturer} isUnfolded />
          );
        })}
      </ul>
      <ul className="place-grid place-list">
        {beliefs.map(({ id, getLabel, open }) => (
          <li key={id}>
            <Button onClick={open}>{learn.quoted(getLabel(language))}</Button>
          </li>
        ))}
      </ul>
      {!areCausesFirst && causeSection}
    </>
  );
}

function ArticleCard({ getLabel, excerpt, open }: SearchEntry) {
  const { palette } = useFeatureTexts(getLearnTexts);
  return (
    <li className="pane place-tile">
      <Button className="scene-title" lang="en" onClick={open}>
        {getLabel('en')}
      </Button>
      <p lang="en">{excerpt}</p>
      <small>{palette.groups.article}</small>
    </li>
  );
}
