// Measures the time from an input to its paint, with the browser's Event Timing. That rounds to 8 ms.
import { setTimeout as rest } from 'node:timers/promises';

const RUN =
  '#/run?do=set-x-1@400ms,set-y-2@440ms,set-z-3@480ms,crash-leader@600ms,set-x-4@1100ms,set-x-5@1200ms,' +
  'crash-leader@1400ms,set-y-6@1900ms,set-z-7@2000ms&at=400ms';

const press = (key) => (page) => page.keyboard.press(key);

/** Playwright's locators would add to the page's work, so this finds the button once. */
async function findSendButton(page) {
  const { x, y, height } = await page.getByRole('button', { name: /^Send/ }).first().boundingBox();
  return () => page.mouse.click(x + height / 2, y + height / 2);
}

/** `opens` is the key of a pane, and `pane` its selector. Each visit is a fresh page, and takes `perVisit` inputs. */
const INPUTS = {
  step: { what: '→ in free play', hash: RUN, perVisit: 20 },
  story: { what: '→ with Story', hash: RUN, opens: 'p', pane: '.region-story', perVisit: 20 },
  code: { what: '→ with Code', hash: RUN, opens: 's', pane: '.region-code', perVisit: 20 },
  scene: { what: '→ in a scene', hash: '#/scene/old-term-trap', perVisit: 10 },
  debugger: { what: 'opening or closing the debugger', hash: RUN, act: press('p'), perVisit: 20 },
  command: { what: 'Send command', hash: '#/run?at=400ms', findAct: findSendButton, perVisit: 10 },
};

const INPUTS_PER_BUILD = 40;
/** Event Timing reports nothing shorter. */
const MIN_DURATION_MS = 16;

/** Runs in the page. Also notes whether the page has changed by the frame that follows an input. */
function watchInputs(durationThreshold) {
  window.input = { durationMs: durationThreshold, hasEffect: false };

  new PerformanceObserver((entries) => {
    for (const { interactionId, duration } of entries.getEntries())
      if (interactionId > 0) window.input.durationMs = Math.max(window.input.durationMs, duration);
  }).observe({ type: 'event', durationThreshold });

  const watchEffect = () => {
    const changes = new MutationObserver(() => Object.assign(window.input, { hasEffect: true }));
    changes.observe(document.body, { subtree: true, childList: true, characterData: true });
    requestAnimationFrame(() => changes.disconnect());
  };
  for (const type of ['keydown', 'click']) addEventListener(type, watchEffect, { capture: true });
}

/**
 * Runs in the page. Event Timing knows only an input's first frame, so this times the frame in which a pane first
 * changes, up to the end of its work on the main thread. The screen has it a little later.
 */
function watchPane(selector) {
  const timeChange = ({ timeStamp }) => {
    let hasChanged = false;
    const changes = new MutationObserver(() => (hasChanged = true));
    changes.observe(document.querySelector(selector), { subtree: true, childList: true, attributes: true });

    const checkFrame = (frame) => {
      if (hasChanged) {
        const record = () => Object.assign(window.input, { paneMs: performance.now() - timeStamp, paneFrame: frame });
        scheduler.postTask(record, { priority: 'user-blocking' });
      }
      if (hasChanged || frame === 10) changes.disconnect();
      else beforePaint(() => checkFrame(frame + 1));
    };
    beforePaint(() => checkFrame(1));
  };

  // A new ResizeObserver is called after all animation callbacks of the next frame.
  const beforePaint = (callback) =>
    requestAnimationFrame(() => {
      const observer = new ResizeObserver(() => {
        observer.disconnect();
        callback();
      });
      observer.observe(document.documentElement);
    });
  addEventListener('keydown', timeChange, { capture: true });
}

export async function openForInputs(browser, url, hasMotion) {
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
export async function timeInput(page, act, restMs = 400) {
  await page.evaluate((durationMs) => (window.input = { durationMs, hasEffect: false }), MIN_DURATION_MS);
  await act(page);
  await rest(restMs);
  return page.evaluate(() => window.input);
}

function median(values) {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = sorted.length / 2;
  return (sorted[Math.floor(middle)] + sorted[Math.ceil(middle) - 1]) / 2;
}

function describePane(inputs) {
  const timed = inputs.filter(({ paneMs }) => paneMs !== undefined);
  if (timed.length === 0) return '';

  const medianMs = Math.round(median(timed.map(({ paneMs }) => paneMs)));
  return `, pane after ${medianMs} ms and by frame ${Math.max(...timed.map(({ paneFrame }) => paneFrame))}`;
}

export function summarize(inputs) {
  const durations = inputs.map(({ durationMs }) => durationMs);
  const medianMs = median(durations);

  const late = inputs.filter(({ hasEffect }) => !hasEffect).length;
  const remark = late === 0 ? '' : ` (${late} without an effect in that paint)`;
  return { medianMs, text: `median ${medianMs}, worst ${Math.max(...durations)} ms${remark}${describePane(inputs)}` };
}

/** The builds take turns at each input, so that a change in the machine's load affects them alike. */
async function timeVisit(browser, urls, input, hasMotion) {
  const { hash, opens, pane, act = press('ArrowRight'), findAct, perVisit } = input;
  const visits = [];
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

/** `urls` has this build, and perhaps a baseline. `names` selects among the inputs, if it names any. */
export async function timeInputs(browser, urls, names) {
  const selected = Object.keys(INPUTS).filter((name) => names.includes(name));

  for (const name of selected.length > 0 ? selected : Object.keys(INPUTS)) {
    const byBuild = urls.map(() => []);
    while (byBuild[0].length < INPUTS_PER_BUILD) {
      const visit = await timeVisit(browser, urls, INPUTS[name], names.includes('motion'));
      for (const [build, inputs] of visit.entries()) byBuild[build].push(...inputs);
    }

    const [own, baseline] = byBuild.map(summarize);
    const comparison =
      baseline && `; baseline ${baseline.text}; ratio ${(own.medianMs / baseline.medianMs).toFixed(2)}`;
    console.log(`${INPUTS[name].what.padEnd(34)}${own.text}${comparison ?? ''}`);
  }
}

const HOLD_MS = 5000;
const REPEAT_INTERVAL_MS = 33;

/** Holds → with *Code* open. Like a keyboard, it does not wait for the page. */
export async function timeHeldKey(browser, url) {
  const page = await openForInputs(browser, url + RUN, true);
  await page.keyboard.press('s');
  await rest(2000);

  const repeats = [];
  const startMs = performance.now();
  while (performance.now() - startMs < HOLD_MS) {
    repeats.push(page.keyboard.down('ArrowRight'));
    await rest(REPEAT_INTERVAL_MS);
  }

  const releasedMs = performance.now();
  await Promise.all([...repeats, page.keyboard.up('ArrowRight')]);
  const lagMs = Math.round(performance.now() - releasedMs);

  const { step } = await page.evaluate(() => window.raftlight.position());
  console.log(`${url}: ${repeats.length} repeats reach event ${step}, and end ${lagMs} ms after the key's release`);
  await page.close();
}
