import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import LivePicture from '#page/shell/live-picture.tsx';
import { resizeViewport } from '#page/store/view/page-actions.ts';
import { en } from '#texts/en/index.ts';
import { goToNextStop, openSceneAt, playUntilPaused } from '../page.tsx';

const findButton = (name: string) => screen.queryByRole('button', { name });
const readColumn = (): string => document.querySelector('.reading-column')?.textContent ?? '';

it('keeps the question, once, with the verdict and the way on', async () => {
  await openSceneAt('old-term-trap');
  goToNextStop(9);
  render(<LivePicture />);
  const question = 'Who votes for S5?';

  await userEvent.click(screen.getByRole('button', { name: /^Only S4/ }));
  playUntilPaused();

  expect(document.querySelector('.asked-question')).toHaveTextContent(question);
  expect(screen.getByRole('region', { name: en.narration.region })).not.toHaveTextContent(question);
  await expect.poll(readColumn).toContain(en.scenePlayback.goOn);
  expect(readColumn()).toContain(en.quiz.wrong);
  expect(readColumn()).toContain(en.quiz.again);
});

it('folds only the actions, which stay open in the next scene', async () => {
  await openSceneAt('split-vote');
  render(<LivePicture />);
  expect(findButton(en.actionBar.partition)).toBeNull();
  expect(findButton(en.marks.legend)).toBeVisible();

  await userEvent.click(screen.getByRole('button', { name: en.actionBar.unfold }));
  await openSceneAt('old-term-trap');
  expect(findButton(en.actionBar.partition)).toBeVisible();
});

it('shows the ring of a scene about logs only once the user wants to act', async () => {
  await openSceneAt('log-consistency');
  render(<LivePicture />);
  expect(screen.queryByRole('region', { name: en.shell.cluster })).toBeNull();

  await userEvent.click(screen.getByRole('button', { name: en.actionBar.unfold }));
  expect(screen.getByRole('region', { name: en.shell.cluster })).toBeVisible();
});

it('has the column only at a question in a low window, and keeps the live region across that change', async () => {
  resizeViewport({ screen: 'laptop', isTall: true, isVeryTall: false, isSpacious: false });
  await openSceneAt('old-term-trap');
  goToNextStop(1);
  render(<LivePicture />);
  const announcer = document.querySelector('.live > [role="status"]');
  expect(document.querySelector('.reading-column, .asks-spacer')).toBeNull();

  goToNextStop(8);
  await expect.poll(readColumn).toContain('Who votes for S5?');
  expect(announcer).toBeInTheDocument();
});
