import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { getRestartCommand } from '#page/commands/bar-commands.ts';
import { findPartitionSides, listServerAddresses } from '#page/commands/topology.ts';
import { ContextMenu } from '#page/menus/context-menu.tsx';
import { serializeActions } from '#page/store/branches/scenario-actions.ts';
import { createCommandContext } from '#page/store/command.ts';
import { appStore } from '#page/store/store.ts';
import { getScenarioTitle } from '#page/store/texts.ts';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import { createFigureInput } from '#picture/figure-input.ts';
import type { Scenario } from '#scenario/types.ts';
import { listHeadlines } from '#story/headlines.ts';
import { en } from '#texts/en/index.ts';
import { flatten } from '../../picture/figure-inputs.ts';
import { runTimeline } from '../../run-timeline.ts';
import { startingWith } from '../../text-patterns.ts';
import {
  app,
  applyActions,
  getRaftState,
  openDefaultRun,
  seekToMs,
  serverUpStates,
  timeline,
  world,
} from '../page.tsx';

function open(changes: Partial<Scenario> = {}, atMs = 900): void {
  openDefaultRun(
    { actions: [{ at: 700, do: 'submit', client: 'C1', command: 'set x 1', server: 'leader' }], ...changes },
    atMs,
  );
  render(<ContextMenu />);
}

/** Presses a key in the menu and plays on. Checks that the scenario and the actions, which a link holds, give this run. */
async function improvise(key: string, forMs: number): Promise<void> {
  await userEvent.keyboard(`m${key}`);
  act(() => {
    while (app().progress !== null) appStore.playhead.frame(0);
  });
  seekToMs(app().cursor.atUs / 1000 + forMs);
  const { step } = app().cursor;
  const replayed = runTimeline({ ...app().scenario, actions: serializeActions(timeline().spec) }, { steps: step });
  expect([stateHash(replayed.worldAt(step)), timeline().violations]).toEqual([stateHash(world()), []]);
}

const getVoters = () => findCurrentLeader(world())?.raft.configuration.voters;

it.each([3, 4, 5, 7, 9].flatMap((servers) => [1, 2, 3].map((seed) => ({ servers, seed }))))(
  'causes a split vote among $servers servers with seed $seed',
  async (changes) => {
    open(changes);
    const { step } = app().cursor;
    await improvise('v', 100);
    expect(listHeadlines(timeline(), step, app().cursor.step).some(({ fact }) => fact.kind === 'splitVote')).toBe(true);
    expect(findCurrentLeader(world())).toBeNull();
  },
);

it('says so if no timeouts split the vote, and changes nothing', async () => {
  open({ servers: 1 });
  await userEvent.keyboard('mv');
  expect([app().notice?.text, timeline().spec.actions.length]).toEqual([
    expect.stringMatching(startingWith(en.actionBar.improvise.noSplitVote)),
    1,
  ]);
});

it('restarts the crashed servers, or else crashes and restarts all', async () => {
  open();
  applyActions({ do: 'crash', server: 2 }, { do: 'crash', server: 4 });
  await improvise('r', 0);
  expect([serverUpStates().includes(false), getRaftState(1).commitIndex]).toEqual([false, 1]);
  await improvise('r', 0);
  expect([serverUpStates().includes(false), getRaftState(1).commitIndex]).toEqual([false, 0]);
});

it('takes a snapshot on the leader, although none is taken automatically', async () => {
  open();
  await improvise('s', 20);
  expect(getRaftState(1).log.baseIndex).toBe(1);
});

it('lets the user choose the server for a snapshot if there is no leader', async () => {
  open();
  applyActions({ do: 'crash', server: 1 });
  await userEvent.keyboard('ms');
  await userEvent.click(screen.getByRole('menuitem', { name: en.actionBar.improvise.snapshot('S4') }));
  seekToMs(920);
  expect([3, 4].map((id) => getRaftState(id).log.baseIndex)).toEqual([0, 1]);
});

it('adds a server on the leader’s side of a partition, and says so', async () => {
  open();
  applyActions({
    do: 'partition',
    groups: [
      [1, 2, 3],
      [4, 5],
    ],
  });
  await userEvent.keyboard('ma');
  act(() => {
    while (app().progress !== null) appStore.playhead.frame(0);
  });

  expect(findPartitionSides(world())).toEqual([
    [1, 2, 3, 6],
    [4, 5],
  ]);
  expect(app().notice?.text).toBe(en.actionBar.improvise.joinsSide('S6', 'S1, S2, S3'));
});

it('drops the title “Five servers” when one is removed', async () => {
  open();
  expect(getScenarioTitle(app())).toBe('Five servers');
  await improvise('x', 100);
  expect(getScenarioTitle(app())).toBeUndefined();
});

it('adds and removes a server in the run so far, however long, without a notice', async () => {
  open({}, 900);
  for (const atMs of [9000, 18_000]) seekToMs(atMs);
  await improvise('a', 0);
  await userEvent.keyboard('mx{Escape}');
  expect(serverUpStates(), 'no removal during a change').not.toContain(false);
  seekToMs(18_400);
  expect([getVoters(), getRaftState(6).log.entryAt(1)?.command.kind]).toEqual([[1, 2, 3, 4, 5, 6], 'client']);
  act(() => app().select({ kind: 'server', id: 3 }));
  await improvise('x', 1000);
  expect([getVoters(), getRaftState(1).currentTerm, app().notice]).toEqual([[1, 2, 4, 5, 6], 1, null]);
});

it('undoes the first added server at once, with the switch that it has turned on', async () => {
  open();
  const before = timeline();
  await improvise('a', 0);
  expect(listServerAddresses(world())).toHaveLength(6);
  act(() => app().undo());
  expect(timeline().spec).toEqual(before.spec);
});

it('shows a server that was shut down and removed as a non-member, and offers no restart', async () => {
  open();
  await improvise('x', 300);
  const { marks } = buildClusterFigure(createFigureInput(app().scenario, timeline(), app().cursor, 0, en));
  const words = flatten(marks).flatMap((mark) => (mark.kind === 'text' ? mark.text : []));
  expect(words).toContain(en.marks.outside);
  expect(words).not.toContain(en.common.down);

  const getRestart = () => getRestartCommand(createCommandContext(world(), app()));
  expect(getRestart().reasonIfNot).toBe(en.actionBar.noneCrashed);
  applyActions({ do: 'crash', server: 2 });
  expect(getRestart().label).toContain('S2');
});

it.each([2, 3, 4, 5, 7, 9])('starts again with logs that a leader repairs, for %i servers', async (servers) => {
  open({ servers });
  await improvise('l', 0);
  const listEnds = () =>
    listServerAddresses(world()).map((id) => `${getRaftState(id).log.lastIndex} ${getRaftState(id).log.lastTerm}`);
  expect(new Set(listEnds()).size).toBeGreaterThanOrEqual(3);
  seekToMs(1000);
  expect([new Set(listEnds()), timeline().violations]).toEqual([new Set(['6 4']), []]);
});

it.each([3, 5, 7])('starts again with %i servers, which can be undone', async (size) => {
  open({ servers: 4 });
  await improvise(String(size), 0);
  expect(listServerAddresses(world())).toHaveLength(size);
  act(() => app().undo());
  expect(listServerAddresses(world())).toHaveLength(4);
});

it.each([false, true])('starts again without changing whether the run plays: %s', async (playing) => {
  open();
  if (playing) act(() => app().play());
  await userEvent.keyboard('m3');
  expect(app()).toMatchObject({ playing, cursor: { step: 0 } });
});
