import { expect, it } from 'vitest';
import { listChosenFiles } from '#features/grading/view/input-files.ts';

it('lists chosen files by path, whatever order the browser gives', () => {
  const files = ['cy.py', 'ada.py', 'bo.py'].map((name) => new File([''], name));
  expect(listChosenFiles(files).map(({ path }) => path)).toEqual(['ada.py', 'bo.py', 'cy.py']);
});
