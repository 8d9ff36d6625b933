import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import BreakpointsPane from '#features/debugger/breakpoints/breakpoints-pane.tsx';
import { FEATURES } from '#features/list.ts';
import { ClusterView } from '#page/cluster/cluster-view.tsx';
import { listPageCommands } from '#page/commands/page-commands.ts';
import CommandPaletteDialog from '#page/dialogs/palette-dialog.tsx';
import { buildMenuEntries } from '#page/menus/menu-entries.ts';
import { createCommand, createCommandContext } from '#page/store/command.ts';
import { registerFeatures } from '#page/store/feature.ts';
import { appStore } from '#page/store/store.ts';
import { closeDialog } from '#page/store/view/open-dialog.ts';
import { en } from '#texts/en/index.ts';
import {
  app,
  applyActions,
  currentLeaderId,
  factTypesAtCursor,
  getFirstPaletteResult,
  openDefaultRun,
  openSceneAt,
  renderDialog,
  serverUpStates,
  world,
} from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(620, 460);

beforeEach(() => {
  openDefaultRun({}, 300);
});

it('opens the palette from another search field, which keeps plain letter keys', async () => {
  render(<input type="search" />);
  await userEvent.type(screen.getByRole('searchbox'), 'k');
  expect(appStore.getState().dialog).toBeNull();
  await userEvent.keyboard('{Control>}k{/Control}');
  expect(appStore.getState().dialog).toEqual({ kind: 'palette' });
});

it('runs to a breakpoint on F8 while a field has the focus', async () => {
  render(<BreakpointsPane />);
  await userEvent.type(screen.getByRole('textbox'), 'time > 400{Enter}{F8}');
  expect(screen.getByRole('textbox')).toHaveFocus();
  await expect.poll(() => app().cursor.atUs).toBeGreaterThan(400_000);
  act(() => app().setBreakpoints([]));
});

it('finds the variants of a scene by the scene’s keywords', async () => {
  await getFirstPaletteResult('votedFor disk');
  const { title = '' } = await openSceneAt('one-vote-per-term', 'off');
  expect(screen.getAllByRole('option').filter(({ textContent }) => textContent.includes(title))).toHaveLength(1);
});

it('drops the repeats of a held key that have waited for the page', () => {
  const repeat = (waitedMs: number) => {
    const event = new KeyboardEvent('keydown', { key: 'ArrowRight', shiftKey: true, repeat: true, bubbles: true });
    Object.defineProperty(event, 'timeStamp', { get: () => performance.now() - waitedMs });
    document.body.dispatchEvent(event);
  };
  const { step } = app().cursor;

  repeat(200);
  expect(app().cursor.step).toBe(step);
  repeat(-60_000);
  expect(app().cursor.step).toBe(step + 1);
});

it('keeps the letters typed for the palette while it loads, and takes none for a shortcut', async () => {
  await userEvent.keyboard('{Control>}k{/Control}S1 crash?');
  expect(appStore.getState().dialog).toEqual({ kind: 'palette' });
  render(<CommandPaletteDialog />);
  expect(screen.getByRole('combobox')).toHaveValue('S1 crash?');

  cleanup();
  closeDialog();
  await userEvent.keyboard('?');
  expect(appStore.getState().dialog).toEqual({ kind: 'help' });
});

it('steps through the events after a server was clicked', async () => {
  render(<ClusterView />);
  const { step } = app().cursor;
  await userEvent.click(screen.getByRole('button', { name: /^S2, / }));
  await userEvent.keyboard('{Shift>}{ArrowRight}{/Shift}');
  await act(() => Promise.resolve(appStore.playhead.settle()));
  expect(app().selection).toEqual({ kind: 'server', id: 2 });
  expect(app().cursor.step).toBe(step + 1);
});

it('steps by the rows of the story in a run without stops', async () => {
  openDefaultRun({ actions: [{ at: 400, do: 'crash', server: 'S4' }] });
  await userEvent.keyboard('{ArrowRight}');
  await expect.poll(currentLeaderId).toBe(1);
  await userEvent.keyboard('{ArrowRight}');
  expect(factTypesAtCursor()).toContain('Crashed');
  await userEvent.keyboard('{ArrowLeft}{ArrowLeft}');
  expect(app().cursor.step).toBe(0);
});

