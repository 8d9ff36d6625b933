import { CUSTOM_RULE_NAMES, type CustomRuleName, type RuleInputs } from '#engine/custom-rules/definitions.ts';
import { MAX_COMPARED_NUMBER, MAX_COMPARED_SERVERS } from '#features/find-run/model/rule-difference.ts';
import { messages } from '#features/rules/texts/en/index.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { RuleSources } from '#story/custom-rules.ts';
import { placeholder } from '../../../text-patterns.ts';
import { checkFacts, type FactCheck, fact, type MessageFact } from './facts.ts';

/** Compares a verdict that shows no run with a second copy of Raft's rules, written from Figure 2. */

type Value = RuleInputs[string];

interface RaftRule {
  readonly inputs: readonly string[];
  readonly answer: (inputs: Readonly<Record<string, number>>) => Value;
  /** Whether a server can be asked about these values. */
  readonly isPossible: (inputs: Readonly<Record<string, number>>) => boolean;
}

const isLogEnd = (index = 0, term = 0): boolean => (index === 0) === (term === 0);

/** A server is its number, and `none` is -1. */
const NONE = -1;

const FIGURE_2: Readonly<Record<CustomRuleName, RaftRule>> = {
  stepDown: {
    inputs: ['term', 'isRequest', 'currentTerm', 'role'],
    answer: ({ term = 0, currentTerm = 0 }) => term > currentTerm,
    isPossible: ({ term = 0, currentTerm = 0, role }) => term > 0 && (currentTerm > 0 || role === 0),
  },
  vote: {
    inputs: ['candidateId', 'lastLogIndex', 'lastLogTerm', 'votedFor', 'myLastLogIndex', 'myLastLogTerm'],
    answer: ({ candidateId, votedFor, lastLogIndex = 0, lastLogTerm = 0, myLastLogIndex = 0, myLastLogTerm = 0 }) =>
      (votedFor === NONE || votedFor === candidateId) &&
      (lastLogTerm - myLastLogTerm || lastLogIndex - myLastLogIndex) >= 0,
    isPossible: (v) =>
      isLogEnd(v['lastLogIndex'], v['lastLogTerm']) && isLogEnd(v['myLastLogIndex'], v['myLastLogTerm']),
  },
  win: {
    inputs: ['votes', 'servers'],
    answer: ({ votes = 0, servers = 0 }) => 2 * votes > servers,
    isPossible: ({ votes = 0, servers = 0 }) => servers > 0 && votes <= servers,
  },
  accept: {
    inputs: ['prevLogIndex', 'prevLogTerm', 'myPrevLogTerm', 'myLastLogIndex', 'myLastLogTerm'],
    answer: ({ prevLogTerm, myPrevLogTerm }) => prevLogTerm === myPrevLogTerm,
    isPossible: ({ prevLogIndex = 0, prevLogTerm, myPrevLogTerm = 0, myLastLogIndex = 0, myLastLogTerm = 0 }) => {
      if (!isLogEnd(prevLogIndex, prevLogTerm) || !isLogEnd(myLastLogIndex, myLastLogTerm)) return false;
      if (prevLogIndex >= myLastLogIndex)
        return myPrevLogTerm === (prevLogIndex > myLastLogIndex ? NONE : myLastLogTerm);
      return myPrevLogTerm !== NONE && isLogEnd(prevLogIndex, myPrevLogTerm) && myPrevLogTerm <= myLastLogTerm;
    },
  },
  truncate: {
    inputs: ['index', 'newTerm', 'myTerm', 'commitIndex'],
    answer: ({ newTerm, myTerm }) => newTerm !== myTerm,
    isPossible: ({ index = 0, newTerm = 0, myTerm = 0, commitIndex = 0 }) =>
      Math.min(index, newTerm, myTerm) > 0 && (newTerm === myTerm || commitIndex < index),
  },
  commit: {
    inputs: ['index', 'entryTerm', 'copies', 'servers', 'currentTerm', 'commitIndex'],
    answer: ({ copies = 0, servers = 0, entryTerm, currentTerm }) => 2 * copies > servers && entryTerm === currentTerm,
    isPossible: ({ index = 0, entryTerm = 0, copies = 0, servers = 0, currentTerm = 0, commitIndex = 0 }) =>
      commitIndex < index && entryTerm > 0 && entryTerm <= currentTerm && servers > 0 && copies <= servers,
  },
  followerCommit: {
    inputs: ['leaderCommit', 'lastNewIndex', 'commitIndex', 'myLastLogIndex'],
    answer: ({ leaderCommit = 0, lastNewIndex = 0, commitIndex = 0 }) =>
      Math.max(commitIndex, Math.min(leaderCommit, lastNewIndex)),
    isPossible: ({ lastNewIndex = 0, commitIndex = 0, myLastLogIndex = 0 }) =>
      Math.max(lastNewIndex, commitIndex) <= myLastLogIndex,
  },
};

