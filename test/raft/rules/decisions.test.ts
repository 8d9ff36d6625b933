import { describe, expect, test } from 'vitest';
import type { VoteValues } from '#raft/rules/basic.ts';
import { type Comparison, isComposed } from '#raft/rules/comparisons.ts';
import { COMPARED_VALUES, type ComparisonName, explainComparisons } from '#raft/rules/explain.ts';
import { type Decision, evaluate, getValuesByName, type RuleId, type RuleValue, rules } from '#raft/rules.ts';
import { COVERAGE_STEP_EVENTS } from '../../every-step.ts';
import { manualCluster } from '../test-cluster.ts';

/** Decisions that random runs reach too rarely, with their values. */
const RARE_DECISIONS: readonly Decision[] = [
  {
    rule: 'completedWriteRule',
    values: { lastIndex: 1, lastTerm: 1, termThere: 1, writeTerm: 1, replacedFrom: 1, replacedInTerm: 3 },
    outcome: false,
  },
  {
    rule: 'configurationChangeRule',
    values: { changes: true, joint: false, single: true, differing: 1 },
    outcome: true,
  },
  {
    rule: 'oneChangeAtATimeRule',
    values: { isJoint: true, catchingUp: false, commitIndex: 1, configurationIndex: 1 },
    outcome: true,
  },
  { rule: 'emptiedServerRule', values: { requestTerm: 1, votesAfter: 1 }, outcome: false },
  {
    rule: 'staleTimeoutNowRule',
    values: { requestTerm: 1, currentTerm: 1, lastLogIndex: 1, leaderLastLogIndex: 1 },
    outcome: false,
  },
];

/** Returns other values of the same type: nearby ones, distant ones, and the other values of the decision. */
function alternatives(value: RuleValue, others: readonly RuleValue[]): RuleValue[] {
  if (typeof value === 'boolean') return [!value];
  const near = [value, ...others].flatMap((other) => (typeof other === 'number' ? [other - 1, other, other + 1] : []));
  return [...near, null, -1, 1_000_000].filter((other) => other !== value);
}

/** Returns the decision's values with one value altered, for every alternative, with the name of that value. */
function altered(decision: Decision): { readonly name: string; readonly values: Decision['values'] }[] {
  const values = getValuesByName(decision);
  return Object.keys(values).flatMap((name) =>
    alternatives(values[name] ?? null, Object.values(values)).map((other) => ({
      name,
      values: { ...values, [name]: other } as Decision['values'],
    })),
  );
}

const flipsCache = new Map<string, string[]>();

/**
 * Returns the names of the values that flip the decision when altered alone. Cached, because runs repeat the same
 * decisions.
 */
function flips(decision: Decision): string[] {
  const key = JSON.stringify([decision.rule, decision.values, decision.outcome]);
  const known = flipsCache.get(key) ?? triedFlips(decision);
  flipsCache.set(key, known);
  return known;
}

function triedFlips(decision: Decision): string[] {
  const { rule, outcome } = decision;
  const turned = altered(decision).filter(({ values }) => evaluate(rule, values) !== outcome);
  return [...new Set(turned.map(({ name }) => name))];
}

const all = [
  ...RARE_DECISIONS,
  ...COVERAGE_STEP_EVENTS.flat().flatMap(({ fact }) => ('decision' in fact ? [fact.decision] : [])),
];

describe('every decision in a trace', () => {
  test('follows from the rule that it cites and the values that it shows', () => {
    expect(all.length).toBeGreaterThan(5000);
    for (const decision of all) {
      expect(decision.brokenBy).toBeUndefined();
      expect(evaluate(decision.rule, decision.values), JSON.stringify(decision)).toBe(decision.outcome);
    }
  });

  test('comes out otherwise when one value is another, save for the few that have several reasons', () => {
    const stubborn = all.filter((decision) => flips(decision).length === 0);
    expect(stubborn.length * 10).toBeLessThan(all.length);
  });

  test.each(Object.keys(rules) as RuleId[])('rule %s decides something, and each of its values matters', (rule) => {
    const mine = all.filter((decision) => decision.rule === rule);
    expect(mine.length).toBeGreaterThan(0);
    const names = new Set(mine.flatMap((decision) => Object.keys(decision.values)));
    const deciding = new Set(mine.flatMap(flips));
    expect([...names].filter((name) => !deciding.has(name))).toEqual([]);
  });

  test('says yes and no where a rule can do both', () => {
    const outcomes = new Map<RuleId, Set<boolean>>();
    for (const { rule, outcome } of all) outcomes.set(rule, (outcomes.get(rule) ?? new Set()).add(outcome));
    const both = (Object.keys(rules) as RuleId[]).filter((rule) => outcomes.get(rule)?.size === 2);
    expect(both).toEqual(
      expect.arrayContaining(['voteRule', 'electionRule', 'logMatchingCheck', 'rejectionRule', 'commitRule']),
    );
  });
});

