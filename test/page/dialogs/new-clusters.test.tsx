import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import ClusterSettingsDialog from '#page/dialogs/settings-dialog.tsx';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { serverCount } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { app, openDefaultRun } from '../page.tsx';

it('starts a new cluster from the settings, and closes them', async () => {
  openDefaultRun({}, 300);
  openDialog({ kind: 'settings' });
  render(<ClusterSettingsDialog />);

  await userEvent.click(screen.getByRole('button', { name: en.dialogs.newClusters.cluster(7) }));
  expect([serverCount(app().scenario), app().cursor.step, app().dialog]).toEqual([7, 0, null]);
});
