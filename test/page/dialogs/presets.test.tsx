import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { en } from '../../english.ts';
import { openDefaultRun, renderDialog } from '../page.tsx';

it('names the differences from real etcd when its preset is chosen', async () => {
  const { title, preset } = en.dialogs.settings;
  const { etcdDifferences } = en.dialogs.settingsHelp;
  openDefaultRun();
  await renderDialog({ kind: 'settings' }, title);
  expect(screen.queryByText(etcdDifferences)).toBeNull();
  await userEvent.selectOptions(screen.getByRole('combobox', { name: preset }), 'etcd');
  expect(screen.getByText(etcdDifferences)).toBeVisible();
});

it.each([
  ['membership', 'single', 'commitBeforeChange'],
  ['reads', 'lease', 'stickiness'],
] as const)('choosing %s: %s ticks %s, which can be cleared again', async (setting, choice, safeguard) => {
  const { title, more, switches } = en.dialogs.settings;
  const { safeguards } = en.dialogs.settingsHelp;
  openDefaultRun();
  await renderDialog({ kind: 'settings' }, title);
  await userEvent.click(screen.getByText(more));
  await userEvent.selectOptions(screen.getByRole('combobox', { name: switches[setting] }), choice);
  const checkbox = screen.getByRole('checkbox', { name: switches[safeguard] });
  expect(checkbox).toBeChecked();
  expect(screen.getByText(safeguards[choice])).toBeVisible();

  await userEvent.click(checkbox);
  expect(checkbox).not.toBeChecked();
});
