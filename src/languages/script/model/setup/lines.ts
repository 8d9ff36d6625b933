import { SWITCH_NAMES } from '#raft/switches.ts';
import type { SourceLine } from '../source-line.ts';

/** The lines that describe the cluster before anything happens. The first pattern that matches decides. */
export const SETUP_LINES = {
  servers: {
    examples: ['servers: 5', 'servers: A B C'],
    meaning: 'The cluster members. Defaults to the servers with a starting log, or else S1 to S3.',
    pattern:
      /^(?:(?:servers?|nodes|cluster|members) *[:=] *(.*)|(\d+|two|three|four|five|six|seven|eight|nine) (?:servers|nodes)|servers (\d+))$/i,
  },
  leader: {
    examples: ['leader: A in term 3'],
    meaning: 'The leader at the start.',
    pattern: /^leader *: *(.*)$/i,
  },
  committed: {
    examples: ['committed: 2'],
    meaning: "The leader's commit index. If there is no leader, it applies to the most up-to-date log.",
    pattern: /^(?:committed|commit ?index) *: *(.*)$/i,
  },
  with: {
    examples: ['with: preVote, reads=lease', 'with: etcd'],
    meaning: '[Switches or a preset](scenario-format.md#switches-and-presets).',
    pattern: /^(?:with|preset|options|enable)(?: *:| ) *(.*)$/i,
  },
  break: {
    examples: ['break: commitOldTerm'],
    meaning: '[Broken rules](raft.md#broken-rules).',
    pattern: /^(?:break|broken)(?: *:| ) *(.*)$/i,
  },
  rule: {
    examples: ['rule win: votes * 2 >= servers'],
    meaning: "A [custom rule](scenario-format.md#custom-rules) in place of Raft's.",
  },
  answers: {
    examples: ['answers: hidden'],
    meaning: 'For an exercise. The page hides the answers about the logs until the student asks for them.',
    pattern: /^answers? *: *(hidden)$/i,
  },
  indexes: {
    examples: ['index: 10 11 12'],
    meaning:
      'The header of a table, directly above its logs. If it starts after 1, all logs must agree in the first column, and the earlier entries get that term.',
  },
  log: {
    examples: ['A: 1 1 2', 'A: [1, 1, 2]', 'A: T1 T1 T2', 'A has log 1 1 2', 'A (leader): 1 1 2', 'B: -'],
    meaning: 'A starting log, written as terms. Every server starts in the highest term mentioned in the setup.',
  },
};

const OWNER = String.raw`(?<name>(?:server|node) +[\p{L}\p{N}_-]+|\p{L}[\p{L}\p{N}_-]*)`;
const TERMS = String.raw`(?:[([{] *)?(?:_[ ,;|]+)*\d[\d ,;|_–—−∅-]*[)\]}]?|\[ *\]|[-–—−∅]|empty`;

/** The ways to write a starting log. Those without a colon or the word "log" have nothing but terms after the name. */
const LOG_PATTERNS = [
  `${OWNER} +(?:has +(?:(?:the|a) +)?)?log(?: +is| *[:=])? *(?<value>${TERMS})`,
  `(?:the +)?log +(?:of|on|at) +${OWNER}(?: +is| *[:=])? *(?<value>${TERMS})`,
  `${OWNER}(?: +log)? *:(?!=) *(?<value>.*)`,
  '(?<name>[^ :]+) *:(?!=) *(?<value>.*)',
  String.raw`${OWNER} *=(?! *\d+$) *(?<value>${TERMS})`,
  String.raw`[|(]? *${OWNER}[).]?(?:[ ,;|]+|(?=\[))(?<value>${TERMS})[ ,;|]*`,
  // A row with a fraction such as "1.5" gets the error about terms.
  String.raw`${OWNER} *[,;|] *(?<value>\d[\d ,;|]*\.\d[\d .,;|]*)`,
].map((pattern) => new RegExp(String.raw`^(?!(?:partition|split|expect|assert|check)\b)${pattern}$`, 'iu'));

/**
 * Matches a number with a zero fraction, as pandas writes 4 as "4.0" in a column with an empty cell. "4.000" may mean
 * four thousand, and is left alone.
 */
const ZERO_FRACTION = /(?<![\w.])(\d+)\.00?(?![\w.])/g;

export const EMPTY_CELL = /^(?:[-–—−∅_]+|empty|none|null|nil)$/i;

/** A letter, or a name with a number. Such a name is no English word. */
export const SYMBOLIC_NAME = /^\p{L}$|\d$/u;

