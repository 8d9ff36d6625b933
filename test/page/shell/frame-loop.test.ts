import { afterEach, expect, it, vi } from 'vitest';
import { startFrameLoop } from '#page/shell/frame-loop.ts';
import { appStore } from '#page/store/store.ts';
import { openRun } from '../page.tsx';
import { stopTestPage } from '../test-page.ts';

afterEach(() => {
  vi.restoreAllMocks();
});

it('passes the time since the previous frame to the playhead, and requests no frames while idle', () => {
  const waiting: FrameRequestCallback[] = [];
  vi.spyOn(window, 'requestAnimationFrame').mockImplementation((callback) => waiting.push(callback));
  const draw = (now: number): void => waiting.shift()?.(now);
  openRun({ raftlight: 1, servers: 3 });
  const frames = vi.spyOn(appStore.playhead, 'frame').mockImplementation(() => undefined);
  const moves = vi.spyOn(appStore.playhead, 'isMoving', 'get').mockReturnValue(true);
  startFrameLoop();
  for (const now of [5000, 5016, 5050]) draw(now);
  expect(frames.mock.calls).toEqual([[0], [16], [34]]);
  moves.mockReturnValue(false);
  draw(5060);
  expect(waiting).toEqual([]);
});

it('requests no frames after the page has ended', () => {
  const request = vi.spyOn(window, 'requestAnimationFrame').mockReturnValue(0);
  openRun({ raftlight: 1, servers: 3 });
  startFrameLoop();
  stopTestPage();
  appStore.getState().play();
  expect(request).not.toHaveBeenCalled();
});

it.each([
  ['skips the frame after a step in fast playback, and makes up for its time', 1, [0, 32, 32]],
  ['skips no frame at the automatic pace', null, [0, 16, 16, 16, 16]],
])('%s', (_name, speed, elapsed) => {
  const waiting: FrameRequestCallback[] = [];
  vi.spyOn(window, 'requestAnimationFrame').mockImplementation((callback) => waiting.push(callback));
  openRun({ raftlight: 1, servers: 3 });
  appStore.setState({ speed });
  const frames = vi.spyOn(appStore.playhead, 'frame').mockImplementation(() => {
    appStore.getState().seekStep(appStore.getState().cursor.step + 1);
  });
  vi.spyOn(appStore.playhead, 'isMoving', 'get').mockReturnValue(true);
  startFrameLoop();
  for (const now of [0, 16, 32, 48, 64]) for (const draw of waiting.splice(0, 1)) draw(now);
  expect(frames.mock.calls.flat()).toEqual(elapsed);
});
