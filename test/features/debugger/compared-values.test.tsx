import { expect, it } from 'vitest';
import { formatAddress } from '#engine/cluster/names.ts';
import { formatComparedValues, formatComparison } from '#features/debugger/event/compared-values.ts';
import { explainComparisons } from '#raft/rules/explain.ts';
import { listDecisionsAt } from '#timeline/decisions.ts';
import { simulateSceneToLastStop } from '../../browser/stops.ts';
import { en } from '../../english.ts';
import { runTimeline } from '../../run-timeline.ts';

const SCENES = ['repairing-logs', 'snapshot', 'joint-consensus', 'one-at-a-time', 'split-vote', 'lease', 'transfer'];

async function simulate(scene: string) {
  const { timeline, stops } = await simulateSceneToLastStop(scene);
  const steps = Array.from({ length: Math.min(400, stops.at(-1)?.step ?? 0) }, (_, index) => index + 1);
  return { timeline, steps };
}

it('writes each comparison with one operator where it holds, and with its negation where it does not', async () => {
  const operators = new Map<string, Set<string>>();
  for (const scene of SCENES) {
    const { timeline, steps } = await simulate(scene);
    for (const { decision } of steps.flatMap((step) => listDecisionsAt(timeline, step))) {
      for (const line of explainComparisons(decision)) {
        const [operator] = formatComparison(line, en, formatAddress).match(/[=≠<≤>≥]/) ?? [];
        if (operator === undefined || line.holds === null || line.comparison === 'lastEntryIsOfNewerTerm') continue;
        const key = `${line.comparison} ${line.holds}`;
        operators.set(key, (operators.get(key) ?? new Set<string>()).add(operator));
      }
    }
  }

  // A wrong operator in the table would show as two operators for one result.
  expect([...operators].filter(([, seen]) => seen.size > 1)).toEqual([]);
  expect(operators.get('previousEntryMatches false')).toEqual(new Set(['≠']));
  expect(operators.size).toBeGreaterThan(30);
});

it.each(['repairing-logs', 'snapshot', 'joint-consensus'])('lists the checks of %s', async (scene) => {
  const { timeline, steps } = await simulate(scene);
  const kinds = new Map<string, string>();
  for (const check of steps.flatMap((step) => listDecisionsAt(timeline, step))) {
    const { rule, outcome } = check.decision;
    const text = `${en.workbench.outcomes[rule][outcome ? 0 : 1]} [${formatComparedValues(check, en, formatAddress).join(', ')}]`;

    // The first line of each kind is enough to read.
    const kind = text.replace(/\d+/g, '');
    if (!kinds.has(kind)) kinds.set(kind, text);
  }
  expect([...kinds.values()].join('\n')).toMatchSnapshot();
});

it('shows a pre-vote with the term that it carries', () => {
  const scenario = { raftlight: 1, servers: 5, raft: { preVote: true }, network: { latencyMs: 10 } };
  const timeline = runTimeline(scenario, { steps: 20 });
  const shown = Array.from({ length: 20 }, (_, index) => listDecisionsAt(timeline, index + 1))
    .flat()
    .filter(({ input }) => input.type === 'MessageReceived' && input.message.type === 'PreVoteResponse')
    .filter(({ decision }) => decision.rule === 'staleResponseRule')
    .map((check) => formatComparedValues(check, en, formatAddress)[0]);

  expect(new Set(shown)).toEqual(new Set(['term 1 > currentTerm 0', 'term 1 ≤ currentTerm 1']));
});
