import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import type { ClusterPlacedAction } from '#engine/cluster/types.ts';
import { runToBreakpointHit } from '#page/commands/stepping.ts';
import { openScenarioFile } from '#page/sharing/open-file.ts';
import { createBreakpoint } from '#page/store/breakpoints/breakpoints.ts';
import { createConditionTrigger } from '#page/store/breakpoints/condition-trigger.ts';
import { getCurrentBranch } from '#page/store/current-run.ts';
import { subscribeFrame } from '#page/store/playback/frame.ts';
import { DEFAULT_SPEED } from '#page/store/playback/playback-speed.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore, changePlace } from '#page/store/store.ts';
import { restorePlace, serializePlace } from '#page/store/stored-place.ts';
import type { Breakpoint } from '#page/store/types.ts';
import { parseCondition } from '#scenario/conditions/compile.ts';
import type { Scenario } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { replaceActionsInRun } from '#timeline/editing/edit.ts';
import { hashInternalState } from '../../engine/cluster/internal-hash.ts';
import { allowMotion, copyPlaceThroughJson, openRun } from '../page.tsx';
import { startTestPage } from '../test-page.ts';

const SCENARIO: Scenario = { raftlight: 1, seed: 10, servers: 5, clients: 1 };

const labels = en.dialogs.breakpoints;

const state = () => appStore.getState();
const factsAt = (step: number): string[] =>
  currentTimeline(state())
    .eventsOf(step)
    .map((event) => event.fact.type);

/** Plays for the given virtual time, in frames of `frameMs`. */
function playFor(virtualMs: number, frameMs: number): void {
  state().play();
  for (let elapsed = 0; elapsed < virtualMs / (state().speed ?? DEFAULT_SPEED); elapsed += frameMs)
    appStore.playhead.frame(frameMs);
  state().pause();
}

beforeEach(() => {
  allowMotion();
  openRun(SCENARIO);
});

describe('branches', () => {
  const act = (): void => state().applyActions({ do: 'crash', server: 1 });

  it('opens an edited run beside the old one, at the same time and simulated as far, and undo reverts it', () => {
    state().seekStep(60);
    act();
    state().seekStep(150);
    const before = currentTimeline(state());
    const { atUs } = state().cursor;
    const [crash] = before.spec.actions;
    const { timeline, sharedStep } = replaceActionsInRun(before, new Map([[crash as ClusterPlacedAction, []]]));
    state().openBranch(timeline, sharedStep, 'without');
    expect(getCurrentBranch(state())).toMatchObject({ name: 'without', forkStep: 60, parent: 1, timeline });
    expect(state().cursor.atUs).toBe(atUs);
    expect(timeline.endUs).toBeGreaterThan(before.endUs - 50_000);
    expect(timeline.appliedActions).toEqual([]);
    state().undo();
    expect(currentTimeline(state())).toBe(before);
    expect(state().branches).toHaveLength(1);
  });

  it('removes a branch that is not displayed, and reparents its children', () => {
    state().seekStep(100);
    state().seekStep(40);
    act();
    state().seekStep(60);
    state().seekStep(50);
    act();
    expect(state().branches.map(({ parent }) => parent)).toEqual([null, 1, 2]);
    state().removeBranch(3);
    expect(state().branches).toHaveLength(3);
    state().removeBranch(2);
    expect(state().branches.map(({ id, parent, forkStep }) => [id, parent, forkStep])).toEqual([
      [1, null, 0],
      [3, 1, 40],
    ]);
    state().undo();
    expect(state().branches).toHaveLength(3);
  });
});

describe('another branch', () => {
  it('is shown at its previous cursor position', () => {
    state().seekStep(60);
    state().seekStep(40);
    state().applyActions({ do: 'crash', server: 1 });
    state().seekStep(43);
    state().switchBranch(1);
    state().seekStep(7);
    state().switchBranch(2);
    expect(state().cursor.step).toBe(43);
    state().switchBranch(1);
    expect(state().cursor.step).toBe(7);
  });
});

