import { readdirSync, readFileSync } from 'node:fs';
import { groupBy } from '#base/arrays.ts';
import { type BrokenRuleName, getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { FACT_FIELDS } from '#engine/cluster/fact-fields.ts';
import { INVARIANTS } from '#engine/safety/invariants.ts';
import { LINES } from '#languages/script/model/grammar/lines.ts';
import { SETUP_LINES } from '#languages/script/model/setup/lines.ts';
import { NARRATION_LINES } from '#languages/script/model/source-lines.ts';
import { getPrimaryRuleSource, getRuleCode, getRuleSources, type RuleName } from '#raft/rules/catalog.ts';
import { SWITCH_NAMES, SWITCHES } from '#raft/switches.ts';
import { PRESETS } from '#scenario/presets.ts';
import { brokenRules } from '#texts/en/rules.ts';
import LAYERS from '../layers.json' with { type: 'json' };
import { listLegendSections } from './legend.ts';
import { formatListing, formatSwitchLines } from './listing.ts';
import { RESTATED_RULES } from './restated-rules.ts';

/**
 * The manual's tables that are generated from the code. Each is between `<!-- table: name -->` and `<!-- end of table
 * -->`. `npm run docs` regenerates them, and a test fails if one is out of date.
 */
const TABLES: { readonly [name: string]: () => string } = {
  rules: rulesTable,
  safety: safetyTable,
  broken: brokenTable,
  switches: switchesTable,
  presets: presetsTable,
  events: eventsTable,
  layers: () => foldersTable('src'),
  page: () => foldersTable('src/page'),
  languages: () => foldersTable('src/languages'),
  features: () => foldersTable('src/features'),
  marks: marksTable,
  code: formatListing,
  patches: formatSwitchLines,
  setup: () => scriptTable(Object.values(SETUP_LINES)),
  narration: () => scriptTable(Object.values(NARRATION_LINES)),
  lines: () => scriptTable(Object.values(LINES)),
};

function marksTable(): string {
  const sections = listLegendSections().map(
    ({ heading, rows }) => `## ${heading}\n\n${table(['Mark', 'Meaning'], rows)}`,
  );
  return sections.join('\n\n');
}

function scriptTable(lines: readonly { readonly examples: readonly string[]; readonly meaning: string }[]): string {
  const quote = (example: string): string => `\`${example.replaceAll('|', '\\|')}\``;
  return table(
    ['Line', 'Meaning'],
    lines.map(({ examples, meaning }) => [examples.map(quote).join('<br>'), meaning]),
  );
}

function foldersTable(parent: keyof typeof LAYERS): string {
  return table(
    [`In \`${parent}\``, 'Contents'],
    Object.entries(LAYERS[parent]).map(([name, contents]) => [`\`${name}\``, contents]),
  );
}

/** The pages of the manual that contain generated tables. */
export const PAGES_WITH_TABLES = [
  'src/page/README.md',
  'docs/contributing/architecture.md',
  'docs/reference/code.md',
  'docs/reference/legend.md',
  'docs/reference/raft.md',
  'docs/reference/scenario-format.md',
  'docs/reference/script-language.md',
  'docs/reference/traces.md',
] as const;

export function regenerateTables(page: string): string {
  return page.replace(
    /(<!-- table: (\w+) -->\n)[\s\S]*?(<!-- end of table -->)/g,
    (_, start: string, name: string, end: string) => {
      const table = TABLES[name];
      if (table === undefined) throw new Error(`there is no table "${name}": ${Object.keys(TABLES).join(', ')}`);
      return `${start}\n${table()}\n\n${end}`;
    },
  );
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`.replaceAll('  |', ' |');
  return [line(head), line(head.map(() => '---')), ...rows.map(line)].join('\n');
}

/** A property of an object in the source, with its doc comment and the `// Heading` above it. */
interface Member {
  readonly name: string;
  readonly heading: string;
  readonly comment: string;
}

function parseMembers(file: string, object: string): Member[] {
  const source = readFileSync(file, 'utf8').split(`const ${object} =`)[1]?.split('\n}')[0] ?? '';
  let heading = '';
  let comment = '';
  const members: Member[] = [];
  for (const [, title, words, name] of source.matchAll(/^ {2}(?:\/\/ (.+)|\/\*\*([\s\S]*?)\*\/|(\w+):)/gm)) {
    heading = title ?? heading;
    comment = words?.replaceAll(/\s+(?:\* )?/g, ' ').trim() ?? comment;
    if (name === undefined) continue;
    members.push({ name, heading, comment });
    comment = '';
  }
  return members;
}

/** Renders one section per heading. */
function sectionsByHeading(members: readonly Member[], render: (group: readonly Member[]) => string): string {
  return groupBy(members, ({ heading }) => heading)
    .map((group) => `### ${group[0].heading}\n\n${render(group)}`)
    .join('\n\n');
}

function rulesTable(): string {
  const members = [
    ...parseMembers('src/raft/rules/catalog.ts', 'BASIC_RULES'),
    ...parseMembers('src/raft/rules/catalog-extensions.ts', 'EXTENSION_RULES'),
  ];
  return sectionsByHeading(members, rulesSection);
}

/** Renders a row for each rule, except that the restated ones are only named below the table. */
function rulesSection(members: readonly Member[]): string {
  const rows: string[][] = [];
  const restated: string[] = [];
  for (const { name, comment } of members) {
    const rule = name as RuleName;
    const code = getRuleCode(rule);
    if (RESTATED_RULES.has(rule)) restated.push(`\`${name}\` (${code}, ${getPrimaryRuleSource(rule)})`);
    else rows.push([`\`${name}\` (${code})`, comment, ...splitSources(getRuleSources(rule))]);
  }

  const described = table(['Rule', 'What it requires', 'Paper', 'Dissertation and others'], rows);
  return restated.length === 0 ? described : `${described}\n\nAlso: ${restated.join(', ')}.`;
}

/** Splits `§5.2; dissertation §3.4, etcd` into the paper's sections and the rest: `§5.2` and `§3.4, etcd`. */
function splitSources(sources: string): [paper: string, others: string] {
  const [, paper = '', others = sources] = /^(?:(§[^;]+); )?(?:dissertation )?(.+)$/.exec(sources) ?? [];
  return [paper, others];
}

function safetyTable(): string {
  const rows = Object.values(INVARIANTS).map(({ title, code, name, statement }) => [
    title,
    `\`${name}\` (${code})`,
    statement,
  ]);
  return table(['Safety rule', 'Name', 'What it says'], rows);
}

function invariantTitle(invariant: string): string {
  const found = Object.values(INVARIANTS).find(({ name }) => name === invariant);
  if (found === undefined) throw new Error(`a broken rule names "${invariant}", which is no safety rule`);
  return found.title;
}

/**
 * Renders one table per group of broken rules, with the sentence by which the page offers each. The one-line doc
 * comment above each group is its heading.
 */
function brokenTable(): string {
  const folder = 'src/engine/broken-rules';
  const groups = readFileSync(`${folder}/broken-rules.ts`, 'utf8').matchAll(/^ {2}\.\.\.(\w+),/gm);
  const files = readdirSync(folder).map((name) => ({
    file: `${folder}/${name}`,
    source: readFileSync(`${folder}/${name}`, 'utf8'),
  }));
  return [...groups]
    .map(([, group = '']) => {
      const heading = new RegExp(`/\\*\\* (.+)\\. \\*/\nexport const ${group} `);
      const found = files.find(({ source }) => heading.test(source));
      if (found === undefined) throw new Error(`no file of ${folder} says what "${group}" is about`);
      const rows = parseMembers(found.file, group).map(({ name }) => {
        const rule = name as BrokenRuleName;
        const firstViolated = getBrokenRule(rule).falls?.[0];
        return [`\`${name}\``, `${brokenRules[rule]}.`, firstViolated ? invariantTitle(firstViolated) : ''];
      });
      const [, title = group] = heading.exec(found.source) ?? [];
      return `### ${title}\n\n${table(['Broken rule', 'What happens instead', 'First safety rule violated'], rows)}`;
    })
    .join('\n\n');
}

function formatSwitchValue(value: boolean | number | string): string {
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  return String(value);
}

function switchesTable(): string {
  const members = parseMembers('src/raft/switches.ts', 'SWITCHES');
  const rows = SWITCH_NAMES.map((name) => {
    const comment = members.find((member) => member.name === name)?.comment ?? '';
    return [`\`${name}\``, comment, formatSwitchValue(SWITCHES[name].absent)];
  });
  return table(['Switch', 'What it does', 'Default'], rows);
}

/** Lists each preset's changes in the syntax of a script's `with:` line. The first preset changes nothing. */
function presetsTable(): string {
  const [, ...presets] = PRESETS;
  const rows = presets.map(({ id, raft }) => {
    const changed = SWITCH_NAMES.filter((name) => raft[name] !== SWITCHES[name].absent);
    const settings = changed.map((name) => (raft[name] === true ? name : `${name}=${formatSwitchValue(raft[name])}`));
    return [`\`${id}\``, settings.map((setting) => `\`${setting}\``).join(', ')];
  });
  return table(['Preset', 'Switches that it turns on or changes'], rows);
}

function eventsTable(): string {
  const members = [
    ...parseMembers('src/engine/simulation/events.ts', 'SIM_FACTS'),
    ...parseMembers('src/raft/notes.ts', 'RAFT_NOTES'),
    ...parseMembers('src/engine/cluster/types.ts', 'CLUSTER_NOTES'),
    ...parseMembers('src/engine/cluster/sessions.ts', 'SESSION_NOTES'),
  ];
  const toRow = ({ name, comment }: Member): string[] => {
    const fields = Object.keys(FACT_FIELDS[name] ?? {}).map((field) => `\`${field}\``);
    return [`\`${name}\``, fields.join(', '), comment];
  };
  return sectionsByHeading(members, (group) => table(['Event', 'Fields', 'Meaning'], group.map(toRow)));
}
