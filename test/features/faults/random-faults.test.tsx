import { act, fireEvent, render, screen } from '@testing-library/react';
import { assert, beforeEach, expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { planRandomFaults } from '#features/faults/model/random-faults.ts';
import { messages } from '#features/faults/texts/en/index.ts';
import { navigateByArrowKey, rowStepping } from '#page/commands/arrow-keys.ts';
import { listCommands } from '#page/commands/commands.ts';
import { buildHeadline } from '#page/headline/headline-content.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { buildShareUrl } from '#page/sharing/share.ts';
import { createCommandContext, type UiCommand } from '#page/store/command.ts';
import { appStore } from '#page/store/store.ts';
import { parseLink } from '#scenario/links/link.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { Timeline } from '#timeline/timeline.ts';
import { actionAtMs, createTestSpec } from '../../engine/safety/spec.ts';
import { sampleSeeds } from '../../level.ts';
import { app, timeline, world } from '../../page/page.tsx';
import { Tab } from '../../page/tab.ts';

const labels = messages.randomFaults;

let tab: Tab;
beforeEach(() => {
  tab = new Tab();
  return () => tab.close();
});

function findCommand(): UiCommand {
  const more = listCommands({ kind: 'actions', menu: 'improvise' }, createCommandContext(world(), app()));
  const command = more.find(({ id }) => id === 'randomFaults');
  assert(command !== undefined);
  return command;
}

async function startFaults(address: string): Promise<void> {
  await tab.load(address);
  expect(findCommand().reasonIfNot).toBeNull();
  findCommand().run();
  await tab.settle();
}

function playToEnd(): void {
  app().setSpeed(1);
  for (let frame = 0; frame < 1000 && app().playing; frame++) appStore.playhead.frame(100);
  expect(app().playing).toBe(false);
}

function readHeadline() {
  const context = { ...createCommandContext(world(), app()), localize: JSON.stringify };
  return buildHeadline(app(), context, { timeline: timeline(), step: app().cursor.step });
}

/** Plays the run of the shared link from its start, apart from the page. */
async function replayLink(): Promise<Timeline> {
  const [{ url }] = await Promise.all([buildShareUrl(''), tab.settle()]);
  const link = await parseLink(url, deflateCompression);
  assert(link.ok && link.value.kind === 'run');

  const replay = Timeline.of(scenarioToSpec(link.value.scenario));
  replay.extendTo({ steps: link.value.position.step });
  expect(stateHash(replay.worldAt(replay.steps))).toBe(stateHash(world()));
  return replay;
}

/** Counts from the events, which the plan does not read. */
function describeReplay(replay: Timeline) {
  const counts = { crashes: 0, commands: 0 };
  const confirmed: { readonly index: number; readonly term: number }[] = [];
  replay.visitEvents(1, replay.steps, (_, events) => {
    for (const { fact } of events) {
      if (fact.type === 'Crashed') counts.crashes++;
      if (fact.type === 'OperationStarted') counts.commands++;
      if (fact.type === 'OperationFinished' && fact.operation.outcome === 'ok') confirmed.push(fact.operation);
    }
  });

  const end = replay.worldAt(replay.steps);
  const logs = listRaftStates(end).map(({ log }) =>
    Array.from({ length: log.lastIndex }, (_, at) => log.termAt(at + 1)),
  );
  expect(end.hosts.every(({ up }) => up) && end.links.every(({ cut }) => !cut)).toBe(true);
  for (const log of logs) expect(log).toEqual(logs[0]);
  for (const { index, term } of confirmed) expect(logs[0]?.[index - 1]).toBe(term);
  expect(replay.violations).toEqual([]);

  const partitions = replay.appliedActions.filter(({ action }) => action.do === 'partition').length;
  return {
    main: labels.survived(labels.faults(counts.crashes, partitions)),
    below: [labels.confirmed(confirmed.length, counts.commands), labels.logsAgree, labels.safe].join(' '),
  };
}

it.each(sampleSeeds([1, 2], 100))('ends on what a replay of its link shows, with seed %i', async (seed) => {
  await startFaults(`#/run?servers=${3 + 2 * (seed % 3)}&seed=${seed}&at=${37 * seed}ms`);
  playToEnd();

  expect(readHeadline()).toMatchObject(describeReplay(await replayLink()));
});

it('is one undo step, and stops at its end also after a pause and a reload', async () => {
  await startFaults('#/run?at=400ms');
  app().undo();
  expect(timeline().spec.actions).toEqual([]);
  app().redo();

  await tab.reload();
  app().play();
  playToEnd();
  expect(readHeadline().main).toMatch(/^The cluster survived/);
});

it('reaches its end with a presenter’s arrow key', async () => {
  await startFaults('#/run?at=400ms&mode=stage');
  await rowStepping.load();
  app().pause();

  const whatIf = app().branchId;
  while (!readHeadline().main.startsWith('The cluster survived')) {
    navigateByArrowKey(1);
    expect(app().branchId).toBe(whatIf);
  }
});

it('stops at a violation, and cannot start from there', async () => {
  await startFaults('#/run?break=voteTwice&seed=4&at=400ms');
  playToEnd();

  const replay = await replayLink();
  expect(replay.violations.map(({ step }) => step)).toContain(app().cursor.step);
  expect(replay.appliedActions).toHaveLength(replay.spec.actions.length);
  expect(readHeadline().kind).toBe('broken');
  expect(findCommand().reasonIfNot).not.toBeNull();
});

it('does not call a cluster recovered that is not', async () => {
  await startFaults('#/run?loss=100&at=400ms');
  playToEnd();
  expect(readHeadline().main).toMatch(/has not fully recovered/);
});

it.each(['#/scene/split-vote?stop=2', `#/run?script=${encodeURIComponent('A wins\nA commits x=1\nB crashes')}`])(
  'lets elections happen in %s',
  async (address) => {
    await startFaults(address);
    playToEnd();
    await replayLink();
    expect(readHeadline().main).toMatch(/^The cluster survived/);
  },
);

it('is no move in a task', async () => {
  await tab.load('#/task/two-leaders');
  expect(findCommand().reasonIfNot).not.toBeNull();
});

it('leaves the speeds of disks and clocks as the user has set them', () => {
  const slowDisk = actionAtMs(0, { do: 'setDisk', server: 1, speed: { lowUs: 1000, highUs: 2000 } });
  const fastClock = actionAtMs(0, { do: 'setClock', server: 2, ratePpm: 1_100_000 });
  const run = Timeline.of(createTestSpec({ actions: [slowDisk, fastClock] }));
  run.extendTo({ steps: 2 });

  const { actions } = runToCompletion(planRandomFaults(run, { step: 2, atUs: 0 }, 0));
  expect(actions.filter(({ action }) => action.do === 'setDisk' || action.do === 'setClock')).toEqual([]);
});

it('says that a broken rule has done no harm this time, and offers the search', async () => {
  await startFaults('#/run?servers=3&break=longerLogWins&at=300ms');
  playToEnd();
  expect(timeline().violations).toEqual([]);
  expect(readHeadline().below).not.toContain(labels.safe);

  render(<FeatureSlot at="card" />);
  await act(() => tab.settle());
  await act(() => tab.settle());
  expect(screen.getByRole('status')).toHaveTextContent(labels.bugNotShown);

  fireEvent.click(screen.getByRole('button'));
  expect(app()).toMatchObject({ route: { part: 'search' }, searchRequest: { aim: { kind: 'anyRule' } } });
});