describe('playback', () => {
  it.each([10, 16.7, 33, 100])('ends in the same run at %d ms a frame', (frameMs) => {
    state().setSpeed(1);
    playFor(1900, frameMs);
    const { step } = state().cursor;
    expect(step).toBeGreaterThan(100);
    const hashAtStep = (): string => hashInternalState(currentTimeline(state()).worldAt(step));
    const played = hashAtStep();
    openRun(SCENARIO);
    state().seekStep(step);
    expect(hashAtStep()).toBe(played);
  });

  it('notifies only frame listeners in a frame without a step', () => {
    state().setSpeed(0.01);
    let updates = 0;
    let frames = 0;
    appStore.subscribe(() => updates++);
    const stop = subscribeFrame(() => frames++);
    state().play();
    updates = 0;
    frames = 0;
    for (let index = 0; index < 20; index++) appStore.playhead.frame(16);
    expect(state().cursor.step).toBe(0);
    expect(updates).toBe(0);
    expect(frames).toBe(20);
    stop();
  });

  it('does not advance while paused', () => {
    playFor(50, 16);
    const { displayUs } = appStore.playhead;
    appStore.playhead.frame(1000);
    expect(appStore.playhead.displayUs).toBe(displayUs);
    expect(appStore.playhead.isMoving).toBe(false);
  });

  it('stops at a safety violation', () => {
    openRun({ ...SCENARIO, servers: 3, broken: ['replyBeforeDurable'], disks: { writeMs: 5 } });
    state().setSpeed(1);
    state().play();
    for (let index = 0; index < 200 && state().playing; index++) appStore.playhead.frame(16);
    const first = currentTimeline(state()).violations[0];
    expect(first?.invariant).toBe('durableBeforeReply');
    expect(state().playing).toBe(false);
    expect(state().cursor.step).toBe(first?.step);
  });
});

/** Creates an enabled breakpoint. */
function at(source: string, fromHit = 1): Breakpoint {
  const parsed = parseCondition(source);
  if ('problem' in parsed) throw new Error(source);
  return createBreakpoint(createConditionTrigger(parsed.query), true, fromHit);
}

