import { act, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import ComparisonView from '#features/debugger/what-ifs/comparison-view.tsx';
import { openText } from '#languages/script/page/editing.ts';
import { getDraft } from '#languages/script/page/script-drafts.ts';
import { withScriptVersion } from '#languages/script/page/versions.ts';
import { HeadlineActions, WhatIfActions } from '#page/headline/headline-actions.tsx';
import * as scrolling from '#page/input/scrolling.ts';
import { askWhyNot, openPane } from '#page/layout/panes.ts';
import { getLayout } from '#page/layout/use-layout.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import { compareWith, getComparedBranches } from '#page/store/branches/comparison.ts';
import { openVariant, showVariantBeside, withRaftRules } from '#page/store/branches/variants.ts';
import { getCurrentBranch } from '#page/store/current-run.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { appStore } from '#page/store/store.ts';
import { appendLinkScreen } from '#scenario/links/link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import {
  app,
  applyActions,
  copyPlaceThroughJson,
  openDefaultRun,
  openSceneAt,
  renderDialog,
  seekStep,
  seekToMs,
  select,
  serverUpStates,
  timeline,
  world,
} from '../../page/page.tsx';
import { stubElementSize } from '../../page/stub-element-size.ts';
import { ANY, exactly, patternOf, startingWith } from '../../text-patterns.ts';

stubElementSize(1200, 600);

const { side } = en.branches;

beforeEach(() => {
  openDefaultRun({}, 500);
  applyActions({ do: 'crash', server: 1 }, { do: 'crash', server: 5 });
  seekToMs(700);
});

const shrink = (): void => act(() => void openVariant((scenario) => ({ ...scenario, servers: 3 }), 'three'));

describe('a change of settings', () => {
  it('keeps the actions, the moment and the old run, and offers the comparison', async () => {
    const dialog = await renderDialog({ kind: 'settings' }, en.dialogs.settings.title);
    await userEvent.click(within(dialog).getByLabelText(en.dialogs.settings.switches.preVote));
    await userEvent.click(within(dialog).getByText(en.dialogs.settings.apply));
    expect(serverUpStates()).toEqual([false, true, true, true, false]);
    expect(app().cursor.atUs).toBe(700_000);
    expect(getCurrentBranch(app()).name).toMatch(exactly(en.branches.variant.flag('PreVote', true)));
    render(<WhatIfActions />);
    await userEvent.click(screen.getByRole('button', { name: en.branches.compare }));
    expect(getComparedBranches(app())?.map(({ id }) => id)).toEqual([1, 2]);
    act(() => app().switchBranch(1));
    expect(app().scenario.raft?.preVote).not.toBe(true);
  });

  it('lists an action that names a server that is gone', async () => {
    shrink();
    await expect
      .poll(() => app().notice?.text)
      .toContain(en.branches.variant.lacks.hosts(fillTemplate(en.actions.crash.sentence, { server: 'S5' })));
    expect(serverUpStates()).toEqual([false, true, true]);
  });

  it('leaves the narration with the old run', async () => {
    const scene = await openSceneAt('figure-8', 'off', 100);
    act(() => void openVariant(withRaftRules, 'Raft'));
    expect(app().scenario).not.toHaveProperty('beats');
    expect(app().scenario).not.toHaveProperty('title');
    act(() => app().switchBranch(1));
    expect(app()).toMatchObject({ scenario: scene, source: { kind: 'scene' } });
  });

  it('survives in a stored session, with the comparison', () => {
    shrink();
    act(() => compareWith(1));
    const restored = copyPlaceThroughJson();
    expect(restored.branches.map((branch) => branch.timeline.spec.servers)).toEqual([5, 3]);
    expect(restored.besideId).toBe(1);
  });
});

it('offers the 2015 fix once the membership bug has struck, and shows it beside the bug', async () => {
  await openSceneAt('one-at-a-time', 'off');
  seekToMs(600);
  render(<HeadlineActions />);
  await userEvent.click(await screen.findByRole('button', { name: en.narration.compareWithFix }));
  expect(app().scenario.title).toBe(en.narration.withFix);
  expect(app().cursor.atUs).toBe(600_000);
  expect(getComparedBranches(app())?.map((branch) => branch.timeline.violations.length > 0)).toEqual([true, false]);
});

it('offers sessions once a snapshot has hidden a duplicate, and shows them beside it', async () => {
  openDefaultRun(
    {
      servers: 3,
      raft: { sessions: 'scanLog', clientRetries: 3, snapshotEntries: 1 },
      actions: [
        { at: 400, do: 'submit', client: 'C1', command: 'add x 1' },
        { at: 410, do: 'cut', from: 'leader', to: 'C1' },
        { at: 600, do: 'healAll' },
      ],
    },
    3000,
  );
  render(<HeadlineActions />);
  await userEvent.click(await screen.findByRole('button', { name: en.narration.compareWithSessions }));
  expect(getComparedBranches(app())?.map((branch) => branch.timeline.violations.length > 0)).toEqual([true, false]);
});

