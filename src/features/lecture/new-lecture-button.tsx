import { useLayoutEffect, useRef, useState } from 'react';
import { Button } from '#page/controls/button.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { getLectureTexts } from './texts/index.ts';
import { loadEditorScreen, withEditor } from './with-editor.ts';

/** Starts a lecture. While the editor loads, a field for the title takes its place, so that no keystroke is lost. */
export function NewLectureButton() {
  const { author, lectures } = useFeatureTexts(getLectureTexts);
  const [isLoading, setLoading] = useState(false);
  const title = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    if (isLoading) title.current?.focus({ preventScroll: true });
  }, [isLoading]);

  const start = async (): Promise<void> => {
    setLoading(true);
    await loadEditorScreen();
    await withEditor((editor) => editor.startLecture(title.current?.value));
    setLoading(false);
  };

  if (isLoading) return <input ref={title} aria-label={author.lectureTitle} placeholder={lectures.untitled} />;
  return (
    <Button variant="secondary" onClick={() => void start()}>
      {lectures.newLecture}
    </Button>
  );
}
