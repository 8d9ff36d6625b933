import { type ClipboardEvent, useState } from 'react';
import { useElementSize } from '#page/hooks/use-size.ts';
import { SlideView } from '#page/shell/slide/slide-view.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { Slide } from '#scenario/library/playlist.ts';
import { getLectureTexts } from '../texts/index.ts';
import { writeSlide } from './item-edits.ts';
import { SlideNotesField } from './slide-notes-field.tsx';
import { useRequestedFocus } from './text-field.tsx';

/** The room that a presentation gives a slide on a 4:3 projector, before scaling. A wider screen has more. */
const PREVIEW_SIZE = { width: 533, height: 360 };

/** Whether a text has several lines with indentation, and none of the marks of Markdown's own lists and fences. */
function isPseudocode(text: string): boolean {
  return /\S.*\n(?:.*\n)*?(?: {2}|\t)\s*\S/.test(text) && !/^\s*(?:[-*+] |```|~~~)/m.test(text);
}

/** Returns pasted pseudocode as one block of code. Null for any other text, and within a block. */
function formatPastedCode(pasted: string, before: string, isMarkdown: boolean): string | null {
  const code = pasted.replaceAll('\r\n', '\n').trimEnd();
  const isInFence = (before.match(/^```/gm)?.length ?? 0) % 2 === 1;
  if (!isPseudocode(code) || (isMarkdown && isInFence)) return null;

  const start = before === '' || before.endsWith('\n') ? '' : '\n';
  return start + (isMarkdown ? `\`\`\`\n${code}\n\`\`\`\n` : code.replace(/^/gm, ' '));
}

/** Edits a slide beside its preview. A slide that was written as plain text stays plain text. */
export function SlideFields({ itemKey, slide }: { readonly itemKey: string; readonly slide: Slide }) {
  const { slide: texts, preview } = useFeatureTexts(getLectureTexts).author;
  const [box, { width, height }] = useElementSize<HTMLDivElement>();
  const [fits, setFits] = useState(true);
  const title = useRequestedFocus<HTMLInputElement>();
  const member = slide.markdown === undefined ? 'text' : 'markdown';
  const scale = Math.min(width / PREVIEW_SIZE.width, height / PREVIEW_SIZE.height);

  const paste = (event: ClipboardEvent<HTMLTextAreaElement>): void => {
    const field = event.currentTarget;
    const before = field.value.slice(0, field.selectionStart);
    const block = formatPastedCode(event.clipboardData.getData('text/plain'), before, member === 'markdown');
    if (block === null) return;

    event.preventDefault();
    field.setRangeText(block, field.selectionStart, field.selectionEnd, 'end');
    writeSlide(itemKey, member, field.value);
  };

  return (
    <section className="pane editor-slide" aria-label={preview}>
      <div className="editor-slide-fields">
        <input
          ref={title}
          aria-label={texts.title}
          placeholder={texts.title}
          value={slide.title}
          onChange={({ target }) => writeSlide(itemKey, 'title', target.value)}
        />
        <textarea
          aria-label={texts.text}
          placeholder={texts.example}
          value={slide.markdown ?? slide.text}
          onChange={({ target }) => writeSlide(itemKey, member, target.value)}
          onPaste={paste}
        />
        <small>{texts.about[member]}</small>
        <SlideNotesField itemKey={itemKey} slide={slide} />
        <p role="status">{!fits && texts.tooLong}</p>
      </div>
      <div ref={box} className="editor-slide-preview" inert>
        <div style={{ ...PREVIEW_SIZE, scale: String(scale) }}>
          <SlideView slide={slide} onFit={setFits} />
        </div>
      </div>
    </section>
  );
}
