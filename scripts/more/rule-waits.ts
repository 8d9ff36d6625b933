// npm run more -- rule-waits: times the rule exercise from the click to the counterexample. Asserts nothing.
import { preview } from 'vite';
import { messages } from '#features/rules/texts/en/index.ts';
import { STUDENT_RULES } from '../../test/features/find-run/model/student-rules.ts';
import { startChromium } from '../lib/chromium.ts';

/** How long to wait for one counterexample. The median does not depend on how long the slow ones take. */
const MAX_WAIT_MS = 3000;

/** Runs in the page. */
async function timeSearch(button: HTMLElement, maxMs: number): Promise<number> {
  const startMs = performance.now();
  button.click();
  while (document.querySelector('.counterexample') === null && performance.now() - startMs < maxMs)
    await new Promise(requestAnimationFrame);
  return Math.round(performance.now() - startMs);
}

const { rules } = messages;
const server = await preview({ configFile: false });
const browser = await startChromium();
try {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });
  const pane = page.getByRole('complementary', { name: rules.title });

  const times: number[] = [];
  for (const [, name, source] of STUDENT_RULES.filter(([label]) => label !== 'correct')) {
    await page.goto(new URL('#/practise', server.resolvedUrls?.local[0]).href);
    await page.getByRole('button', { name: rules.questions[name] }).click();
    await pane.getByLabel(rules.questions[name]).fill(source);
    times.push(await pane.getByRole('button', { name: rules.tryIt, exact: true }).evaluate(timeSearch, MAX_WAIT_MS));
  }

  times.sort((a, b) => a - b);
  console.log(`ms to the counterexample, up to ${MAX_WAIT_MS}: ${times.join(' ')}`);
  console.log(`median: ${times[Math.floor(times.length / 2)]} ms`);
} finally {
  await browser.close();
  await server.close();
}
