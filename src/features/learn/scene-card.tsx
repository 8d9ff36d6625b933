import type { ListedScene } from 'virtual:library';
import { Button } from '#page/controls/button.tsx';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { openSceneByRef } from '#page/scene/playlist.ts';
import { useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { LazySceneThumbnail } from '#page/shell/route-page.tsx';
import { useFeatureTexts, useSceneTextLocalizer } from '#page/store/texts.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { getPageBaseUrl } from '#page/store/view/page-url.ts';
import { CardMenu } from './card-menu.tsx';
import { getLearnTexts } from './texts/index.ts';

interface Props {
  readonly scene: ListedScene;
  readonly similar: readonly ListedScene[];
  readonly isForLecturer: boolean;
  /** A search result shows its variants and figures, since the search may have been for one of them. */
  readonly isUnfolded: boolean;
}

/** A scene of the library. Its variants and similar scenes are folded away. */
export function SceneCard({ scene, similar, isForLecturer, isUnfolded }: Props) {
  const { learn } = useFeatureTexts(getLearnTexts);
  const localize = useSceneTextLocalizer();
  const { id, title, goal, minutes, slide, variants } = scene;
  const relatedCount = similar.reduce((sum, other) => sum + 1 + other.variants.length, variants.length);

  const sources = isUnfolded ? listFigureNumbers(scene).map(learn.figure) : [];
  if (isForLecturer && slide !== undefined) sources.push(localize(slide));

  return (
    <li className="pane place-tile">
      <Button className="scene-title" onClick={() => void openSceneByRef({ id, variant: null })}>
        <LazySceneThumbnail scene={id} />
        {localize(title)}
      </Button>
      <p>{localize(goal)}</p>
      <small>{learn.sceneDetails(minutes, sources)}</small>
      {relatedCount > 0 && (
        <details open={isUnfolded}>
          <summary>{learn.related(relatedCount)}</summary>
          <VariantLinks {...scene} />
          {similar.map((other) => (
            <div key={other.id} className="scene-similar">
              <Button
                variant="quiet"
                className="scene-title"
                onClick={() => void openSceneByRef({ id: other.id, variant: null })}
              >
                {localize(other.title)}
              </Button>
              <VariantLinks {...other} />
              <SceneActions id={other.id} isForLecturer={isForLecturer} />
            </div>
          ))}
        </details>
      )}
      <SceneActions id={id} isForLecturer={isForLecturer} />
    </li>
  );
}

/** Lists the figures of the paper and the dissertation that a scene is about, unless its title names them. */
function listFigureNumbers({ title, words = [], aliases = [] }: ListedScene): string[] {
  const numbers = [...words, ...aliases].flatMap(
    (name) => /^figure[ -](\d.*)/i.exec(name)?.[1]?.replace('-', '.') ?? [],
  );
  return [...new Set(numbers)].filter((number) => !title.includes(`Figure ${number}`));
}

function VariantLinks({ id, variants }: ListedScene) {
  const localize = useSceneTextLocalizer();
  const getTitle = useSceneTitle();

  return variants.map(({ id: variant, title }) => (
    <Button
      key={variant}
      variant="quiet"
      className="scene-variant"
      aria-label={getTitle({ id, variant })}
      onClick={() => void openSceneByRef({ id, variant })}
    >
      {localize(title)}
    </Button>
  ));
}

function SceneActions({ id, isForLecturer }: { readonly id: string; readonly isForLecturer: boolean }) {
  const { embed } = useFeatureTexts(getLearnTexts);
  const getTitle = useSceneTitle();

  const { url, isPublic } = getPageBaseUrl();
  const scene = { id, variant: null };
  const title = getTitle(scene);
  const showCode = (): void => openDialog({ kind: 'code', url: `${url}#/scene/${id}`, title });

  return (
    <div className="place-actions">
      <FeatureSlot at="sceneCard" scene={scene} title={title} />
      {isForLecturer && (
        <CardMenu name={title}>
          <FeatureSlot at="scenes" name={title} lecture={{ list: [scene] }} />
          {isPublic && (
            <Button variant="quiet" aria-label={embed.qrOf(title)} onClick={showCode}>
              {embed.qr}
            </Button>
          )}
        </CardMenu>
      )}
    </div>
  );
}
