import { EditorView, runScopeHandlers } from '@codemirror/view';
import { act, render } from '@testing-library/react';
import { assert, expect, it, onTestFinished } from 'vitest';
import { EDITING_KEYS } from '#features/debugger/code/editing/editor-setup.ts';
import { ScriptEditor } from '#features/editor/script-editor.tsx';
import { appStore } from '#page/store/store.ts';
import { loadTexts } from '#texts/index.ts';
import { en } from '../../english.ts';

it('leaves Control-K to the palette on macOS', () => {
  const macKeys = EDITING_KEYS.map(({ key, mac = key }) => mac);
  expect(macKeys).toContain('Ctrl-a');
  expect(macKeys).not.toContain('Ctrl-k');
});

it.each([en.scriptEditor.completions, en.scriptEditor.selectionDeleted, en.scriptEditor.controlCharacter])(
  'translates CodeMirror’s “%s”',
  async (phrase) => {
    await loadTexts('zh-Hans');
    act(() => appStore.setState({ language: 'zh-Hans' }));
    onTestFinished(() => appStore.setState({ language: 'en' }));
    const { container } = render(
      <ScriptEditor text="" onTyping={() => undefined} currentLine={null} notes={[]} names={[]} />,
    );
    expect(EditorView.findFromDOM(container)?.state.phrase(phrase)).toMatch(/^\p{Script=Han}+$/u);
  },
);

it('comments a line out with Ctrl /', () => {
  const { container } = render(
    <ScriptEditor text="S1 wins" onTyping={() => undefined} currentLine={null} notes={[]} names={[]} />,
  );
  const view = EditorView.findFromDOM(container);
  assert(view !== null);

  act(() => void runScopeHandlers(view, new KeyboardEvent('keydown', { key: '/', ctrlKey: true }), 'editor'));

  expect(view.state.sliceDoc()).toBe('# S1 wins');
});