/** What the numbers stand for, from -1 on, where an input is no number. */
const SYMBOLS: Readonly<Record<string, readonly (Value | undefined)[]>> = {
  isRequest: [undefined, false, true],
  role: [undefined, 'follower', 'candidate', 'leader'],
  candidateId: [undefined, 'S1', 'S2'],
  votedFor: [null, 'S1', 'S2'],
};

type Numbers = Readonly<Record<string, number>>;

const toValue = (name: string, number: number): Value | undefined =>
  name in SYMBOLS
    ? SYMBOLS[name]?.[number + 1]
    : number !== NONE
      ? number
      : name === 'myPrevLogTerm'
        ? null
        : undefined;

const listUpTo = (name: string, limit: number): number[] =>
  Array.from({ length: limit + 2 }, (_, index) => index - 1).filter((number) => toValue(name, number) !== undefined);

function everyInput(
  names: readonly string[],
  getLimit: (name: string) => number,
  holds: (numbers: Numbers) => boolean,
): boolean {
  const numbers: Record<string, number> = {};
  const ranges = names.map((name) => ({ name, values: listUpTo(name, getLimit(name)) }));
  const visit = (index: number): boolean =>
    ranges[index]?.values.every((value) => {
      numbers[ranges[index]?.name ?? ''] = value;
      return visit(index + 1);
    }) ?? holds(numbers);
  return visit(0);
}

/** The user's rules, as the engine calls them. */
type Rules = readonly { readonly raft: RaftRule; readonly answer: (numbers: Numbers) => Value }[];

function compileRules(sources: RuleSources): Rules {
  const { rules } = scenarioToSpec({ raftlight: 1, servers: 3, rules: sources });
  return CUSTOM_RULE_NAMES.flatMap((name) => {
    const rule = rules?.[name];
    if (rule === undefined) return [];
    const answer = (numbers: Numbers): Value => {
      const value = rule(
        Object.fromEntries(Object.entries(numbers).map(([input, number]) => [input, toValue(input, number) ?? null])),
      );
      // The engine never lowers a commitIndex.
      return typeof value === 'number' ? Math.max(value, numbers['commitIndex'] ?? 0) : value;
    };
    return { raft: FIGURE_2[name], answer };
  });
}

function agreeUpTo(rules: Rules, limit: number, servers: number): boolean {
  const getLimit = (name: string): number => (['votes', 'copies', 'servers'].includes(name) ? servers : limit);
  return rules.every(({ raft, answer }) =>
    everyInput(
      raft.inputs,
      getLimit,
      (numbers) => !raft.isPossible(numbers) || answer(numbers) === raft.answer(numbers),
    ),
  );
}

/** The values in a verdict are small. */
const MAX_QUOTED_NUMBER = 12;

function differsAt(rules: Rules, list: string, own: string, theirs: string): boolean {
  const pairs = list.split(', ').map((pair) => pair.split(' = '));
  const numbers = Object.fromEntries(
    pairs.map(([name = '', text]) => [
      name,
      listUpTo(name, MAX_QUOTED_NUMBER).find((number) => String(toValue(name, number) ?? 'none') === text) ??
        Number.NaN,
    ]),
  );
  return rules.some(({ raft, answer }) => {
    const isComplete = raft.inputs.length === pairs.length && raft.inputs.every((name) => name in numbers);
    return (
      isComplete &&
      raft.isPossible(numbers) &&
      own !== theirs &&
      `${answer(numbers)} ${raft.answer(numbers)}` === `${own} ${theirs}`
    );
  });
}

const { verdicts } = messages.rules;

const COMPARISON_FACTS: readonly MessageFact<Rules>[] = [
  fact(verdicts.sameAsRaft, (rules) => agreeUpTo(rules, MAX_COMPARED_NUMBER, MAX_COMPARED_SERVERS)),
  fact(verdicts.compared(placeholder('limit'), placeholder('servers')), (rules, { limit = 0, servers = 0 }) =>
    agreeUpTo(rules, limit, servers),
  ),
  fact(
    verdicts.differs(placeholder('inputs'), placeholder('answer'), placeholder('raftAnswer')),
    (rules, _, { inputs = '', answer = '', raftAnswer = '' }) => differsAt(rules, inputs, answer, raftAnswer),
  ),
];

export function checkComparison(text: string, sources: RuleSources): FactCheck {
  return checkFacts(text, compileRules(sources), COMPARISON_FACTS);
}