describe('breakpoints', () => {
  /** How far the fake clock advances each time it is read. */
  let tickMs = 0;
  beforeEach(() => {
    let nowMs = 0;
    tickMs = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += tickMs));
  });
  afterEach(() => vi.restoreAllMocks());

  const leads = (step: number, id: number): boolean => {
    const host = currentTimeline(state()).worldAt(step).hosts[id - 1];
    return host?.state.kind === 'server' && host.state.raft.role === 'leader';
  };

  it('can be run to, forward beyond the simulated steps, and backward', () => {
    state().setBreakpoints([at('S1.commitIndex > 99'), at('any(role == "leader")')]);
    runToBreakpointHit(1);
    const { step } = state().cursor;
    const leader = [1, 2, 3, 4, 5].find((id) => leads(step, id)) ?? 0;
    expect(leader).toBeGreaterThan(0);
    expect(leads(step - 1, leader)).toBe(false);
    state().seekStep(step + 200);
    runToBreakpointHit(-1);
    expect(state().cursor.step).toBe(step);
  });

  it('stop playback where the condition becomes true or an event matches it', () => {
    state().setSpeed(1);
    state().setBreakpoints([at('event.type == "RoleChanged"')]);
    state().play();
    for (let index = 0; index < 200 && state().playing; index++) appStore.playhead.frame(16);
    expect(state().playing).toBe(false);
    expect(factsAt(state().cursor.step)).toContain('RoleChanged');
    const { step } = state().cursor;
    for (let before = 1; before < step; before++) expect(factsAt(before)).not.toContain('RoleChanged');
  });

  it('stop from the requested hit count on, when run to and during playback', () => {
    state().setBreakpoints([at('event.type == "VoteDecided"', 3)]);
    runToBreakpointHit(1);
    const { step } = state().cursor;
    const votesBefore = Array.from({ length: step }, (_, before) => factsAt(before)).flat();
    expect(factsAt(step)).toContain('VoteDecided');
    expect(votesBefore.filter((type) => type === 'VoteDecided')).toHaveLength(2);
    state().seekStep(0);
    state().setSpeed(1);
    state().play();
    for (let index = 0; index < 200 && state().playing; index++) appStore.playhead.frame(16);
    expect(state().cursor.step).toBe(step);
    runToBreakpointHit(-1);
    expect([state().cursor.step, state().notice?.text]).toEqual([step, labels.noneBefore]);
  });

  it('a long search continues frame by frame, reports progress, and can be stopped', () => {
    tickMs = 5;
    state().setBreakpoints([at('event.type == "OperationFinished"')]);
    runToBreakpointHit(1);
    expect(state().progress).toBe(0);
    appStore.playhead.frame(16);
    expect(state().progress).toBeGreaterThan(0);
    state().stopProgress();
    expect(state().progress).toBeNull();
    const { steps } = currentTimeline(state());
    appStore.playhead.frame(16);
    expect(currentTimeline(state()).steps).toBe(steps);
    runToBreakpointHit(1);
    for (let index = 0; index < 2000 && state().progress !== null; index++) appStore.playhead.frame(16);
    expect(state().notice?.text).toBe(labels.noneAhead);
  });

  it('report when none is enabled or hit, and leave the cursor unchanged', () => {
    runToBreakpointHit(1);
    expect(state().notice?.text).toBe(labels.noneOn);
    state().setBreakpoints([at('S1.currentTerm > 900')]);
    runToBreakpointHit(1);
    expect([state().notice?.text, state().cursor.step]).toEqual([labels.noneAhead, 0]);
    runToBreakpointHit(-1);
    expect(state().notice?.text).toBe(labels.noneBefore);
    state().setBreakpoints([{ ...at('any(up)'), isOn: false }]);
    runToBreakpointHit(1);
    expect(state().notice?.text).toBe(labels.noneOn);
  });

  it('a jump that finds nothing reports that too', () => {
    state().jump(['violation'], 1);
    expect(state().notice?.text).toBe(en.shell.noSuchEventAhead);
  });
});

describe('stepping', () => {
  it('goes to the next step, and stepping back lands on the previous one', () => {
    state().stepForward();
    expect(state().cursor.step).toBe(1);
    state().stepForward();
    state().stepForward();
    expect(state().cursor.step).toBe(3);
    state().stepBack();
    expect(state().cursor.step).toBe(2);
  });

  it('reports when no steps are left', () => {
    openRun({ ...SCENARIO, timers: { frozen: true } });
    state().stepForward();
    expect(state().notice?.text).toBe(en.shell.nothingLeft);
  });

  it('jumps to kinds of steps, simulating further if necessary', () => {
    state().jump(['roleChanged'], 1);
    expect(factsAt(state().cursor.step)).toContain('RoleChanged');
    const first = state().cursor.step;
    state().jump(['roleChanged'], 1);
    expect(state().cursor.step).toBeGreaterThan(first);
    state().jump(['roleChanged'], -1);
    expect(state().cursor.step).toBe(first);
  });

  it('keeps a server selected only if the event that it jumps to is about it', () => {
    state().jump(['roleChanged'], 1);
    const [found] = currentTimeline(state()).eventsOf(state().cursor.step);
    const id = found?.server ?? 0;
    for (const selected of [id, id === 1 ? 2 : 1]) {
      state().seekStep(0);
      state().select({ kind: 'server', id: selected });
      state().jump(['roleChanged'], 1);
      expect(state().selection).toEqual(selected === id ? { kind: 'server', id } : null);
    }
  });
});

