import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, describe, expect, it } from 'vitest';
import { US_PER_SECOND } from '#base/time.ts';
import { isClient } from '#engine/simulation/types.ts';
import { createTaskScenarioWithMoves, judgeTaskAttempt } from '#features/practise/model/judge.ts';
import {
  createTaskStartScenario,
  findTaskByNameOrNumber,
  PRACTISE_TASKS,
  type PractiseTask,
  TASK_DIFFICULTIES,
} from '#features/practise/model/tasks.ts';
import { bestMoveCountByTask } from '#features/practise/state/solved-tasks.ts';
import { getCurrentTaskAttempt, openTask } from '#features/practise/state/task-attempt.ts';
import { createTaskLocalizer, getPractiseTexts } from '#features/practise/texts/index.ts';
import { performActions } from '#page/commands/action-command.ts';
import { Headline } from '#page/headline/headline.tsx';
import { ActionBar } from '#page/menus/action-bar.tsx';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import LivePicture from '#page/shell/live-picture.tsx';
import { countStoredEntries } from '#picture/logs/log-counts.ts';
import type { LinkParamWarning } from '#scenario/links/handwritten-link.ts';
import { encodeStartLink } from '#scenario/links/link.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { listLanguages, loadTexts } from '#texts/index.ts';
import { Timeline } from '#timeline/timeline.ts';
import { app, applyActions, playUntilPaused, seekStep, seekToMs, timeline, world } from '../../page/page.tsx';
import { en } from './texts.ts';

/** Simulates the moves, written in link syntax, for the given time and judges the run. */
function simulateAndJudgeMoves(exercise: PractiseTask, acts: string, seconds: number) {
  const timeline = Timeline.of(scenarioToSpec(createTaskScenarioWithMoves(exercise, acts)));
  timeline.extendTo({ atUs: seconds * US_PER_SECOND });
  return judgeTaskAttempt(exercise, timeline, timeline.steps);
}

const { tasks: words } = en;

function task(name: string): PractiseTask {
  const found = findTaskByNameOrNumber(name);
  if (found === undefined) throw new Error(`no task ${name}`);
  return found;
}

describe('the task files', () => {
  it.each(PRACTISE_TASKS)('$name: its solution solves it, and waiting does not', (exercise) => {
    const slips: LinkParamWarning[] = [];
    expect(parseScenario(createTaskStartScenario(exercise))).toMatchObject({ ok: true });
    const { actions = [] } = createTaskScenarioWithMoves(exercise, exercise.solution, slips);
    expect(slips).toEqual([]);
    const { state, acts } = simulateAndJudgeMoves(exercise, exercise.solution, 3);
    expect({ state, acts: acts.length }).toEqual({ state: 'solved', acts: actions.length });
    expect(simulateAndJudgeMoves(exercise, '', 3)).toMatchObject({ state: 'open', reachedAt: null });
  });

  it('have unique names and all translations, and are ordered from easy to hard', async () => {
    expect(new Set(PRACTISE_TASKS.map(({ name }) => name)).size).toBe(PRACTISE_TASKS.length);
    const texts = PRACTISE_TASKS.flatMap(({ title, hint, because }) => [title, hint, because]);
    for (const language of listLanguages().filter((code) => code !== 'en')) {
      await loadTexts(language);
      expect(Object.keys(getPractiseTexts(language).taskTranslations).sort()).toEqual([...new Set(texts)].sort());
    }
    expect(texts.map(createTaskLocalizer('zh-Hans')).filter((text) => !/\p{Script=Han}/u.test(text))).toEqual([]);
    const levels = PRACTISE_TASKS.map(({ level }) => TASK_DIFFICULTIES.indexOf(level));
    expect(levels).toEqual(levels.toSorted());
    expect(levels).not.toContain(-1);
  });
});

it.each(PRACTISE_TASKS.filter(({ start }) => start?.broken))('$name cannot be solved that way in Raft', (exercise) => {
  const { broken: _, ...start } = exercise.start ?? {};
  expect(simulateAndJudgeMoves({ ...exercise, start }, exercise.solution, 3).state).toBe('open');
});

