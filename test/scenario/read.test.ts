import { describe, expect, it } from 'vitest';
import { parseScenarioFile, parseScenarioText } from '#scenario/parse.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { scenarioJsonSchema } from '#scenario/schema/json-schema.ts';

const CLEAN = `{
  "raftlight": 1,
  "title": "Café 共识",
  "servers": 3,
  "actions": [
    { "at": 500, "do": "submit", "client": "C1", "command": "set x 3" }
  ]
}
`;
const scenario = JSON.parse(CLEAN) as object;

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const utf16 = (text: string, isBigEndian: boolean): Uint8Array => {
  const words = Uint16Array.from(text, (character) => character.charCodeAt(0));
  const all = new Uint8Array(words.buffer);
  return isBigEndian ? all.map((_, place) => all[place ^ 1] ?? 0) : all;
};

function warningsIn(text: string): string[] {
  const read = parseScenarioText(text);
  return read.ok
    ? read.value.warnings.map(formatScenarioProblem)
    : ['not read', ...read.error.map(formatScenarioProblem)];
}

function problemsIn(text: string): string[] {
  const read = parseScenarioText(text);
  return read.ok ? [] : read.error.map(formatScenarioProblem);
}

describe('a file as people save it', () => {
  it.each([
    ['with a byte-order mark', bytes(`\ufeff${CLEAN}`)],
    ['in UTF-16 with a mark', utf16(`\ufeff${CLEAN}`, false)],
    ['in UTF-16 of the other order with a mark', utf16(`\ufeff${CLEAN}`, true)],
    ['in UTF-16 without a mark', utf16(CLEAN, false)],
    ['with the line ends of Windows', bytes(CLEAN.replaceAll('\n', '\r\n'))],
    ['with comments', bytes(CLEAN.replace('{', '{ // mine\n /* of\n two lines */'))],
    ['with a comma after the last member', bytes(CLEAN.replace(' }\n', ' },\n').replace(']\n', '],\n'))],
    ['with the name of what describes its format', bytes(CLEAN.replace('{', '{ "$schema": "./scenario.schema.json",'))],
  ])('%s is read like a clean one', (_, file) => {
    expect(parseScenarioFile(file)).toEqual({ ok: true, value: { scenario, warnings: [], notes: [] } });
  });

  it('in an undeclared encoding is read, with a warning', () => {
    const text = '{ "raftlight": 1, "servers": 3,\n "title": "Caf\xe9" }';
    const read = parseScenarioFile(Uint8Array.from(text, (character) => character.charCodeAt(0)));
    expect(read).toMatchObject({ ok: true, value: { scenario: { title: 'Café' } } });
    const [warning] = read.ok ? read.value.warnings : [];
    expect(warning && formatScenarioProblem(warning)).toContain(
      'line 2, column 15: this file is not in UTF-8 and was read as Win',
    );
  });

  it('with different capitalization is read, with a warning that gives the intended spelling', () => {
    const text = '{ "Raftlight": 1, "servers": 3, "actions": [{ "at": 1, "DO": "Crash", "server": "s1" }] }';
    expect(parseScenarioText(text)).toMatchObject({
      ok: true,
      value: { scenario: { actions: [{ at: 1, do: 'crash', server: 'S1' }] } },
    });
    expect(warningsIn(text)).toContain('line 1, column 81: actions[0].server: "s1" was read as "S1"');
  });
});

describe('a warning about input without effect', () => {
  const withActions = (...actions: object[]): string => JSON.stringify({ raftlight: 1, servers: 3, actions }, null, 1);

  it('is given for a duplicate key', () => {
    expect(warningsIn('{ "raftlight": 1,\n "servers": 3,\n "servers": 5 }')).toEqual([
      'line 3, column 2: servers: this appears twice, first on line 2; the last one is used',
    ]);
  });

  it.each([
    [{ when: { type: 'RoleChanged', to: 'Leader' }, do: 'healAll' }, 'never "Leader"; it can be "follower"'],
    [{ when: { type: 'MessageLost', reason: 'lost' }, do: 'healAll' }, 'did you mean "loss"?'],
    [{ when: { type: 'PreVoteDecided' }, do: 'healAll' }, 'never happens, because raft.preVote is off'],
    [{ at: 1, do: 'restart', server: 'S1' }, 'this does nothing, because no action does "crash" to S1'],
    [{ at: 1, do: 'addServer', server: 'S1', add: 'S2' }, 'because raft.membership is off'],
  ])('%j', (action, expected) => {
    const [warning, ...others] = warningsIn(withActions(action));
    expect(warning).toContain(expected);
    expect(others).toEqual([]);
  });

  it('is not given for input that has an effect', () => {
    const crash = { at: 1, do: 'crash', server: 'S1' };
    expect(warningsIn(withActions(crash, { at: 2, do: 'restart', server: 'S1' }))).toEqual([]);
  });
});

