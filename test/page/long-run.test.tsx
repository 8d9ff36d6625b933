import { render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import type { TraceEvent } from '../../src/engine/cluster/types.ts';
import BranchesWindow from '../../src/page/branches/branches-window.tsx';
import { appStore } from '../../src/page/state/hooks.ts';
import { TransportBar } from '../../src/page/timeline-bar/timeline-bar.tsx';
import { laneMarks } from '../../src/picture/figure/lanes.ts';
import { spaceTimeFrame } from '../../src/picture/layout/space-time.ts';
import type { Scenario } from '../../src/run/scenario/types.ts';
import { en } from '../../src/texts/en/index.ts';
import { app, seekStep, timeline } from './page.tsx';

const LOAD = { at: 500, every: 1, until: 9000, do: 'submit', client: 'C1', command: 'set k 1' } as const;

function open(members: Partial<Scenario>): void {
  app().openScenario({ raftlight: 1, seed: 10, servers: 5, clients: 1, ...members }, { kind: 'custom' });
}

it('looks far ahead in slices, and can be stopped', () => {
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

it('gives each of the thousands of events in which a server catches up the cause of that step', () => {
  open({ actions: [LOAD, { at: 2000, do: 'crash', server: 'S1' }, { at: 2010, do: 'restart', server: 'S1' }] });
  seekStep(12_000);
  let longest: readonly TraceEvent[] = [];
  timeline().visitEvents(1, 12_000, (_, events) => {
    if (events.length > longest.length) longest = [...events];
  });
  const applied = longest.filter(({ fact }) => fact.type === 'Applied');
  expect(applied.length).toBeGreaterThan(1000);
  expect(new Set(applied.map(({ causes }) => causes[0]?.i))).toEqual(new Set([0]));
});

it('draws thousands of commands on the map of what-ifs as one dot for each pixel', () => {
  open({ actions: [LOAD] });
  seekStep(15_000);
  render(<BranchesWindow />);
  expect(timeline().deeds.length).toBeGreaterThan(2000);
  expect(screen.getByRole('dialog').querySelectorAll('circle').length).toBeLessThan(1000);
});

it('draws hundreds of terms on the timeline and in the diagram with few shapes', () => {
  open({ servers: 3, raft: { electionTimeoutMs: [20, 25], heartbeatMs: 19 }, network: { latencyMs: [30, 40] } });
  seekStep(15_000);
  render(<TransportBar />);
  expect(timeline().termChanges.length).toBeGreaterThan(400);
  expect(screen.getByRole('slider').querySelectorAll('.scrub-past .scrub-term').length).toBeLessThanOrEqual(75);
  const { laneChanges, cutChanges, endUs } = timeline();
  const frame = spaceTimeFrame({ width: 900, height: 300 }, [1, 2, 3], { fromUs: 0, spanUs: endUs });
  const [lanes] = laneMarks(frame, { laneChanges, cutChanges, endUs }, en.spacetime);
  expect(lanes.length).toBeLessThan(100);
  expect(lanes.every(({ kind }) => kind === 'path')).toBe(true);
});
