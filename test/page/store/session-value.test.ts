import { afterEach, expect, it, vi } from 'vitest';
import { sessionValue } from '#page/store/session-value.ts';

const value = sessionValue<{ readonly row: number }>('key');

afterEach(() => vi.restoreAllMocks());

it('stores JSON under the key as it is given, and removes it for null', () => {
  value.set({ row: 3 });
  expect([sessionStorage.getItem('key'), value.get()]).toEqual(['{"row":3}', { row: 3 }]);

  value.set(null);
  expect([sessionStorage.length, value.get()]).toEqual([0, null]);
});

it('ignores a text that is not JSON', () => {
  sessionStorage.setItem('key', '{');
  expect(value.get()).toBeNull();
});

it('does without a storage that is blocked', () => {
  for (const method of ['getItem', 'setItem', 'removeItem'] as const)
    vi.spyOn(Storage.prototype, method).mockImplementation(() => {
      throw new DOMException('blocked', 'SecurityError');
    });

  value.set({ row: 3 });
  value.set(null);
  expect(value.get()).toBeNull();
});
