// npm run more -- log-speed: measures the time and memory that the page needs for a million lines of cluster logs, and
// how long it is unresponsive meanwhile. `log-speed 100000` sets a different line count. Prints figures and asserts
// nothing.
//
// The logs repeat plugins/diagnose/test/logs/etcd-restarts with later times and higher terms: once with hours of ordinary
// lines between the incidents, and once without. A third set contains only elections.
import { once } from 'node:events';
import { createWriteStream, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { finished } from 'node:stream/promises';
import { pathToFileURL } from 'node:url';
import { startChromium } from '../../../scripts/lib/chromium.ts';

const SAMPLE = 'plugins/diagnose/test/logs/etcd-restarts';
const FOLDER = '.cache/bench-logs';
const PAGE = 'dist/raftlight.html';
const lineCount = Number(process.argv[2] ?? 1_000_000);

/** The duration of the sample incident. `TERMS` is how far it raises the term. */
const INCIDENT_MS = 45_000;
const TERMS = 7;

const SAMPLES = readdirSync(SAMPLE).map((name) => readFileSync(`${SAMPLE}/${name}`, 'utf8').trim().split('\n'));
const START_MS = Date.parse((JSON.parse(SAMPLES[0]?.[0] ?? '') as { ts: string }).ts);

/** Returns the lines that a server writes in a round. */
type LineGenerator = (server: number, round: number) => readonly string[];

/** Writes one log per server. Returns their paths. */
async function writeLogs(linesForRound: LineGenerator): Promise<string[]> {
  rmSync(FOLDER, { recursive: true, force: true });
  mkdirSync(FOLDER, { recursive: true });
  const files = SAMPLES.map((_, server) => createWriteStream(`${FOLDER}/n${server + 1}.log`));
  for (let lines = 0, round = 0; lines < lineCount; round++) {
    for (const [server, file] of files.entries()) {
      const written = linesForRound(server, round);
      lines += written.length;
      if (!file.write(`${written.join('\n')}\n`)) await once(file, 'drain');
    }
  }
  await Promise.all(files.map((file) => finished(file.end())));
  return files.map(({ path }) => String(path));
}

/** Returns a line generator in which each incident is followed by `quiet` ordinary lines, one per second. */
const incidents =
  (quiet: number): LineGenerator =>
  (server, round) => {
    const laterMs = round * (INCIDENT_MS + quiet * 1000);
    const incident = (SAMPLES[server] ?? []).map((line) => shiftLine(line, laterMs, round * TERMS));
    const rest = Array.from({ length: quiet }, (_, nth) =>
      ordinaryLine(START_MS + laterMs + INCIDENT_MS + nth * 1000, nth),
    );
    return [...incident, ...rest];
  };

const IDS = ['b71f75320dc06a6c', 'cc4a03f30001902d', '23284278a2d8a0e6'];

/** Generates the lines of servers that cannot reach each other and keep starting elections. */
function lostElections(server: number, round: number): string[] {
  const id = IDS[server] ?? '';
  const ts = new Date(START_MS + round * 1500 + server * 300).toISOString();
  const asks = (peer: string): string => `[logterm: 1, index: 3] sent MsgVote request to ${peer} at term ${round + 2}`;
  return [
    `is starting a new election at term ${round + 1}`,
    `became candidate at term ${round + 2}`,
    `received MsgVoteResp from ${id} at term ${round + 2}`,
    ...IDS.filter((peer) => peer !== id).map(asks),
  ].map((text) => `{"level":"info","ts":"${ts}","caller":"raft/raft.go:706","msg":"${id} ${text}"}`);
}

function shiftLine(line: string, ms: number, terms: number): string {
  return line
    .replace(/"ts":"([^"]+)"/, (_, time: string) => `"ts":"${new Date(Date.parse(time) + ms).toISOString()}"`)
    .replace(
      /\b(term:? |logterm: |lastterm: )(\d+)/g,
      (_, word: string, term: string) => `${word}${Number(term) + terms}`,
    );
}

function ordinaryLine(ms: number, nth: number): string {
  const ts = new Date(ms).toISOString();
  return nth % 2 === 0
    ? `{"level":"info","ts":"${ts}","caller":"mvcc/index.go:189","msg":"compact tree index","revision":${nth}}`
    : `{"level":"info","ts":"${ts}","caller":"mvcc/kvstore_compaction.go:56","msg":"finished scheduled compaction","compact-revision":${nth},"took":"1.2ms"}`;
}

/** Runs in the page: tracks the longest gap between two frames and the longest task. */
function watchFrames(): { apartMs: number; taskMs: number } {
  const longest = { apartMs: 0, taskMs: 0 };
  let last = performance.now();
  const frame = (): void => {
    const now = performance.now();
    longest.apartMs = Math.max(longest.apartMs, now - last);
    last = now;
    requestAnimationFrame(frame);
  };
  requestAnimationFrame(frame);
  new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) longest.taskMs = Math.max(longest.taskMs, duration);
  }).observe({ type: 'longtask' });
  return longest;
}

/** Returns the memory in MB of the renderer process that reads the logs. Linux only. */
function rendererMemoryMb(browserId: string): number {
  const sizes = readdirSync('/proc').flatMap((id) => {
    if (!/^\d+$/.test(id)) return [];
    try {
      const isOurs = readFileSync(`/proc/${id}/cmdline`, 'utf8').includes('--type=renderer');
      const status = readFileSync(`/proc/${id}/status`, 'utf8');
      return isOurs && isDescendant(id, browserId) ? [Number(/VmRSS:\s+(\d+)/.exec(status)?.[1] ?? 0) / 1024] : [];
    } catch {
      return []; // The process has exited.
    }
  });
  return Math.max(0, ...sizes);
}

function isDescendant(id: string, ancestor: string): boolean {
  for (let at: string | undefined = id; at !== '0' && at !== undefined;) {
    if (at === ancestor) return true;
    at = /PPid:\s+(\d+)/.exec(readFileSync(`/proc/${at}/status`, 'utf8'))?.[1];
  }
  return false;
}

async function bench(label: string, linesForRound: LineGenerator): Promise<void> {
  const files = await writeLogs(linesForRound);
  await using browser = await startChromium();
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  await page.goto(`${pathToFileURL(resolve(PAGE)).href}#/diagnose`);
  await page.locator('input[type=file]').waitFor({ state: 'attached' });
  const longest = await page.evaluateHandle(watchFrames);
  let peakMb = 0;
  const timer = setInterval(() => {
    peakMb = Math.max(peakMb, rendererMemoryMb(String(process.pid)));
  }, 250);
  const start = performance.now();
  await page.locator('input[type=file]').setInputFiles(files);
  await page.locator('.diagnose-report').waitFor({ timeout: 300_000 });
  const seconds = (performance.now() - start) / 1000;
  await page.waitForTimeout(3000);
  clearInterval(timer);
  const { apartMs, taskMs } = await longest.jsonValue();
  console.log(
    `${lineCount} lines, ${label}: report after ${seconds.toFixed(1)} s, at most ${peakMb.toFixed(0)} MB, ` +
      `longest task of the page ${taskMs.toFixed(0)} ms, longest time between two frames ${apartMs.toFixed(0)} ms`,
  );
}

await bench('an incident every hour', incidents(3600));
await bench('one incident after the other', incidents(0));
await bench('one lost election after the other', lostElections);
rmSync(FOLDER, { recursive: true, force: true });