describe('the judge', () => {
  it.each([
    ['two-leaders', 'freeze-S1@90ms', 'solved'],
    ['two-leaders', 'time-out-S3@10ms,cut-off-S3@100ms', 'solved'],
    ['two-leaders', 'crash-S1@10ms', 'open'],
    ['two-leaders-without-a-cut', 'cut-off-S1@10ms', 'forbidden'],
    ['take-over', 'wipe-S1@10ms', 'forbidden'],
    // Snapshots and changes of members are moves only where a task allows them.
    ['one-command', 'snapshot-S1@10ms', 'forbidden'],
    ['take-over', 'remove-server-S1@10ms', 'forbidden'],
    ['install-a-snapshot', 'remove-server-S3@10ms', 'forbidden'],
    ['install-a-snapshot', 'set-x-1@10ms,snapshot-S1@200ms', 'open'],
    // As its hint says, and without each of the two changes.
    ['outlive-the-majority', 'remove-server-S3@10ms,add-server-S4@200ms,crash-S2@400ms,set-x-2@500ms', 'solved'],
    ['outlive-the-majority', 'add-server-S4@200ms,crash-S2@400ms,set-x-2@500ms', 'open'],
    ['outlive-the-majority', 'remove-server-S3@10ms,crash-S2@400ms,set-x-2@500ms', 'open'],
    ['run-it-twice', 'set-x-1@10ms,set-x-1@200ms', 'open'],
    ['new-leader', 'crash-S5@5ms,time-out-S3@10ms', 'tooMany'],
    // Moves made after the goal is reached do not count.
    ['new-leader', 'time-out-S3@10ms,crash-S5@200ms', 'solved'],
    // The parts of a goal must be reached in order.
    ['three-are-enough', 'set-x-1@10ms,crash-S4@200ms,crash-S5@200ms', 'open'],
  ])('%s with %s is %s', (name, acts, state) => {
    expect(simulateAndJudgeMoves(task(name), acts, 1).state).toBe(state);
  });

  it('accepts the hint of replace-a-majority whenever the third leader is cut off', () => {
    const exercise = task('replace-a-majority');
    const opening = 'cut-off-S1-S2@0ms,set-x-5-at-S1@0ms,set-x-6-at-S5@500ms,heal-all@500ms,cut-off-S5@500ms';
    for (let ms = 1000; ms < 1400; ms += 37) {
      const acts = `${opening},heal-all@${ms}ms,cut-off-leader@${ms}ms,time-out-S5@${ms + 85}ms`;
      expect(simulateAndJudgeMoves(exercise, acts, 2).state, acts).toBe('solved');
    }
  });

  it('accepts the hint of install-a-snapshot, whenever the snapshot is taken', () => {
    for (let ms = 100; ms < 200; ms += 19) {
      const acts = `crash-S3@0ms,set-x-1@0ms,snapshot-S1@${ms}ms,restart-S3@${ms + 20}ms`;
      expect(simulateAndJudgeMoves(task('install-a-snapshot'), acts, 2).state, acts).toBe('solved');
    }
  });

  it('accepts the hint of run-it-twice, which needs no timing', () => {
    const acts = 'crash-S2@10ms,crash-S3@10ms,set-x-1@20ms,restart-S2@2000ms';
    expect(simulateAndJudgeMoves(task('run-it-twice'), acts, 3).state).toBe('solved');
  });

  it('counts only simultaneous cuts of one server as a single action', () => {
    const count = (acts: string): number => simulateAndJudgeMoves(task('one-command'), acts, 0.1).acts.length;
    expect(count('cut-S1-S2@10ms,cut-S1-S3@10ms')).toBe(1);
    expect(count('cut-S1-S2@10ms,cut-S3-S4@10ms')).toBe(2);
    expect(count('cut-S1-S2@10ms,cut-S1-S3@11ms')).toBe(2);
    expect(count('crash-S2@10ms,crash-S3@10ms')).toBe(2);
  });
});

/** Returns what the feature says about the link. */
async function follow(hash: string): Promise<string | null> {
  const { remarks } = await act(() => openUrlHash(hash));
  return remarks?.join(' ') ?? null;
}