it('shows a bug beside Raft as two stories with one beginning, and steps through both', async () => {
  const { beats: _, ...scenario } = await openSceneAt('figure-8', 'off');
  act(() => app().openScenario(scenario, { kind: 'custom' }));
  act(() => void showVariantBeside(withRaftRules, ['bug', 'Raft']));
  act(() => app().jump(['violation'], 1));
  render(<ComparisonView />);
  const first = await screen.findByRole('button', { name: startingWith(en.branches.side.part(ANY, ANY)) });
  const rowsOf = (name: string) => within(screen.getByRole('region', { name }));
  expect(screen.getByRole('region', { name: 'bug' })).toHaveTextContent(en.topbar.notRaft);
  expect(screen.getByRole('region', { name: 'Raft' })).not.toHaveTextContent(en.topbar.notRaft);
  expect(rowsOf('bug').getAllByRole('button', { name: patternOf(en.story.deviations.oldTerm) })).not.toEqual([]);
  expect(rowsOf('Raft').getAllByRole('button', { name: patternOf(en.story.logs.withholds.oldTerm) })).not.toEqual([]);
  expect(
    screen.getAllByRole('button', { name: patternOf(en.story.elections.wins, { candidate: 'S5', term: 3 }) }),
  ).toHaveLength(1);
  await userEvent.click(first);
  expect(appStore.getState().firstDifferenceUs).toBe(app().cursor.atUs);
  expect(screen.getAllByRole('button', { current: 'step' })).toHaveLength(2);
  seekStep(1);
  expect(screen.getAllByRole('button', { current: 'step' })).toHaveLength(1);
  const { cursor } = app();
  await userEvent.click(screen.getByRole('button', { name: side.goThereName('Raft') }));
  expect(app()).toMatchObject({ cursor, branchId: 2, besideId: 1 });
  await userEvent.click(screen.getByRole('button', { name: side.close }));
  expect(screen.queryByRole('region', { name: side.title })).toBeNull();
});

