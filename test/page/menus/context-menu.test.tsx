import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { listCommands } from '#page/commands/commands.ts';
import { selectAndOpenMenu } from '#page/input/pointing.ts';
import { ContextMenu } from '#page/menus/context-menu.tsx';
import { createCommandContext } from '#page/store/command.ts';
import { openMenu } from '#page/store/view/open-menu.ts';
import { en } from '#texts/en/index.ts';
import { app, factTypesAtCursor, openDefaultRun, serverUpStates, world } from '../page.tsx';

beforeEach(() => openDefaultRun({}, 300));

it('supports keyboard navigation, and restores focus', async () => {
  render(
    <>
      <button type="button">opener</button>
      <ContextMenu />
    </>,
  );
  screen.getByRole('button', { name: 'opener' }).focus();
  act(() => openMenu({ kind: 'server', id: 3 }, { x: 10, y: 10 }));
  expect(screen.getByRole('menu', { name: en.menus.title('S3') })).toBeInTheDocument();
  expect(screen.getByRole('menuitem', { name: en.menus.crash })).toHaveFocus();
  await userEvent.keyboard('{ArrowDown}');
  expect(screen.getByRole('menuitem', { name: en.menus.pause })).toHaveFocus();
  await userEvent.keyboard('{End}');
  expect(screen.getByRole('menuitem', { name: en.menus.details })).toHaveFocus();
  await userEvent.keyboard('{Escape}');
  expect(screen.queryByRole('menu')).not.toBeInTheDocument();
  expect(screen.getByRole('button', { name: 'opener' })).toHaveFocus();
});

it('pauses on a click, and resumes after the cluster is changed', async () => {
  const { container } = render(<ContextMenu />);
  act(() => app().play());
  act(() => selectAndOpenMenu({ kind: 'server', id: 3 }, container));
  expect(app()).toMatchObject({ playing: false, selection: { kind: 'server', id: 3 } });
  await userEvent.click(screen.getByRole('menuitem', { name: en.menus.more }));
  await userEvent.click(screen.getByRole('menuitem', { name: en.menus.groups.clock }));
  await userEvent.click(screen.getByRole('menuitem', { name: en.menus.clockFast }));
  expect(factTypesAtCursor()).toContain('ClockSet');
  expect(app().playing).toBe(true);
});

it('runs the chosen command, but not a disabled one', async () => {
  render(<ContextMenu />);
  act(() => openMenu({ kind: 'server', id: 3 }, { x: 10, y: 10 }));
  await userEvent.click(screen.getByRole('menuitem', { name: en.menus.groups.connections }));
  const heal = screen.getByRole('menuitem', { name: `${en.menus.healServer} ${en.menus.notNow(en.menus.why.notCut)}` });
  expect(heal).toHaveAttribute('aria-disabled', 'true');
  await userEvent.click(heal);
  expect(screen.getByRole('menu')).toBeInTheDocument();
  await userEvent.keyboard('{ArrowLeft}');
  await userEvent.click(screen.getByRole('menuitem', { name: en.menus.crash }));
  expect(screen.queryByRole('menu')).not.toBeInTheDocument();
  expect(serverUpStates()[2]).toBe(false);
});

it('has no two items in a leader’s menu that differ only by an ellipsis', () => {
  const commands = listCommands({ kind: 'server', id: 1 }, createCommandContext(world(), app()));
  const labels = commands.map(({ label }) => label.replace('…', ''));
  expect(commands.map(({ id }) => id)).toEqual(expect.arrayContaining(['send', 'sendCommand']));
  expect(labels).toEqual([...new Set(labels)]);
});
