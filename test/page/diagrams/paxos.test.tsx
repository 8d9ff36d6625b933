import { render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import LessonPicture from '../../../src/page/diagrams/lesson-picture.tsx';
import { openSceneAt, seekToMs } from '../page.tsx';

it('shows the chosen value at each event, and in red when there are two', async () => {
  await openSceneAt('paxos', 'off');
  render(<LessonPicture />);
  expect(screen.getByText('No value is chosen yet.')).toBeInTheDocument();
  seekToMs(64);
  expect(screen.getByText('No value is chosen yet.')).toBeInTheDocument();
  seekToMs(65);
  expect(screen.getByText('x=1 is chosen: a majority has accepted it.')).toHaveAttribute('fill', 'var(--text)');
  seekToMs(195);
  expect(screen.getByText(/^Two values are chosen: x=1 and x=2\./)).toHaveAttribute('fill', 'var(--violation)');
});
