// npm run more -- page-speed: measures the built page in Chromium. Prints figures and asserts nothing.
//
// By default it times six inputs up to their paint. `page-speed code scene` selects among them (../lib/time-inputs.ts),
// and `motion` turns reduced motion off. `page-speed hold` holds → down, and `page-speed long` steps through a run at
// event 1,000 and at event 100,000. BASELINE=FOLDER names a built checkout of another version, which takes turns with
// this one. With *Story* and *Code* it also prints when the pane is painted, and in which frame after the input.
//
// `page-speed diagram` measures the main thread's time per frame while the space-time diagram of 100,000 events is
// panned and zoomed, with `--profile` by kind of work.
// `page-speed pins` measures how often the picture is updated while a crash is dragged through a run of 3 s,
// on the timeline and in the story; `pins story` only in the story.
// `page-speed script` measures keystrokes in a script of 25 lines.
import type { Browser, Page } from '@playwright/test';
import { quantile } from 'd3';
import { preview } from 'vite';
import { startChromium } from '../lib/chromium.ts';
import { type InputTiming, openForInputs, summarize, timeHeldKey, timeInput, timeInputs } from '../lib/time-inputs.ts';
import { namesMainThread, recordTrace, type TraceEvent } from '../lib/trace.ts';

const SECONDS = 6;
const withProfile = process.argv.includes('--profile');
const dist = process.env['PAGE_DIST'] ?? 'dist';

const scenario = { raftlight: 1, title: 'Bench', seed: 10, servers: 5, clients: 1 };
const submit = (at: number, nth: number): object => ({
  at,
  do: 'submit',
  client: 'C1',
  command: `set k${nth % 5} ${nth}`,
});

interface Profile {
  readonly frames: readonly { readonly ms: number; readonly apartMs: number }[];
  /** The CPU milliseconds of each kind of work, the highest first. */
  readonly costs: readonly (readonly [name: string, ms: number])[];
  /** The CPU milliseconds of the longest task. */
  readonly longest: number;
}

/** Opens a scenario by dropping it onto the page as a file. */
async function openFile(page: Page, file: Readonly<Record<string, unknown> & { title: string }>): Promise<void> {
  await page.goto(ownUrl);
  await page.waitForFunction(() => 'raftlight' in window);
  await page.evaluate((text) => {
    const data = new DataTransfer();
    data.items.add(new File([text], 'bench.json', { type: 'application/json' }));
    for (const type of ['dragover', 'drop']) {
      document.body.dispatchEvent(new DragEvent(type, { dataTransfer: data, bubbles: true, cancelable: true }));
    }
  }, JSON.stringify(file));
  await page.locator(`.topbar-title:text-is("${file.title}")`).waitFor();
  await page.keyboard.press('p'); // all panels
}

async function goTo(page: Page, where: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill(where);
  await page.keyboard.press('Enter');
}

/** Traces the page until `wait` resolves, and returns the main thread's work split by animation frame. */
async function measure(browser: Browser, page: Page, wait: () => Promise<unknown>): Promise<Profile> {
  return splitIntoFrames(findMainThread(await recordTrace(browser, page, ['toplevel', 'devtools.timeline'], wait)));
}

/** Returns the events of the renderer main thread with the most animation frames. */
function findMainThread(events: readonly TraceEvent[]): TraceEvent[] {
  const byThread = Map.groupBy(events, ({ pid, tid }) => `${pid} ${tid}`);
  const threads = [...byThread.values()].filter((thread) => thread.some(namesMainThread));
  return threads.sort((a, b) => countFrames(b) - countFrames(a))[0] ?? [];
}

function countFrames(thread: readonly TraceEvent[]): number {
  return thread.filter(({ name }) => name === 'FireAnimationFrame').length;
}

