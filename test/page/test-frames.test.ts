import { expect, it, vi } from 'vitest';

it('draws frames after a test has discarded its fake timers', async () => {
  const onFrame = vi.fn();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  requestAnimationFrame(() => undefined);
  vi.useRealTimers();

  requestAnimationFrame(onFrame);
  await expect.poll(() => onFrame).toHaveBeenCalled();
});
