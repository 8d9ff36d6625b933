import { expect, it, onTestFinished, vi } from 'vitest';
import { createPort, lazyModule, subscribeToLoads } from '#base/lazy-module.ts';

it('has nothing to peek at until it has loaded, and is imported only once after that', async () => {
  const importModule = vi.fn<() => Promise<string>>().mockResolvedValue('module');
  const module = lazyModule(importModule);
  expect(module.peek()).toBeNull();
  expect(() => module.get()).toThrow('must be loaded');

  await module.load();
  await module.load();
  expect(module.get()).toBe('module');
  expect(importModule).toHaveBeenCalledOnce();
});

it('tells a subscriber once, when the module can be read', async () => {
  const module = lazyModule(() => Promise.resolve('module'));
  const seen: unknown[] = [];
  onTestFinished(subscribeToLoads(() => seen.push(module.peek())));

  await Promise.all([module.load(), module.preload()]);
  expect(seen).toEqual(['module']);
});

it('does not count as loaded without its dependencies, and tries a failed one again', async () => {
  const importNotes = vi.fn<() => Promise<string>>().mockRejectedValueOnce(new Error('offline'));
  const notes = lazyModule(importNotes.mockResolvedValue('notes'));
  const module = lazyModule(() => Promise.resolve('module'), [notes]);

  await expect(module.load()).rejects.toThrow('offline');
  expect(module.peek()).toBeNull();

  await module.load();
  expect(notes.peek()).toBe('notes');
});

it('loads a port once an entry point has provided it', async () => {
  const port = createPort<string>('interpreter');
  expect(port.isProvided()).toBe(false);
  await expect(port.load()).rejects.toThrow('must provide the interpreter');

  port.provide(() => Promise.resolve('module'));
  expect(await port.load()).toBe('module');
});
