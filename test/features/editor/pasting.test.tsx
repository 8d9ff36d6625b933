import { EditorView } from '@codemirror/view';
import { act, render, renderHook, screen } from '@testing-library/react';
import { beforeEach, expect, it } from 'vitest';
import { ScriptEditor } from '#features/editor/script-editor.tsx';
import ScriptPane from '#features/editor/script-pane.tsx';
import { useNotes } from '#features/editor/use-notes.ts';
import { openText } from '#languages/script/page/editing.ts';
import { getDraft } from '#languages/script/page/script-drafts.ts';
import { finishPendingEdit } from '#languages/script/page/typing.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { app } from '../../page/page.tsx';

beforeEach(async () => {
  await scriptRuntimePort.load();
});

function listMistakes(text: string) {
  openText(text);
  return renderHook(() => useNotes(text, () => undefined)).result.current.filter(({ kind }) => kind === 'mistake');
}

it('shows the run of a pasted script that has as many lines as the old one, and a mistake in the last', () => {
  const old = 'S1 wins\nS1 crashes';
  const pasted = 'S2 wins\nS4 crashes';
  openText(old);
  const { container } = render(
    <ScriptEditor text={old} onTyping={() => undefined} currentLine={2} notes={[]} names={[]} />,
  );

  act(() => {
    const editor = EditorView.findFromDOM(container);
    editor?.dispatch({ selection: { anchor: 0, head: old.length } });
    editor?.dispatch(editor.state.replaceSelection(pasted));
    finishPendingEdit();
  });
  expect(app().scenario.script?.text).toBe(pasted);
});

it.each([
  ['hides the old suggestions after a paste', 'servers: S1 S2 S3\nS2 wins\nS3 crashes', 'hidden'],
  ['keeps the suggestions while a line is typed', 'servers: A B C\nA wins\nA crashes\nB', ''],
])('%s', async (_, next, visibility) => {
  const old = 'servers: A B C\nA wins\nA crashes';
  openText(old);
  const { rerender } = render(<ScriptPane text={old} />);
  const suggestion = await screen.findByRole('button', { name: 'A restarts' });

  getDraft(next);
  rerender(<ScriptPane text={next} />);
  expect(suggestion.parentElement?.style.visibility).toBe(visibility);
});

it('offers a “servers:” line that covers every server of a script without one', () => {
  const [mistake] = listMistakes('# Title\nS1 wins\nS4 crashes\nS5 and s7 crash');
  expect(mistake?.message).toContain('Add “servers: 7”');

  act(() => mistake?.actions?.[0]?.run());
  expect(app().scriptDraft).toMatch(/^# Title\nservers: 7\nS1 wins/);
  expect(getDraft(app().scriptDraft ?? '').problems).toEqual([]);
});

it.each(['3 servers\nS4 wins', 'S1: 1\nS2: 1\nS4 wins', 'Alice wins'])(
  'neither quotes nor offers a “servers:” line for %j',
  (text) => {
    const [mistake] = listMistakes(text);
    expect(mistake?.message).not.toMatch(/servers: \w/);
    expect(mistake?.actions).toEqual([]);
  },
);