export interface SetupLine extends SourceLine {
  readonly kind: keyof typeof SETUP_LINES;
  /** The server of a log, and what follows the colon. */
  readonly name: string;
  readonly value: string;
  /** If a log is labelled as the leader's, the value of the `leader:` line that says the same. */
  readonly asLeader?: string;
}

const ROLE = String.raw`(?<role>leader|follower)(?:,? +\(?(?:(?:in|of|for) +)?term +(?<term>\d+)\)?)?`;

/** The ways to label a log with a role. `row` is the rest, in one or two parts. */
const LABELLED_LOGS = [
  String.raw`(?<row>[^(]*[^( ]) *\(${ROLE}\)(?<rest>.*)`,
  String.raw`[| ]*${ROLE} +(?<row>\(?(?:\p{L}|\p{L}+\d)\)? *[:|].*)`,
  // As in Figure 7, the server has no other name.
  String.raw`[| ]*(?=leader)${ROLE}(?<rest> *[:| ][ |]*(?:[([{] *)?\d+[ ,;|]+[\d_].*)`,
].map((pattern) => new RegExp(`^${pattern}$`, 'iu'));

function parseLabelledLog(source: SourceLine, text: string): SetupLine | null {
  for (const pattern of LABELLED_LOGS) {
    const { role, term, row, rest = '' } = pattern.exec(text)?.groups ?? {};
    if (role === undefined) continue;

    const log = parseLog(source, (row?.replace(/^\((\w+)\)/, '$1') ?? role) + rest);
    if (log === null) continue;
    if (role.toLowerCase() === 'leader')
      return { ...log, asLeader: term === undefined ? log.name : `${log.name} in term ${term}` };
    // A follower cannot be given a term of its own.
    if (term === undefined) return log;
  }
  return null;
}

export function parseSetupLine(source: SourceLine): SetupLine | null {
  // In an expression, quotation marks and asterisks mean something.
  const [, rule, expression = ''] = /^rule +(\w+) *: *(.*)$/i.exec(source.text) ?? [];
  if (rule !== undefined) return { ...source, kind: 'rule', name: rule, value: expression };

  const text = source.text
    .replace(/['’]s(?= +log\b)/i, '')
    .replace(/["“”‘’'`]|(?<!\d)\*|\*(?!\d)|[.;。]$/g, '')
    .trim();

  // "preVote: on" looks like a starting log.
  const [, name = '', value = ''] = /^(\w+) *: *(\w+)$/.exec(text) ?? [];
  if (SWITCH_NAMES.some((other) => other.toLowerCase() === name.toLowerCase()))
    return { ...source, kind: 'with', name, value: `${name}=${value}` };

  const labelled = parseLabelledLog(source, text);
  if (labelled !== null) return labelled;

  for (const kind of Object.keys(SETUP_LINES) as SetupLine['kind'][]) {
    if (kind === 'log' || kind === 'indexes' || kind === 'rule') continue;
    const match = SETUP_LINES[kind].pattern.exec(text);
    if (match !== null) return { ...source, kind, name: kind, value: match.slice(1).join('') };
  }

  // No log is "on", so "pre-vote: on" is about a switch, whatever its spelling.
  const [, setting, state] = /^([\w -]+): *(on|off|true|false|yes|no)$/i.exec(text) ?? [];
  if (setting !== undefined)
    return { ...source, kind: 'with', name: setting, value: `${setting.replaceAll(' ', '')}=${state}` };
  return parseLog(source, text);
}

function parseLog(source: SourceLine, text: string): SetupLine | null {
  const row = text.replace(ZERO_FRACTION, '$1');
  for (const pattern of LOG_PATTERNS) {
    const log = pattern.exec(row)?.groups;
    if (log === undefined) continue;
    // "Server 2" is S2, and "node A" is A.
    const owner = (log['name'] ?? '').replace(/^(?:server|node) +(?=\d$)/i, 'S').replace(/^\S+ +/, '');
    return { ...source, kind: 'log', name: owner, value: log['value'] ?? '' };
  }
  return null;
}

/** Splits a list at spaces, commas and "and". */
export function splitItems(value: string): string[] {
  const items = value.replace(/ *= */g, '=').split(/[ ,;、|()[\]{}]+/);
  return items.filter((item) => item !== '' && item.toLowerCase() !== 'and');
}

export function findColumn({ text, column }: SourceLine, item: string): number {
  return column + Math.max(0, text.lastIndexOf(item));
}

/** Removes Markdown's bold and the quotation marks of CSV. */
export function stripCellMarkup(text: string): string {
  return text.replace(/\*\*|"/g, '');
}