/** The names of the values that a function reads. */
function readBy(test: (values: never) => unknown, values: Decision['values']): readonly string[] {
  const names = new Set<string>();
  const recording = new Proxy(getValuesByName({ values }), {
    get: (target, name) => {
      names.add(String(name));
      return target[String(name)];
    },
  });
  test(recording as never);
  return [...names];
}

function singleComparisons(name: string, rule: Comparison<never>): readonly (readonly [string, Comparison<never>])[] {
  if (!isComposed(rule)) return [[name, rule]];
  return Object.entries(rule.parts).flatMap(([part, inner]) => singleComparisons(part, inner));
}

describe('an explanation', () => {
  const weights = (values: Partial<VoteValues>): readonly string[] => {
    const same = { requestTerm: 3, currentTerm: 3, votedFor: null, candidateId: 2 };
    const logs = { candidateLastLogTerm: 2, lastLogTerm: 2, candidateLastLogIndex: 5, lastLogIndex: 5 };
    const lines = explainComparisons({ rule: 'voteRule', values: { ...same, ...logs, ...values } });
    return lines.map(({ weight }) => weight);
  };

  test.each([
    ['the term', { requestTerm: 2 }, ['decides', 'notCompared', 'notCompared', 'notCompared']],
    ['the vote', { votedFor: 4 }, ['passed', 'decides', 'notCompared', 'notCompared']],
    ['a newer last term', { lastLogTerm: 1 }, ['passed', 'passed', 'decides', 'notCompared']],
    ['an older last term', { lastLogTerm: 3, lastLogIndex: 1 }, ['passed', 'passed', 'decides', 'notCompared']],
    ['a shorter log', { lastLogIndex: 6 }, ['passed', 'passed', 'passed', 'decides']],
    ['a log as long', {}, ['passed', 'passed', 'passed', 'decides']],
  ])('says that %s decided about a vote', (_, values, expected) => {
    expect(weights(values)).toEqual(expected);
  });

  test('shows of each comparison the values that it compares, and one that decides', () => {
    const wrong = new Set<string>();
    for (const decision of all) {
      const { rule, values } = decision;
      const deciding = explainComparisons(decision).filter(({ weight }) => weight === 'decides');
      if (deciding.length !== 1) wrong.add(`${rule}: ${deciding.length} decide`);
      for (const [name, comparison] of singleComparisons(rule, rules[rule])) {
        const shown = name === 'lastEntryIsOfSameTerm' ? 'lastEntryIsOfNewerTerm' : (name as ComparisonName);
        const hidden = readBy(comparison, values).filter(
          (read) => !readBy(COMPARED_VALUES[shown], values).includes(read),
        );
        if (hidden.length > 0) wrong.add(`${name} also compares ${hidden.join()}`);
      }
    }
    expect([...wrong]).toEqual([]);
  });
});

describe('a decision that a broken rule overruled', () => {
  test('names the broken rule, and the rule says the opposite or something less', () => {
    const stage = manualCluster({ brokenRules: { voteTwice: true } })
      .elect(1, 2)
      .elect(3, 2);
    const overruled = stage.of('VoteDecided').filter(({ fact }) => fact.decision.brokenBy !== undefined);
    expect(overruled).toHaveLength(1);
    for (const { fact } of overruled) {
      expect(fact.decision.brokenBy).toBe('voteTwice');
      expect(evaluate(fact.decision.rule, fact.decision.values)).toBe(!fact.decision.outcome);
    }
  });
});
