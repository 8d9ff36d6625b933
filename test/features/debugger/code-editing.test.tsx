import { CompletionContext } from '@codemirror/autocomplete';
import { EditorState } from '@codemirror/state';
import { act, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import CodePane from '#features/debugger/code/code-pane.tsx';
import { closeCodeEditor, openCodeEditor, removeCodeLine } from '#features/debugger/code/editing/edit-actions.ts';
import { editStore, findDraft } from '#features/debugger/code/editing/edit-store.ts';
import { completeName } from '#features/debugger/code/editing/program-extensions.ts';
import { runCode } from '#features/debugger/code/editing/run-code.ts';
import { labels as ruleLabels } from '#features/rules/texts/en/labels.ts';
import { createProblem } from '#languages/code/model/language/problems.ts';
import { compileIfValid } from '#languages/script/model/transcription/transcribe.ts';
import { editScript } from '#languages/script/page/editing.ts';
import { performActions } from '#page/commands/action-command.ts';
import { applySettings } from '#page/commands/apply-settings.ts';
import { Headline } from '#page/headline/headline.tsx';
import { openPane } from '#page/layout/panes.ts';
import { NotRaftWarning } from '#page/shell/not-raft.tsx';
import { getCurrentRun } from '#page/store/current-run.ts';
import type { Scenario } from '#scenario/types.ts';
import { whenIdle } from '#scheduler/busy.ts';
import { describeCodeProblem } from '#texts/describe/edits.ts';
import { getTexts, loadTexts } from '#texts/index.ts';
import { en } from '../../english.ts';
import { editCode, RAFT_CODE } from '../../languages/code/programs.ts';
import { app, factTypesAtCursor, openRun, openSceneAt, seekStep, timeline } from '../../page/page.tsx';

const { editing } = en.listing;
const PLAIN: Scenario = { raftlight: 1, servers: 3 };
const CONFLICT = ['A wins', 'A appends x=1', 'B wins with C', 'B commits x=2'];

const find = (selector: string) => document.querySelector(selector) as HTMLElement;
const row = (id: string) => find(`[data-row="${id}"]`);
const compile = (lines: string[]) =>
  runToCompletion(compileIfValid(['servers: A B C', ...lines].join('\n')))?.scenario as Scenario;

function show(scenario: Scenario) {
  openRun(scenario);
  render(<CodePane />);
}

async function edit(button: HTMLElement) {
  const { editId } = app();
  await userEvent.click(button);
  await act(async () => {
    await whenIdle();
    await vi.waitUntil(() => app().editId !== editId, { timeout: 30_000 });
  });
}

async function openCard(id: string) {
  await userEvent.click(row(id).querySelector('.code-text') as HTMLElement);
  return within(find('.code-card'));
}

const remove = async (id: string) => edit((await openCard(id)).getByText(editing.remove));

it('keeps all edits in one what-if, which ends when the last is restored', async () => {
  show(PLAIN);
  render(<NotRaftWarning />);
  await remove('append.delete');
  await screen.findByText(editing.noDifference(editStore.getState().lastEdit?.step ?? 0));
  expect(find('.topbar-not-raft')).toHaveTextContent(en.edits.code);

  await remove('vote.timer');
  expect(app().scenario.code).toBe(editCode({ 'append.delete': null, 'vote.timer': null }));
  expect(app().branches).toHaveLength(2);
  expect(find('.code-path')).toContainElement(row('-vote.timer'));
  expect(find('.code-status')).toHaveTextContent(editing.firstDifference(app().cursor.step));

  await edit(within(row('-vote.timer')).getByText(editing.restore));
  await edit(screen.getByText(editing.restore));
  expect(app().scenario).toEqual(PLAIN);
  expect(app().branches).toHaveLength(1);
});

it('keeps the actions of the what-if on the way back to Raft', async () => {
  show(PLAIN);
  await remove('append.delete');
  act(() => performActions({ do: 'crash', server: 2 }));
  await edit(screen.getByText(editing.restoreAll));
  expect(app().scenario.code).toBeUndefined();
  expect(timeline().spec.actions).toHaveLength(1);
});

it('plays a script again under the code', async () => {
  show(compile(CONFLICT));
  await remove('append.delete');
  expect(getCurrentRun(app()).kind).toBe('script');
  expect(find('.code-path')).toContainElement(row('-append.delete'));

  await edit(screen.getByText(editing.restoreAll));
  expect(app().scenario).toEqual(compile(CONFLICT));
});

it('keeps the lines that a script has gained on the way back to Raft', async () => {
  openRun(compile(['A wins']));
  await runCode(editCode({ 'append.delete': null }));
  editScript({ text: 'servers: A B C\nA wins\nB crashes', line: 3 });
  expect(app().scenario.code).toBeDefined();

  await runCode(RAFT_CODE);
  expect(app().scenario).toEqual(compile(['A wins', 'B crashes']));
});

it('plays a script under code that crashes its candidate', async () => {
  openRun(compile(CONFLICT));
  const code = editCode({ 'election.persist': 'commitIndex = log.at(9).term' });
  await runCode(code);
  expect(app().scenario.code).toBe(code);
  expect(factTypesAtCursor()).toContain('CodeFailed');
});

it('says that a flood has ended the run', async () => {
  openRun(PLAIN);
  await runCode(
    editCode({
      'vote.timer': 'for n in range(90):\n  send(candidateId, RequestVote(currentTerm, me, 0, 0))',
      'vote.check': 'if false:',
    }),
  );
  timeline().extendTo({ steps: 1_000 });
  seekStep(timeline().steps);
  render(<Headline />);
  expect(find('.headline')).toHaveTextContent(en.narration.flooded);
});

it('makes the diff of a broken rule a part of the text', async () => {
  show(compile(['break: resetTimerOnAnyVoteRequest', 'A wins']));
  await remove('append.delete');
  expect(timeline().spec.broken).toEqual([]);
  expect(screen.getAllByText(editing.restore).length).toBeGreaterThan(1);
  expect(editStore.getState().lastEdit?.differs).toBe(false);
});

it('leaves a scene as it is, with Code in front', async () => {
  await openSceneAt('first-election');
  openPane('code');
  render(<CodePane />);
  await remove('vote.timer');
  expect(getCurrentRun(app())).toMatchObject({ kind: 'whatIf', base: 'scene' });
  expect(app().tabs[0]).toBe('code');
});

it('opens the editor at the error that a removal causes, and runs nothing', () => {
  openRun(PLAIN);
  removeCodeLine('mayVote');
  const { text = '', row: number = 0 } = findDraft() ?? {};
  expect(text.split('\n')[number - 1]).toContain('mayVote');
  expect(app().branches).toHaveLength(1);
});

it('makes typing one undo step, and drops its what-if if nothing is left of it', async () => {
  openRun(PLAIN);
  const depth = app().undoStack.length;
  openCodeEditor('vote');
  await runCode(editCode({ 'vote.timer': 'pass' }), { isTyped: true });
  await runCode(RAFT_CODE, { isTyped: true });
  expect(app().undoStack).toHaveLength(depth + 1);

  closeCodeEditor();
  expect(app().branches).toHaveLength(1);
});

it('names what the code lacks, and offers basic Raft', async () => {
  show({ ...PLAIN, raft: { pipelining: true } });
  await userEvent.click(screen.getByText(editing.edit));
  expect(app().notice?.text).toContain(en.listing.hasNoLinesFor(['pipelining']));

  act(() => app().notice?.action?.run());
  await remove('append.delete');
  expect(app().scenario.code).toBeDefined();
});

it('offers to change a rule only on a custom rule’s own line', async () => {
  show({ ...PLAIN, rules: { win: 'true' } });
  const own = await openCard('count.majority');
  expect(own.getByText(ruleLabels.change)).toBeInTheDocument();
  expect(own.queryByText(editing.edit)).toBeNull();
  expect((await openCard('vote.check')).queryByText(ruleLabels.change)).toBeNull();
});

it('offers no editing with a hidden rule or in a task', () => {
  show({ ...PLAIN, broken: ['voteTwice'], secret: true });
  expect(screen.queryByText(editing.edit)).toBeNull();
  act(() => app().openScenario(PLAIN, { kind: 'task', name: 'any' }));
  expect(screen.queryByText(editing.edit)).toBeNull();
});

it('refuses the actions and settings that the code would not follow', async () => {
  openRun(PLAIN);
  await runCode(editCode({ 'append.delete': null }));

  app().applyActions({ do: 'join', server: 4 });
  expect(app().notice?.text).toBe(en.menus.notNow(en.menus.why.notInCode));
  expect(timeline().spec.actions).toEqual([]);

  applySettings((scenario) => ({ ...scenario, raft: { preVote: true }, broken: ['voteTwice'] }), 'refused');
  expect(app().notice?.text).toBe(en.edits.fixedByCode('preVote, voteTwice'));

  applySettings((scenario) => ({ ...scenario, raft: { maxEntriesPerAppend: 1, heartbeatMs: 20 } }), 'allowed');
  expect(
    app()
      .branches.map(({ name }) => name)
      .slice(1),
  ).toEqual([en.edits.code, 'allowed']);
});

it('marks the line of a crash in the round that failed, with the user’s comment', async () => {
  show(PLAIN);
  await act(() => runCode(editCode({ 'vote.timer': 'for n in [2, 1, 0]:\n  commitIndex = 0 // n  # risky' })));
  expect(find('[data-mark="failed"]')).toHaveTextContent('commitIndex = 0 // n# risky');
  expect(screen.getByText(en.listing.round(3, 3))).toBeInTheDocument();

  const card = await openCard(find('[data-mark="failed"]').dataset['row'] ?? '');
  expect(card.getByText(editing.ownLine)).toBeInTheDocument();
});

it('opens a recursion level by level', async () => {
  show(PLAIN);
  const fib = 'def fib(n):\n  if n < 2:\n    return n\n  else:\n    return fib(n - 1) + fib(n - 2)\n';
  await act(() => runCode(editCode({ 'vote.timer': 'fib(4)' }) + fib));
  const listFolded = () => screen.getAllByText(en.listing.showCall('fib'));
  expect(listFolded()).toHaveLength(2);

  await userEvent.click(listFolded()[1] as HTMLElement);
  expect(listFolded()).toHaveLength(3);
});

it('folds a call that runs hundreds of lines without recursion', async () => {
  show(PLAIN);
  const tree = [0, 1, 2, 3, 4, 5, 6].map((level) => `def f${level}():\n${`  f${level + 1}()\n`.repeat(2)}`).join('');
  await act(() => runCode(`${editCode({ 'vote.timer': 'f0()' })}${tree}def f7():\n`));
  expect(screen.getByText(en.listing.showCall('f0'))).toBeInTheDocument();
});

it('names the line that crashes the servers at the start', async () => {
  show(PLAIN);
  await act(() => runCode(editCode({ 'start.role': 'role = 1' })));
  expect(find('.code-event')).toHaveTextContent(/line \d+, “role = 1”/);
});

it('completes provided names and the user’s own', () => {
  const doc = 'lostVotes = 0  # lonely\nlo';
  const labels = completeName(new CompletionContext(EditorState.create({ doc }), doc.length, false))?.options.map(
    ({ label }) => label,
  );
  expect(labels).toEqual(expect.arrayContaining(['lostVotes', 'log.deleteFrom']));
  expect(labels).not.toContain('lonely');
});

it('translates a problem', async () => {
  await loadTexts('zh-Hans');
  const problem = createProblem('noEntry', { index: 7 }, { line: 1, column: 1 });
  expect(describeCodeProblem(problem, getTexts('zh-Hans'))).toBe('日志中没有条目 7。');
});