it('says why the command of a key is disabled', async () => {
  await userEvent.keyboard('{F8}');
  expect(app().notice?.text).toBe(en.actionBar.unavailable(en.menus.why.noBreakpoint));
});

it.each(['panels', 'presentation'] as const)('binds each key once where the keys of %s work', (section) => {
  const commands = listPageCommands(createCommandContext(world(), app()));
  const active = commands.filter(({ keySection = 'page' }) => ['time', 'page', section].includes(keySection));
  const keys = active.flatMap((command) => command.keys ?? []);
  expect(keys).toEqual([...new Set(keys)]);
});

it('gives one record a key, a menu entry, a palette entry and a row in the help', async () => {
  const run = vi.fn();
  const command = createCommand('wave', 'Wave a flag', run, { keys: ['G'], mainMenu: ['app'] });
  registerFeatures([...FEATURES, { commands: ({ kind }) => (kind === 'cluster' ? [command] : []) }]);
  await userEvent.keyboard('g');
  expect(run).toHaveBeenCalledOnce();
  expect(buildMenuEntries({ kind: 'page' }, createCommandContext(world(), app())).at(-1)).toBe(command);
  expect(await getFirstPaletteResult('wave')).toMatch(/^Wave a flag/);
  cleanup();
  await renderDialog({ kind: 'help' }, en.dialogs.help.title);
  expect(screen.getByRole('row', { name: /Wave a flag/ })).toHaveTextContent(/^G/);
});

it('gives Space to a button only if the keyboard has focused it', async () => {
  const onClick = vi.fn();
  render(<input type="button" onClick={onClick} />);
  await userEvent.click(screen.getByRole('button'));
  await userEvent.keyboard(' ');
  expect(app().playing).toBe(true);
  await userEvent.keyboard(' ');
  expect(app().playing).toBe(false);
  onClick.mockClear();
  await userEvent.keyboard('{Tab}{Tab} ');
  expect([app().playing, onClick.mock.calls.length]).toEqual([false, 1]);
});

it.each([
  ['Russian', { key: 'я', code: 'KeyZ' }, true],
  ['German, on its Z', { key: 'z', code: 'KeyY' }, true],
  ['French, on its W', { key: 'w', code: 'KeyZ' }, false],
  ['Polish, with AltGr', { key: 'ż', code: 'KeyZ', altKey: true }, false],
])('finds Ctrl Z in this layout: %s', (_, key, undoes) => {
  applyActions({ do: 'crash', server: 1 });
  fireEvent.keyDown(document.body, { ...key, ctrlKey: true });
  expect(serverUpStates()[0]).toBe(undoes);
});

it('opens the debugger and the palette in a Russian layout', () => {
  fireEvent.keyDown(document.body, { key: 'з', code: 'KeyP' });
  expect(app().panes?.isDebuggerOpen).toBe(true);
  fireEvent.keyDown(document.body, { key: 'з', code: 'KeyP' });
  fireEvent.keyDown(document.body, { key: 'л', code: 'KeyK', ctrlKey: true });
  expect(app().dialog).toEqual({ kind: 'palette' });
});

it.each([
  ['German Option', { key: ']', code: 'Digit6', altKey: true }, true],
  ['French Option', { key: ']', code: 'Minus', altKey: true, shiftKey: true }, true],
  ['AltGr', { key: ']', code: 'Digit9', altKey: true, ctrlKey: true }, true],
  ['Russian', { key: 'ъ', code: 'BracketRight' }, true],
  ['US with Alt', { key: ']', code: 'BracketRight', altKey: true }, false],
  ['German ü', { key: 'ü', code: 'BracketLeft' }, false],
])('changes the speed only for a bracket: %s', (_, key, changes) => {
  const { speed } = app();
  fireEvent.keyDown(document.body, key);
  expect(app().speed !== speed).toBe(changes);
});

it('names the Command key on a Mac', async () => {
  const userAgent = vi.spyOn(navigator, 'userAgent', 'get').mockReturnValue('Mozilla/5.0 (Macintosh)');
  onTestFinished(() => userAgent.mockRestore());
  const help = await renderDialog({ kind: 'help' }, en.dialogs.help.title);
  expect(help).toHaveTextContent('⌘ K');
  expect(help).not.toHaveTextContent('Ctrl');
});
