import type { SavedLecture } from '../saved-lectures.ts';
import { withEditor } from '../with-editor.ts';

/** Opens the editor at the first what-if that is waiting. */
export function reviewWhatIfs({ id, entries }: SavedLecture): void {
  const entry = entries.find(({ waiting }) => waiting.length > 0);
  void withEditor(async ({ openEntry, openWhatIf }) => {
    const [first] = entry?.waiting.toSorted((a, b) => a.stop - b.stop) ?? [];
    if ((await openEntry(id, entry?.key)) && first !== undefined) await openWhatIf(first, 'end');
  });
}
