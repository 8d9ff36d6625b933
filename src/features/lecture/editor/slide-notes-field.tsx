import { useFeatureTexts } from '#page/store/texts.ts';
import type { Slide } from '#scenario/library/playlist.ts';
import { getLectureTexts } from '../texts/index.ts';
import { writeSlide } from './item-edits.ts';

export function SlideNotesField({ itemKey, slide }: { readonly itemKey: string; readonly slide: Slide }) {
  const { author } = useFeatureTexts(getLectureTexts);
  return (
    <label className="editor-slide-notes">
      {author.notes}
      <textarea
        rows={3}
        value={slide.notes ?? ''}
        onChange={({ target }) => writeSlide(itemKey, 'notes', target.value)}
      />
    </label>
  );
}
