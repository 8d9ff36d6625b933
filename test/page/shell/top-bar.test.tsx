import { act, render, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { TopBar } from '#page/shell/top-bar.tsx';
import { appStore } from '#page/store/store.ts';
import { openRoute } from '#page/store/view/route.ts';
import { en } from '#texts/en/index.ts';
import { app, openDefaultRun } from '../page.tsx';

beforeEach(() => openDefaultRun({}, 300));

it('shows a notice while a rule is broken on purpose', async () => {
  render(<TopBar />);
  expect(screen.queryByText(en.topbar.notRaft)).not.toBeInTheDocument();
  act(() => app().openScenario({ ...app().scenario, broken: ['voteTwice', 'longerLogWins'] }, { kind: 'custom' }));
  expect((await screen.findByText(en.topbar.notRaft)).parentElement).toHaveTextContent(
    `${en.topbar.notRaft} one vote per term, vote rule`,
  );
  act(() => app().undo());
  await waitFor(() => expect(screen.queryByText(en.topbar.notRaft)).not.toBeInTheDocument());
});

it.each(['', 'recap', 'scenes', 'elections'])('marks Learn on #/learn/%s', (part) => {
  openRoute('learn', part);
  render(<TopBar />);
  expect(screen.getByRole('link', { current: 'page' })).toHaveTextContent(en.topbar.places.learn);
});

it('has only Learn, Teach, Share and Menu beside the four modes', () => {
  const { places, share, more, region } = en.topbar;
  render(<TopBar />);
  const labels = [...screen.getByRole('navigation', { name: region }).children].map((way) => way.textContent.trim());
  expect(labels).toEqual([places.learn, places.teach, share, more]);
});

it('opens sharing and the menu', async () => {
  render(<TopBar />);
  await userEvent.click(screen.getByRole('button', { name: en.topbar.share }));
  expect(appStore.getState().isShareDocked).toBe(true);
  await userEvent.click(screen.getByRole('button', { name: en.topbar.more }));
  expect(appStore.getState().menu?.target).toEqual({ kind: 'page' });
});
