import { type BrokenRuleName, getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { addShorthandActions } from '#scenario/links/handwritten-link.ts';
import type { Scenario } from '#scenario/types.ts';
import { createTaskStartScenario } from './tasks.ts';

/**
 * The rules that the lab breaks, in exercise order, each with the moves that lead to an invariant violation. The first
 * five need one move. The page presents these moves as hints.
 */
const VIOLATING_MOVES = {
  forgetVoteOnRestart: 'restart-S5@20ms',
  skipConsistencyCheck: 'restart-S5@20ms',
  forgetTailOnRestart: 'crash-S2@20ms',
  commitToLastLogIndex: 'restart-S5@20ms',
  trustHeartbeats: 'restart-S5@20ms',
  voteTwice: 'time-out-S2@20ms,time-out-S3@20ms',
  leaderOverwrites: 'set-x-5@20ms,set-x-6@20ms',
  matchWholeLog: 'set-x-5@20ms,set-x-6@20ms',
  longerLogWins: 'restart-S5@20ms,time-out-S5@20ms,time-out-S5@20ms',
  commitOldTerm: 'set-x-5@20ms,crash-S1@55ms,time-out-S2@60ms',
  alwaysTruncate: 'hold-S1-S2-1@55ms,set-x-5@60ms,release-S1-S2-1@200ms',
  countRepeatedVotes: 'crash-S1@20ms,crash-S4@20ms,time-out-S2@20ms,duplicate-S3-S2-1@40ms',
} as const satisfies { readonly [R in BrokenRuleName]?: string };

export type LabBrokenRule = keyof typeof VIOLATING_MOVES;
export const LAB_BROKEN_RULES = Object.keys(VIOLATING_MOVES) as readonly LabBrokenRule[];

/** How the user learned which rule was broken. */
export type LabOutcome = 'found' | 'guessed' | 'gaveUp';

const entry = (term: number, value: number) => ({ term, command: `set x ${value}` });
const UP_TO_DATE_STATE = {
  currentTerm: 2,
  votedFor: 'S1',
  leaderId: 'S1',
  log: [entry(1, 1), entry(2, 4)],
  commitIndex: 2,
};
const FOLLOWERS = ['S2', 'S3', 'S4'];

/**
 * S5 was leader in term 1 and crashed with two unreplicated entries. All exercises start from this state, so it reveals
 * nothing about the broken rule.
 */
const SERVERS: Scenario['servers'] = [
  {
    id: 'S1',
    state: { ...UP_TO_DATE_STATE, role: 'leader', votes: ['S1', ...FOLLOWERS], matchIndex: { S2: 2, S3: 2, S4: 2 } },
  },
  ...FOLLOWERS.map((id) => ({ id, state: UP_TO_DATE_STATE })),
  { id: 'S5', state: { currentTerm: 1, votedFor: 'S5', log: [entry(1, 1), entry(1, 2), entry(1, 3)], down: true } },
];

/** Creates the lab's cluster with this rule broken. */
export function createLabScenario(title: string, rule: LabBrokenRule): Scenario {
  return createTaskStartScenario({ start: { title, servers: SERVERS, clients: 1, broken: [rule] } });
}

/** Creates the lab's cluster with this rule broken and the moves that violate an invariant. */
export function createFailingLabScenario(title: string, rule: LabBrokenRule): Scenario {
  return addShorthandActions(createLabScenario(title, rule), VIOLATING_MOVES[rule], []);
}

/** Returns the lab rule that a scenario breaks, if it breaks exactly one rule. */
export function findLabBrokenRule({ broken = [] }: Scenario): LabBrokenRule | undefined {
  return LAB_BROKEN_RULES.find((rule) => broken.length === 1 && rule === broken[0]);
}

/** Whether a guess is correct. Several broken rules can violate the same Raft rule, and naming any of them counts. */
export function isBrokenRuleGuessCorrect({ broken = [] }: Scenario, guess: BrokenRuleName): boolean {
  return broken.some((name) => name === guess || getBrokenRule(name).breaks === getBrokenRule(guess).breaks);
}