function splitIntoFrames(thread: readonly TraceEvent[]): Profile {
  const tasks = thread.filter(({ ph, name }) => ph === 'X' && name.endsWith('RunTask'));
  const callbacks = thread.filter(({ name }) => name === 'FireAnimationFrame').map(({ ts }) => ts);
  // The page and framer-motion each request frames. All callbacks of one frame run in the same task.
  const firstCallbacks = tasks.flatMap(({ ts, dur = 0 }) => callbacks.find((at) => at >= ts && at <= ts + dur) ?? []);
  const starts = [...new Set(firstCallbacks)].sort((a, b) => a - b);
  const frames = starts.map((start, nth) => ({
    ms: 0,
    apartMs: ((starts[nth + 1] ?? start) - start) / 1000,
  }));
  const frameAt = (ts: number) => frames[starts.findLastIndex((start) => start <= ts)];
  for (const { ph, name, ts, dur = 0, tdur } of thread) {
    const frame = frameAt(name.endsWith('RunTask') ? ts + dur : ts);
    if (frame === undefined) continue;
    if (ph === 'X' && name.endsWith('RunTask')) frame.ms += (tdur ?? 0) / 1000;
  }
  const longest = Math.max(0, ...tasks.map(({ tdur = 0 }) => tdur / 1000));
  return { frames: frames.slice(1, -1), costs: selfTimeByEvent(thread), longest };
}

/** Returns the CPU milliseconds of each kind of work, excluding nested work. */
function selfTimeByEvent(thread: readonly TraceEvent[]): Profile['costs'] {
  const costs = new Map<string, number>();
  const open: { readonly name: string; readonly end: number }[] = [];
  const add = (name: string, ms: number) => costs.set(name, (costs.get(name) ?? 0) + ms);
  const complete = thread.filter(({ ph }) => ph === 'X').sort((a, b) => a.ts - b.ts || (b.dur ?? 0) - (a.dur ?? 0));
  for (const { name, ts, dur = 0, tdur = 0 } of complete) {
    while ((open.at(-1)?.end ?? Infinity) < ts + dur) open.pop();
    const around = open.at(-1);
    if (around !== undefined) add(around.name, -tdur / 1000);
    add(name, tdur / 1000);
    open.push({ name, end: ts + dur });
  }
  return [...costs].sort(([, a], [, b]) => b - a);
}

function percentile(values: readonly number[], share: number): string {
  return (quantile(values, share) ?? 0).toFixed(2);
}

function report(label: string, { frames, costs, longest }: Profile): void {
  const all = frames.map(({ ms }) => ms);
  const apart = frames.map(({ apartMs }) => apartMs);
  console.log(
    `${label.padEnd(16)} ${String(frames.length).padStart(4)} frames: median ${percentile(all, 0.5)}, p95 ${percentile(all, 0.95)}, p99 ${percentile(all, 0.99)} ms; ` +
      `apart median ${percentile(apart, 0.5)}, p95 ${percentile(apart, 0.95)} ms; ` +
      `longest task ${longest.toFixed(1)} ms`,
  );
  if (!withProfile) return;
  for (const [name, ms] of costs.slice(0, 14)) console.log(`        ${(ms / frames.length).toFixed(3)} ms  ${name}`);
}

const DIAGRAM_EVENTS = 100_000;

/** Pans or zooms with one wheel event per animation frame, as a user would. */
async function wheel(page: Page, turns: number, { deltaX = 0, deltaY = 0, zooms = false }): Promise<void> {
  await page.locator('.st-view > svg').evaluate(
    (svg, [count, dx, dy, ctrlKey]) =>
      new Promise<void>((resolve) => {
        const { left, top, width, height } = svg.getBoundingClientRect();
        let done = 0;
        const turn = (): void => {
          const sign = done % 40 < 20 ? 1 : -1;
          const position = { clientX: left + width * 0.6, clientY: top + height / 2 };
          svg.dispatchEvent(
            new WheelEvent('wheel', {
              ...position,
              deltaX: dx * sign,
              deltaY: dy * sign,
              ctrlKey,
              bubbles: true,
              cancelable: true,
            }),
          );
          done++;
          if (done < count) requestAnimationFrame(turn);
          else resolve();
        };
        requestAnimationFrame(turn);
      }),
    [turns, deltaX, deltaY, zooms] as const,
  );
}

