import { act, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { app, openDefaultRun, renderDialog } from '../../page/page.tsx';
import { en } from './texts.ts';

it('shows the picture that it saves, and pauses the run meanwhile', async () => {
  openDefaultRun({}, 200);
  act(() => app().play());
  const dialog = within(await renderDialog({ kind: 'picture' }, en.figures.title));
  expect(app().playing).toBe(false);
  const shown = (): string => decodeURIComponent(dialog.getByRole<HTMLImageElement>('img').src);
  await userEvent.selectOptions(dialog.getByLabelText(en.figures.picture.of), en.shell.cluster);
  expect(shown()).toContain(`<title>${en.cluster.ring}, 200.000 ms</title>`);
  await userEvent.selectOptions(dialog.getByLabelText(en.figures.picture.of), en.logs.grid);
  await userEvent.selectOptions(dialog.getByLabelText(en.figures.picture.ground), 'dark');
  expect(shown()).toMatch(/<title>Logs, 200\.000 ms<\/title>\n<desc>[^<]+<\/desc>\n<rect [^>]*fill="#14181d"/);
});