describe('a link', () => {
  async function reopen(hash: string) {
    openDefaultRun({ seed: 99 });
    return act(() => openUrlHash(hash));
  }

  it('has no new part if the screen has nothing to say', async () => {
    openDefaultRun({}, 100);
    expect(await buildLinkHash()).toMatch(/^#\/run\/v7\.[\w-]+\.[0-9a-f]{8}$/);
  });

  it('carries a comparison, and the command line takes its first run', async () => {
    shrink();
    act(() => compareWith(1));
    const { cursor } = app();
    const expected = stateHash(world());
    const hash = await buildLinkHash();
    expect(await reopen(hash)).toEqual({ kind: 'fine' });
    expect(getComparedBranches(app())?.map(({ name }) => name)).toEqual(['original', 'three']);
    expect(app().cursor).toEqual(cursor);
    expect(stateHash(world())).toBe(expected);
  });

  it('of a scene stays a scene link, and carries the comparison, the selection and the question', async () => {
    await openSceneAt('figure-8', 'off', 100);
    act(() => void openVariant(withRaftRules, 'Raft'));
    act(() => compareWith(1));
    select({ kind: 'server', id: 3 });
    act(() => askWhyNot({ kind: 'lead', server: 3 }));
    const hash = await buildLinkHash();
    expect(hash).toMatch(/^#\/scene\/figure-8\/off\?s=\d+.*&show=[\w-]{1,400}$/);
    for (const received of [hash, `${hash}).`, `${hash.slice(0, -20)}\n${hash.slice(-20)} and so on`]) {
      expect(await reopen(received)).toEqual({ kind: 'fine' });
      expect(timeline().spec.broken).toEqual([]);
      expect(app().selection).toEqual({ kind: 'server', id: 3 });
      expect(appStore.getState().whyNot).toEqual({ kind: 'lead', server: 3 });
    }
  });

  it('opens its run and says so if the part about the screen is damaged or names what is not there', async () => {
    openDefaultRun({}, 100);
    const plain = await buildLinkHash();
    const patch = { members: { servers: 99 } };
    const beside = { patch, names: ['a', 'b'] as [string, string], step: 0, fingerprint: '', isCurrent: false };
    const screens = [
      { selection: { kind: 'server', id: 8 } },
      { whyNot: { kind: 'lead', server: 8 } },
      { beside },
    ] as const;
    const links = await Promise.all(
      screens.map((linkScreen) => appendLinkScreen(plain, linkScreen, deflateCompression)),
    );
    for (const hash of [...links, `${plain}?show=`, `${links[0]?.slice(0, -3)}`]) {
      expect(await reopen(hash)).toEqual({ kind: 'badScreen' });
      expect(app()).toMatchObject({ cursor: { atUs: 100_000 }, selection: null, besideId: null });
    }
  });

  it.each([
    [['logs', 'spaceTime', 'events', 'details'], null, 'story'],
    [['details', 'list-whatIfs', 'events', 'logs', 'spaceTime'], 'lists', 'code'],
    [['list-whatIfs'], null, 'story'],
    [['list-events', 'events', 'list-watches'], 'servers', 'story'],
    [['logs', 'spaceTime', 'events', 'details'], 'time', 'spaceTime'],
    [['spaceTime', 'logs', 'events', 'details'], 'event', 'code'],
    [['details', 'logs'], null, 'code'],
    [['details', 'logs'], 'story', 'story'],
    [['rules', 'logs'], 'story', 'code'],
    [['logs'], 'now', 'story'],
  ])('of a release with the tabs %j, maximising %s, opens %s', async (tabs, maximised, front) => {
    const panes = { isOpen: true, tabs, maximised };
    await reopen(await appendLinkScreen(await buildLinkHash(), { panes }, deflateCompression));
    expect(getLayout(app()).tabs?.active).toBe(front);
  });

  it('carries the panes', async () => {
    act(() => openPane('spaceTime'));
    const { panes, tabs } = app();
    await reopen(await buildLinkHash());
    expect(app()).toMatchObject({ panes, tabs });
  });
});

it('shows a comparison that is hidden behind another tab', async () => {
  shrink();
  compareWith(1);
  openPane('code');
  await renderDialog({ kind: 'branches' }, en.branches.title);
  expect(screen.getByText(/A variant of “original”/)).toBeInTheDocument();
  await userEvent.click(screen.getByRole('button', { name: en.branches.compareName('original') }));
  expect(getLayout(app())).toMatchObject({ isComparison: true, tabs: { active: 'story' } });
});

it('does not call two runs the same before it has compared them', async () => {
  shrink();
  act(() => compareWith(1));
  render(<ComparisonView />);
  expect(screen.queryByText(side.together)).toBeNull();
  expect(await screen.findByText(startingWith(en.branches.side.part(ANY, ANY)))).toBeVisible();
});

it('opens where the runs part, even if the cursor is far before that', async () => {
  const scroll = vi.spyOn(scrolling, 'scrollIntoSight');
  onTestFinished(() => scroll.mockRestore());
  seekToMs(600);
  applyActions({ do: 'crash', server: 2 });
  seekStep(1);
  act(() => compareWith(1));
  render(<ComparisonView />);
  await expect.poll(() => scroll.mock.lastCall?.[0]).toBe(document.querySelector('.sides'));
});

describe('what was changed', () => {
  const { received, variant } = en.branches;
  const readChanges = () => document.querySelector('.comparison-changes')?.textContent;

  function compare(): void {
    act(() => compareWith(1));
    render(<ComparisonView />);
  }

  it('names an action from either side, and keeps a later moment in view', async () => {
    const scroll = vi.spyOn(scrolling, 'scrollIntoSight');
    onTestFinished(() => scroll.mockRestore());
    seekToMs(600);
    applyActions({ do: 'crash', server: 2 });
    seekToMs(900);
    compare();
    await screen.findByText(startingWith(side.part(ANY, ANY)));
    expect(scroll.mock.lastCall?.[0]).toBe(document.querySelector('.side[aria-current] .story-row[aria-current]'));

    const added = received.added(en.pins.at(fillTemplate(en.actions.crash.sentence, { server: 'S2' }), '600'));
    await expect.poll(readChanges).toContain(added);
    await userEvent.click(screen.getByRole('button', { name: side.goThereName('original') }));
    await expect.poll(readChanges).toContain(added);
  });

  it('does not name a hidden rule', () => {
    openDefaultRun({ broken: ['voteTwice'], secret: true }, 100);
    act(() => void openVariant(withRaftRules, 'Raft'));
    compare();
    expect(readChanges()).toBe(`${side.changed('Raft')} ${received.settings(variant.secretRule)}`);
  });

  it('quotes the lines in which two versions of a script differ', async () => {
    await scriptRuntimePort.load();
    openText('servers: A B C\nA wins\nA crashes');
    const { scenario } = getDraft('servers: A B C\nA wins\nB crashes');
    appStore.setState(withScriptVersion(app(), scenario, String));
    compare();
    expect(readChanges()).toContain(`${received.added('“B crashes”')} ${received.removed('“A crashes”')}`);
  });
});