async function benchDiagram(browser: Browser): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 1920, height: 1080 } });
  const busy = Array.from({ length: 20_000 }, (_, nth) => submit(1000 + nth, nth));
  await openFile(page, { raftlight: 1, title: 'Diagram', seed: 10, servers: 5, clients: 1, actions: busy });
  await page.getByRole('tab', { name: 'Space and time' }).click();
  await goTo(page, String(DIAGRAM_EVENTS));
  await page.waitForFunction((step) => window.raftlight?.position().step === step, DIAGRAM_EVENTS, {
    timeout: 120_000,
  });
  const whole = page.getByRole('button', { name: 'Whole run' });
  const zoomIn = page.getByRole('button', { name: 'Zoom in' });
  await whole.click();
  for (const [label, clicks] of [
    ['whole run', 0],
    ['a fifth', 4],
    ['seconds', 4],
    ['100 ms', 6],
  ] as const) {
    for (let nth = 0; nth < clicks; nth++) await zoomIn.click();
    await page.waitForTimeout(1000);
    report(`pan, ${label}`, await measure(browser, page, () => wheel(page, 120, { deltaX: 30 })));
    report(`zoom, ${label}`, await measure(browser, page, () => wheel(page, 120, { deltaY: 12, zooms: true })));
  }
}

/** Drags the crash of a five-server run back and forth, with one pointer move in each frame. */
async function benchPins(browser: Browser): Promise<void> {
  for (const isStory of process.argv.includes('story') ? [true] : [false, true]) {
    const page = await browser.newPage({ viewport: { width: 1920, height: 1080 } });
    const commands = [250, 900, 1600, 2400].map(submit);
    await openFile(page, { ...scenario, actions: [...commands, { at: 500, do: 'crash', server: 'S1' }] });
    if (!isStory) await page.keyboard.press('p');
    await goTo(page, '3000 ms');
    await page.getByRole(isStory ? 'button' : 'slider', { name: isStory ? 'Change: S1 crashes' : 'crash S1' }).hover();
    await page.mouse.down();
    const { updates, seconds } = await page.evaluate(dragPressed, { durationMs: SECONDS * 1000, isStory });
    console.log(`${isStory ? 'story' : 'timeline'}: ${(updates / seconds).toFixed(1)} new runs drawn a second`);
    await page.close();
  }
}

/** Runs in the page. Counts the frames that show another run than the frame before. */
async function dragPressed({ durationMs, isStory }: { durationMs: number; isStory: boolean }) {
  const pressed = document.activeElement ?? document.body;
  const { left, top } = pressed.getBoundingClientRect();
  const target = isStory ? document.querySelector('.story-scroll') : pressed;
  // In the story, only a quiet stretch has another time at each height.
  const quiet = document.querySelector('.story-row[aria-label$="heartbeats"]')?.getBoundingClientRect() ?? { top };
  const start = performance.now();
  let updates = 0;
  let shown = '';
  for (let nth = 0; performance.now() - start < durationMs; nth++) {
    const position = { clientX: left + 40 + 5 * Math.abs((nth % 200) - 100), clientY: quiet.top + 3 + (nth % 20) };
    target?.dispatchEvent(new PointerEvent('pointermove', { ...position, pointerId: 1, buttons: 1, bubbles: true }));
    await new Promise((resolve) => requestAnimationFrame(resolve));
    const branchName = document.querySelector('.transport-position b')?.textContent ?? '';
    if (branchName !== shown) updates++;
    shown = branchName;
  }
  return { updates, seconds: (performance.now() - start) / 1000 };
}

/**
 * Measures typing in a script. Each keystroke changes a command, so that the whole script is played and drawn again.
 */
