import { type ReactNode, useState } from 'react';
import type { Slide } from '#scenario/library/playlist.ts';
import { getActiveLecture } from '../../scene/playlist.ts';
import { getSharingTexts } from '../../sharing/texts/index.ts';
import { useAppState } from '../../store/hooks.ts';
import { usePicture } from '../../store/picture-store.ts';
import { useFeatureTexts, useTexts } from '../../store/texts.ts';

interface Props {
  readonly slide: Slide;
  readonly picture: string;
  /** Content to show in a corner. */
  readonly aside?: ReactNode;
}

/** Fills its parent with a slide's picture. Without the picture, it shows the title and says where that is. */
export function PictureSlide({ slide: { title, text }, picture, aside }: Props) {
  const { presentation } = useTexts();
  const { slidePictures } = useFeatureTexts(getSharingTexts);
  const address = useAppState((state) => getActiveLecture(state).address);
  const url = usePicture(picture);
  const [brokenUrl, setBrokenUrl] = useState<string>();
  const isMissing = url === null || (url !== undefined && url === brokenUrl);

  return (
    <article className="picture-slide">
      {isMissing ? (
        <div className="picture-missing">
          <h2>{title || presentation.slide}</h2>
          <p>{slidePictures.missing}</p>
          {address !== undefined && (
            <a href={address} rel="noreferrer">
              {address}
            </a>
          )}
        </div>
      ) : (
        url !== undefined && (
          <img src={url} alt={title || presentation.slide} decoding="sync" onError={() => setBrokenUrl(url)} />
        )
      )}
      <p className="visually-hidden">{text}</p>
      <div className="picture-aside">{aside}</div>
    </article>
  );
}
