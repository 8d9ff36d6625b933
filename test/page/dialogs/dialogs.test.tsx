import { act, fireEvent, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { COMMAND_FORMS } from '#engine/cluster/parse-command.ts';
import { searchItems } from '#page/dialogs/palette-dialog.tsx';
import { createCommand } from '#page/store/command.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { en } from '../../english.ts';
import { ANY, anyOf, patternOf, startingWith } from '../../text-patterns.ts';
import {
  app,
  applyActions,
  currentLeaderId,
  getFirstPaletteResult,
  getRaftState,
  openDefaultRun,
  renderDialog,
  replaceFieldText,
  seekToMs,
  timeline,
  world,
} from '../page.tsx';

beforeEach(() => openDefaultRun({}, 300));

it('sends a command, and reports an invalid one', async () => {
  await renderDialog({ kind: 'command', client: null, server: 1 }, en.dialogs.command.title);
  const field = screen.getByRole('textbox', { name: en.dialogs.command.text });
  await replaceFieldText(field, 'put x{Enter}');
  expect(screen.getByRole('alert')).toHaveTextContent(en.actionBar.notACommand('put x', `x=3, x+1, ${COMMAND_FORMS}`));
  await replaceFieldText(field, ' {Enter}');
  expect(screen.getByRole('alert').textContent).toBe(en.actionBar.emptyCommand);
  await replaceFieldText(field, 'x = 7{Enter}');
  expect(screen.queryByRole('dialog')).not.toBeInTheDocument();
  seekToMs(500);
  const member = world().hosts[0]?.state;
  expect(member?.kind === 'server' && member.machine.contents.get('x')).toBe(7);
});

it('pauses while a command is typed over the example, and resumes afterwards', async () => {
  act(() => app().play());
  const { cursor } = app();
  await renderDialog({ kind: 'command', client: null, server: 1 }, en.dialogs.command.title);
  expect(app().playing).toBe(false);
  await userEvent.keyboard('set y 2{Enter}');
  expect(timeline().spec.actions.at(-1)).toMatchObject({ place: { atUs: cursor.atUs }, action: { do: 'tell' } });
  expect(app().playing).toBe(true);
});

it('says that others cannot open a link to this machine, and offers a file', async () => {
  await renderDialog({ kind: 'share' }, en.dialogs.share.title);
  expect(screen.getByText(`${en.embed.onlyHere} ${en.embed.sendInstead}`)).toBeVisible();
  expect(screen.getByText(en.dialogs.share.save)).not.toBeVisible();
  await userEvent.click(screen.getByText(en.dialogs.share.file));
  expect(screen.getByText(en.dialogs.share.save)).toBeVisible();
});

it('pauses at the moment that is being shared', async () => {
  act(() => app().play());
  await renderDialog({ kind: 'share' }, en.dialogs.share.title);
  expect(app().playing).toBe(false);
  await userEvent.click(screen.getByRole('button', { name: en.dialogs.close }));
  expect(app().playing).toBe(true);
});

it('partitions the network, and previews which group can still elect a leader', async () => {
  const dialog = await renderDialog({ kind: 'partition' }, en.dialogs.partition.title);
  expect(dialog).toHaveTextContent(en.dialogs.partition.cannotLead('S1, S2', '2 of 5'));
  await userEvent.click(screen.getByRole('radio', { name: `S3, ${en.dialogs.partition.group('A')}` }));
  expect(dialog).toHaveTextContent(en.dialogs.partition.canLead('S1, S2, S3', '3 of 5'));
  await userEvent.click(screen.getByRole('button', { name: en.dialogs.partition.apply }));
  const cut = world().links.filter((link) => link.cut).length;
  expect(cut).toBe(2 * 3 * 2);
});

it('counts only the voters that are up in the groups of a partition', async () => {
  openDefaultRun({ servers: 3, raft: { membership: 'single' } }, 900);
  for (const server of [4, 5]) {
    const order = { type: 'ChangeConfiguration', change: { kind: 'addLearner', server } } as const;
    applyActions({ do: 'join', server }, { do: 'tell', address: currentLeaderId(), order });
    seekToMs(server * 400);
  }
  expect(getRaftState(1).configuration.learners).toEqual([4, 5]);

  const { title, canLead, cannotLead, withoutCrashed } = en.dialogs.partition;
  const dialog = await renderDialog({ kind: 'partition' }, title);
  expect(dialog).toHaveTextContent(cannotLead('S1, S4', '1 of 3') + canLead('S2, S3, S5', '2 of 3'));
  applyActions({ do: 'crash', server: 3 });
  expect(dialog).toHaveTextContent(`${cannotLead('S2, S3, S5', '1 of 3')} ${withoutCrashed('S3')}`);
});

it('previews a partition by the custom rules in force', async () => {
  openDefaultRun({ rules: { win: 'votes >= 2' } }, 300);
  const dialog = await renderDialog({ kind: 'partition' }, en.dialogs.partition.title);
  expect(dialog).toHaveTextContent(en.dialogs.partition.canOnlyElect('S1, S2', '2 of 5'));
});

it('runs with other settings, and undo restores the run', async () => {
  const dialog = await renderDialog({ kind: 'settings' }, en.dialogs.settings.title);
  const servers = within(dialog).getByRole('textbox', { name: en.dialogs.settings.servers });
  await replaceFieldText(servers, '12');
  await userEvent.click(screen.getByRole('button', { name: en.dialogs.settings.apply }));
  expect(screen.getByRole('alert')).toHaveTextContent(en.dialogs.settings.whole(en.dialogs.settings.servers, 1, 9));
  await replaceFieldText(servers, '3');
  await userEvent.click(screen.getByRole('checkbox', { name: startingWith(en.brokenRules.voteTwice) }));
  await userEvent.click(screen.getByRole('button', { name: en.dialogs.settings.apply }));
  expect(screen.queryByRole('dialog')).not.toBeInTheDocument();
  expect(world().hosts).toHaveLength(4);
  expect(app().scenario.broken).toEqual(['voteTwice']);
  act(() => app().undo());
  expect(world().hosts).toHaveLength(6);
});

it('changes one direction of a link', async () => {
  await renderDialog({ kind: 'link', from: 1, to: 2 }, en.dialogs.link.title('S1', 'S2'));
  const there = screen.getByRole('group', { name: 'S1 → S2' });
  const loss = within(there).getByRole('textbox', { name: en.dialogs.link.loss });
  await replaceFieldText(loss, '50');
  await userEvent.click(screen.getByRole('button', { name: en.dialogs.link.apply }));
  const { links, hosts } = world();
  expect(links[1]?.lossPpm).toBe(500_000);
  expect(links[hosts.length]?.lossPpm).toBe(0);
});

it('finds an action by text and runs it', async () => {
  await renderDialog({ kind: 'palette' }, en.palette.title);
  await userEvent.type(screen.getByRole('combobox'), 's4 crash');
  expect(screen.getAllByRole('option')[0]).toHaveTextContent(`S4: ${en.menus.crash}`);
  await userEvent.keyboard('{Enter}');
  expect(world().hosts[3]?.up).toBe(false);
});

it('reopens when requested right after Esc', async () => {
  const dialog = await renderDialog({ kind: 'palette' }, en.palette.title);
  fireEvent(dialog, new Event('cancel', { cancelable: true }));
  expect(screen.queryByRole('combobox')).toBeNull();
  act(() => openDialog({ kind: 'palette' }));
  fireEvent(dialog, new Event('close'));
  expect(screen.getByRole('combobox')).toBeVisible();
});

it('is replaced by the dialog that was chosen in it', async () => {
  await renderDialog({ kind: 'palette' }, en.palette.title);
  await userEvent.type(screen.getByRole('combobox'), 'cluster settings{Enter}');
  expect(await screen.findByRole('dialog', { name: en.dialogs.settings.title })).toBeInTheDocument();
  await userEvent.click(screen.getByRole('button', { name: en.dialogs.close }));
  expect(screen.queryByRole('dialog')).not.toBeInTheDocument();
});

it('finds a scene by its title, and an event by its number', async () => {
  await renderDialog({ kind: 'palette' }, en.palette.title);
  const field = screen.getByRole('combobox');
  await userEvent.type(field, 'first election');
  expect(screen.getAllByRole('option')[0]).toHaveTextContent('The first election');
  await replaceFieldText(field, '#7{Enter}');
  expect(app().cursor.step).toBe(7);
});

it.each([
  ['why no leader', anyOf(en.whyNot.questions.lead, en.whyNot.questions.anyLeader)],
  ['prevote', startingWith(en.menus.settings)],
  ['packet loss', startingWith(en.menus.settings)],
  ['one-way', patternOf(en.menus.cutOneWay(ANY, ANY))],
  ['one way', patternOf(en.menus.cutOneWay(ANY, ANY))],
  ['diff', /compare|what-ifs/],
  ['compare', /compare|what-ifs/],
  ['add server', startingWith(en.menus.newServer)],
  ['speed', startingWith(en.palette.speed('1/{any}'))],
  ['figure 8', /old-term trap/],
  ['4 servers', startingWith(en.palette.replayWith(4))],
  ['four servers', startingWith(en.palette.replayWith(4))],
  ['slow follower', startingWith(en.palette.onThing(en.menus.slowLinks, 'S2'))],
  ['shortcuts', startingWith(en.menus.help)],
])('finds by the words that people type: %s', async (words, found) => {
  expect(await getFirstPaletteResult(words)).toMatch(found);
});

it.each([
  ['Restore all connections', en.menus.healAll],
  ['Cut off from the others', en.menus.cutOff],
  ['Restore its connections', en.menus.healServer],
  ['Snapshot now', en.menus.snapshot],
  ['Improvise', en.menus.improvise],
  ['New cluster', en.menus.newCluster],
  ['Start over with 3 servers', en.actionBar.improvise.cluster(3)],
  ['Start over with divergent logs', en.actionBar.improvise.messyLogs],
  ['Add your own run', en.menus.author],
  ['All scenes', en.topbar.scenes],
  ['Debug your own Raft', 'Find a bug from its symptom'],
  ['Search many runs', 'Search for a run'],
])('finds a command by its name in a released version: %s', async (name, label) => {
  applyActions({ do: 'cut', from: 1, to: 2 });
  expect(await getFirstPaletteResult(name)).toContain(label);
});

it.each([
  ['300 s', en.palette.goToTime('300000')],
  ['5 min', en.palette.goToTime('300000')],
  ['1.5s', en.palette.goToTime('1500')],
  ['12.5', en.palette.goToTime('12.5')],
  ['#7', en.palette.goToEvent(7)],
])('goes to times and events as people write them: %s', async (written, found) => {
  expect(await getFirstPaletteResult(written)).toMatch(new RegExp(`^${found}`));
});

function searchLabels(labels: readonly string[], query: string): string[] {
  const items = labels.map((label) => createCommand(label, label, () => undefined));
  return searchItems(items, query, app()).found.map(({ label }) => label);
}

it('ranks exact name matches above matches inside other words', () => {
  const found = searchLabels(['A server writes its vote, as in a scene', 'Write a scene'], 'write a scene');
  expect(found).toEqual(['Write a scene', 'A server writes its vote, as in a scene']);
});

it('finds and orders the palette’s items regardless of those that it has searched before', () => {
  expect(searchLabels(['Crash S2', 'Crush S3'], 'crush')).toEqual(['Crush S3']);
  // Without the item that had it, the word counts as misspelt.
  expect(searchLabels(['Crash S1', 'Crash S2'], 'crush')).toEqual(['Crash S1', 'Crash S2']);
});

it('lists branches, renames them and goes back to the old future', async () => {
  const { seekTime, applyActions: doNow } = app();
  seekTime(200_000);
  doNow({ do: 'crash', server: 1 });
  const dialog = await renderDialog({ kind: 'branches' }, en.branches.title);
  expect(dialog).toHaveTextContent(patternOf(en.branches.fork('original', ANY)));
  await userEvent.click(screen.getByRole('button', { name: en.branches.renameName('original') }));
  await userEvent.keyboard('{End}!{Enter}');
  await userEvent.click(screen.getByRole('button', { name: en.branches.switchToName('original!') }));
  expect(app().branchId).toBe(1);
  expect(world().hosts[0]?.up).toBe(true);
});

it('makes a link to this moment', async () => {
  await renderDialog({ kind: 'share' }, en.dialogs.share.title);
  const link = screen.getByRole('textbox', { name: en.dialogs.share.link });
  await expect.poll(() => (link as HTMLInputElement).value).toMatch(/#\/run\//);
});

it('rereads a file that is chosen again, as after a correction', async () => {
  await renderDialog({ kind: 'share' }, en.dialogs.share.title);
  let written = '{ "raftlight": 1, "servers": 99 }';
  const file = new File([], 'mine.json', { type: 'application/json' });
  Object.assign(file, { arrayBuffer: () => Promise.resolve(new TextEncoder().encode(written).buffer) });
  const input = screen.getByLabelText(en.dialogs.share.open, { selector: 'input' });
  await userEvent.upload(input, file);
  expect(await screen.findByRole('alert')).toHaveTextContent('servers');
  written = '{ "raftlight": 1, "servers": 3 }';
  await userEvent.upload(input, file);
  await expect.poll(() => app().source).toEqual({ kind: 'file', name: 'mine.json' });
});

it('offers a read mode only for read commands', async () => {
  await renderDialog({ kind: 'command', client: null, server: 1 }, en.dialogs.command.title);
  expect(screen.queryByRole('combobox', { name: en.dialogs.command.read })).not.toBeInTheDocument();
  const field = screen.getByRole('textbox', { name: en.dialogs.command.text });
  await replaceFieldText(field, 'get x');
  const modes = screen.getByRole('combobox', { name: en.dialogs.command.read });
  // Leases are off in this scenario, so lease reads are not offered.
  expect(
    within(modes)
      .getAllByRole('option')
      .map(({ textContent }) => textContent),
  ).toEqual([en.dialogs.command.asSet('log'), 'ReadIndex', 'local']);
  await userEvent.selectOptions(modes, en.dialogs.command.modes.local);
  expect(modes).toHaveAccessibleDescription(en.dialogs.command.aboutModes.local);
  await userEvent.click(screen.getByRole('button', { name: en.dialogs.command.send }));
  seekToMs(500);
  const client = world().hosts.find(({ state }) => state.kind === 'client')?.state;
  expect(client?.kind === 'client' && client.finished.toArray()).toMatchObject([{ outcome: 'ok', read: 'local' }]);
});

it('shows the common settings, and folds the others', async () => {
  const { settings } = en.dialogs;
  await renderDialog({ kind: 'settings' }, settings.title);
  expect(screen.getByLabelText(settings.servers)).toBeVisible();
  expect(screen.getByLabelText(settings.switches.overlapVoteWrite)).not.toBeVisible();
  await userEvent.click(screen.getByText(settings.more));
  expect(screen.getByLabelText(settings.switches.overlapVoteWrite)).toBeVisible();
});
