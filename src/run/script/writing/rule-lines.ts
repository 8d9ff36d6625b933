import {
  DEFAULT_SWITCHES,
  pickSwitches,
  SWITCH_NAMES,
  type Switches,
  type SwitchName,
} from '../../../raft/switches.ts';
import { formatOnOneLine } from '../../query/tokens.ts';
import type { Scenario } from '../../scenario/types.ts';
import { parseSetupLine } from '../setup/lines.ts';
import { splitLines } from '../source-lines.ts';
import { removeLine, replaceLine } from './edit-lines.ts';

/** Writes the setup lines that choose the rules of a cluster: `with:`, `break:` and `rule`. */

export type ClusterRules = Pick<Scenario, 'raft' | 'broken' | 'rules'>;

const RULE_LINE_KINDS = ['with', 'break', 'rule'] as const;
type RuleLines = Record<(typeof RULE_LINE_KINDS)[number], string[]>;

export function listNonDefaultSwitches(switches: Switches): SwitchName[] {
  return SWITCH_NAMES.filter((name) => switches[name] !== DEFAULT_SWITCHES[name]);
}

export function formatRuleLines(
  switches: Switches,
  switchNames: readonly SwitchName[],
  broken: readonly string[],
  rules: NonNullable<Scenario['rules']>,
): RuleLines {
  const settings = switchNames.map((name) => (switches[name] === true ? name : `${name}=${switches[name]}`));
  return {
    with: settings.length > 0 ? [`with: ${settings.join(', ')}`] : [],
    break: broken.length > 0 ? [`break: ${broken.join(', ')}`] : [],
    rule: Object.entries(rules).map(([name, source]) => `rule ${name}: ${formatOnOneLine(source)}`),
  };
}

function toRuleLines({ raft = {}, broken = [], rules = {} }: ClusterRules): RuleLines {
  const switches = pickSwitches(raft);
  return formatRuleLines(switches, listNonDefaultSwitches(switches), broken, rules);
}

/**
 * Updates the `with:`, `break:` and `rule` lines to match `after`. Each of these three groups is rewritten only if its
 * rules have changed, so that the others keep the author's wording.
 */
export function rewriteRuleLines(text: string, before: ClusterRules, after: ClusterRules): string {
  const oldLines = toRuleLines(before);
  const newLines = toRuleLines(after);

  let rewritten = text;
  for (const kind of RULE_LINE_KINDS)
    if (oldLines[kind].join() !== newLines[kind].join())
      rewritten = replaceLinesOfKind(rewritten, kind, newLines[kind]);
  return rewritten;
}

/** Replaces all lines of one kind. If there are none, the new lines are inserted at the end of the setup. */
function replaceLinesOfKind(text: string, kind: keyof RuleLines, replacement: readonly string[]): string {
  const sources = splitLines(text).lines;
  const setup = sources.flatMap((source) => parseSetupLine(source) ?? []);
  const [first, ...others] = setup.filter((line) => line.kind === kind);

  if (first === undefined) {
    const lines = text.split('\n');
    const position = setup.at(-1)?.line ?? (sources[0] === undefined ? lines.length : sources[0].line - 1);
    return lines.toSpliced(position, 0, ...replacement).join('\n');
  }

  const rest = others.reduceRight((shortened, { line }) => removeLine(shortened, line).text, text);
  return (replacement.length === 0 ? removeLine(rest, first.line) : replaceLine(rest, first.line, replacement)).text;
}
