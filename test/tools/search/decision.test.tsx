import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, onTestFinished } from 'vitest';
import LivePicture from '../../../src/page/shell/live-picture.tsx';
import { stopDecisiveStepAnalysis } from '../../../src/tools/search/view/search-slots.tsx';
import { app, openSceneAt, timeline } from '../../page/page.tsx';

it('shows from when a violation was almost unavoidable, and jumps there', async () => {
  onTestFinished(stopDecisiveStepAnalysis);
  await openSceneAt('figure-3-8', 'off', 240);
  render(<LivePicture />);
  const { step } = app().cursor;
  await userEvent.click(await screen.findByRole('button', { name: 'When was this decided?' }));
  const decided = await screen.findByRole('button', { name: /^Decided at event \d+$/ });
  expect(decided).toHaveAttribute('title', expect.stringMatching(/% of random futures broke “.+”, after it \d+ %/));
  await userEvent.click(decided);
  expect(app().cursor.step).toBeLessThan(step);
  expect(app().cursor.step).toBeGreaterThan(0);
  expect(timeline().violations.length).toBeGreaterThan(0);
  expect(await screen.findByText(/^Before this event \d+ % of random futures broke/)).toBeVisible();
});
