import { assert, expect, test } from 'vitest';
import { readScript } from '#languages/script/describe/script.ts';
import { splitLines } from '#languages/script/model/source-lines.ts';
import { en } from '#languages/script/texts/english.ts';
import { formatScript } from '#package/cli/script.ts';

test.each([
  ['say: Entry #2 is gone // for good ✓', 'say', 'Entry #2 is gone // for good ✓'],
  ['Note：问问大家：谁会赢？', 'note', '问问大家：谁会赢？'],
  ['3. say:   <b>3 of 5</b>', 'say', '<b>3 of 5</b>'],
  ['say: # is no comment here', 'say', '# is no comment here'],
])('"%s" keeps its text', (line, kind, text) => {
  expect(splitLines(line)).toMatchObject({ lines: [], narration: [{ kind, text, line: 1 }] });
});

test.each(['note: 1 1 2', 'say: [1, 2] # old', 'note: -', 'say:'])('"%s" stays the log of a server', (line) => {
  const read = readScript(`servers: say note C\n${line}`, en);
  expect(read).toMatchObject({ value: { compiled: { narration: [], setup: [{}, { kind: 'log' }] } } });
});

test('the terminal prints narration in its place, and reads its own output', () => {
  const print = (text: string): string => {
    const read = readScript(text, en);
    assert(read.ok);
    return formatScript(read.value, read.value.lines).join('\n');
  };
  const printed = print('note: Go slowly.\nservers: 3\nsay: One wins ✓\nS1 wins\nsay: The end');
  expect(printed).toBe('1. note: Go slowly.\n2. servers: 3\n3. say: One wins ✓\n4. S1 wins  ✓\n5. say: The end');
  expect(print(printed)).toBe(printed);
});

test('narration has the length limit of any line', () => {
  expect(readScript(`S1 wins\nsay: ${'long '.repeat(200)}`, en)).toMatchObject({ error: [{ line: 2 }] });
});
