import './slide.css';
import { createElement, type ReactNode, useEffect, useLayoutEffect, useMemo, useRef } from 'react';
import { lazyModule } from '#base/lazy-module.ts';
import type { Slide } from '#scenario/library/playlist.ts';
import { useElementSize } from '../../hooks/use-size.ts';
import { useAppState } from '../../store/hooks.ts';
import { loadWithRetry } from '../../store/resource-loading.ts';
import { PictureSlide } from './picture-slide.tsx';
import { type SlideNode, splitSlideText } from './slide-blocks.ts';

export const slideMarkdown = lazyModule(() => import('./slide-markdown.ts'));

/** Sizes of the text, in the units of slide.css. Below `legible`, the back row cannot read it. */
const TEXT_SIZE = { max: 26, legible: 15, min: 10 };

interface SlideViewProps {
  readonly slide: Slide;
  /** Content to show beside the title. */
  readonly aside?: ReactNode;
  /** Is told whether the slide fits at a legible size. */
  readonly onFit?: (fits: boolean) => void;
}

/** Fills its parent with a slide. */
export function SlideView(props: SlideViewProps) {
  const { picture } = props.slide;
  return picture === undefined ? <TextSlide {...props} /> : <PictureSlide {...props} picture={picture} />;
}

/** Sets the text at the largest size that fits. What does not fit at the smallest size scrolls. */
function TextSlide({ slide, aside, onFit }: SlideViewProps) {
  const [frame, frameSize] = useElementSize<HTMLDivElement>();
  const [head, headSize] = useElementSize<HTMLDivElement>();
  const page = useRef<HTMLElement>(null);
  const parser = useAppState(slideMarkdown.peek);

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
  }, [slide.title, slide.text, slide.markdown, parser, frameSize, headSize.height, onFit]);

  return (
    <div ref={frame} className="slide-box">
      <article ref={page} className="slide-page">
        <div ref={head} className="slide-head">
          {slide.title !== '' && <h2>{slide.title}</h2>}
          {aside}
        </div>
        <SlideText slide={slide} />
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

/** Returns the content of a slide, which is empty while the parser of its Markdown is loading. */
function useSlideContent({ text, markdown }: Slide): readonly SlideNode[] {
  const parser = useAppState(slideMarkdown.peek);
  const needsParser = markdown !== undefined && parser === null;
  useEffect(() => {
    if (needsParser) void loadWithRetry('rest', slideMarkdown.load);
  }, [needsParser]);

  return useMemo(
    () => (markdown === undefined ? splitSlideText(text) : (parser?.parseSlideMarkdown(markdown) ?? [])),
    [text, markdown, parser],
  );
}

function renderNode(node: SlideNode): ReactNode {
  if (typeof node === 'string') return node;
  const { tag, attributes, children } = node;
  const className = tag === 'p' || tag === 'pre' ? 'slide-block' : undefined;
  return createElement(tag, { className, ...attributes }, ...children.map(renderNode));
}

export function SlideText({ slide }: { readonly slide: Slide }) {
  const className = slide.markdown === undefined ? undefined : 'slide-markdown';
  return createElement('div', { className }, ...useSlideContent(slide).map(renderNode));
}