describe('an error', () => {
  it('is reported with its location, together with other errors, and with a spelling suggestion', () => {
    const text = '{\n "raftlight": 1,\n "servers": 3,\n "actoins": [],\n "raft": { "reads": "leese" }\n}';
    const [reads = '', actions = ''] = problemsIn(text).sort().reverse();
    expect(reads).toContain('line 5, column 21: raft.reads: expected one of "log"');
    expect(reads).toContain('found "leese"; did you mean "lease"?');
    expect(actions).toMatch(/^line 4, column 13: actoins: unknown field.*did you mean "actions"\?$/);
  });

  it.each([
    ['{ "raftlight": 1\n "servers": 3 }', 'line 2, column 2: expected "," before this, found "servers"'],
    ['{ raftlight: 1 }', 'line 1, column 3: expected a value: strings and names must be in straight double quotes'],
    ['{ "title": "a\n" }', 'line 1, column 12: expected a double quote at the end of the string'],
    ['{ "servers": [', 'line 1, column 15: expected "]"'],
    ['', 'line 1, column 1: expected a value, found the end of the text'],
    ['['.repeat(100_000), 'this is nested too deeply'],
  ])('is reported for %j', (text, expected) => {
    expect(problemsIn(text)[0]).toContain(expected);
  });
});

it('the schema for editors describes every member', () => {
  const schema = scenarioJsonSchema();
  const silent: string[] = [];
  const visit = (value: unknown, path: string): void => {
    if (typeof value !== 'object' || value === null) return;
    for (const [name, member] of Object.entries(value)) {
      const isSchema = path.endsWith('.properties') || path.endsWith('.definitions');
      if (isSchema && !['type', 'enum', 'const', 'anyOf', '$ref'].some((keyword) => keyword in (member as object))) {
        silent.push(`${path}.${name}`);
      }
      visit(member, `${path}.${name}`);
    }
  };
  visit(schema, '');
  expect(silent).toEqual([]);
  expect(JSON.stringify(schema)).toContain('"voteTwice"');
});

it.each([
  ['one list', `[${'7,'.repeat(1_000_000)}7]`],
  ['nested lists with trailing commas', `[${`[${'7,'.repeat(1000)}],`.repeat(1000)}]`],
])('refuses too many values in %s before it parses them', (_, actions) => {
  expect(parseScenarioText(`{ "raftlight": 1, "servers": 3, "actions": ${actions} }`)).toEqual({
    ok: false,
    error: [{ path: '', message: 'the text is too large; the limit is 1000000 values' }],
  });
});

it.each([
  ['a byte order mark', `\ufeff${CLEAN}`],
  ['a byte order mark before a fence', `\ufeff\`\`\`json\n${CLEAN}\`\`\``],
  ['no-break spaces', CLEAN.replace(/^ +|(?<=:) /gm, (spaces) => '\u00a0'.repeat(spaces.length))],
  ['other spaces after a comment with a quote', CLEAN.replace('{', '{ // 3" disks').replace(/^ +/gm, '\u3000\u200b')],
])('reads a text with %s like a clean one', (_, text) => {
  expect(parseScenarioText(text)).toEqual(parseScenarioText(CLEAN));
});

it('keeps a no-break space in a string', () => {
  const read = parseScenarioText('{\u00a0"raftlight": 1, "servers": 3, "title": "a\\"\u00a0b" }');
  expect(read).toMatchObject({ value: { scenario: { title: 'a"\u00a0b' } } });
});
