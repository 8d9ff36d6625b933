import { formatAddress } from '#engine/cluster/names.ts';
import { DEFAULT_SWITCHES, pickSwitches, SWITCH_NAMES, type Switches, type SwitchName } from '#raft/switches.ts';
import { formatOnOneLine } from '#scenario/conditions/tokens.ts';
import type { Scenario } from '#scenario/types.ts';
import { parseSetupLine, type SetupLine } from '../setup/lines.ts';
import type { ScriptServers } from '../setup/servers.ts';
import { splitLines } from '../source-lines.ts';
import { removeLine, replaceLine } from './edit-lines.ts';

/** Writes the setup lines that choose the size and the rules of a cluster: `servers:`, `with:`, `break:` and `rule`. */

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

/** Names a new server after the last one: D follows C, and n4 follows n3. Otherwise it gets a default name such as S4. */
function nameNewServer(last: string, position: number, taken: readonly string[]): string {
  const isFree = (name: string): boolean => !taken.some((other) => other.toLowerCase() === name.toLowerCase());
  const [, prefix, number] = /^(\D*)(\d+)$/.exec(last) ?? [];

  const candidates: string[] = [];
  if (prefix !== undefined) candidates.push(`${prefix}${Number(number) + 1}`);
  // The letters from x on name entries.
  if (/^[a-v]$/i.test(last)) candidates.push(String.fromCharCode(last.charCodeAt(0) + 1));
  return candidates.find(isFree) ?? formatAddress(position);
}

/** Sets the number of servers. Those that stay keep their names, and the starting logs of the others go. */
export function resizeCluster(text: string, servers: ScriptServers | null, count: number): string {
  const { writtenNames = [], memberCount = 0 } = servers ?? {};
  const names = writtenNames.slice(0, Math.min(memberCount, count));
  while (names.length < count)
    names.push(nameNewServer(names.at(-1) ?? '', names.length + 1, [...writtenNames.slice(0, memberCount), ...names]));

  const removed = (servers?.names ?? []).slice(count, memberCount).map((name) => name.toLowerCase());
  const logs = listSetupLines(text).filter(({ kind, name }) => kind === 'log' && removed.includes(name.toLowerCase()));
  const rest = logs.reduceRight((shortened, { line }) => removeLine(shortened, line).text, text);

  const isNumbered = names.every((name, index) => name === formatAddress(index + 1));
  return replaceLinesOfKind(rest, 'servers', [`servers: ${isNumbered ? count : names.join(' ')}`]);
}

function listSetupLines(text: string): SetupLine[] {
  return splitLines(text).lines.flatMap((source) => parseSetupLine(source) ?? []);
}

/** Replaces all lines of one kind. If there are none, the new lines are inserted at the end of the setup. */
function replaceLinesOfKind(text: string, kind: SetupLine['kind'], replacement: readonly string[]): string {
  const sources = splitLines(text).lines;
  const setup = listSetupLines(text);
  const [first, ...others] = setup.filter((line) => line.kind === kind);

  if (first === undefined) {
    const lines = text.split('\n');
    const position = setup.at(-1)?.line ?? (sources[0] === undefined ? lines.length : sources[0].line - 1);
    return lines.toSpliced(position, 0, ...replacement).join('\n');
  }

  const rest = others.reduceRight((shortened, { line }) => removeLine(shortened, line).text, text);
  return (replacement.length === 0 ? removeLine(rest, first.line) : replaceLine(rest, first.line, replacement)).text;
}
