import { act, fireEvent, render, renderHook, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { PRACTISE_TASKS } from '#features/practise/model/tasks.ts';
import { parseFormInput } from '#page/controls/form.ts';
import { selectAndOpenMenu } from '#page/input/pointing.ts';
import { ActionBar } from '#page/menus/action-bar.tsx';
import { ContextMenu } from '#page/menus/context-menu.tsx';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { appStore } from '#page/store/store.ts';
import { getScenarioTitle, useScenarioTitle } from '#page/store/texts.ts';
import { showInLanguage } from '#page/store/view/page-actions.ts';
import { en } from '#texts/en/index.ts';
import { getTexts, loadTexts } from '#texts/index.ts';
import { anyOf, exactly } from '../../text-patterns.ts';
import {
  app,
  applyActions,
  openDefaultRun,
  replaceFieldText,
  seekToMs,
  select,
  serverUpStates,
  timeline,
  world,
} from '../page.tsx';

function renderBar(isCompact = false): void {
  appStore.setState({
    viewport: { screen: isCompact ? 'phone' : 'wide', isTall: true, isVeryTall: true, isSpacious: false },
  });
  render(
    <>
      <ActionBar />
      <ContextMenu />
    </>,
  );
}

const button = (name: string) => screen.getByRole('button', { name });
const press = (name: string) => userEvent.click(button(name));
const choose = (name: string) => userEvent.click(screen.getByRole('menuitem', { name }));
const lastAction = () => timeline().spec.actions.at(-1)?.action;

it('sends the prefilled command to the leader from a free client, and prefills the next', async () => {
  openDefaultRun({ clients: 2 }, 200);
  renderBar();
  await press(en.actionBar.send);
  const first = lastAction();
  expect(first).toMatchObject({ order: { operation: { key: 'x', value: 1 }, server: 1 } });
  expect(screen.getByRole('textbox')).toHaveValue('y=1');
  await replaceFieldText(screen.getByRole('textbox'), 'add z 5{Enter}');
  expect(lastAction()).toMatchObject({ order: { operation: { kind: 'add', key: 'z', amount: 5 } } });
  expect(lastAction()).not.toMatchObject({ address: first?.do === 'tell' && first.address });
  expect(screen.getByRole('textbox')).toHaveValue('x=2');
});

it('explains a command that it cannot read, and keeps the text', async () => {
  openDefaultRun({}, 200);
  renderBar();
  await replaceFieldText(screen.getByRole('textbox'), 'put x{Enter}');
  expect(lastAction()).toBeUndefined();
  expect(screen.getByRole('alert')).toHaveTextContent(en.actionBar.wordCharacters);
  expect(screen.getByRole('textbox')).toHaveValue('put x');
});

it('names the signs that a key and a value may contain', async () => {
  openDefaultRun({}, 200);
  renderBar();
  await replaceFieldText(screen.getByRole('textbox'), '2k=1{Enter}');
  expect(screen.getByRole('alert')).toHaveTextContent(/“_”.*start with a digit.*“\.” and “-”/);
  await replaceFieldText(screen.getByRole('textbox'), '_k2=2.0-rc_1{Enter}');
  expect(lastAction()).toMatchObject({ order: { operation: { key: '_k2', value: '2.0-rc_1' } } });
});

it('names the limit of a long value beside the field, in the language of the page', async () => {
  openDefaultRun({}, 200);
  await loadTexts('zh-Hans');
  showInLanguage('zh-Hans');
  renderBar();
  await replaceFieldText(screen.getByRole('textbox'), `k=${'v'.repeat(40)}{Enter}`);

  const alert = screen.getByRole('alert');
  expect(alert).toHaveTextContent(getTexts('zh-Hans').actionBar.wordTooLong(40, 32));
  expect(screen.getByRole('textbox').closest('form')).toContainElement(alert);
});

it('says that a command waits while the run is paused, and offers to play', async () => {
  openDefaultRun({}, 200);
  renderBar();
  await replaceFieldText(screen.getByRole('textbox'), 'k=1{Enter}');
  expect(app().notice?.text).toBe(en.actionBar.pausedAfterSending);

  act(() => app().notice?.action?.run());
  await replaceFieldText(screen.getByRole('textbox'), 'k=2{Enter}');
  expect([app().playing, app().notice]).toEqual([true, null]);
});

it('promises to wait for a leader only if clients retry, and names its target with two leaders', async () => {
  openDefaultRun();
  renderBar();
  await press(en.actionBar.withoutLeader);
  openDefaultRun({ raft: { clientRetries: 10 } });
  await press(en.actionBar.waitsForLeader);
  expect(lastAction()).toMatchObject({ do: 'tell' });
  openDefaultRun({}, 200);
  await press(en.actionBar.partition);
  await choose(en.actionBar.minority(['S1', 'S2']));
  seekToMs(1000);
  expect(
    screen.getByRole('button', { name: exactly(anyOf(...['S3', 'S4', 'S5'].map(en.actionBar.sendTo))) }),
  ).toBeInTheDocument();
  select({ kind: 'server', id: 1 });
  await press(en.actionBar.sendTo('S1'));
  expect(lastAction()).toMatchObject({ order: { server: 1 } });
});

it('offers both leaders on a phone', async () => {
  openDefaultRun(
    {
      actions: [
        {
          at: 200,
          do: 'partition',
          groups: [
            ['S1', 'S2'],
            ['S3', 'S4', 'S5'],
          ],
        },
      ],
    },
    1000,
  );
  renderBar(true);
  await press(en.actionBar.sendShort('…'));
  await choose(en.actionBar.sendTo('S1'));
  expect(lastAction()).toMatchObject({ order: { server: 1 } });
});

it('sends the typed command from the menu, too, and explains one that it cannot read', async () => {
  openDefaultRun({}, 200);
  applyActions({ do: 'partition', groups: [[1], [2, 3, 4, 5]] });
  seekToMs(1000);
  renderBar();
  const typeAndChoose = async (typed: string, item: string): Promise<void> => {
    await replaceFieldText(screen.getByRole('textbox'), typed);
    await press(en.actionBar.menus.send);
    await choose(item);
  };
  await typeAndChoose('get y', en.actionBar.sendTo('S1'));
  expect(lastAction()).toMatchObject({ order: { operation: { kind: 'get', key: 'y' }, server: 1 } });
  await typeAndChoose('add z 4', en.actionBar.burst(5));
  const burst = timeline().spec.actions.slice(-5);
  expect(burst).toMatchObject(Array(5).fill({ action: { order: { operation: { kind: 'add', amount: 4 } } } }));
  await typeAndChoose('put x', en.actionBar.sendTo('S1'));
  expect([lastAction(), app().notice?.kind]).toEqual([burst[4]?.action, 'problem']);
});

it('crashes the selected server, else the leader, and offers the restart', async () => {
  openDefaultRun({}, 200);
  renderBar();
  select({ kind: 'server', id: 3 });
  await press(en.actionBar.crash('S3'));
  await press(en.actionBar.crash('S1'));
  await press(en.actionBar.restart('S3'));
  expect(timeline().spec.actions.map(({ action }) => action)).toEqual([
    { do: 'crash', server: 3 },
    { do: 'crash', server: 1 },
    { do: 'restart', server: 3 },
  ]);
});

it('pauses while a menu is open, and resumes after a choice or Escape', async () => {
  openDefaultRun({}, 200);
  renderBar();
  act(() => app().play());
  await press(en.actionBar.menus.crash);
  expect(app().playing).toBe(false);
  await userEvent.keyboard('{Escape}');
  expect(app().playing).toBe(true);
  await press(en.actionBar.menus.crash);
  await choose(en.menus.groups.freezing);
  await choose(`S2: ${en.menus.pause}`);
  expect([lastAction(), app().playing]).toEqual([{ do: 'pause', server: 2 }, true]);
});

it('shows Heal in place of Partition in the compact bar', () => {
  openDefaultRun({}, 200);
  renderBar(true);
  applyActions({ do: 'cut', from: 1, to: 2 });
  const labels = screen.getAllByRole('button').map(({ textContent }) => textContent);
  expect(labels).toEqual([
    en.actionBar.sendShort('x=1'),
    en.actionBar.crash('S1'),
    '',
    en.menus.restart,
    en.actionBar.healShort,
  ]);
});

it('offers Send command in a leader’s first menu, and no menu on empty ground', async () => {
  openDefaultRun({}, 200);
  renderBar();
  act(() => selectAndOpenMenu({ kind: 'server', id: 1 }, document.body));
  await choose(en.actionBar.sendShort('x=1'));
  expect(lastAction()).toMatchObject({ order: { server: 1 } });
  act(() => selectAndOpenMenu(null, document.body));
  expect([screen.queryByRole('menu'), app().selection]).toEqual([null, null]);
});

it('disables what a task forbids, and gives the reason', async () => {
  const name = PRACTISE_TASKS.find(({ without }) => without?.join() === 'cut')?.name ?? '';
  await openUrlHash(`#/task/${name}`);
  renderBar();
  expect(button(en.actionBar.partition)).toHaveAttribute('aria-disabled', 'true');
  expect(button(en.actionBar.send)).toHaveAttribute('aria-disabled', 'false');
  await press(en.actionBar.partition);
  expect([screen.queryByRole('menu'), app().notice?.text]).toEqual([null, en.actionBar.unavailable(en.menus.why.task)]);
});

it('appends twelve quickly sent commands in the order of the clicks', async () => {
  openDefaultRun({}, 200);
  renderBar();
  const sent: string[] = [];
  for (let click = 0; click < 12; click++) {
    sent.push(screen.getByRole<HTMLInputElement>('textbox').value);
    await press(en.actionBar.send);
  }
  seekToMs(400);
  const entries = sent.flatMap((_, index) => findCurrentLeader(world())?.raft.log.entryAt(index + 1) ?? []);
  expect(entries.map(({ command }) => formatCommandLabel(command))).toEqual(sent);
});

it('withdraws the complaint about a command once it is edited', async () => {
  openDefaultRun({}, 200);
  renderBar();
  await replaceFieldText(screen.getByRole('textbox'), 'x{Enter}');
  expect(screen.getByRole('alert')).toBeInTheDocument();
  await userEvent.keyboard('=');
  expect(screen.queryByRole('alert')).toBeNull();
});

it('drops the title “Five servers” when a sixth joins', () => {
  openDefaultRun({ raft: { membership: 'single' } }, 200);
  const { result } = renderHook(useScenarioTitle);
  expect(result.current).toBe('Five servers');
  applyActions({ do: 'join', server: 6 });
  expect(result.current).toBe(en.topbar.untitled);
  expect(getScenarioTitle(app())).toBeUndefined();
});

it('does not send to a crashed server while there is no leader', async () => {
  openDefaultRun({}, 200);
  act(() => app().applyActions({ do: 'crash', server: 1 }));
  renderBar();
  await press(en.actionBar.withoutLeader);
  expect(lastAction()).toMatchObject({ do: 'tell', order: { server: 2 } });
});

it('discards a refused command and its error with Escape', async () => {
  openDefaultRun({}, 400);
  render(<ActionBar />);
  const field = screen.getByRole('textbox', { name: en.actionBar.field });
  await userEvent.type(field, ' ???{Enter}');
  expect(screen.getByRole('alert')).toBeVisible();

  await userEvent.keyboard('{Escape}');
  expect(screen.queryByRole('alert')).toBeNull();
  expect(field).toBeValid();
});

it('suggests no command that a log has, or that is on its way', async () => {
  const log = ['set x 1', 'set y 1', 'set y 3'].map((command) => ({ term: 1, command }));
  openDefaultRun({ servers: ['S1', 'S2', 'S3'].map((id) => ({ id, state: { currentTerm: 1, log } })) }, 400);
  renderBar();
  for (const expected of ['x=2', 'x=4', 'y=5']) {
    expect(screen.getByRole('textbox')).toHaveValue(expected);
    await press(en.actionBar.send);
  }
});

it('leaves the other side a running majority, or says why it cannot', async () => {
  openDefaultRun({}, 200);
  applyActions({ do: 'crash', server: 5 });
  renderBar();
  await press(en.actionBar.partition);
  await choose(en.actionBar.minority(['S1', 'S5']));
  expect(lastAction()).toEqual({
    do: 'partition',
    groups: [
      [1, 5],
      [2, 3, 4],
    ],
  });

  applyActions({ do: 'healAll' }, { do: 'crash', server: 4 });
  await press(en.actionBar.partition);
  expect(screen.getByRole('menu')).toHaveTextContent(new RegExp(en.actionBar.othersLackMajority, 'i'));
});

it('restarts one server for a double click', () => {
  openDefaultRun({}, 200);
  applyActions({ do: 'crash', server: 2 }, { do: 'crash', server: 3 });
  renderBar();
  const restart = button(en.actionBar.restart('S2'));
  // In jsdom, no element has a box, which would count as having been removed.
  restart.getClientRects = () => [restart.getBoundingClientRect()] as unknown as DOMRectList;

  for (const detail of [1, 2]) fireEvent.click(restart, { detail, clientX: 50, clientY: 50 });
  expect(serverUpStates()).toEqual([true, true, false, true, true]);
});

it('takes a command and a number from a Chinese keyboard', async () => {
  openDefaultRun({}, 200);
  renderBar();
  await replaceFieldText(screen.getByRole('textbox'), 'x＝３{Enter}');
  expect(lastAction()).toMatchObject({ order: { operation: { kind: 'set', key: 'x', value: 3 } } });

  const fields = {
    servers: { kind: 'whole', least: 1, most: 9 },
    loss: { kind: 'number', least: 0, most: 9 },
  } as const;
  const parsed = parseFormInput(fields, { servers: '７', loss: '１。５' }, { servers: '', loss: '' }, en);
  expect(parsed).toEqual({ values: { servers: 7, loss: 1.5 } });
});
