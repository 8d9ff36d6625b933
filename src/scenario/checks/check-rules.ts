import { CUSTOM_RULE_NAMES, CUSTOM_RULES, type CustomRuleName } from '#engine/custom-rules/definitions.ts';
import { parseRule } from '../conditions/rule.ts';
import type { QueryProblem } from '../conditions/syntax.ts';
import { expectsFraction } from '../conditions/tokens.ts';
import type { QueryKind } from '../conditions/values.ts';
import type { ProblemCollector, ScenarioProblem } from '../problem.ts';
import { isSmallProtocol, type Scenario } from '../types.ts';

/** Checks that each custom rule parses and has the right type. Like all problems of a file, these are in English. */
export function checkCustomRules(scenario: Scenario, problems: ProblemCollector): void {
  const { rules = {} } = scenario;
  for (const name of CUSTOM_RULE_NAMES) {
    const source = rules[name];
    if (source === undefined) continue;
    if (isSmallProtocol(scenario))
      problems.add(['rules', name], 'a lesson protocol does not use Raft rules; remove "rules"');
    const parsed = parseRule(name, source);
    if (!parsed.ok)
      problems.add(['rules', name], `at character ${parsed.error.at + 1}: ${describe(parsed.error, name)}`);
  }
}

/** Warns of rules that are valid, but probably mean something else than their author thinks. */
export function findRuleWarnings({ rules = {} }: Scenario): ScenarioProblem[] {
  const message = '/ rounds down, so 2 / 3 is 0; multiply instead, as in 2 * votes > servers';
  return CUSTOM_RULE_NAMES.filter((name) => expectsFraction(rules[name] ?? '')).map((name) => ({
    path: `rules.${name}`,
    message,
  }));
}

function describeKind(kind: QueryKind): string {
  if (kind === 'flag') return 'a condition';
  return kind === 'address' ? 'a server' : `a ${kind}`;
}

const EXPECTED = {
  end: 'an operator such as && or the end',
  operator: 'an operator such as &&',
  value: 'a value',
  field: 'a name',
  ')': '")"',
  ']': '"]"',
};

function describe(problem: QueryProblem, rule: CustomRuleName): string {
  const hint = 'near' in problem && problem.near !== null ? `; did you mean "${problem.near}"?` : '';
  switch (problem.type) {
    case 'unknownName':
      return `there is no "${problem.name}"${hint || `; this rule can use ${Object.keys(CUSTOM_RULES[rule].inputs).join(', ')}`}`;
    case 'termsCompared':
      return `there is no "${problem.name}": the terms have been compared before this rule is asked, so leave that out`;
    case 'unknownField':
      return `${describeKind(problem.of)} has no "${problem.name}": a rule cannot see other servers`;
    case 'unknownWord':
      return `a role is never "${problem.word}"${hint}`;
    case 'wrongKind':
      return `expected ${describeKind(problem.wanted)}, found ${describeKind(problem.found)}`;
    case 'notComparable':
      return `${describeKind(problem.left)} cannot be compared with ${describeKind(problem.right)} like this${hint}`;
    case 'expected':
      return `expected ${EXPECTED[problem.what]}, found ${problem.found === '' ? 'the end' : `"${problem.found}"`}`;
    case 'strayCharacter':
      return `"${problem.found}" is not an operator${hint || '; expected one of == != < <= > >= && || ! + - * /'}`;
    case 'commentOrDivision':
      return '// is ambiguous; use / to divide, or # for a comment';
    case 'chainedComparison':
      return `a comparison has only two sides${hint}`;
    case 'statement':
      return `a rule is one expression, without "if"${hint}`;
    case 'needsTwo':
      return `${problem.name} takes two values, as in ${problem.name}(a, b)`;
    case 'tooLong':
      return `the rule is too long; the limit is ${problem.limit} characters`;
    case 'tooDeep':
      return 'too many nested parentheses; simplify the rule';
    case 'openText':
      return 'the closing quotation mark is missing';
    default:
      return `expected a rule such as ${CUSTOM_RULES[rule].raft}`;
  }
}
