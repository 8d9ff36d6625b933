import { fail, ok, type Result } from '#base/result.ts';
import {
  CUSTOM_RULE_NAMES,
  CUSTOM_RULES,
  type CustomRuleName,
  type CustomRules,
  type RuleInputs,
} from '#engine/custom-rules/definitions.ts';
import { type InputTypes, QueryCompiler } from './compile.ts';
import type { QueryCompletion } from './complete.ts';
import { findQueryField } from './fields.ts';
import type { QueryScope } from './scope.ts';
import { findQualifiedInput, respell } from './spelling.ts';
import { parseQuerySyntax, QueryError, type QueryNode, type QueryProblem } from './syntax.ts';
import { type QueryScalar, toQueryScalar } from './values.ts';

/** Raft's longest rule has under 200 characters. The limit also bounds the time that one decision takes. */
const MAX_RULE_LENGTH = 1000;

/** A custom rule, parsed and type-checked. */
export interface ParsedRule {
  readonly evaluate: (inputs: RuleInputs) => QueryScalar;
  /** Returns the range of the source that settles the result: the operand at which `&&` or `||` stops. */
  readonly findDecidingClause: (inputs: RuleInputs) => { readonly at: number; readonly length: number };
  /** Returns the operands of `&&`, `||` and `not` that together settle the result. */
  readonly listDecidingTests: (inputs: RuleInputs) => readonly RuleTest[];
}

/** A comparison or other operand in a rule, as it is evaluated for some inputs. */
export interface RuleTest {
  /** Its source with each input's value after its name: `votes (2) >= 2`. */
  readonly withValues: string;
  /** Whether it is a comparison that holds only because it allows equality. */
  readonly isTie: boolean;
  /** Whether it is a condition that does not hold. */
  readonly fails: boolean;
}

const EMPTY_SCOPE: QueryScope = { nowUs: 0, step: 0, hosts: [], event: null, broken: [] };

/** Parses the source of a custom rule. It is a query that sees only the values of that rule. */
export function parseRule(name: CustomRuleName, source: string): Result<ParsedRule, QueryProblem> {
  if (source.length > MAX_RULE_LENGTH)
    return fail({
      type: 'tooLong',
      limit: MAX_RULE_LENGTH,
      at: MAX_RULE_LENGTH,
      length: source.length - MAX_RULE_LENGTH,
    });

  try {
    const names = Object.keys(CUSTOM_RULES[name].inputs);
    const { claim, node } = parseQuerySyntax(source, (word) => names.includes(respell(word, names)));
    if (claim !== null) return fail({ type: 'isClaim', ...claim, length: claim.word.length });

    const compiler = new QueryCompiler(0, false, getInputTypes(name));
    const compile = (part: QueryNode): ParsedRule['evaluate'] => {
      const read = compiler.compileAs(part, CUSTOM_RULES[name].result, false);
      return (inputs) => toQueryScalar(read({ ...EMPTY_SCOPE, inputs }, null));
    };

    const findDecidingClause = (inputs: RuleInputs, part = node): QueryNode => {
      if (part.type !== 'both' && part.type !== 'either') return part;
      const settles = (operand: QueryNode): boolean => (compile(operand)(inputs) === true) === (part.type === 'either');
      const operand = [part.left, part.right].find(settles);
      return operand === undefined ? part : findDecidingClause(inputs, operand);
    };

    const listDecidingTests = (inputs: RuleInputs, part = node): RuleTest[] => {
      if (part.type === 'not') return listDecidingTests(inputs, part.of);
      if (part.type !== 'both' && part.type !== 'either')
        return [describeTest(source, part, inputs, (test) => compile(test)(inputs))];
      const operands = [part.left, part.right];
      const settling = operands.find((operand) => (compile(operand)(inputs) === true) === (part.type === 'either'));
      return (settling === undefined ? operands : [settling]).flatMap((operand) => listDecidingTests(inputs, operand));
    };

    return ok({ evaluate: compile(node), findDecidingClause, listDecidingTests });
  } catch (error) {
    if (error instanceof QueryError) return fail(explainMissingTerm(name, error.problem));
    throw error;
  }
}

/** These are asked only about a request from the server's current term. */
const RULES_AFTER_TERM_CHECK: readonly CustomRuleName[] = ['vote', 'accept'];
const TERM_NAME = /^(?:\w+\.)?(?:my_?)?(?:current|candidate|leader|request)?_?term$/i;

/** The nearest name, such as `lastLogTerm`, would be a wrong correction. */
function explainMissingTerm(rule: CustomRuleName, problem: QueryProblem): QueryProblem {
  if (problem.type !== 'unknownName' || !RULES_AFTER_TERM_CHECK.includes(rule) || !TERM_NAME.test(problem.name))
    return problem;
  const { name, at, length } = problem;
  return { type: 'termsCompared', name, at, length };
}

function describeTest(
  rule: string,
  test: QueryNode,
  inputs: RuleInputs,
  evaluate: (node: QueryNode) => QueryScalar,
): RuleTest {
  const source = rule.slice(test.at, test.at + test.length).replace(/\s+/g, ' ');
  const names = Object.keys(inputs);
  const withValues = source.replace(
    /(?:(\w+)\.)?([A-Za-z_]\w*)/g,
    (written, owner: string | undefined, word: string) => {
      const name = (owner === undefined ? respell(word, names) : findQualifiedInput(owner, word, names)) ?? '';
      return names.includes(name) ? `${written} (${String(inputs[name] ?? 'none')})` : written;
    },
  );
  const allowsEquality = test.type === 'compare' && (test.sign === '>=' || test.sign === '<=');
  const isTie = allowsEquality && evaluate({ ...test, sign: '==' }) === true;
  return { withValues, isTie, fails: evaluate(test) === false };
}

/** Returns the names that the rule sees and that begin with the word at the caret. None before a letter is typed. */
export function getRuleCompletions(name: CustomRuleName, source: string, caret: number): QueryCompletion {
  const word = /[A-Za-z]*$/.exec(source.slice(0, caret))?.[0] ?? '';
  const names = [...Object.keys(CUSTOM_RULES[name].inputs), 'none', 'true', 'false', 'min(', 'max('];
  const matches = (candidate: string): boolean =>
    word !== '' && candidate !== word && candidate.toLowerCase().startsWith(word.toLowerCase());
  return { from: caret - word.length, words: names.filter(matches) };
}

function getInputTypes(name: CustomRuleName): InputTypes {
  const role = { kind: 'text', words: findQueryField('server', 'role')?.words } as const;
  const inputs = Object.entries(CUSTOM_RULES[name].inputs);
  return Object.fromEntries(inputs.map(([input, kind]) => [input, kind === 'role' ? role : { kind }]));
}

/** Compiles the rules of a validated scenario. Omits `rules` if it has none. */
export function compileRules(sources: { readonly [N in CustomRuleName]?: string } = {}): {
  readonly rules?: CustomRules;
} {
  const rules = CUSTOM_RULE_NAMES.flatMap((name) => {
    const source = sources[name];
    const parsed = source === undefined ? null : parseRule(name, source);
    return parsed?.ok === true ? [[name, parsed.value.evaluate] as const] : [];
  });
  return rules.length === 0 ? {} : { rules: Object.fromEntries(rules) };
}
