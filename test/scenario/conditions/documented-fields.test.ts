import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseCondition } from '#scenario/conditions/compile.ts';
import { listQueryFieldNames } from '#scenario/conditions/fields.ts';

const page = readFileSync('docs/reference/scenario-format.md', 'utf8');
const section = /^### Fields\n([\s\S]*?)^##/m.exec(page)?.[1] ?? '';
const examples = [...section.matchAll(/^\| (`.*?`) \|/gm)].flatMap(([, cell = '']) => cell.slice(1, -1).split('`, `'));

it.each(['server', 'log', 'entry', 'disk', 'client', 'operation'] as const)(
  'the manual has each field of a %s',
  (kind) => {
    const isMissing = (name: string) => !new RegExp(`[.(]${name}\\b`).test(section);
    expect(listQueryFieldNames(kind).filter(isMissing)).toEqual([]);
  },
);

it('each of its examples is a valid condition', () => {
  expect(examples.length).toBeGreaterThan(30);
  expect(examples.filter((example) => 'problem' in parseCondition(example))).toEqual([]);
});
