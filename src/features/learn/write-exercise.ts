import { openScriptEditor } from '#page/script/open.ts';
import { appStore } from '#page/store/store.ts';
import { getTexts } from '#texts/index.ts';

/** Opens the editor with an example of an exercise, for a lecturer to change. */
export function startWritingExercise(): void {
  void openScriptEditor({ kind: 'example', name: 'exercise' }).then(() => {
    const { language, setNotice } = appStore.getState();
    setNotice({ kind: 'info', text: getTexts(language).scriptEditor.handOut });
  });
}
