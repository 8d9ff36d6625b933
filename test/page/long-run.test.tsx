import { act, render, screen } from '@testing-library/react';
import { beforeEach, expect, it, vi } from 'vitest';
import type { TraceEvent } from '#engine/cluster/types.ts';
import Inspector from '#features/debugger/inspector/inspector.tsx';
import { parseEventSearch } from '#features/debugger/story/event-search.tsx';
import BranchesWindow from '#features/debugger/what-ifs/branches-dialog.tsx';
import { seekToStop } from '#page/scene/presenting.ts';
import { submitGuess } from '#page/scene/quiz.ts';
import { appStore } from '#page/store/store.ts';
import { PlaybackBar } from '#page/timeline/timeline-bar.tsx';
import { drawLanes } from '#picture/space-time/lanes.ts';
import { createSpaceTimeGeometry } from '#picture/space-time/layout.ts';
import type { Scenario } from '#scenario/types.ts';
import { getHostNamer } from '#texts/host-namer.ts';
import { en } from '../english.ts';
import { app, getRaftState, seekStep, timeline } from './page.tsx';

const LOAD = { at: 500, every: 1, until: 9000, do: 'submit', client: 'C1', command: 'set k 1' } as const;

function open(members: Partial<Scenario>): void {
  app().openScenario({ raftlight: 1, seed: 10, servers: 5, clients: 1, ...members }, { kind: 'custom' });
}

function finishSeek(action?: () => void): void {
  act(() => {
    action?.();
    while (app().progress !== null) appStore.playhead.frame(16);
  });
}

// Time slices end by the clock, so fake one that advances by a millisecond each time it is read.
beforeEach(() => {
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs++);
  return () => clock.mockRestore();
});

it('searches far ahead in time slices, and can be stopped', () => {
  open({ actions: [LOAD, { at: 3000, do: 'crash', server: 'leader' }] });
  app().seekTime(500_000);
  const { step } = app().cursor;
  app().jump(['upOrDown'], 1);
  expect(timeline().steps).toBeLessThan(step + 3000);
  app().stopProgress();
  expect([app().cursor.step, app().progress]).toEqual([step, null]);
  app().jump(['upOrDown'], 1);
  while (app().progress !== null) appStore.playhead.frame(16);
  expect(app().cursor.atUs).toBe(3_000_000);
});

/** Simulates a run in which S1 applies more than a thousand entries in one step, and returns that step's events. */
function catchUp(): readonly TraceEvent[] {
  open({ actions: [LOAD, { at: 2000, do: 'crash', server: 'S1' }, { at: 2010, do: 'restart', server: 'S1' }] });
  seekStep(12_000);
  let longest: readonly TraceEvent[] = [];
  timeline().visitEvents(1, 12_000, (_, events) => {
    if (events.length > longest.length) longest = [...events];
  });
  return longest;
}

const isApplied = ({ fact }: TraceEvent): boolean => fact.type === 'Applied';

it('gives each of the thousands of events in which a server catches up the cause of that step', () => {
  const applied = catchUp().filter(isApplied);
  expect(applied.length).toBeGreaterThan(1000);
  expect(new Set(applied.map(({ causes }) => causes[0]?.i))).toEqual(new Set([0]));
});

it('searches the text of such a step in several slices, and finds each event once', () => {
  const applied = catchUp().filter(isApplied);
  const step = applied[0]?.step ?? 0;
  const { search } = parseEventSearch(`#${step} applied`, timeline(), en, getHostNamer(app().scenario));
  if (search === null) throw new Error('nothing is searched');
  while (!search.scan.scanTo(step - 1, 64));
  expect([search.scan.scanTo(step), search.scan.step, search.scan.hits]).toEqual([false, step - 1, []]);
  while (!search.scan.scanTo(step));
  expect(search.scan.hits).toEqual(applied.map(({ i }) => ({ step, i })));
});

it('queues thousands of reads at a leader without a majority, and answers all when it regains one', () => {
  const away = (at: number, action: 'pause' | 'resume') => ['S2', 'S3'].map((server) => ({ at, do: action, server }));
  const reading = { ...LOAD, until: 3000, command: 'get k', server: 'S1' };
  const first = { at: 0, do: 'fireTimer', server: 'S1', timer: 'election' } as const;
  const raft = { reads: 'readIndex', noOpOnElection: true, electionTimeoutMs: [9000, 9500] } as const;
  open({ servers: 3, raft, actions: [first, reading, ...away(900, 'pause'), ...away(3500, 'resume')] });
  finishSeek(() => app().seekTime(3_400_000));
  const waiting = getRaftState(1)
    .reads.toArray()
    .map(({ tag }) => tag.request);
  expect(new Set(waiting).size).toBeGreaterThan(2000);
  act(() => app().select({ kind: 'server', id: 1 }));
  render(<Inspector />);
  expect(screen.getByText(en.dialogs.showMore(50, waiting.length - 50))).toBeInTheDocument();
  finishSeek(() => app().seekTime(4_000_000));
  expect([getRaftState(1).role, getRaftState(1).reads.length]).toEqual(['leader', 0]);
});

it('seeks in time slices to a scene’s distant stops and to where its question is decided', () => {
  const text = { en: 'Commands come.' };
  const choices = [{ en: 'Yes' }, { en: 'No' }];
  const asked = { at: 4000, text, question: { en: 'Does the leader stay?' }, choices, reveal: { at: 8000 } };
  open({ actions: [LOAD], beats: [{ at: 0, text }, asked] });
  seekToStop(1);
  expect([app().progress, timeline().steps < 8000]).toEqual([0, true]);
  finishSeek();
  expect(app().cursor.atUs).toBe(4_000_000);
  submitGuess(1, 0);
  expect([app().progress, app().guesses]).toEqual([0, {}]);
  finishSeek();
  expect([app().guesses, app().playUntil?.atUs]).toEqual([{ 1: 0 }, 8_000_000]);
});

it('seeks to a stop that is minutes after the start', () => {
  open({ servers: 1, beats: [50_000, 100_000, 150_000].map((at) => ({ at, text: { en: 'Nothing happens.' } })) });
  finishSeek(() => seekToStop(2));
  expect(app().cursor.atUs).toBe(150_000_000);
});

it('draws thousands of commands on the branch map as one dot per pixel', () => {
  open({ actions: [LOAD] });
  seekStep(15_000);
  render(<BranchesWindow />);
  expect(timeline().appliedActions.length).toBeGreaterThan(2000);
  expect(screen.getByRole('dialog').querySelectorAll('circle').length).toBeLessThan(1000);
});

it('draws hundreds of terms on the timeline and in the diagram with few shapes', () => {
  open({ servers: 3, raft: { electionTimeoutMs: [20, 25], heartbeatMs: 19 }, network: { latencyMs: [30, 40] } });
  seekStep(15_000);
  render(<PlaybackBar />);
  expect(timeline().termChanges.length).toBeGreaterThan(400);
  expect(
    screen.getByRole('slider', { name: en.transport.scrubber }).querySelectorAll('.scrub-past .scrub-term').length,
  ).toBeLessThanOrEqual(75);
  const { laneChanges, cutChanges, endUs } = timeline();
  const frame = createSpaceTimeGeometry({ width: 900, height: 300 }, [1, 2, 3], { fromUs: 0, spanUs: endUs });
  const [lanes] = drawLanes(frame, { laneChanges, cutChanges, endUs }, en.spacetime);
  expect(lanes.length).toBeLessThan(100);
  expect(lanes.every(({ kind }) => kind === 'path')).toBe(true);
});
