import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import ClientCommandDialog from '#page/dialogs/command-dialog.tsx';
import { en } from '../../english.ts';
import { app, openDefaultRun, seekToMs, timeline } from '../page.tsx';

const labels = en.dialogs.command;

async function readFromFurtherClient(clients: number) {
  openDefaultRun({ clients });
  seekToMs(600);
  const before = timeline();
  render(<ClientCommandDialog request={{ kind: 'command', client: 'further', server: 3, written: 'get x' }} />);
  await userEvent.selectOptions(screen.getByLabelText(labels.read), 'local');
  await userEvent.click(screen.getByText(labels.send));
  return before;
}

it('adds a second client for a read, and keeps the run up to that moment', async () => {
  const before = await readFromFurtherClient(1);
  const { step, atUs } = app().cursor;

  expect([timeline().spec.clients, atUs]).toEqual([2, 600_000]);
  expect(
    timeline()
      .worldAt(step - 1)
      .hosts.slice(0, 5),
  ).toEqual(before.worldAt(step - 1).hosts.slice(0, 5));
  expect(timeline().appliedActions.at(-1)?.action).toMatchObject({ address: 102, order: { server: 3, read: 'local' } });
});

it('uses the second client if there is one', async () => {
  await readFromFurtherClient(2);
  expect(app().branches).toHaveLength(1);
  expect(timeline().appliedActions.at(-1)?.action).toMatchObject({ address: 102 });
});