describe('applying an action', () => {
  it('at the live end needs no branch, and undo reverts it', () => {
    state().seekStep(40);
    const before = stateHash(currentTimeline(state()).worldAt(40));
    state().applyActions({ do: 'crash', server: 1 });
    expect(state().branches).toHaveLength(1);
    expect(factsAt(41)).toContain('Crashed');
    state().undo();
    expect(state().cursor.step).toBe(40);
    expect(stateHash(currentTimeline(state()).worldAt(40))).toBe(before);
    state().redo();
    expect(factsAt(41)).toContain('Crashed');
  });

  it('in the past opens a branch and keeps the old future', () => {
    state().seekStep(200);
    const future = stateHash(currentTimeline(state()).worldAt(200));
    state().seekStep(90);
    state().applyActions({ do: 'pause', server: 2 });
    expect(state().branches).toHaveLength(2);
    expect(getCurrentBranch(state()).forkStep).toBe(90);
    state().switchBranch(1);
    expect(state().cursor.step).toBe(90);
    state().seekStep(200);
    expect(stateHash(currentTimeline(state()).worldAt(200))).toBe(future);
  });

  it('between two steps happens at that time', () => {
    state().seekStep(30);
    const timeline = currentTimeline(state());
    timeline.extendTo({ steps: 31 });
    const between = Math.floor((timeline.index.atUs(30) + timeline.index.atUs(31)) / 2);
    state().seekTime(between);
    state().applyActions({ do: 'crash', server: 3 });
    expect(currentTimeline(state()).worldAt(31).nowUs).toBe(between);
    expect(factsAt(31)).toContain('Crashed');
  });

  it('with several actions at once is a single undo step', () => {
    state().seekStep(30);
    state().applyActions({ do: 'cut', from: 1, to: 2 }, { do: 'cut', from: 1, to: 3 });
    expect(state().cursor.step).toBe(32);
    expect([factsAt(31)[0], factsAt(32)[0]]).toEqual(['LinkCut', 'LinkCut']);
    state().undo();
    expect(state().cursor.step).toBe(30);
    expect(currentTimeline(state()).spec.actions).toEqual([]);
  });

  it('twice at one moment keeps both, in order', () => {
    state().seekStep(30);
    state().applyActions({ do: 'crash', server: 3 });
    state().applyActions({ do: 'crash', server: 4 });
    expect([factsAt(31)[0], factsAt(32)[0]]).toEqual(['Crashed', 'Crashed']);
    expect(currentTimeline(state()).eventsOf(32)[0]?.server).toBe(4);
  });
});

describe('a session', () => {
  it('is restored with all branches, the cursor and the same states', async () => {
    state().seekStep(120);
    state().seekStep(60);
    state().applyActions({ do: 'crash', server: 1 });
    state().seekStep(150);
    const restored = copyPlaceThroughJson();
    const hash = stateHash(currentTimeline(state()).worldAt(150));
    const { branches, cursor } = state();
    await startTestPage();
    changePlace({ place: restored, cause: 'navigation', history: 'skip' });
    expect(state().branches.map(({ name }) => name)).toEqual(branches.map(({ name }) => name));
    expect(state().cursor).toEqual(cursor);
    expect(stateHash(currentTimeline(state()).worldAt(150))).toBe(hash);
    state().switchBranch(1);
    expect(state().cursor.step).toBe(60);
  });

  it('with invalid content is rejected', () => {
    expect(restorePlace({ scenario: state().scenario, branches: [] })).toBeNull();
    expect(restorePlace({ ...serializePlace(state()), scenario: { raftlight: 1, servers: 0 } })).toBeNull();
  });
});

describe('a file with an unparsable question', () => {
  it('is not opened, and the error location is reported', async () => {
    const choices = ['leader(S1)', 'leadr(S2)'].map((holds) => ({ says: { en: 'x' }, holds }));
    const stops = [{ at: 0, text: { en: '' }, question: { en: 'Who?' }, choices }];
    const opening = await openScenarioFile(new File([JSON.stringify({ ...SCENARIO, beats: stops })], 'mine.json'));
    expect(opening).toEqual({
      kind: 'problem',
      message: `beats[0].choices[1].holds, “leadr(S2)”: ${fillTemplate(en.queryTexts.similar, { problem: fillTemplate(en.queryTexts.unknownName, { name: 'leadr' }), near: 'leader' })}`,
    });
    expect(state().source).toEqual({ kind: 'first' });
  });
});
