import { act, fireEvent, render, screen, within } from '@testing-library/react';
import { beforeEach, describe, expect, it } from 'vitest';
import { returnToOriginal } from '#page/commands/arrow-keys.ts';
import { openImproviseMenu } from '#page/commands/improvise-commands.ts';
import ClusterSettingsDialog from '#page/dialogs/settings-dialog.tsx';
import { WhatIfActions } from '#page/headline/headline-actions.tsx';
import { ContextMenu } from '#page/menus/context-menu.tsx';
import { serverCount } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { app } from '../page.tsx';
import { Tab } from '../tab.ts';

const { settings } = en.dialogs;

let tab: Tab;
beforeEach(() => {
  tab = new Tab();
  return () => tab.close();
});

function pressInMore(key: string): void {
  act(openImproviseMenu);
  fireEvent.keyDown(screen.getByRole('menu'), { key });
}

async function runWithServers(count: number): Promise<HTMLElement> {
  const dialog = render(<ClusterSettingsDialog />).container;
  fireEvent.change(within(dialog).getByLabelText(settings.servers), { target: { value: String(count) } });
  fireEvent.click(within(dialog).getByRole('button', { name: settings.apply }));
  await tab.settle();
  return dialog;
}

describe.each(['#/scene/first-election?stop=2', '#/scene/first-election?stop=2&m=stage'])('%s', (address) => {
  async function expectWayBack(change: () => Promise<unknown>, servers: number): Promise<void> {
    await tab.load(address);
    const { source, cursor, linkOptions } = app();
    await change();
    expect(serverCount(app().scenario)).toBe(servers);

    await tab.reload();
    render(<WhatIfActions />);
    fireEvent.click(screen.getByRole('button', { name: en.scenePlayback.toScene }));
    expect(app()).toMatchObject({ source, cursor, linkOptions });
    expect(serverCount(app().scenario)).toBe(5);
  }

  it('runs with four servers, says what it has left out, and leads back', () =>
    expectWayBack(async () => {
      await runWithServers(4);
      expect(app().notice?.text).toContain(en.branches.variant.settingsLeftOut(['S5']));
    }, 4));

  it('leads back from a new cluster', () =>
    expectWayBack(async () => {
      render(<ContextMenu />);
      pressInMore('3');
      await tab.settle();
    }, 3));
});

it('gives the reason for a refusal in the sticky footer', async () => {
  await tab.load('#/scene/committing-own-term');
  const dialog = await runWithServers(9);
  const problems = within(dialog).getByRole('alert');
  expect(problems).toHaveTextContent(en.branches.variant.startDoesNotFit(9));
  expect(problems.parentElement?.tagName).toBe('FOOTER');
});

it.each(['committing-own-term', 'old-term-trap', 'two-leaders', 'old-and-new', 'joint-consensus', 'asked-twice'])(
  'names no path of the file if %s refuses three servers',
  async (id) => {
    await tab.load(`#/scene/${id}`);
    const alert = within(await runWithServers(3)).queryByRole('alert');
    expect(alert?.textContent ?? '').not.toMatch(/\w\[\d|\w\.\w/);
  },
);

describe('the speed of a scene’s what-if', () => {
  beforeEach(async () => {
    await tab.load('#/scene/first-election?stop=2');
    render(<ContextMenu />);
  });

  it('is automatic, until the scene goes on', async () => {
    pressInMore('r');
    expect(app().speed).toBeNull();
    await tab.reload();
    expect(app().speed).toBeNull();
    act(returnToOriginal);
    expect(app().speed).toBe(0.02);
  });

  it('is the one that the user has chosen', () => {
    act(() => app().setSpeed(0.5));
    pressInMore('r');
    expect(app().speed).toBe(0.5);
  });
});
