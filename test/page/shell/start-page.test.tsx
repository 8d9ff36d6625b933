import { act } from '@testing-library/react';
import { afterEach, expect, it, type MockInstance, onTestFinished, vi } from 'vitest';
import type { Job } from '#base/job.ts';
import { quizStore } from '#features/practise/state/quiz-session.ts';
import { hasPendingEdit, scheduleEdit } from '#languages/script/page/typing.ts';
import { getFeatures } from '#page/store/feature.ts';
import { beginNavigation } from '#page/store/navigation.ts';
import { loadWithRetry } from '#page/store/resource-loading.ts';
import { appStore } from '#page/store/store.ts';
import { dismissMenu } from '#page/store/view/open-menu.ts';
import { startBackgroundJob } from '#scheduler/background-job.ts';
import { jobWorkerPort } from '#scheduler/job-worker-port.ts';
import { runJob } from '#scheduler/run-job.ts';
import { app, applyActions, openDefaultRun } from '../page.tsx';
import { startTestPage, stopTestPage } from '../test-page.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

function* workForever(): Job {
  for (;;) yield;
}

/** Returns a function that lists the event types that have gained a listener since, and still have it. */
function trackListeners(target: EventTarget): () => string[] {
  const added = vi.spyOn(target, 'addEventListener');
  const removed = vi.spyOn(target, 'removeEventListener');
  const count = (spy: MockInstance, type: string, listener: unknown): number =>
    spy.mock.calls.filter((call) => call[0] === type && call[1] === listener).length;

  return () =>
    added.mock.calls
      .filter(([, , options]) => typeof options !== 'object' || options.signal?.aborted !== true)
      .filter(([type, listener]) => count(added, type, listener) > count(removed, type, listener))
      .map(([type]) => type);
}

function trackSubscriptions(): ReadonlySet<unknown> {
  const active = new Set<unknown>();
  const { subscribe } = appStore;
  vi.spyOn(appStore, 'subscribe').mockImplementation((listener) => {
    const unsubscribe = subscribe(listener);
    active.add(listener);
    return () => {
      active.delete(listener);
      unsubscribe();
    };
  });
  return active;
}

it.each(['', '#/run?servers=3&at=300ms', '#/scene/split-vote', '#/learn'])(
  'leaves no listener, timer or element behind when the page at "%s" ends',
  async (hash) => {
    const container = document.body.appendChild(document.createElement('div'));
    onTestFinished(() => container.remove());
    history.replaceState(null, '', `/${hash}`);
    vi.useFakeTimers({
      toFake: [
        'setTimeout',
        'clearTimeout',
        'setInterval',
        'clearInterval',
        'requestAnimationFrame',
        'cancelAnimationFrame',
      ],
    });
    vi.spyOn(globalThis, 'fetch').mockRejectedValue(new Error('offline'));
    const listWindowListeners = trackListeners(window);
    const listDocumentListeners = trackListeners(document);
    const subscriptions = trackSubscriptions();

    const onReady = vi.fn();
    act(() => void startTestPage({ container, followsAddress: true }).then(onReady));
    while (onReady.mock.calls.length === 0 || container.querySelector('main') === null) {
      await act(async () => {
        await vi.dynamicImportSettled();
        await vi.advanceTimersByTimeAsync(50);
      });
    }

    // While an element has the focus, jsdom sets a timer of its own at each change of the document.
    await act(async () => {
      (document.activeElement as HTMLElement).blur();
      await vi.advanceTimersByTimeAsync(50);
    });

    // The page ends in the middle of playback, a computation and a failing download.
    await act(async () => {
      app().play();
      dismissMenu();
      void runJob(workForever(), { sliceMs: 0 });
      void loadWithRetry('rest', () => Promise.reject(new Error('offline')));
      await vi.advanceTimersByTimeAsync(1);
    });
    expect(listWindowListeners()).toEqual(expect.arrayContaining(['resize', 'popstate', 'online']));
    expect(vi.getTimerCount()).toBeGreaterThan(0);

    act(stopTestPage);
    await vi.dynamicImportSettled();

    expect(listWindowListeners()).toEqual([]);
    // React adds this listener once for each document, and keeps it.
    expect(listDocumentListeners().filter((type) => type !== 'selectionchange')).toEqual([]);
    expect([...subscriptions]).toEqual([]);
    expect(vi.getTimerCount()).toBe(0);
    expect(appStore.getState()).toBe(appStore.getInitialState());
    expect(container).toBeEmptyDOMElement();
    expect(Object.keys(document.documentElement.dataset)).toEqual([]);
    expect(window).not.toHaveProperty('raftlight');
  },
);

it('forgets the run, the undo stack and the state of features when it ends', () => {
  openDefaultRun({ servers: 3 }, 300);
  applyActions({ do: 'crash', server: 2 });
  quizStore.setState({ level: 3 });
  void scheduleEdit({ text: 'S2 wins', line: 1 });
  expect(hasPendingEdit()).toBe(true);

  stopTestPage();

  expect(app()).toMatchObject({ cursor: { step: 0 }, undoStack: [], scenario: { servers: 5 } });
  expect(appStore.playhead.displayUs).toBe(0);
  expect(quizStore.getState().level).toBe(1);
  expect(hasPendingEdit()).toBe(false);
  expect(getFeatures()).toEqual([]);
});

it('keeps the downloads, navigations and workers of an ended page out of the next one', async () => {
  let finishDownload = (): void => undefined;
  const onLoaded = vi.fn();
  void loadWithRetry('rest', () => new Promise<void>((resolve) => (finishDownload = resolve))).then(onLoaded);
  const navigation = beginNavigation();

  const terminate = vi.fn();
  class IdleWorker {
    postMessage = vi.fn();
    terminate = terminate;
  }
  vi.spyOn(jobWorkerPort, 'preload').mockResolvedValueOnce({ default: IdleWorker as unknown as new () => Worker });
  startBackgroundJob('idle', vi.fn(), {}, vi.fn());

  await startTestPage();
  finishDownload();
  await vi.dynamicImportSettled();

  expect(onLoaded).not.toHaveBeenCalled();
  expect(navigation.isSuperseded()).toBe(true);
  expect(terminate).toHaveBeenCalledOnce();
});
