import { expect, test } from 'vitest';
import { atLevel } from '../../level.ts';
import { judgeScript } from './claims.ts';
import { drawScript, formatScript, shrink } from './scripts.ts';

/** A script takes about a tenth of a second, so CI takes less than its usual share. */
function countScripts(): number {
  if (atLevel('release')) return 5000;
  return atLevel('ci') ? 150 : 6;
}

function count(counts: Record<string, number>, key: string): void {
  counts[key] = (counts[key] ?? 0) + 1;
}

test('the engine agrees with every answer, under every setting', async ({ annotate }) => {
  const settings: Record<string, number> = {};
  const answers: Record<string, number> = {};
  const failures: string[] = [];

  for (let seed = 1; seed <= countScripts(); seed++) {
    const script = drawScript(seed);
    const findings = judgeScript(script, seed);
    for (const setting of script.settings) count(settings, setting);
    if (script.broken.length > 0) count(settings, 'a broken rule');
    for (const { kind, answer } of findings.answers) count(answers, `${kind}: ${answer}`);

    for (const kind of new Set(findings.disagreements.map((each) => each.kind))) {
      const find = (each: typeof script) => judgeScript(each, seed).disagreements.find((other) => other.kind === kind);
      const short = shrink(script, (smaller) => find(smaller) !== undefined);
      failures.push(`seed ${seed}, ${kind}: ${find(short)?.detail}\n${formatScript(short, [])}`);
    }
  }

  await annotate(JSON.stringify({ settings, answers }));
  expect(failures).toEqual([]);
  expect(Object.keys(answers)).toEqual(expect.arrayContaining(['will: yes', 'will: no', 'fate: safe']));
}, 3_600_000);
