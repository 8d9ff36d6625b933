import './lectures.css';
import { useEffect, useRef, useState } from 'react';
import { LazySceneThumbnail } from '#page/shell/route-page.tsx';
import { usePicture } from '#page/store/picture-store.ts';
import type { PlaylistItem, SceneRef, Slide } from '#scenario/library/playlist.ts';

/** A small picture of a scene or a slide. */
export function ItemPicture({ item }: { readonly item: PlaylistItem }) {
  if (item.slide?.picture !== undefined) return <Thumbnail picture={item.slide.picture} />;
  if (item.slide !== undefined) return <SlideSketch slide={item.slide} />;

  // Typing changes no picture, so only another run draws a new one.
  const { beats, title: _, script: __, ...run } = item.own?.scenario ?? {};
  return <ScenePicture key={JSON.stringify([item.id, item.variant, run, beats?.length])} scene={item} />;
}

function ScenePicture({ scene }: { readonly scene: SceneRef }) {
  const [drawn] = useState(scene);
  return (
    <span className="item-picture">
      <LazySceneThumbnail scene={drawn} />
    </span>
  );
}

/** Loads its picture once it is in sight, since a lecture may have hundreds. */
function Thumbnail({ picture }: { readonly picture: string }) {
  const box = useRef<HTMLSpanElement>(null);
  const [wasSeen, setSeen] = useState(false);
  useEffect(() => {
    if (wasSeen || box.current === null) return;
    const observer = new IntersectionObserver((entries) => setSeen(entries.some((entry) => entry.isIntersecting)));
    observer.observe(box.current);
    return () => observer.disconnect();
  }, [wasSeen]);

  return (
    <span ref={box} className="item-picture item-thumbnail">
      {wasSeen && <ThumbnailImage picture={picture} />}
    </span>
  );
}

function ThumbnailImage({ picture }: { readonly picture: string }) {
  const url = usePicture(picture);
  return typeof url === 'string' && <img src={url} alt="" decoding="async" draggable={false} />;
}

const MAX_SKETCHED_LINES = 4;

/** One bar for the title and for each of the first lines, as long as its text. */
function SlideSketch({ slide: { title, text, markdown = text } }: { readonly slide: Slide }) {
  const lines = markdown.split('\n').filter((line) => /[\p{L}\p{N}]/u.test(line));
  const bars = [title, ...lines.slice(0, MAX_SKETCHED_LINES)].map((line, row) => ({
    row,
    indent: Math.min(20, 2 * line.search(/\S|$/)),
    width: Math.min(64, 16 + 2 * line.trim().length),
  }));

  return (
    <span className="item-picture">
      <svg className="slide-sketch" viewBox="0 0 100 56" aria-hidden="true">
        {bars.map(({ row, indent, width }) => (
          <rect key={row} x={12 + indent} y={6 + 10 * row} width={width} height={row === 0 ? 6 : 3} rx={1.5} />
        ))}
      </svg>
    </span>
  );
}
