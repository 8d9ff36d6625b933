/** Runs seeded small programs in the interpreter and in `python3`. Fails if the interpreter gives a value that Python does not. */
import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { at } from '#base/assert.ts';
import { hasType, isList, type Value } from '#languages/code/model/language/values.ts';
import { runStart } from '../../test/languages/code/run-start.ts';
import { generatePrograms } from '../lib/python-programs.ts';

/** Reads a JSON list of programs. For each, prints its value in the form of `encode`, or the name of its exception. */
const PYTHON_RUNNER = `
import json, sys

def encode(value):
    if isinstance(value, list): return [encode(item) for item in value]
    if isinstance(value, tuple): return {"tuple": encode(list(value))}
    if isinstance(value, set): return {"set": sorted(value)}
    if isinstance(value, dict): return {"table": [encode(list(pair)) for pair in value.items()]}
    return value

for program in json.load(sys.stdin):
    try:
        scope = {}
        exec(program, scope)
        print(json.dumps(encode(scope["main"]()), separators=(",", ":")))
    except Exception as error:
        print(type(error).__name__)
`;

function encode(value: Value): unknown {
  if (isList(value)) return value.map(encode);
  if (hasType(value, 'tuple')) return { tuple: encode(value.items) };
  if (hasType(value, 'set'))
    return {
      set: value.items
        .keys()
        .map(Number)
        .sort((a, b) => a - b),
    };
  return hasType(value, 'table') ? { table: encode(value.items.entries()) } : value;
}

const { values } = parseArgs({
  options: { seed: { type: 'string', default: '1' }, count: { type: 'string', default: '2000' } },
});
if (!/^\d+$/.test(values.seed) || !/^[1-9]\d*$/.test(values.count)) {
  console.error('--seed takes a whole number, and --count a positive one.');
  process.exit(2);
}

const programs = await generatePrograms(Number(values.seed), Number(values.count));
const python = spawnSync('python3', ['-W', 'ignore', '-c', PYTHON_RUNNER], {
  input: JSON.stringify(programs),
  encoding: 'utf8',
  maxBuffer: Infinity,
});
if (python.status !== 0) {
  console.error(`This command needs python3, version 3.9 or later: ${python.error?.message ?? python.stderr}`);
  process.exit(2);
}

const answers = python.stdout.split(/\r?\n/);
const counts = { 'same value': 0, 'both fail': 0, 'refused, although Python runs it': 0, 'another value': 0 };
const refusals = new Map<string, string[]>();

for (const [index, program] of programs.entries()) {
  const expected = at(answers, index);
  const outcome = runStart(`${program}x = None\non start(): x = main()`);

  if ('value' in outcome) {
    const actual = JSON.stringify(encode(outcome.value));
    counts[actual === expected ? 'same value' : 'another value']++;
    if (actual !== expected) console.log(`${program}\nPython:    ${expected}\nRaftlight: ${actual}\n`);
  } else if (expected.endsWith('Error')) {
    counts['both fail']++;
  } else {
    const { kind, message } = at(outcome.problems, 0);
    const reason =
      kind === 'operands' ? `operands of ${/ (==|[<+*]) /.exec(message)?.[1] ?? 'another operation'}` : kind;
    counts['refused, although Python runs it']++;
    refusals.set(reason, [...(refusals.get(reason) ?? []), message]);
  }
}

for (const [name, count] of Object.entries(counts)) console.log(`${name}: ${count}`);
for (const [reason, messages] of refusals)
  console.log(`refused for ${reason}: ${messages.length}, such as "${at(messages, 0)}"`);
if (counts['another value'] > 0) process.exitCode = 1;
