import { SlideView } from '#page/shell/slide/slide-view.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { Slide } from '#scenario/library/playlist.ts';
import { getLectureTexts } from '../texts/index.ts';
import { writeSlide } from './item-edits.ts';
import { SlideNotesField } from './slide-notes-field.tsx';

/** Edits the title and the speaker notes of a slide with a picture. */
export function PictureFields({ itemKey, slide }: { readonly itemKey: string; readonly slide: Slide }) {
  const { author } = useFeatureTexts(getLectureTexts);
  return (
    <section className="pane editor-picture" aria-label={author.preview}>
      <input
        aria-label={author.slide.title}
        placeholder={author.slide.title}
        value={slide.title}
        onChange={({ target }) => writeSlide(itemKey, 'title', target.value)}
      />
      <SlideView slide={slide} />
      <SlideNotesField itemKey={itemKey} slide={slide} />
    </section>
  );
}
