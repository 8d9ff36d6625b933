import { expect, test } from 'vitest';
import { atLevel, firstSeed, sampleSize } from '../../../level.ts';
import { type Findings, judgeScript } from './claims.ts';
import { judgeReasons } from './reasons.ts';
import { drawScript, drawScriptWithReasons, formatScript, type RandomScript, shrink } from './scripts.ts';

/** Judges seeded scripts. Returns each disagreement with a short script, and how often each kind was judged. */
function judgeSample(
  size: number,
  draw: (seed: number) => RandomScript,
  judge: (script: RandomScript, seed: number) => Findings,
) {
  const counts: Record<string, number> = {};
  const failures: string[] = [];

  for (let seed = firstSeed(); seed < firstSeed() + size; seed++) {
    const script = draw(seed);
    const { answers, disagreements } = judge(script, seed);
    const judged = answers.map(({ kind, answer }) => `${kind}: ${answer}`);
    for (const key of [...judged, ...script.settings]) counts[key] = (counts[key] ?? 0) + 1;

    for (const kind of new Set(disagreements.map((each) => each.kind))) {
      const find = (each: RandomScript) => judge(each, seed).disagreements.find((other) => other.kind === kind);
      const short = shrink(script, (smaller) => find(smaller) !== undefined);
      failures.push(`seed ${seed}, ${kind}: ${find(short)?.detail}\n${formatScript(short, [])}`);
    }
  }
  return { counts, failures };
}

/** The share of the forecasts "yes" and "no" that a rare order of timeouts may contradict. */
const MAX_CONTRADICTED_SHARE = 0.002;

test('the engine agrees with every answer, under every setting', { timeout: 0 }, async ({ annotate }) => {
  const { counts, failures } = judgeSample(sampleSize(4, 1000, 25), drawScript, judgeScript);

  await annotate(JSON.stringify(counts));
  expect(failures).toEqual([]);
  expect(Object.keys(counts)).toEqual(expect.arrayContaining(['will: yes', 'will: no', 'fate: safe']));

  const forecasts = (counts['will: yes'] ?? 0) + (counts['will: no'] ?? 0);
  const contradicted = counts['will: rare exception'] ?? 0;
  const report = `${contradicted} of ${forecasts} forecasts are contradicted by a rare order of timeouts`;
  await annotate(report);
  expect(contradicted, report).toBeLessThanOrEqual(Math.ceil(MAX_CONTRADICTED_SHARE * forecasts));
});

test('the run shows every reason that a verdict gives', { timeout: 0 }, async ({ annotate }) => {
  const { counts, failures } = judgeSample(sampleSize(6, 2000, 60), drawScriptWithReasons, judgeReasons);

  await annotate(JSON.stringify(counts));
  expect(failures).toEqual([]);
  expect(Object.keys(counts)).toEqual(expect.arrayContaining(['event: checked', 'no obstacle left out: checked']));
});

test.runIf(atLevel('ci'))('a forecast misses a timeout that needs a split vote in a later election', () => {
  const steps = ['S5 is cut off from S4', 'time passes', 'S1 crashes', 'set S4.role = leader', 'S3 is isolated'];
  const script = { serverCount: 5, settings: [], broken: ['dropStaleAppends'], logs: [], steps };
  // With this seed, the judge asks whether S4 will time out.
  expect(judgeScript(script, 1415).answers).toContainEqual({ kind: 'will', answer: 'rare exception' });
});

test('a leader that steps down by CheckQuorum is not said to learn of the newer term', () => {
  const steps = ['S3 tries to win with S1', 'S1 tries to win with S2', 'S3 tries to step down'];
  const { answers, disagreements } = judgeReasons({
    serverCount: 3,
    settings: ['dissertation'],
    broken: [],
    logs: [],
    steps,
  });
  expect(disagreements).toEqual([]);
  expect(answers).toContainEqual({ kind: 'losesQuorum', answer: 'checked' });
});
