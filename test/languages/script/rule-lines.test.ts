import { assert, expect, test } from 'vitest';
import { compileScript } from '#languages/script/model/compile.ts';
import { type ClusterRules, rewriteRuleLines } from '#languages/script/model/writing/rule-lines.ts';
import { PRESETS } from '#scenario/presets.ts';

function compile(text: string) {
  const compiled = compileScript(text);
  assert(compiled.ok, text);
  return compiled.value.scenario;
}

test.each<[string, ClusterRules, string]>([
  ['# Title / S1 wins', { raft: { preVote: true } }, '# Title / with: preVote / S1 wins'],
  ['A: 1 1 / B: 1', { broken: ['voteTwice'] }, 'A: 1 1 / B: 1 / break: voteTwice'],
  ['with: noop # why / preVote: on / S1 wins', { raft: { reads: 'lease' } }, 'with: reads=lease # why / S1 wins'],
  ['with: etcd / break: voteTwice / S1 wins', { broken: [] }, 'with: etcd / S1 wins'],
  ['rule win: votes >= 1 / S1 wins', { rules: {} }, 'S1 wins'],
])('new rules go into “%s”', (written, change, expected) => {
  const text = written.replaceAll(' / ', '\n');
  const before = compile(text);
  expect(rewriteRuleLines(text, before, { ...before, ...change }).replaceAll('\n', ' / ')).toBe(expected);
});

test.each(PRESETS)('the switches of the preset $id mean the same as its name', ({ id, raft }) => {
  const text = 'with: reads=local\nS1 wins';
  const rewritten = rewriteRuleLines(text, compile(text), { raft });
  expect(compile(rewritten).raft).toEqual(compile(`with: ${id}\nS1 wins`).raft);
});
