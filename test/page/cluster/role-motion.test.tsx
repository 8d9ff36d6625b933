import { act, render } from '@testing-library/react';
import { beforeEach, expect, it, vi } from 'vitest';
import { ClusterView } from '#page/cluster/cluster-view.tsx';
import { appStore } from '#page/store/store.ts';
import { en } from '#texts/en/index.ts';
import { openDefaultRun, seekToMs } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

const animate = vi.spyOn(Element.prototype, 'animate');
stubElementSize(620, 460);

const setReducedMotion = (isReduced: boolean): void => {
  appStore.playhead.reducedMotion = () => isReduced;
};

beforeEach(() => {
  animate.mockClear();
  openDefaultRun();
  seekToMs(100);
  setReducedMotion(false);
  render(<ClusterView />);
});

it('animates only the disc of a server whose role has changed', () => {
  expect(animate).not.toHaveBeenCalled();
  seekToMs(200);
  expect(animate.mock.contexts).toEqual([document.querySelector('[data-server="1"] .server-disc')]);
});

it('changes a role at once with reduced motion', () => {
  setReducedMotion(true);
  seekToMs(200);
  expect(document.querySelector('[data-server="1"] .server-role')).toHaveTextContent(en.common.roles.leader);
  expect(animate).not.toHaveBeenCalled();
});

it.each([
  [0.01, 1],
  [1, 0],
])('during playback at speed %d, animates %i discs', async (speed, count) => {
  seekToMs(200);
  const { cursor } = appStore.getState();
  seekToMs(100);
  animate.mockClear();
  act(() => appStore.setState({ playing: true, speed, cursor }));
  await expect.poll(() => document.querySelector('.leader-disc')).not.toBeNull();
  expect(animate).toHaveBeenCalledTimes(count);
});
