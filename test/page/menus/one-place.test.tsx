import { act, render, screen } from '@testing-library/react';
import { beforeEach, expect, it } from 'vitest';
import { listCommands } from '#page/commands/commands.ts';
import { ContextMenu } from '#page/menus/context-menu.tsx';
import { TopBar } from '#page/shell/top-bar.tsx';
import { createCommandContext } from '#page/store/command.ts';
import { openMenu } from '#page/store/view/open-menu.ts';
import { resizeViewport } from '#page/store/view/page-actions.ts';
import type { MenuTarget } from '#page/store/view/view-types.ts';
import { en } from '#texts/en/index.ts';
import { app, openDefaultRun, world } from '../page.tsx';

const MENU = { kind: 'page' } as const;
const MORE = { kind: 'actions', menu: 'improvise' } as const;

beforeEach(() => {
  openDefaultRun({}, 500);
  render(<TopBar />);
  render(<ContextMenu />);
});

function listEntries(target: MenuTarget): string[] {
  act(() => openMenu(target, { x: 0, y: 0 }));
  return screen.getAllByRole('menuitem').map((item) => item.firstChild?.firstChild?.textContent ?? '');
}

const listPageCommands = () => listCommands({ kind: 'cluster' }, createCommandContext(world(), app()));

it('has at most 21 entries in Menu and More on a laptop, and the others in the palette', () => {
  const entries = [MENU, MORE].flatMap(listEntries);
  expect(entries.length).toBeLessThanOrEqual(21);

  for (const id of ['present', 'share', 'script', 'cluster.3', 'messyLogs', 'typeLogs', 'buildRaft', 'symptoms']) {
    const command = listPageCommands().find((other) => other.id === id);
    expect(command).toMatchObject({ reasonIfNot: null });
    expect(command?.palette).toBeUndefined();
    expect(entries).not.toContain(command?.label);
  }
});

it('has in Menu what the top bar lacks or hides', () => {
  act(() => resizeViewport({ ...app().viewport, screen: 'phone' }));
  screen.getByRole('button', { name: en.topbar.share }).style.display = 'none';
  expect(listEntries(MENU)).toEqual(expect.arrayContaining([en.menus.present, en.actionBar.script, en.menus.share]));
});

it('shows the keys of More after M, so that none reads like a key of the page', () => {
  listEntries(MORE);
  const shown = [...screen.getByRole('menu').querySelectorAll('kbd')].map(({ textContent }) => textContent);
  expect(shown).toEqual(['M F', 'M V', 'M R', 'M A', 'M X']);
});
