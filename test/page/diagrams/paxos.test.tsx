import { render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import ProcessesView from '../../../src/page/diagrams/processes-view.tsx';
import { openSceneAt, seekToMs } from '../page.tsx';

it('shows the chosen value at each event, and an alert when there are two', async () => {
  await openSceneAt('paxos', 'off');
  render(<ProcessesView />);
  expect(screen.getByText('No value is chosen yet.')).toBeInTheDocument();
  seekToMs(64);
  expect(screen.getByText('No value is chosen yet.')).toBeInTheDocument();
  seekToMs(65);
  expect(screen.getByText('x=1 is chosen: a majority has accepted it.')).toBeInTheDocument();
  expect(screen.queryByRole('alert')).toBeNull();
  seekToMs(195);
  expect(screen.getByRole('alert')).toHaveTextContent('Two values are chosen: x=1 and x=2.');
});
