import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { findPathAt } from '#languages/code/model/paths/path.ts';
import { compileProgram } from '#languages/code/model/program.ts';
import { firstSeed, sampleCases, sampleSize } from '../../level.ts';
import { runTimeline } from '../../run-timeline.ts';
import { getRandomSpec } from './paths/random-inputs.ts';
import { IDIOMATIC_CODE, listSmallEdits, withCode } from './programs.ts';

/** Every sixteenth seed has none of the listed switches. */
const getBasicSpec = (index: number) => getRandomSpec(16 * (1 + (index % 8)));

const EDITS = [listSmallEdits(), listSmallEdits({ snapshots: true })];

it.each(EDITS.flatMap((edits) => sampleCases(edits, 6, 'release')))(
  '$name has the same hashes when rewound or explained',
  ({ name, text }) => {
    const basic = withCode(getBasicSpec(name.length), text);
    const spec = { ...basic, raft: { ...basic.raft, snapshotEntries: basic.code?.hasSnapshots === true ? 2 : 0 } };
    const timeline = runTimeline(spec, { steps: 900 });

    const explained = openClusterRun(spec, null, true);
    const hashes = new Map([[0, stateHash(explained.world())]]);
    while (explained.step < timeline.steps && explained.advance()) {
      if (explained.step % 100 === 0 || explained.step === timeline.steps)
        hashes.set(explained.step, stateHash(explained.world()));
    }

    for (const [step, hash] of [...hashes].reverse()) expect(stateHash(timeline.worldAt(step))).toBe(hash);
  },
);

const ROWS = IDIOMATIC_CODE.slice(0, IDIOMATIC_CODE.indexOf('declare provided')).split('\n');
const OPERANDS = [
  ...'0 1 -1 0.5 9999 99999999999 none true [] {} [me] me sender peers log disk.log votes clients nextIndex leader ok noOp'.split(
    ' ',
  ),
  ...'currentTerm commitIndex log.lastIndex log.at(1) log.from(1) randomTimeout() __proto__ me.constructor'.split(' '),
  ...'() (me,1) {me} set() {me:votes} {sender:1} [(1,[me])] peers[::-1] votes.pop() clients.items() (log,)'.split(' '),
  ...['[votes for p in peers]', '{p: nextIndex for p in peers}', 'any(p for p in range(9999))'],
];
const HOSTILE_STATEMENTS = [
  ...['while true:', 'else:', 'break', 'answered = answered + answered + [me]', 'log.append(Entry(currentTerm, noOp))'],
  ...['log.deleteFrom(1)', 'stateMachine.apply(Entry(0, noOp))', 'answered.extend(answered)', 'del nextIndex[sender]'],
  ...['awaited[me] = (awaited, awaited)', 'answered = [a for a in answered for b in answered]', 'matchIndex.clear()'],
];
const STATEMENTS = [...HOSTILE_STATEMENTS, ...ROWS.map((row) => row.trim())];
const CHARACTERS = Array.from('()[]{}:,.=+-*/#"\\ \t\r\0é😀');

const pick = <Item>(items: readonly Item[], number: number) => items[number % items.length] as Item;

function mangleRow(row: string, kind: number, a: number, b: number) {
  const indent = row.slice(0, row.length - row.trimStart().length);
  const words = [...row.matchAll(/(?<=[=(,[<>+-] ?)[\w.]+\b(?![(.[])/g)];
  const position = a % (row.length + 1);

  if (kind === 0) return '';
  if (kind === 1) return row.slice(0, position) + pick(CHARACTERS, b) + row.slice(position + (b % 2));
  if (kind <= 3 || words.length === 0)
    return `${indent}${pick(a % 3 === 0 ? HOSTILE_STATEMENTS : STATEMENTS, b)}\n${row}`;

  const word = pick(words, a);
  return row.slice(0, word.index) + pick(OPERANDS, b) + row.slice(word.index + word[0].length);
}

it('gives a mangled program a run, or an error with its line', async () => {
  const mutations = fc.array(fc.tuple(fc.nat(ROWS.length - 1), fc.nat(7), fc.nat(), fc.nat()), {
    minLength: 1,
    maxLength: 3,
  });
  const samples = await fc.sample(mutations, { seed: firstSeed(), numRuns: sampleSize(100, 3000) });
  let runs = 0;

  for (const [index, sample] of samples.entries()) {
    const rows = [...ROWS];
    for (const [at, kind, a, b] of sample) rows[at] = mangleRow(pick(rows, at), kind, a, b);
    const text = rows.join('\n');
    const changed = rows.filter((row, at) => row !== ROWS[at]).join('\n');

    const compiled = compileProgram(text, {});
    if (!compiled.ok) {
      for (const { line, message } of compiled.error) {
        expect(text.split(/\r\n?|\n/)[line - 1]?.trim(), changed).toBeTruthy();
        expect(message, changed).not.toContain('undefined');
      }
      continue;
    }

    runs++;
    expect
      .soft(() => {
        const timeline = runTimeline(withCode(getBasicSpec(index), text), { steps: 360 });
        stateHash(timeline.worldAt(timeline.steps));
        timeline.eventsOf(timeline.steps);
        findPathAt(timeline, timeline.steps);
      }, changed)
      .not.toThrow();
  }
  expect(runs).toBeGreaterThan(samples.length / 5);
});
