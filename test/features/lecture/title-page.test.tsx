import { act, render, screen } from '@testing-library/react';
import { beforeEach, expect, it } from 'vitest';
import Contents from '#features/lecture/contents.tsx';
import { toggleDebugger } from '#page/layout/panes.ts';
import { getLayout } from '#page/layout/use-layout.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLectureHash } from '#page/sharing/share.ts';
import { getStopAtCursor } from '#page/store/scene/scene-stops.ts';
import { en } from '#texts/en/index.ts';
import { app, playUntilPaused } from '../../page/page.tsx';
import { click, scene } from './lectures.tsx';

beforeEach(async () => {
  await openUrlHash(await buildLectureHash({ title: 'Week 3', list: [scene('same-log'), scene('lease')] }, 'students'));
  render(<Contents />);
});

it('stands in place of the run on a large screen, and folds away at Start, which plays to the first stop', async () => {
  expect(getLayout(app())).toMatchObject({ screen: 'wide', shell: 'feature' });
  expect(screen.getByRole('heading', { level: 1 })).toHaveTextContent('Week 3');

  await click(en.scenePlayback.start);
  playUntilPaused();
  expect(getLayout(app())).toMatchObject({ shell: 'app', side: null });
  expect(getStopAtCursor(app())?.text).toEqual(app().scenario.beats?.[0]?.text);
});

it.each([
  ['plays the run', () => app().play()],
  ['opens the debugger', toggleDebugger],
])('folds away when a key %s', (_, run) => {
  act(run);
  expect(getLayout(app()).shell).toBe('app');
});
