import { expect, it } from 'vitest';
import { splitPicture } from '#page/layout/picture-split.ts';

const RING = { width: 300, height: 300 };
const TABLE = { width: 450, height: 200 };

it('puts the panes beside each other in a low space, and above each other in a narrow one', () => {
  expect(splitPicture({ width: 900, height: 400 }, RING, TABLE)).toEqual({ direction: 'row', share: 0.6 });
  expect(splitPicture({ width: 500, height: 600 }, RING, TABLE)).toEqual({ direction: 'column', share: 0.4 });
});

it('gives long logs the whole width', () => {
  expect(splitPicture({ width: 900, height: 450 }, RING, { ...TABLE, width: 900 }).direction).toBe('column');
});

it('gives the ring the height that long logs cannot use', () => {
  const longLogs = { ...TABLE, width: 1200 };
  const { share } = splitPicture({ width: 900, height: 600 }, RING, longLogs);
  expect(share * 600).toBeLessThan(longLogs.height);
});
