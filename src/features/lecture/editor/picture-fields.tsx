import { useState } from 'react';
import { SlideView } from '#page/shell/slide/slide-view.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { Slide } from '#scenario/library/playlist.ts';
import { getLectureTexts } from '../texts/index.ts';
import { writePagesTitle } from './item-edits.ts';
import { getEditedLecture } from './lecture-changes.ts';
import { listPages } from './page-list.tsx';
import { SlideNotesField } from './slide-notes-field.tsx';

function listPageKeys(itemKey: string): readonly string[] {
  const lecture = getEditedLecture();
  return lecture === undefined ? [] : listPages(lecture, itemKey).map(({ key }) => key);
}

/** Edits the title and the speaker notes of a slide with a picture. */
export function PictureFields({ itemKey, slide }: { readonly itemKey: string; readonly slide: Slide }) {
  const { author } = useFeatureTexts(getLectureTexts);
  // These are fixed while typing, or passing through a neighbour's title would take that slide along.
  const [renamed, setRenamed] = useState(() => listPageKeys(itemKey));

  return (
    <section className="pane editor-picture" aria-label={author.preview}>
      <input
        aria-label={author.slide.title}
        placeholder={author.slide.title}
        value={slide.title}
        onChange={({ target }) => writePagesTitle(renamed, target.value)}
        onFocus={() => setRenamed(listPageKeys(itemKey))}
      />
      <SlideView slide={slide} />
      <SlideNotesField itemKey={itemKey} slide={slide} />
    </section>
  );
}
