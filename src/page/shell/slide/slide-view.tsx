import './slide.css';
import { type ReactNode, useLayoutEffect, useRef } from 'react';
import type { Slide } from '#scenario/library/playlist.ts';
import { useElementSize } from '../../hooks/use-size.ts';
import { splitSlideText } from './slide-blocks.ts';

/** Sizes of the text, in the units of slide.css. Below `legible`, the back row cannot read it. */
const TEXT_SIZE = { max: 26, legible: 15, min: 10 };

interface SlideViewProps {
  readonly slide: Slide;
  /** Stands beside the title. */
  readonly aside?: ReactNode;
  /** Is told whether the slide fits at a legible size. */
  readonly onFit?: (fits: boolean) => void;
}

/** Fills its parent with a slide, at the largest size that fits. What does not fit at the smallest size scrolls. */
export function SlideView({ slide, aside, onFit }: SlideViewProps) {
  const [frame, frameSize] = useElementSize<HTMLDivElement>();
  const [head, headSize] = useElementSize<HTMLDivElement>();
  const page = useRef<HTMLElement>(null);

  // biome-ignore lint/correctness/useExhaustiveDependencies: the fit depends on the text, and on the room that it has.
  useLayoutEffect(() => {
    const update = (): void => {
      if (page.current === null) return;
      const size = fitText(page.current);
      onFit?.(size >= TEXT_SIZE.legible);
    };
    update();

    // The font for code may arrive later, and has other widths.
    const fonts = document.fonts as FontFaceSet | undefined;
    fonts?.addEventListener('loadingdone', update);
    return () => fonts?.removeEventListener('loadingdone', update);
  }, [slide.title, slide.text, frameSize, headSize.height, onFit]);

  return (
    <div ref={frame} className="slide-frame">
      <article ref={page} className="slide-page">
        <div ref={head} className="slide-head">
          {slide.title !== '' && <h2>{slide.title}</h2>}
          {aside}
        </div>
        <SlideText text={slide.text} />
      </article>
    </div>
  );
}

/** Returns the size that it has set. */
function fitText(page: HTMLElement): number {
  for (let size = TEXT_SIZE.max; ; size--) {
    page.style.setProperty('--text-size', String(size));
    const fits = page.scrollHeight <= page.clientHeight && page.scrollWidth <= page.clientWidth;
    if (fits || size === TEXT_SIZE.min) return size;
  }
}

export function SlideText({ text }: Pick<Slide, 'text'>) {
  return splitSlideText(text).map((block, index) => {
    const Tag = block.isCode ? 'pre' : 'p';
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: a block is identified by its position
      <Tag key={index} className="slide-block">
        {block.text}
      </Tag>
    );
  });
}
