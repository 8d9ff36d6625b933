// Measures the time from an input to its paint, with the browser's Event Timing. That rounds to 8 ms.
import assert from 'node:assert';
import { setTimeout as rest } from 'node:timers/promises';
import type { Browser, Page } from '@playwright/test';
import { median } from './statistics.ts';

export interface InputTiming {
  durationMs: number;
  hasEffect: boolean;
  /** When a watched pane was painted, and in which frame after the input. */
  pane?: { readonly ms: number; readonly frame: number };
}

declare global {
  interface Window {
    inputTiming: InputTiming;
  }
}

type Act = (page: Page) => Promise<void>;

interface Input {
  readonly what: string;
  readonly hash: string;
  /** The key that opens a pane, and the pane's selector. */
  readonly opens?: string;
  readonly pane?: string;
  /** By default, → is pressed. */
  readonly act?: Act;
  readonly findAct?: (page: Page) => Promise<Act>;
  /** Each visit is a fresh page, and takes this many inputs. */
  readonly perVisit: number;
}

const RUN =
  '#/run?do=set-x-1@400ms,set-y-2@440ms,set-z-3@480ms,crash-leader@600ms,set-x-4@1100ms,set-x-5@1200ms,' +
  'crash-leader@1400ms,set-y-6@1900ms,set-z-7@2000ms&at=400ms';

const press =
  (key: string): Act =>
  (page) =>
    page.keyboard.press(key);

/**
 * Returns an action that clicks *Send*. It finds the button once, since Playwright's locators would add to the page's
 * work.
 */
async function findSendButton(page: Page): Promise<Act> {
  const box = await page.getByRole('button', { name: /^Send/ }).first().boundingBox();
  const { x, y, height } = box ?? assert.fail('Send is not visible');
  return () => page.mouse.click(x + height / 2, y + height / 2);
}

const INPUTS: Readonly<Record<string, Input>> = {
  step: { what: '→ in free play', hash: RUN, perVisit: 20 },
  story: { what: '→ with Story', hash: RUN, opens: 'p', pane: '.region-story', perVisit: 20 },
  code: { what: '→ with Code', hash: RUN, opens: 's', pane: '.region-code', perVisit: 20 },
  scene: { what: '→ in a scene', hash: '#/scene/old-term-trap', perVisit: 10 },
  debugger: { what: 'opening or closing the debugger', hash: RUN, act: press('p'), perVisit: 20 },
  command: { what: 'Send command', hash: '#/run?at=400ms', findAct: findSendButton, perVisit: 10 },
};

const INPUTS_PER_BUILD = 40;
/** The shortest duration that Event Timing reports. */
const MIN_DURATION_MS = 16;

/** Runs in the page. Also notes whether the page has changed by the frame that follows an input. */
function watchInputs(durationThreshold: number): void {
  window.inputTiming = { durationMs: durationThreshold, hasEffect: false };

  new PerformanceObserver((entries) => {
    for (const { interactionId, duration } of entries.getEntries() as PerformanceEventTiming[])
      if (interactionId > 0) window.inputTiming.durationMs = Math.max(window.inputTiming.durationMs, duration);
  }).observe({ type: 'event', durationThreshold } as PerformanceObserverInit);

  const watchEffect = (): void => {
    const changes = new MutationObserver(() => Object.assign(window.inputTiming, { hasEffect: true }));
    changes.observe(document.body, { subtree: true, childList: true, characterData: true });
    requestAnimationFrame(() => changes.disconnect());
  };
  for (const type of ['keydown', 'click']) addEventListener(type, watchEffect, { capture: true });
}

/**
 * Runs in the page. Event Timing knows only an input's first frame, so this times the frame in which a pane first
 * changes, up to the end of its work on the main thread. The screen has it a little later.
 */
function watchPane(selector: string): void {
  const timeChange = ({ timeStamp }: Event): void => {
    let hasChanged = false;
    const changes = new MutationObserver(() => (hasChanged = true));
    for (const pane of document.querySelectorAll(selector))
      changes.observe(pane, { subtree: true, childList: true, attributes: true });

    const checkFrame = (frame: number): void => {
      if (hasChanged) {
        const record = () => Object.assign(window.inputTiming, { pane: { ms: performance.now() - timeStamp, frame } });
        void scheduler.postTask(record, { priority: 'user-blocking' });
      }
      if (hasChanged || frame === 10) changes.disconnect();
      else beforePaint(() => checkFrame(frame + 1));
    };
    beforePaint(() => checkFrame(1));
  };

  // A new ResizeObserver is called after all animation callbacks of the next frame.
  const beforePaint = (callback: () => void): number =>
    requestAnimationFrame(() => {
      const observer = new ResizeObserver(() => {
        observer.disconnect();
        callback();
      });
      observer.observe(document.documentElement);
    });
  addEventListener('keydown', timeChange, { capture: true });
}

