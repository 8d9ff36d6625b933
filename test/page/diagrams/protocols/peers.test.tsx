import { act, render, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { listCommands } from '#page/commands/commands.ts';
import ProcessesView from '#page/diagrams/protocols/processes-view.tsx';
import { createCommandContext } from '#page/store/command.ts';
import { protocolTexts } from '#texts/en/protocols/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { startingWith } from '../../../text-patterns.ts';
import { app, goToNextStop, openSceneAt, timeline, world } from '../../page.tsx';

const commandsOf = (id: number) => listCommands({ kind: 'server', id }, createCommandContext(world(), app()));

it('offers a join for a node outside the Chord ring, and a lookup of every key for a node inside', async () => {
  await openSceneAt('chord', null, 10);
  expect(commandsOf(7).map(({ label }) => label)).toContain(fillTemplate(protocolTexts.join, { to: 'N4' }));
  expect(commandsOf(7).map(({ label }) => label)).not.toContain(fillTemplate(protocolTexts.join, { to: 'N2' }));
  const lookup = commandsOf(2).find(({ label }) => label === fillTemplate(protocolTexts.get, { key: 7 }));
  act(() => lookup?.run());
  timeline().extendTo({ atUs: 100_000 });
  const found = Array.from({ length: timeline().steps }, (_, step) => timeline().eventsOf(step + 1)).flat();
  expect(found.some(({ server, fact }) => server === 2 && fact.type === 'Did' && fact.deed === 'learnsValue')).toBe(
    true,
  );
});

it('compares four systems when the scene has asked its questions, and not before', async () => {
  await openSceneAt('who-has-the-file');
  render(<ProcessesView />);
  goToNextStop(2);
  expect(screen.queryByText(protocolTexts.filesTable.title)).toBeNull();
  goToNextStop(2);
  // The layout makes room for the table at once, and the page counts as loading until it is there.
  expect(document.querySelector('.file-systems [data-coming]')).not.toBeNull();
  const table = await screen.findByRole('table', { name: protocolTexts.filesTable.title });
  const flooding = within(table).getByRole('row', { name: startingWith(protocolTexts.filesTable.systems.flooding) });
  expect(
    within(flooding)
      .getAllByRole('cell')
      .map(({ textContent }) => textContent),
  ).toEqual(['17', '90 ms', '17', '28', 'yes']);
});
