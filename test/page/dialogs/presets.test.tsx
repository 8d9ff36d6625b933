import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { en } from '#texts/en/index.ts';
import { openDefaultRun, renderDialog } from '../page.tsx';

it('names the differences from real etcd when its preset is chosen', async () => {
  const { title, preset, etcdDifferences } = en.dialogs.settings;
  openDefaultRun();
  await renderDialog({ kind: 'settings' }, title);
  expect(screen.queryByText(etcdDifferences)).toBeNull();
  await userEvent.selectOptions(screen.getByRole('combobox', { name: preset }), 'etcd');
  expect(screen.getByText(etcdDifferences)).toBeVisible();
});
