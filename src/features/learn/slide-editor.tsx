import { useEffect, useRef, useState } from 'react';
import { useElementSize } from '#page/hooks/use-size.ts';
import { focusInSight } from '#page/input/scrolling.ts';
import { SlideView } from '#page/shell/slide/slide-view.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { SlideItem } from '#scenario/library/playlist.ts';
import { MAX_SLIDE_LENGTH } from '#scenario/library/playlist-schema.ts';
import { writeSlide } from './playlist-edits.ts';
import { getLearnTexts } from './texts/index.ts';

/** The room that a presentation gives a slide on a 4:3 projector, before scaling. A wider screen has more. */
const PREVIEW_SIZE = { width: 533, height: 360 };

interface SlideEditorProps {
  readonly item: SlideItem;
  readonly index: number;
  readonly isOpen: boolean;
}

/** Edits a slide beside its preview. Folded, it still measures the preview, to say if the slide is too long. */
export function SlideEditor({ item, index, isOpen }: SlideEditorProps) {
  const { slide: messages } = useFeatureTexts(getLearnTexts).playlistCards;
  const [box, { width }] = useElementSize<HTMLDivElement>();
  const [fits, setFits] = useState(true);
  const title = useRef<HTMLInputElement>(null);

  useEffect(() => {
    if (isOpen) focusInSight(title.current);
  }, [isOpen]);

  return (
    <div className="playlist-editor playlist-slide" data-open={isOpen}>
      <p className="playlist-warning" role="status">
        {!fits && messages.tooLong}
      </p>
      {isOpen && (
        <div className="playlist-slide-fields">
          <input
            ref={title}
            aria-label={messages.title}
            placeholder={messages.title}
            maxLength={MAX_SLIDE_LENGTH.title}
            value={item.slide.title}
            onChange={({ target }) => writeSlide(item, index, 'title', target.value)}
          />
          <textarea
            aria-label={messages.text}
            placeholder={messages.example}
            rows={9}
            maxLength={MAX_SLIDE_LENGTH.text}
            value={item.slide.text}
            onChange={({ target }) => writeSlide(item, index, 'text', target.value)}
          />
          <small>{messages.about}</small>
        </div>
      )}
      <div ref={box} className="playlist-preview" inert>
        <div style={{ ...PREVIEW_SIZE, scale: String(width / PREVIEW_SIZE.width) }}>
          <SlideView slide={item.slide} onFit={setFits} />
        </div>
      </div>
    </div>
  );
}
