import { LIBRARY } from 'virtual:library';
import { screen } from '@testing-library/react';
import { expect, it, onTestFinished } from 'vitest';
import { persistedAnswers, saveAnswerResult } from '#page/scene/answers.ts';
import { renderRoute } from '../../page/page.tsx';
import { en } from './texts.ts';

it('counts the right answers out of the questions that were tried', async () => {
  persistedAnswers.update(() => ({}));
  onTestFinished(() => persistedAnswers.update(() => ({})));
  const questions = LIBRARY.flatMap(({ id, questions }) => questions.map((stopIndex) => ({ id, stopIndex })));
  for (const [index, { id, stopIndex }] of questions.slice(0, 4).entries())
    saveAnswerResult(id, null, stopIndex, index === 0);
  await renderRoute('practise');
  expect(screen.getByText(en.practise.about(1, 4))).toBeVisible();
});
