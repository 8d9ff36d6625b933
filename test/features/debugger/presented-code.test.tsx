import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { removeCodeLine } from '#features/debugger/code/editing/edit-actions.ts';
import PresentedCode from '#features/debugger/code/presented-code.tsx';
import { runCodeTest } from '#features/find-run/model/code/run-test.ts';
import { type CodeSubject, getCodeSubject } from '#features/find-run/model/code/subject.ts';
import { showTest } from '#features/find-run/state/example-run.ts';
import { addStopAtCursor } from '#features/lecture/editor/scene-edits.ts';
import { getDraft } from '#languages/script/page/script-drafts.ts';
import { returnToOriginal } from '#page/commands/arrow-keys.ts';
import { openPane } from '#page/layout/panes.ts';
import { getLayout } from '#page/layout/use-layout.ts';
import { seekToStop } from '#page/scene/presenting.ts';
import LivePicture from '#page/shell/live-picture.tsx';
import { setQueries } from '#page/store/breakpoints/debug-queries.ts';
import { parseQueries } from '#page/store/breakpoints/parse-queries.ts';
import { getCurrentRun } from '#page/store/current-run.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { enterViewMode, leaveViewMode } from '#page/store/view/page-actions.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { en } from '../../english.ts';
import { app, getRaftState } from '../../page/page.tsx';

const LECTURE = 'servers: A B C\nA wins\nA commits k=1 with B\nA crashes\nC tries to become leader\nwho can win?';
const REFUSAL_STOP = 3;

async function present(stopIndex: number): Promise<void> {
  await scriptRuntimePort.load();
  app().openScenario(getDraft(LECTURE).scenario, { kind: 'custom' });
  enterViewMode('presentation');
  seekToStop(stopIndex);
  openPane('code');
}

it('shows the lines of the refusal that a stop tells of, and overrides it in a what-if', async () => {
  await present(REFUSAL_STOP);
  render(<PresentedCode />);
  expect(screen.getByText('on RequestVote')).toBeInTheDocument();
  expect(document.querySelector('.code-path')).toHaveTextContent('0 > 1');
  expect(document.querySelectorAll('.code-line').length).toBeLessThan(8);

  await userEvent.click(screen.getByText(en.workbench.flip, { exact: false }));
  expect(getRaftState(2).votedFor).toBe(3);
  expect(getCurrentRun(app()).kind).toBe('whatIf');
  expect(app().savedPanes.isDebuggerOpen).toBe(false);
});

it('finds a line by Figure 2’s notation, and removes it from the results', async () => {
  await present(REFUSAL_STOP);
  render(<PresentedCode />);
  await userEvent.click(screen.getByRole('searchbox'));
  await userEvent.paste('log[N].term == currentTerm');
  expect(document.querySelector('[data-row="persistent.vote"]')).not.toHaveTextContent(en.listing.editing.remove);

  await userEvent.click(screen.getAllByText(en.listing.editing.remove)[0] as HTMLElement);
  await screen.findByText(en.topbar.notRaft, {}, { timeout: 30_000 });
  expect(app().scenario.code).not.toContain('log.termAt(n) != currentTerm');
});

it('keeps the body of a removed condition indented', async () => {
  await present(REFUSAL_STOP);
  render(<PresentedCode />);
  act(() => removeCodeLine('mayVote.checkLog'));
  await screen.findByText(en.topbar.notRaft, {}, { timeout: 30_000 });

  const removed = [...document.querySelectorAll<HTMLElement>('.code-line[data-change="removed"]')];
  expect(screen.getByText(en.listing.allLines)).toBeInTheDocument();
  expect(removed.map(({ style }) => style.getPropertyValue('--depth'))).toEqual(['1', '2']);
});

it('shows neither code nor the value of a watch while a question is open', async () => {
  await present(REFUSAL_STOP + 1);
  expect(getLayout(app()).column).toBeNull();

  leaveViewMode();
  app().openScenario(app().scenario, { kind: 'link' });
  seekToStop(REFUSAL_STOP);
  setQueries(app(), parseQueries({ breakpoints: [], watches: ['B.currentTerm'] }, app()).queries);
  openPane('story');
  render(<LivePicture />);
  await screen.findByText('B.currentTerm = 2');

  act(() => seekToStop(REFUSAL_STOP + 1));
  expect(document.body).not.toHaveTextContent('B.currentTerm = 2');
});

it.each([
  ['a script', LECTURE],
  ['free play', null],
  ['a script that the code has no lines for', 'with: reads=readIndex\nS1 wins'],
])('returns with one press from an edit and its example to %s', async (_, script) => {
  await scriptRuntimePort.load();
  const lecture = script === null ? defaultScenario : getDraft(script).scenario;
  app().openScenario(lecture, { kind: 'custom' });
  enterViewMode('presentation');
  app().seekStep(5);

  removeCodeLine('vote.timer');
  app().notice?.action?.run();
  await expect.poll(() => app().scenario.code, { timeout: 60_000 }).toBeDefined();
  showTest(runToCompletion(runCodeTest('oneCommand', getCodeSubject(app().scenario) as CodeSubject)));
  expect(getLayout(app()).column).toBe('code');

  returnToOriginal();
  expect(app().scenario).toEqual(lecture);
  expect(app().cursor.step).toBe(5);
});

it('adds a question to the lecture, at its own moment, while an example interrupts it', async () => {
  await present(REFUSAL_STOP);
  const { cursor, scenario: lecture } = app();
  removeCodeLine('vote.timer');
  await expect.poll(() => app().scenario.code, { timeout: 60_000 }).toBeDefined();
  showTest(runToCompletion(runCodeTest('oneCommand', getCodeSubject(app().scenario) as CodeSubject)));
  expect(app().cursor).not.toEqual(cursor);

  addStopAtCursor(true);
  expect(app().scenario).toEqual({ ...lecture, beats: [expect.objectContaining({ question: { en: '' } })] });
  expect(app().cursor).toEqual(cursor);
});
