import type { SavedLecture } from '../saved-lectures.ts';
import { withEditor } from '../with-editor.ts';

/** Opens the editor at the first item that has what-ifs waiting. */
export function reviewWhatIfs({ id, entries }: SavedLecture): void {
  const entry = entries.find(({ waiting }) => waiting.length > 0);
  void withEditor((editor) => editor.openEntry(id, entry?.key));
}
