import { act, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { getSolution } from '#features/build-raft/model/solution.ts';
import { getStepSubject } from '#features/build-raft/model/steps.ts';
import { buildProgress, saveProgress } from '#features/build-raft/state/progress.ts';
import { openOwnWork, openStep, runOwnRaft } from '#features/build-raft/state/session.ts';
import { messages } from '#features/build-raft/texts/en/index.ts';
import { labels } from '#features/build-raft/texts/en/labels.ts';
import HandInDialog from '#features/build-raft/view/hand-in-dialog.tsx';
import HomeworkDialog from '#features/build-raft/view/homework-dialog.tsx';
import CodePane from '#features/debugger/code/code-pane.tsx';
import { typeIntoDraft } from '#features/debugger/code/editing/follow-program.ts';
import ShareWarning from '#features/debugger/code/editing/share-warning.tsx';
import { createTestRun } from '#features/find-run/model/code/tests.ts';
import { codeVerdict } from '#features/find-run/texts/en/code-verdict.ts';
import { buildScenarioHash } from '#package/cli/page.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import * as saveFile from '#page/sharing/save-file.ts';
import { NotRaftWarning } from '#page/shell/not-raft.tsx';
import { getCodeExercise } from '#page/store/current-run.ts';
import { getWorldAtCursor } from '#page/store/hooks.ts';
import { parseLink } from '#scenario/links/link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { en } from '../../english.ts';
import { app, applyActions, seekToMs } from '../../page/page.tsx';
import { Tab } from '../../page/tab.ts';

const { build } = messages;

let tab: Tab;
const perform = (action: () => unknown) => act(() => Promise.all([action(), tab.settle()]));
const type = (text: string) => perform(() => typeIntoDraft(text, 1));
const countRedBands = () => document.querySelectorAll('.program-fault, [data-tone="failed"]').length;

async function showLab(): Promise<void> {
  render(
    <>
      <NotRaftWarning />
      <CodePane />
      <FeatureSlot at="abovePicture" />
    </>,
  );
  // The editor loads on demand, and then its verdict does.
  await perform(() => undefined);
  await perform(() => undefined);
}

beforeEach(async () => {
  tab = new Tab();
  await tab.load('#/build');
});
afterEach(() => tab.close());

it('blames nothing in an untouched step, until the user asks or types', async () => {
  await showLab();
  expect([screen.queryByText(codeVerdict.toDo) !== null, countRedBands()]).toEqual([true, 0]);

  await perform(() => screen.getByText(codeVerdict.showWhy).click());
  expect(countRedBands()).toBe(2);

  await type(`# begun\n${getSolution(0)}`);
  await perform(() => openOwnWork(2));
  expect(countRedBands()).toBe(0);
  await perform(() => openOwnWork(1));
  expect(countRedBands()).toBe(2);
});

it('runs an edit in every what-if, and keeps their names and actions', async () => {
  await perform(() => seekToMs(500));
  await perform(() => app().seekStep(0));
  await perform(() => applyActions({ do: 'crash', server: 3 }));
  await perform(() => app().renameBranch(app().branchId, 'without S3', 'push'));
  const readBranches = () => app().branches.map(({ name, timeline }) => [name, timeline.spec.actions.length]);
  const before = readBranches();
  expect(before).toHaveLength(2);

  const edited = `# begun\n${getSolution(0)}`;
  await type(edited);
  expect(readBranches()).toEqual(before);
  expect(app().branches.map(({ timeline }) => timeline.spec.code?.text)).toEqual([edited, edited]);

  // Back catches up with the program, which rewrites the history entry.
  await act(() => tab.go(-1));
  await perform(() => undefined);
  expect(readBranches()).toEqual(before);
});

it('plays a success once, and leaves the focus in the editor', async () => {
  await showLab();
  await perform(() => openOwnWork(2));
  const focused = document.activeElement;

  await type(getSolution(2));
  expect(findCurrentLeader(getWorldAtCursor(app()))).not.toBeNull();
  expect(screen.getByText(build.steps.elect.success)).toBeVisible();
  expect(document.activeElement).toBe(focused);

  await perform(() => app().seekStep(1));
  await type(`# tidier\n${getSolution(2)}`);
  expect(app().cursor.step).toBe(1);
});

it('runs the user’s Raft in free play', () => {
  runOwnRaft(getSolution(10));
  expect([app().scenario.code, getCodeExercise(app()), app().playing]).toEqual([getSolution(10), undefined, true]);
});

it('keeps the marks of an older release until the code changes', async () => {
  const swapped = getSolution(2).replace('log.lastIndex, log.lastTerm', 'log.lastTerm, log.lastIndex');
  await type(swapped);
  saveProgress({ step: 3, passedStep: 2 });
  await tab.load('#/build');
  await showLab();
  expect(buildProgress.get().passedStep).toBe(2);

  await type(`# edited\n${swapped}`);
  expect(buildProgress.get().passedStep).toBe(0);
});

it('opens received code in the first step that it fails, with its score of the steps that are due', async () => {
  await tab.visit(await buildScenarioHash({ raftlight: 1, servers: 3, code: getSolution(2) }, { build: '7' }));
  await showLab();
  expect(screen.getByText(build.score(2, 7))).toBeVisible();
  expect(getCodeExercise(app())).toMatchObject({ step: 3, isReceived: true });
  expect(screen.getByText(en.edits.receivedCode)).toBeVisible();

  await perform(() => openStep(1, true));
  await perform(() => undefined);
  expect(screen.getByText(build.score(2, 7))).toBeVisible();
  await perform(() => screen.getByText(build.showFailure(3)).click());
  expect(getCodeExercise(app())).toMatchObject({ step: 3, isReceived: true });
});

it.each([
  [2, true],
  [3, false],
])('in step %i, pointing to a later step is %s, since only passing code gets that advice', async (step, isAdvised) => {
  const { scenario } = createTestRun('voteAfterRestart', getStepSubject(2, getSolution(2)), 'leader');
  await tab.visit(await buildScenarioHash(scenario, { build: String(step) }));
  await showLab();
  await perform(() => app().seekTime(140_000));
  await perform(() => undefined);
  expect(screen.queryByText(build.laterStep(4, build.steps.remember.title)) !== null).toBe(isAdvised);
});

it('says that a link has older code than a text with an error', async () => {
  const { container } = render(<ShareWarning />);
  await type(getSolution(1));
  expect(container).toBeEmptyDOMElement();

  await type(`)\n${getSolution(1)}`);
  expect(container).toHaveTextContent(en.listing.editing.linkIsOlder(1));
});

/** Returns the programs in the link and in the file of the open Hand in dialog. */
async function readHandedIn(): Promise<unknown[]> {
  await perform(() => undefined);
  const download = vi.spyOn(saveFile, 'downloadFile').mockReturnValue();
  fireEvent.click(within(screen.getByRole('dialog')).getByText(en.dialogs.share.save));

  const { hash } = new URL(screen.getByLabelText<HTMLInputElement>(en.dialogs.share.link).value);
  const link = await parseLink(hash, deflateCompression);
  return [link.ok && link.value.kind === 'run' && link.value.scenario.code, download.mock.lastCall?.[1]];
}

it('hands in the last version that ran as link and as file, if the text has an error', async () => {
  await showLab();
  await type(getSolution(1));
  await type(`)\n${getSolution(1)}`);
  render(<HandInDialog request={{ step: 1 }} />);

  expect(await readHandedIn()).toEqual([getSolution(1), getSolution(1)]);
  expect(screen.getByText(build.handingIn.hasError(1))).toBeVisible();
});

it('offers to hand in the version from before a small edit that has lowered the score', async () => {
  const slip = getSolution(2).replace('isMajority(votes)', 'false');
  saveProgress({ dueStep: 3 });
  await showLab();
  await perform(() => openOwnWork(3));
  await type(getSolution(2));
  await type(slip);
  render(<HandInDialog request={{ step: 3 }} />);

  expect(await readHandedIn()).toEqual([slip, slip]);
  expect(screen.getByText(build.score(1, 3))).toBeVisible();

  fireEvent.click(screen.getByText(build.handingIn.useBetter));
  expect(await readHandedIn()).toEqual([getSolution(2), getSolution(2)]);
  expect(screen.getByText(build.score(2, 3))).toBeVisible();
});

it('gives a lecturer a link without their code', async () => {
  await type(getSolution(1));
  render(<HomeworkDialog />);
  expect(screen.getByLabelText<HTMLInputElement>(build.homework.link).value).toMatch(/#\/build\?due=10$/);

  fireEvent.change(screen.getByLabelText(build.homework.dueStep), { target: { value: '5' } });
  expect(screen.getByLabelText<HTMLInputElement>(build.homework.link).value).toMatch(/#\/build\?due=5$/);
});

it('shows its progress on Learn', () => {
  saveProgress({ passedStep: 3 });
  render(<FeatureSlot at="afterCourse" />);
  expect(screen.getByText(labels.progress(3, 10))).toBeVisible();
});

it('counts up to the step that is due, and then offers to hand in', async () => {
  await tab.visit('#/build?due=2');
  await tab.reload();
  await showLab();
  expect(screen.getByText(build.due(2))).toBeVisible();
  expect(screen.getByRole('button', { name: build.stepList(1, 2) })).toBeVisible();

  await type(getSolution(2));
  await perform(() => openOwnWork(2));
  expect(screen.getByText(build.allDueStepsPass)).toBeVisible();
  expect(screen.queryByText(build.next)).toBeNull();

  await perform(() => openOwnWork(3));
  expect(screen.getByRole('button', { name: build.stepList(3, 10) })).toBeVisible();
});

it('says that a due step does not exist, and keeps the earlier one', async () => {
  await tab.visit('#/build?due=2');
  await tab.visit('#/build?due=11');

  expect(app().notice?.text).toBe(build.noStep('11', 10));
  expect(buildProgress.get().dueStep).toBe(2);
});
