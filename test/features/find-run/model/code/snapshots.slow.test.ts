import { beforeAll, expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { startJudgement, tryStoredRuns } from '#features/find-run/model/code/judge.ts';
import { searchCode } from '#features/find-run/model/code/search-code.ts';
import { DEFAULT_SWITCHES } from '#raft/switches.ts';
import { interpreterPort } from '#scenario/code.ts';
import { CORRECT_SNAPSHOT_VARIATIONS, editSnapshotCode, SNAPSHOT_BUGS } from '../../../../languages/code/programs.ts';

beforeAll(interpreterPort.load);

const judge = (code: string) => runToCompletion(tryStoredRuns({ code, raft: DEFAULT_SWITCHES }));

it.each([
  ['gives an emptied log the last term 0', 'unsafe'],
  ['installs an old snapshot', 'unsafe'],
  ['always discards its whole log', 'unsafe'],
  ['keeps the entries after a conflict', 'unsafe'],
  ['installs without advancing lastApplied', 'crashes'],
  ['does not advance nextIndex after a snapshot', 'stuck'],
  ['restarts with lastApplied 0', 'crashes'],
] as const)('judges code that %s: %s', (name, kind) => {
  expect(judge(SNAPSHOT_BUGS[name]).finding?.kind).toBe(kind);
});

it.each(Object.entries(CORRECT_SNAPSHOT_VARIATIONS))('finds nothing in code that %s', (_, code) => {
  expect(judge(code).finding).toBeNull();
});

it('fails a server that does nothing in every test, which shows that Raft passes them', () => {
  const { tests } = judge('on snapshotDue():\n  pass');
  expect(tests.map(({ name }) => name)).toContain('installSnapshot');
  expect(tests.filter(({ finding }) => finding?.kind !== 'stuck')).toEqual([]);
});

it('takes snapshots in random runs', () => {
  const code = editSnapshotCode({ 'take.persist': 'stateMachine.load(none)\nlog.reset(0, 0)' });
  const { finding } = runToCompletion(
    searchCode({ ...startJudgement({ code, raft: DEFAULT_SWITCHES }), seed: 1, known: null }),
  );
  expect(finding?.kind).toBe('unsafe');
});
