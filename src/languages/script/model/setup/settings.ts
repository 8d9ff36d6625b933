import { findClosestName } from '#base/closest-name.ts';
import { BROKEN_RULE_NAMES, type BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { CUSTOM_RULE_NAMES, type CustomRuleName } from '#engine/custom-rules/definitions.ts';
import { pickSwitches, SWITCH_NAMES, SWITCHES, type Switch, type Switches } from '#raft/switches.ts';
import { parseRule } from '#scenario/conditions/rule.ts';
import { findWordIgnoringCase } from '#scenario/links/handwritten-link.ts';
import { PRESETS } from '#scenario/presets.ts';
import type { Scenario } from '#scenario/types.ts';
import { readEachLine } from '../parse.ts';
import { ScriptError, type ScriptProblem } from '../problems.ts';
import { findColumn, type SetupLine, splitItems } from './lines.ts';

const PRESET_IDS = PRESETS.map(({ id }) => id);
const MAX_WORD_LENGTH = 7;
const SHORTHANDS = new Map(
  Object.entries({
    noop: 'noOpOnElection',
    'no-op': 'noOpOnElection',
    readindex: 'reads=readIndex',
    lease: 'reads=lease',
    leases: 'reads=lease',
    joint: 'membership=joint',
    sessions: 'sessions=sessions',
  }),
);

/** What the literature calls these switches. Followers answer reads in both modes, of which ReadIndex is the basic one. */
const PHRASES: readonly (readonly [phrase: RegExp, item: string])[] = [
  [/\b(?:lease(?:-based)? reads?|leader leases?)\b/i, 'reads=lease'],
  [/\b(?:(?:follower|read ?index) reads?|read index)\b/i, 'reads=readIndex'],
  [/\blocal reads?\b/i, 'reads=local'],
  [/\bjoint consensus\b/i, 'membership=joint'],
  [/\bcheck quorum\b/i, 'checkQuorum'],
  [/\bpre vote\b/i, 'preVote'],
  [/\bleader(?:ship)? transfer\b/i, 'leadershipTransfer'],
];

function splitSwitches(value: string): string[] {
  return splitItems(PHRASES.reduce((text, [phrase, item]) => text.replace(phrase, item), value));
}

/** Reads the `with:` lines. A switch overrides the preset, in whichever order they stand. */
export function readSwitches(setup: readonly SetupLine[], problems: ScriptProblem[]): Switches {
  const presets: Switches[] = [];
  const switches: Record<string, unknown> = {};

  const lines = setup.filter(({ kind }) => kind === 'with');
  readEachLine(lines, problems, (line) => {
    for (const item of splitSwitches(line.value)) {
      const column = findColumn(line, item);
      const preset = PRESETS.find(({ id }) => id === findWordIgnoringCase(item.replace(/^preset=/i, ''), PRESET_IDS));
      if (preset !== undefined) {
        if (presets.length > 0) throw new ScriptError({ key: 'twice', found: 'preset' }, column);
        presets.push(preset.raft);
        continue;
      }

      const [found = '', ...value] = (SHORTHANDS.get(item.toLowerCase()) ?? item).split('=');
      const name = findWordIgnoringCase(found, SWITCH_NAMES);
      if (name === undefined)
        throw new ScriptError(
          { key: 'unknownSwitch', found, nearest: findClosestName(found, [...SWITCH_NAMES, ...PRESET_IDS]) },
          column,
        );
      if (name in switches) throw new ScriptError({ key: 'twice', found }, column);
      switches[name] = parseSwitchValue(name, SWITCHES[name], value.join('='), column);
    }
  });
  return pickSwitches({ ...presets[0], ...switches });
}

function parseSwitchValue(found: string, definition: Switch, value: string, column: number): boolean | number | string {
  const reject = (expected: string): never => {
    throw new ScriptError({ key: 'badValue', found, expected }, column);
  };

  switch (definition.kind) {
    case 'flag':
      if (/^(?:on|true|yes|)$/i.test(value)) return true;
      return /^(?:off|false|no)$/i.test(value) ? false : reject('on, off');
    case 'choice':
      return findWordIgnoringCase(value, definition.options) ?? reject(definition.options.join(', '));
    case 'whole': {
      const { least, most } = definition;
      const number = Number(value);
      return /^\d+$/.test(value) && number >= least && number <= most ? number : reject(`${least} … ${most}`);
    }
  }
}

export function readBrokenRules(setup: readonly SetupLine[], problems: ScriptProblem[]): BrokenRuleName[] {
  const rules = new Set<BrokenRuleName>();
  const lines = setup.filter(({ kind }) => kind === 'break');
  readEachLine(lines, problems, (line) => {
    for (const found of splitItems(line.value)) {
      const rule = findWordIgnoringCase(found, BROKEN_RULE_NAMES);
      if (rule === undefined) {
        // Plain words describe what a rule does, and say nothing about its name.
        const isOneName = /[a-z][A-Z]/.test(found) || found.length > MAX_WORD_LENGTH;
        const nearest = isOneName ? findClosestName(found, BROKEN_RULE_NAMES) : null;
        throw new ScriptError(
          { key: 'unknownRule', found: isOneName ? found : line.value, nearest },
          findColumn(line, found),
        );
      }
      rules.add(rule);
    }
  });
  return [...rules];
}

export function readCustomRules(
  setup: readonly SetupLine[],
  problems: ScriptProblem[],
): NonNullable<Scenario['rules']> {
  const rules: { [Name in CustomRuleName]?: string } = {};
  const lines = setup.filter(({ kind }) => kind === 'rule');
  readEachLine(lines, problems, (line) => {
    const { name: found, value } = line;
    const name = findWordIgnoringCase(found, CUSTOM_RULE_NAMES);
    if (name === undefined)
      throw new ScriptError({ key: 'unknownCustomRule', found, expected: CUSTOM_RULE_NAMES.join(', ') });
    if (name in rules) throw new ScriptError({ key: 'twice', found: `rule ${name}` });

    const parsed = parseRule(name, value);
    if (!parsed.ok)
      throw new ScriptError({ key: 'query', problem: parsed.error }, findColumn(line, value) + parsed.error.at);
    rules[name] = value;
  });
  return rules;
}