async function benchScript(browser: Browser): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  const rounds = ['A', 'B', 'C', 'D', 'E', 'A'].map(
    (name, nth) => `${name} crashes\n${name} restarts\n${name} becomes leader\n${name} commits x=${nth}`,
  );
  await openFile(page, scenario);
  await page.keyboard.press('p');
  await page.getByRole('button', { name: 'Script', exact: true }).click();
  await page.getByRole('textbox', { name: 'Script' }).press('ControlOrMeta+a');
  await page.keyboard.insertText(['servers: A B C D E', ...rounds].join('\n'));
  await page.waitForTimeout(2000);

  const timings = await page.evaluateHandle(() => {
    const paintedMs: number[] = [];
    const followedMs: number[] = [];
    const readScenario = (): string => JSON.stringify(window.raftlight?.scenario());

    // Only the browser knows when it has presented a frame. It rounds to 8 ms, and reports nothing below 16 ms.
    const paints = new PerformanceObserver((list) => {
      for (const { duration } of list.getEntriesByName('keydown')) paintedMs.push(duration);
    });
    paints.observe({ type: 'event', durationThreshold: 16 } as PerformanceObserverInit);

    addEventListener('keydown', ({ timeStamp }) => {
      const before = readScenario();
      const record = async (): Promise<void> => {
        // The run has followed in the first frame that begins with the new scenario.
        let hasFollowed = false;
        while (!hasFollowed) {
          await new Promise(requestAnimationFrame);
          hasFollowed = readScenario() !== before;
        }
        await new Promise((resolve) => setTimeout(resolve));
        followedMs.push(performance.now() - timeStamp);
      };
      addEventListener('input', () => void record(), { once: true });
    });
    return { painted: paintedMs, followed: followedMs };
  });
  const { longest } = await measure(browser, page, () => page.keyboard.type('12345678', { delay: 500 }));
  const { painted, followed } = await timings.jsonValue();
  while (painted.length < followed.length) painted.push(16);
  const describe = (times: readonly number[]): string =>
    `median ${percentile(times, 0.5)}, slowest ${percentile(times, 1)} ms`;
  console.log(`keystroke to its paint: ${describe(painted)}`);
  console.log(`keystroke to the redrawn run: ${describe(followed)}; longest task ${longest.toFixed(1)} ms of CPU`);
}

const LONG_RUN_EVENTS = [1000, 100_000];

async function benchLongRun(browser: Browser): Promise<void> {
  const load = { ...submit(500, 1), every: 20, until: 600_000 };

  for (const event of LONG_RUN_EVENTS) {
    const page = await openForInputs(browser, ownUrl, false);
    await openFile(page, { ...scenario, actions: [load] });
    await goTo(page, `#${event}`);
    await page.waitForFunction((step) => window.raftlight?.position().step === step, event, { timeout: 120_000 });
    await page.keyboard.press('s');
    await page.waitForTimeout(2000);

    const inputs: InputTiming[] = [];
    while (inputs.length < 40) inputs.push(await timeInput(page, () => page.keyboard.press('ArrowRight')));
    console.log(`→ with Code from event ${event}: ${summarize(inputs).text}`);
    await page.close();
  }
}

const { BASELINE } = process.env;
const folders = BASELINE === undefined ? [dist] : [dist, `${BASELINE}/dist`];
const serve = (outDir: string) =>
  preview({ configFile: false, logLevel: 'error', build: { outDir }, preview: { port: 0 } });
const servers = await Promise.all(folders.map(serve));
const urls = servers.map(({ resolvedUrls }) => resolvedUrls?.local[0] ?? '');
const [ownUrl = ''] = urls;

const browser = await startChromium();
try {
  if (process.argv.includes('pins')) await benchPins(browser);
  else if (process.argv.includes('script')) await benchScript(browser);
  else if (process.argv.includes('diagram')) await benchDiagram(browser);
  else if (process.argv.includes('long')) await benchLongRun(browser);
  else if (process.argv.includes('hold')) for (const url of urls) await timeHeldKey(browser, url);
  else await timeInputs(browser, urls, process.argv);
} finally {
  await browser.close();
  for (const server of servers) await server.close();
}