describe('a task on the page', () => {
  beforeEach(() => bestMoveCountByTask.update(() => ({})));

  it('points to “Let time pass” while a move waits for the run to play', async () => {
    act(() => openTask(task('two-leaders')));
    render(<LivePicture />);
    applyActions({ do: 'crash', server: 1 });
    expect(await screen.findByText(words.leftWhilePaused(2))).toHaveTextContent(words.wait);

    await userEvent.click(await screen.findByRole('button', { name: words.wait }));
    expect(await screen.findByText(words.left(2))).toBeInTheDocument();
  });

  it('stops when solved, persists the result, and has a link that replays it', async () => {
    act(() => openTask(task('two-leaders')));
    render(<LivePicture />);
    expect(await screen.findByText(words.left(3))).toBeInTheDocument();
    applyActions({ do: 'fireTimer', server: 3, timer: 0 });
    seekToMs(100.5);
    applyActions({ do: 'pause', server: 3 });
    await userEvent.click(await screen.findByRole('button', { name: words.wait }));
    playUntilPaused();
    const { step } = app().cursor;
    expect(getCurrentTaskAttempt(app())).toMatchObject({ state: 'solved', reachedAt: step });
    expect(screen.getByText(words.solved(2))).toBeInTheDocument();
    expect(screen.getByText(words.canBeShorter(1))).toBeInTheDocument();
    expect(bestMoveCountByTask.get()).toEqual({ 'two-leaders': 2 });
    const { hash } = new URL(screen.getByLabelText<HTMLInputElement>(words.link).value);
    expect(hash).toBe('#/task/two-leaders?do=time-out-S3@e0,freeze-S3@100.5ms');

    bestMoveCountByTask.update(() => ({}));
    expect(await follow(hash)).toBeNull();
    playUntilPaused();
    expect(app().cursor.step).toBe(step);
    expect(screen.getByText(words.shown(2))).toBeInTheDocument();
    expect(bestMoveCountByTask.get()).toEqual({});
  });

  it('has a link even if an action has no textual form', async () => {
    act(() => openTask(task('two-leaders')));
    seekToMs(55);
    applyActions({ do: 'delay', message: { from: 1, to: 2, ordinal: 1, copy: 0 }, byUs: 5000 });
    seekToMs(57);
    const { cursor } = app();
    const hash = await buildLinkHash();
    expect(hash).toMatch(/^#\/run\/v7\./);
    await follow(hash);
    expect(getCurrentTaskAttempt(app())).toMatchObject({ task: { name: 'two-leaders' }, given: 1 });
    expect(app().cursor).toEqual(cursor);
  });

  it('does not call the moves of a link a solution before they have solved the task', async () => {
    await follow('#/task/outlive-the-majority?do=remove-server-S3@10ms,add-server-S4@11ms&at=12ms');
    render(<Headline />);
    expect(getCurrentTaskAttempt(app())).toMatchObject({ state: 'open', given: 2 });
    expect(screen.getByText(words.watching(2))).not.toHaveTextContent(/solution/i);
  });

  it('says that it has failed when the last act cannot reach the goal, but not while waiting can', async () => {
    act(() => openTask(task('take-over')));
    render(<LivePicture />);
    applyActions({ do: 'crash', server: 2 });
    expect(await screen.findByText(words.failed)).toBeInTheDocument();
    expect(screen.getByText(words.usedUp)).toBeInTheDocument();
    await userEvent.click(await screen.findByRole('button', { name: en.menus.undo }));
    applyActions({ do: 'crash', server: 1 });
    expect(getCurrentTaskAttempt(app())?.state).toBe('open');
    expect(screen.queryByText(words.failed)).toBeNull();
  });

  it.each(PRACTISE_TASKS.filter(({ start }) => start?.broken))(
    '$name: plays through its violations, which do not look like failures',
    (exercise) => {
      act(() => openTask(exercise, createTaskScenarioWithMoves(exercise, exercise.solution)));
      render(<Headline />);
      playUntilPaused();
      expect(getCurrentTaskAttempt(app())?.state).toBe('solved');
      expect(document.querySelector('.headline')).not.toHaveAttribute('data-kind', 'broken');
      seekStep(timeline().violations[0]?.step ?? 0);
      expect(document.querySelector('.headline')).not.toHaveAttribute('data-kind', 'broken');
    },
  );

  it('keeps the lock of a committed entry that the new leader lacks', () => {
    const exercise = task('longer-log-wins');
    act(() => openTask(exercise, createTaskScenarioWithMoves(exercise, exercise.solution)));
    seekToMs(100);
    seekStep(timeline().violations[0]?.step ?? 0);
    const committed = timeline().commitments.getActualCommitPoint(timeline().spec, world());
    expect(
      countStoredEntries({ timeline: timeline(), world: world(), name: String, texts: en }, committed, [2]),
    ).toMatchObject([{ term: 2, isLocked: true, tally: { halves: [{ counted: { length: 2 } }] } }]);
  });

  it('undoes one move after the other, also before the attempt has failed', async () => {
    act(() => openTask(task('remove-an-entry')));
    render(<LivePicture />);
    const undo = await screen.findByRole('button', { name: en.menus.undo });
    applyActions({ do: 'crash', server: 2 });
    applyActions({ do: 'crash', server: 3 });
    await userEvent.click(undo);
    expect(getCurrentTaskAttempt(app())?.acts).toHaveLength(1);
    await userEvent.click(undo);
    expect(getCurrentTaskAttempt(app())?.acts).toHaveLength(0);
    expect(undo).toBeDisabled();
  });

  it.each([2, 3, 4, 5])('lets a command wait for the next leader after S1 and S%i have crashed', async (server) => {
    act(() => openTask(task('three-are-enough')));
    render(<ActionBar />);
    applyActions({ do: 'crash', server: 1 });
    applyActions({ do: 'crash', server });
    await userEvent.click(screen.getByRole('button', { name: en.actionBar.waitsForLeader }));
    expect(getCurrentTaskAttempt(app())?.state).toBe('open');
    seekToMs(2000);
    expect(getCurrentTaskAttempt(app())?.state).toBe('solved');
  });

  it.each(PRACTISE_TASKS.filter(({ deadEnds }) => deadEnds))('$name: its solution passes no dead end', (exercise) => {
    act(() => openTask(exercise, createTaskScenarioWithMoves(exercise, exercise.solution)));
    seekToMs(3000);
    const reachedAt = getCurrentTaskAttempt(app())?.reachedAt ?? 0;
    expect(reachedAt).toBeGreaterThan(0);
    act(() => app().seekStep(reachedAt - 1));
    expect(getCurrentTaskAttempt(app())?.state).toBe('open');
  });

  it.each([
    ['three-are-enough', 'set-x-1@10ms', 'deadEnd'],
    ['replace-a-majority', 'crash-S1@10ms', 'deadEnd'],
    ['replace-a-majority', 'time-out-S2@10ms', 'deadEnd'],
    ['replace-a-majority', 'cut-off-S1@10ms', 'open'],
    ['replace-a-majority', 'cut-off-S1@10ms,set-x-1-at-S1@20ms,crash-S1@100ms', 'open'],
  ])('%s after %s is %s', (name, moves, state) => {
    act(() => openTask(task(name), createTaskScenarioWithMoves(task(name), moves)));
    seekToMs(1000);
    expect(getCurrentTaskAttempt(app())?.state).toBe(state);
  });

  it('puts no notice over its headline when a command is sent while it is paused', () => {
    act(() => openTask(task('run-it-twice')));
    const order = { operation: { kind: 'set', key: 'x', value: 1 }, server: 1 } as const;
    const address = world().hosts.find((host) => isClient(host.address))?.address ?? 0;
    act(() => performActions({ do: 'tell', address, order }));
    expect(getCurrentTaskAttempt(app())?.acts).toHaveLength(1);
    expect(app().notice).toBeNull();
  });

  it('does not count a manually edited value', () => {
    act(() => openTask(task('two-leaders')));
    applyActions({ do: 'tell', address: 2, order: { type: 'Edit', edit: { field: 'role', value: 'leader' } } });
    expect(getCurrentTaskAttempt(app())?.state).toBe('forbidden');
    expect(bestMoveCountByTask.get()).toEqual({});
  });

  it('says when a link was made with other settings than its task has', async () => {
    const linkAs = (name: string) =>
      encodeStartLink(createTaskStartScenario(task(name)), { task: 'three-are-enough' }, deflateCompression);
    expect(await follow(await linkAs('one-command'))).toBe(words.otherSettings);
    expect(await follow(await linkAs('three-are-enough'))).toBeNull();
  });

  it('reports the parts of its link that it does not recognize', async () => {
    expect(await follow('#/task/two-leader')).toBe(words.noTask('two-leader', 'two-leaders'));
    expect(await follow('#/TASK/10?do=crash-S9')).toContain('there is no server S9');
    expect(getCurrentTaskAttempt(app())?.task.name).toBe('two-leaders');
  });
});
