import { fail, ok, type Result } from '../../base/result.ts';
import {
  CUSTOM_RULE_NAMES,
  CUSTOM_RULES,
  type CustomRuleName,
  type CustomRules,
  type RuleInputs,
} from '../../engine/custom-rules/definitions.ts';
import { type InputTypes, QueryCompiler } from './compile.ts';
import type { QueryCompletion } from './complete.ts';
import { findQueryField } from './fields.ts';
import type { QueryScope } from './scope.ts';
import { respell } from './spelling.ts';
import { parseQuerySyntax, QueryError, type QueryNode, type QueryProblem } from './syntax.ts';
import { type QueryScalar, toQueryScalar } from './values.ts';

/** Raft's longest rule has under 200 characters. The limit also bounds the time that one decision takes. */
const MAX_RULE_LENGTH = 1000;

/** A custom rule, parsed and type-checked. */
export interface ParsedRule {
  readonly evaluate: (inputs: RuleInputs) => QueryScalar;
  /** Returns the range of the source that settles the result: the operand at which `&&` or `||` stops. */
  readonly findDecidingClause: (inputs: RuleInputs) => { readonly at: number; readonly length: number };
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
    return ok({ evaluate: compile(node), findDecidingClause });
  } catch (error) {
    if (error instanceof QueryError) return fail(error.problem);
    throw error;
  }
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
