import { expect, it } from 'vitest';
import { removeLine, restoreChange } from '#features/debugger/model/text-edits.ts';
import { getListing } from '#languages/code/model/listing.ts';
import { compileProgram } from '#languages/code/model/program.ts';
import { DEFAULT_SWITCHES } from '#raft/switches.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { compileOrThrow, editCode, RAFT_CODE, withCode } from '../../../languages/code/programs.ts';

const raft = scenarioToSpec({ ...defaultScenario, raft: {} });

function restoreFirstChange(text: string): string {
  const spec = withCode(raft, text);
  const [change] = getListing({}, spec).lines.flatMap(({ removedBy, addedBy }) => removedBy ?? addedBy ?? []);
  return change === undefined ? text : restoreChange(spec, change);
}

it.each(['append.delete', 'vote.stale', 'vote', 'election.persist'])('restores exactly what removing %s took', (id) => {
  const text = removeLine(raft, id);
  expect(text).not.toBe(RAFT_CODE);
  expect(compileProgram(text, {}).ok).toBe(true);
  expect(restoreFirstChange(text)).toBe(RAFT_CODE);
});

it('removes a condition with its elif and else, and an elif alone', () => {
  const withBranches = (branches: string) => editCode({ 'vote.timer': `${branches}resetElectionTimer()` });
  const spec = withCode(raft, withBranches('if true:\n  pass\nelif false:\n  pass\nelse:\n  pass\n'));
  const remove = (code: string) =>
    removeLine(spec, getListing({}, spec).lines.find((line) => line.code === code)?.id ?? '');

  expect(remove('if true:')).toBe(withBranches(''));
  expect(remove('elif false:')).toBe(withBranches('if true:\n  pass\nelse:\n  pass\n'));
});

it('keeps the comments and the indentation of a file', () => {
  const asFile = (text: string) => `# mine\n${text.replaceAll('  ', '\t')}`;
  const saved = asFile(editCode({ 'append.delete': 'pass' })).replaceAll('\n', '\r\n');
  expect(restoreFirstChange(saved)).toBe(asFile(RAFT_CODE));
});

it('removes and restores a statement that follows its colon', () => {
  const original = 'if voteGranted:\n    votes = votes + [voter]';
  const code = compileOrThrow(RAFT_CODE.replace(original, 'if voteGranted: votes = [voter]'));
  const rules = { raft: DEFAULT_SWITCHES, broken: [], code };
  const changes = code.listing.lines.flatMap(({ addedBy }) => addedBy ?? []);

  expect(removeLine(rules, 'count.add')).toBe(RAFT_CODE.replace(original, 'if voteGranted:'));
  expect(changes.map((change) => restoreChange(rules, change))).toEqual([RAFT_CODE]);
});

it('restores a line into a handler that is indented unlike the others', () => {
  const text = RAFT_CODE.replace(/on AppendEntries\(.*?\n\n/s, (handler) => handler.replaceAll('  ', '     '));
  const toSpec = (code: string) => withCode(scenarioToSpec({ raftlight: 1, servers: 3 }), code);

  for (const id of ['append.adopt', 'append.timer', 'append.each']) {
    const spec = toSpec(removeLine(toSpec(text), id));
    const change = getListing(spec.raft, spec).lines.find(({ removedBy }) => removedBy)?.removedBy;
    expect(change && restoreChange(spec, change)).toBe(text);
  }
});
