import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { assert, vi } from 'vitest';
import { ok } from '#base/result.ts';
import { openFirstVisitRun } from '#page/scene/first-run.ts';
import { startUrlSync } from '#page/sharing/url-sync.ts';
import { appStore } from '#page/store/store.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { startTestPage, stopTestPage } from './test-page.ts';

interface Entry {
  readonly url: string;
  readonly state: unknown;
}

/** Longer than the delay with which the page writes its address. */
const REST_MS = 300;
const MAX_SETTLE_ROUNDS = 1000;
/** The virtual time that passes with each reading of the clock. */
const CLOCK_TICK_MS = 1;

const showEntry = ({ url, state }: Entry): void => History.prototype.replaceState.call(history, state, '', url);

/** A browser tab in jsdom: a history, reloads, and virtual time. Call `close` when the test has ended. */
export class Tab {
  private entries: readonly Entry[] = [];
  private index = 0;

  constructor() {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    // Time slices read this clock, so the machine's speed would decide where work is interrupted.
    let nowMs = performance.now();
    performance.now = () => (nowMs += CLOCK_TICK_MS);
    // The platform's streams would finish in real time.
    vi.spyOn(deflateCompression, 'deflate').mockImplementation((bytes) => Promise.resolve(deflateRawSync(bytes)));
    vi.spyOn(deflateCompression, 'inflate').mockImplementation((bytes) => Promise.resolve(ok(inflateRawSync(bytes))));
    history.pushState = (state, _, url) => this.write(this.index + 1, { url: String(url), state }, []);
    history.replaceState = (state, _, url) =>
      this.write(this.index, { url: String(url), state }, this.entries.slice(this.index + 1));
  }

  close(): void {
    stopTestPage();
    Reflect.deleteProperty(history, 'pushState');
    Reflect.deleteProperty(history, 'replaceState');
    Reflect.deleteProperty(performance, 'now');
    vi.useRealTimers();
    vi.restoreAllMocks();
  }

  get historyLength(): number {
    return this.entries.length;
  }

  /** Returns what all entries hold, as one text. */
  readHistory(): string {
    return this.entries.map(({ state }) => String(state)).join();
  }

  /** Opens an address as if in a new tab. */
  async load(hash: string): Promise<void> {
    sessionStorage.clear();
    this.write(0, { url: `/${hash}`, state: null }, []);
    await this.startPage();
  }

  /** Enters an address into the address bar of the loaded page. */
  async visit(hash: string): Promise<void> {
    this.write(this.index + 1, { url: `/${hash}`, state: null }, []);
    await this.go(0);
  }

  async reload(): Promise<void> {
    dispatchEvent(new PageTransitionEvent('pagehide'));
    await this.startPage();
  }

  /** Reloads a page that has had no chance to save anything. */
  async reloadAfterCrash(): Promise<void> {
    const reload = { type: 'reload' } as PerformanceNavigationTiming;
    vi.spyOn(performance, 'getEntriesByType').mockReturnValueOnce([reload]);
    await this.startPage();
  }

  /** Goes back or forward. Returns false if there is no such entry. */
  async go(delta: number): Promise<boolean> {
    const entry = this.entries[this.index + delta];
    if (entry === undefined) return false;
    this.index += delta;
    showEntry(entry);
    dispatchEvent(new PopStateEvent('popstate', { state: entry.state }));
    await this.settle();
    return true;
  }

  /** Waits until the page has nothing left to do but playback. */
  async settle(): Promise<void> {
    for (let before = null, round = 0; before !== appStore.getState() || vi.getTimerCount() > 0; round++) {
      assert(round < MAX_SETTLE_ROUNDS, 'the page comes to rest');
      before = appStore.getState();
      if (before.progress !== null) appStore.playhead.frame(0);
      await vi.dynamicImportSettled();
      await vi.advanceTimersByTimeAsync(REST_MS);
    }
    // The next key is not one that was meant for the playback that has just stopped.
    appStore.playhead.stoppedMs = -Infinity;
  }

  /** Tries something out, and then puts the store and the history back. */
  async probe<Result>(experiment: () => Promise<Result>): Promise<Result> {
    const { entries, index } = this;
    const state = appStore.getState();
    const result = await experiment();

    sessionStorage.clear();
    await startTestPage();
    appStore.setState(state, true);
    appStore.playhead.refresh();
    this.write(index, entries[index] ?? { url: '/', state: null }, []);
    await Promise.all([startUrlSync(openFirstVisitRun, true), this.settle()]);
    [this.entries, this.index] = [entries, index];
    return result;
  }

  private write(index: number, entry: Entry, later: readonly Entry[]): void {
    this.entries = [...this.entries.slice(0, index), entry, ...later];
    this.index = index;
    showEntry(entry);
  }

  private async startPage(): Promise<void> {
    await Promise.all([startTestPage({ followsAddress: true }), this.settle()]);
    await this.settle();
  }
}