export async function openForInputs(browser: Browser, url: string, hasMotion: boolean): Promise<Page> {
  const reducedMotion = hasMotion ? 'no-preference' : 'reduce';
  const page = await browser.newPage({
    viewport: { width: 1366, height: 650 },
    serviceWorkers: 'block',
    reducedMotion,
  });
  await page.addInitScript(watchInputs, MIN_DURATION_MS);
  await page.goto(url);
  await page.waitForSelector('html:not([data-busy]) [data-server="1"]');
  return page;
}

/** Waits for what follows an input, such as a glide and the update of the address. */
export async function timeInput(page: Page, act: Act, restMs = 400): Promise<InputTiming> {
  await page.evaluate((durationMs) => (window.inputTiming = { durationMs, hasEffect: false }), MIN_DURATION_MS);
  await act(page);
  await rest(restMs);
  return page.evaluate(() => window.inputTiming);
}

function describePane(inputs: readonly InputTiming[]): string {
  const timed = inputs.flatMap(({ pane }) => pane ?? []);
  if (timed.length === 0) return '';

  const medianMs = Math.round(median(timed.map(({ ms }) => ms)));
  return `, pane after ${medianMs} ms and by frame ${Math.max(...timed.map(({ frame }) => frame))}`;
}

export function summarize(inputs: readonly InputTiming[]): { readonly medianMs: number; readonly text: string } {
  const durations = inputs.map(({ durationMs }) => durationMs);
  const medianMs = median(durations);

  const late = inputs.filter(({ hasEffect }) => !hasEffect).length;
  const remark = late === 0 ? '' : ` (${late} without an effect in that paint)`;
  return { medianMs, text: `median ${medianMs}, worst ${Math.max(...durations)} ms${remark}${describePane(inputs)}` };
}

/**
 * Times the inputs of one visit in each build. The builds take turns at each input, so that a change in the machine's
 * load affects them alike.
 */
async function timeVisit(
  browser: Browser,
  urls: readonly string[],
  input: Input,
  hasMotion: boolean,
): Promise<InputTiming[][]> {
  const { hash, opens, pane, act = press('ArrowRight'), findAct, perVisit } = input;
  const visits: { readonly page: Page; readonly act: Act; readonly inputs: InputTiming[] }[] = [];
  for (const url of urls) {
    const page = await openForInputs(browser, url + hash, hasMotion);
    if (opens !== undefined) await page.keyboard.press(opens);
    if (pane !== undefined) await page.evaluate(watchPane, pane);
    visits.push({ page, act: (await findAct?.(page)) ?? act, inputs: [] });
  }
  await rest(2000);

  for (let nth = 0; nth < perVisit; nth++)
    for (const visit of visits) visit.inputs.push(await timeInput(visit.page, visit.act, hasMotion ? 900 : 400));

  for (const { page } of visits) await page.close();
  return visits.map(({ inputs }) => inputs);
}

/**
 * Times each kind of input. `urls` has this build, and perhaps a baseline. `names` selects among the inputs, if it
 * names any.
 */
export async function timeInputs(browser: Browser, urls: readonly string[], names: readonly string[]): Promise<void> {
  const all = Object.entries(INPUTS);
  const selected = all.filter(([name]) => names.includes(name));

  for (const [, input] of selected.length > 0 ? selected : all) {
    const own: InputTiming[] = [];
    const baseline: InputTiming[] = [];
    while (own.length < INPUTS_PER_BUILD) {
      const [ofOwn = [], ofBaseline = []] = await timeVisit(browser, urls, input, names.includes('motion'));
      own.push(...ofOwn);
      baseline.push(...ofBaseline);
    }

    const { text, medianMs } = summarize(own);
    let line = input.what.padEnd(34) + text;
    if (baseline.length > 0) {
      const other = summarize(baseline);
      line += `; baseline ${other.text}; ratio ${(medianMs / other.medianMs).toFixed(2)}`;
    }
    console.log(line);
  }
}

const HOLD_MS = 5000;
const REPEAT_INTERVAL_MS = 33;

/** Holds → with *Code* open. Like a keyboard, it does not wait for the page. */
export async function timeHeldKey(browser: Browser, url: string): Promise<void> {
  const page = await openForInputs(browser, url + RUN, true);
  await page.keyboard.press('s');
  await rest(2000);

  const repeats: Promise<void>[] = [];
  const startMs = performance.now();
  while (performance.now() - startMs < HOLD_MS) {
    repeats.push(page.keyboard.down('ArrowRight'));
    await rest(REPEAT_INTERVAL_MS);
  }

  const releasedMs = performance.now();
  await Promise.all([...repeats, page.keyboard.up('ArrowRight')]);
  const lagMs = Math.round(performance.now() - releasedMs);

  const step = await page.evaluate(() => window.raftlight?.position().step ?? 0);
  console.log(`${url}: ${repeats.length} repeats reach event ${step}, and end ${lagMs} ms after the key's release`);
  await page.close();
}
