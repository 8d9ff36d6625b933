import { EditorView, runScopeHandlers } from '@codemirror/view';
import { expect, it, onTestFinished } from 'vitest';
import { pythonIndentation } from '#features/debugger/code/editing/indentation.ts';

const PROGRAM = 'on start():\n_persist()\n\non electionTimeout():\n_if role == leader:\n__return\n_role = candidate\n';

it.each([
  { row: 2, step: 2 },
  { row: 5, step: 2 },
  { row: 7, step: 2 },
  { row: 2, step: 4 },
  { row: 5, step: 4 },
])('Tab and Shift Tab shift row $row by one level of $step spaces', ({ row, step }) => {
  const view = new EditorView({ doc: PROGRAM.replaceAll('_', ' '.repeat(step)), extensions: pythonIndentation });
  onTestFinished(() => view.destroy());
  view.dispatch({ selection: { anchor: view.state.doc.line(row).to } });

  const indents = [false, false, true, true].map((shiftKey) => {
    runScopeHandlers(view, new KeyboardEvent('keydown', { key: 'Tab', shiftKey }), 'editor');
    return view.state.doc.line(row).text.search(/\S/);
  });

  expect(indents).toEqual([2 * step, 3 * step, 2 * step, step]);
});
