import { Button } from '#page/controls/button.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { findGroup } from '#scenario/library/overlays.ts';
import { ItemPicture } from '../item-picture.tsx';
import { type LectureEntry, type SavedLecture, toLecture } from '../saved-lectures.ts';
import { getLectureTexts } from '../texts/index.ts';
import { detachPage, removeEntry } from './item-edits.ts';
import { openEntry } from './open-entry.ts';

/** Returns the entries that share a card of the filmstrip with this one. */
export function listPages(lecture: SavedLecture, key: string): readonly LectureEntry[] {
  const index = lecture.entries.findIndex((entry) => entry.key === key);
  const { start, end } = findGroup(toLecture(lecture).list, index);
  return lecture.entries.slice(start, end);
}

/** The pages of the open slide, if it has several, and what to do with one that its PDF no longer has. */
export function PageList({ lecture, entry }: { readonly lecture: SavedLecture; readonly entry: LectureEntry }) {
  const { author, presentation } = useFeatureTexts(getLectureTexts);
  const pages = listPages(lecture, entry.key);
  const { slide } = entry.item;

  return (
    <>
      {slide?.pdf?.pageLost === true && (
        <p className="author-hint author-row">
          <span>{author.aboutPageLost(slide.pdf.file)}</span>
          <Button variant="quiet" onClick={() => detachPage(entry.key)}>
            {author.keep}
          </Button>
          <Button variant="quiet" onClick={() => void removeEntry(entry.key, slide.title || presentation.slide)}>
            {author.removeItem}
          </Button>
        </p>
      )}
      {pages.length > 1 && (
        <>
          <p className="author-hint">{author.aboutPages}</p>
          <ol className="editor-pages">
            {pages.map(({ key, item }, index) => (
              <li key={key}>
                <Button
                  aria-current={key === entry.key ? 'step' : undefined}
                  onClick={() => key === entry.key || void openEntry(lecture.id, key)}
                >
                  <ItemPicture item={item} />
                  {author.page(index + 1)} {item.slide?.pdf?.pageLost === true && <mark>{author.pageLost}</mark>}
                </Button>
              </li>
            ))}
          </ol>
        </>
      )}
    </>
  );
}
