import { act, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import PicturePanel from '#page/diagrams/picture-panel.tsx';
import { fillTemplate } from '#texts/template.ts';
import { en } from '../../english.ts';
import { patternOf } from '../../text-patterns.ts';
import { app, openSceneAt, seekToMs } from '../page.tsx';

beforeEach(() => openSceneAt('term-is-a-clock'));

const rows = () =>
  screen
    .getAllByRole('row')
    .slice(1)
    .map((row) =>
      within(row)
        .getAllByRole('cell')
        .map(({ textContent }) => textContent)
        .join(' '),
    );

it('grows with the cursor, marks the current event, and links to the others', async () => {
  render(<PicturePanel />);
  expect(await screen.findByText(en.twoClocks.nothing)).toBeInTheDocument();
  seekToMs(80);
  expect(rows()).toEqual([
    '0 + 1 1 stays 3',
    'max(0, 1) + 1 2 max(3, 3) 3',
    'max(0, 1) + 1 2 max(5, 3) 5',
    'max(1, 2) + 1 3 max(3, 3) 3',
    'max(3, 2) + 1 4 max(3, 5) 5',
  ]);
  act(() => app().stepForward());
  expect(rows().at(-1)).toBe('4 + 1 5 5 + 1 6');
  const marked = screen.getAllByRole('row').filter((row) => row.getAttribute('aria-current') === 'true');
  expect(marked).toHaveLength(1);
  expect(marked[0]).toHaveTextContent(`#6 ${fillTemplate(en.eventTitles.timesOut, { who: 'S1', term: 6 })}`);
  await userEvent.click(screen.getByRole('button', { name: /^#3 S3 rejects/ }));
  expect(app().cursor.step).toBe(3);
  expect(rows()).toHaveLength(3);
});

it('hides the rule for terms until the scene has asked about it', async () => {
  render(<PicturePanel />);
  expect(await screen.findByRole('columnheader', { name: en.twoClocks.term })).toBeInTheDocument();
  seekToMs(80);
  expect(screen.getByRole('columnheader', { name: patternOf(en.twoClocks.termRule) })).toBeInTheDocument();
});
