import { act, fireEvent, render, screen } from '@testing-library/react';
import { expect, it, onTestFinished } from 'vitest';
import { adoptAsExercise } from '#features/find-run/state/example-run.ts';
import { applyEdit } from '#languages/script/page/editing.ts';
import { switchWorkspace, type Workspace } from '#page/commands/workspace.ts';
import { openPane, toggleDebugger } from '#page/layout/panes.ts';
import { openFirstVisitRun } from '#page/scene/first-run.ts';
import { buildShareUrl } from '#page/sharing/share.ts';
import { WorkspaceSwitch } from '#page/shell/workspace-switch.tsx';
import { setWatches } from '#page/store/breakpoints/debug-queries.ts';
import { capturePlace, changePlace } from '#page/store/store.ts';
import { parseQuery } from '#scenario/conditions/compile.ts';
import { en } from '#texts/en/index.ts';
import { app, openSceneAt } from '../page.tsx';
import { Tab } from '../tab.ts';

let tab: Tab;

async function loadTab(address: string): Promise<void> {
  tab = new Tab();
  onTestFinished(() => tab.close());
  await tab.load(address);
}

async function switchTo(...workspaces: readonly Workspace[]): Promise<void> {
  for (const workspace of workspaces) {
    switchWorkspace(workspace);
    await tab.settle();
  }
}

const readPressed = () => screen.getByRole('button', { pressed: true }).textContent;

function readRun() {
  const { source, cursor, scriptDraft, firstVisit } = app();
  return { source, cursor, scriptDraft, firstVisit };
}

it('shows which panes are open, and Script if both are', async () => {
  await loadTab('#/run?servers=3&at=400ms');
  render(<WorkspaceSwitch />);
  expect(readPressed()).toBe(en.topbar.watch);

  act(toggleDebugger);
  expect(readPressed()).toBe(en.topbar.debug);
  await act(() => switchTo('script'));
  expect(readPressed()).toBe(en.actionBar.script);
  await act(() => switchTo('watch'));
  expect(readPressed()).toBe(en.topbar.watch);
});

it.each(['#/scene/first-election', '#/task/two-leaders', '#/run?servers=3&at=400ms'])(
  'returns from an untouched script to %s, even after a reload',
  async (address) => {
    await loadTab(address);
    const before = readRun();

    await switchTo('script');
    expect(app().scenario.script).toBeDefined();
    await tab.reload();
    await switchTo('watch');
    expect(readRun()).toEqual(before);
  },
);

it('returns to the first visit, which undo leaves again', async () => {
  await loadTab('#/');
  openFirstVisitRun();
  const before = readRun();

  await switchTo('script', 'watch');
  expect(readRun()).toEqual({ ...before, firstVisit: true });
  app().undo();
  expect(app().firstVisit).toBe(false);
  expect(app().scriptDraft).not.toBeNull();
});

it('brings back the watches that came with a link', async () => {
  await loadTab('#/run?servers=3&at=400ms');
  const parsed = parseQuery('logsDiffer');
  setWatches('query' in parsed ? [parsed.query] : []);
  await switchTo('debug');
  const [{ url }] = await Promise.all([buildShareUrl(''), tab.settle()]);
  await tab.load(url);

  await switchTo('script', 'debug');
  expect(app().watches.map(({ source }) => source)).toEqual(['logsDiffer']);
});

it('keeps an edited script as the run, and its half-typed line', async () => {
  await loadTab('#/scene/first-election');
  await switchTo('script');
  const script = 'servers: 3\nS2 becomes leader\n';
  applyEdit({ text: script, line: 3 });
  applyEdit({ text: `${script}S2 cra`, line: 3, isTyping: true });
  const { cursor } = app();

  await switchTo('debug');
  expect([app().scriptDraft, app().scenario.script?.text, app().cursor]).toEqual([null, script.trim(), cursor]);
  await switchTo('script');
  expect(app().scriptDraft).toBe(`${script}S2 cra`);
});

async function openLab(): Promise<void> {
  await loadTab('#/run?servers=3');
  changePlace({
    place: adoptAsExercise(capturePlace(), { title: 'Lab', excused: [] } as never),
    cause: 'navigation',
    history: 'skip',
  });
  openPane('code');
}

it.each([
  ['the lab', openLab, en.menus.why.noScriptInLab],
  ['another protocol', () => openSceneAt('two-proposers'), en.menus.why.onlyRaft],
])('says why Script is disabled in %s', async (_, open, reason) => {
  await open();
  render(<WorkspaceSwitch />);
  const script = screen.getByRole('button', { name: en.actionBar.script });
  expect(script).toHaveAttribute('aria-disabled', 'true');

  fireEvent.click(script);
  expect([app().notice?.text, app().scriptDraft]).toEqual([en.actionBar.unavailable(reason), null]);
});
