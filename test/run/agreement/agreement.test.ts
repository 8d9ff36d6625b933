import { expect, test } from 'vitest';
import { atLevel } from '../../level.ts';
import { judgeScript } from './claims.ts';
import { drawScript, formatScript, shrink } from './scripts.ts';

/** A script takes about a third of a second, so CI takes less than its usual share. */
function countScripts(): number {
  if (atLevel('release')) return 5000;
  return atLevel('ci') ? 150 : 6;
}

const FIRST_SEED = Number(process.env['FIRST_SEED'] ?? 1);
const SCRIPTS = Number(process.env['SCRIPTS'] ?? countScripts());

/**
 * Trial runs can miss a rare order of timeouts, as the manual says. In this script, S4 times out only after a split vote
 * in a later election, which 8 of 300 seeds produce.
 */
const KNOWN_MISSES = [{ seed: 1415, kind: 'will' }];

function count(counts: Record<string, number>, key: string): void {
  counts[key] = (counts[key] ?? 0) + 1;
}

test('the engine agrees with every answer, under every setting', { timeout: 0 }, async ({ annotate }) => {
  const settings: Record<string, number> = {};
  const answers: Record<string, number> = {};
  const failures: string[] = [];

  for (let seed = FIRST_SEED; seed < FIRST_SEED + SCRIPTS; seed++) {
    const script = drawScript(seed);
    const findings = judgeScript(script, seed);
    for (const setting of script.settings) count(settings, setting);
    if (script.broken.length > 0) count(settings, 'a broken rule');
    for (const { kind, answer } of findings.answers) count(answers, `${kind}: ${answer}`);

    for (const kind of new Set(findings.disagreements.map((each) => each.kind))) {
      if (KNOWN_MISSES.some((miss) => miss.seed === seed && miss.kind === kind)) continue;

      const find = (each: typeof script) => judgeScript(each, seed).disagreements.find((other) => other.kind === kind);
      const short = shrink(script, (smaller) => find(smaller) !== undefined);
      failures.push(`seed ${seed}, ${kind}: ${find(short)?.detail}\n${formatScript(short, [])}`);
    }
  }

  await annotate(JSON.stringify({ settings, answers }));
  expect(failures).toEqual([]);
  expect(Object.keys(answers)).toEqual(expect.arrayContaining(['will: yes', 'will: no', 'fate: safe']));
});
