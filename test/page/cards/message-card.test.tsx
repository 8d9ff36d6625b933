import { act, fireEvent, render, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { practiseFeature } from '#features/practise/feature.tsx';
import { listMessageFields } from '#page/cards/message-fields.ts';
import { ClusterView } from '#page/cluster/cluster-view.tsx';
import { ContextMenu } from '#page/menus/context-menu.tsx';
import { changeOrigin } from '#page/store/scene/scene-actions.ts';
import { appStore } from '#page/store/store.ts';
import { openMenu } from '#page/store/view/open-menu.ts';
import { messageCard } from '#picture/legend/texts/en/message-card.ts';
import { Log } from '#raft/log.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { app, factTypesAtCursor, openDefaultRun, seekToMs, timeline, world } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(620, 460);

const heartbeat = () =>
  screen.getByRole('button', {
    name: en.cluster.message('S1', 'S2', fillTemplate(en.things.heartbeat, { term: 1 }), false),
  });
const card = () => screen.getByRole('dialog');
const play = (): void => act(() => appStore.setState({ playing: true }));

beforeEach(() => {
  openDefaultRun();
  render(
    <>
      <ClusterView />
      <ContextMenu />
    </>,
  );
  seekToMs(188);
});

it('shows the fields of Figure 2, and drops the message with a second click', async () => {
  play();
  await userEvent.click(heartbeat());
  expect(card()).toHaveAccessibleName(messageCard.title(en.nouns.heartbeat, 'S1', 'S2'));
  const fields = within(card()).getAllByRole('term');
  expect(fields.map(({ textContent }) => textContent).join(' ')).toBe(
    'term leaderId prevLogIndex prevLogTerm entries[] leaderCommit',
  );
  expect(app().playing).toBe(false);
  await userEvent.click(within(card()).getByRole('button', { name: en.menus.drop }));
  expect(factTypesAtCursor()).toContain('MessageLost');
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(app().playing).toBe(true);
});

it('pauses the run while the pointer is on a message, and resumes it afterwards', async () => {
  play();
  fireEvent.pointerMove(heartbeat(), { pointerType: 'mouse', buttons: 0 });
  expect(card()).not.toHaveFocus();
  expect(app().playing).toBe(false);
  fireEvent.pointerMove(document.body, { pointerType: 'mouse', buttons: 0, clientX: 300 });
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  expect(app().playing).toBe(true);
});

it('opens on focus, takes the focus on Enter and gives it back on Escape', async () => {
  act(() => screen.getByRole('button', { name: /^S2, / }).focus());
  await userEvent.keyboard('{Tab}');
  expect(card()).toHaveAccessibleName(messageCard.title(en.nouns.heartbeat, 'S1', 'S2'));
  expect(heartbeat()).toHaveFocus();
  await userEvent.keyboard('{Enter}{Tab}');
  expect(within(card()).getByRole('button', { name: en.menus.drop })).toHaveFocus();
  await userEvent.keyboard('{Escape}');
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(app().playing).toBe(false);
});

it('pages through the messages of a crowd, and acts on the one shown', async () => {
  const refs = messagesInFlight(world()).filter(({ from }) => from === 1);
  act(() => openMenu({ kind: 'messages', refs }, { x: 0, y: 0 }));
  await userEvent.click(screen.getByRole('button', { name: messageCard.next }));
  expect(card()).toHaveTextContent(messageCard.position(2, 4));
  await userEvent.click(screen.getByRole('button', { name: en.menus.hold }));
  expect(messagesInFlight(world()).flatMap(({ held, to }) => (held ? [to] : []))).toEqual([refs[1]?.to]);
});

it('disables what a task forbids, also for the keys, and says why', async () => {
  act(() => changeOrigin({ kind: 'task', name: 'without-drops' }));
  const refuse = vi.spyOn(practiseFeature, 'refuseAction');
  refuse.mockImplementation((action, { why }) => (action.do === 'drop' ? why.task : null));
  onTestFinished(() => refuse.mockRestore());
  const before = timeline();
  await userEvent.click(heartbeat());
  const drop = screen.getByRole('button', { name: en.menus.drop });
  expect(drop).toHaveAttribute('aria-disabled', 'true');
  expect(screen.getByRole('button', { name: en.menus.hold })).toHaveAttribute('aria-disabled', 'false');
  expect(card()).toHaveTextContent(en.menus.why.task);
  await userEvent.click(drop);
  await userEvent.keyboard('{Delete}{Escape}');
  act(() => heartbeat().focus());
  await userEvent.keyboard('{Delete}');
  expect(timeline()).toBe(before);
  expect(app().notice?.text).toContain(en.menus.why.task);
});

it('closes when the cursor moves on', async () => {
  await userEvent.click(heartbeat());
  seekToMs(220);
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(screen.queryByRole('menu')).toBeNull();
});

it('masks leaderCommit and the reply to a client while a question is open', () => {
  const request = messagesInFlight(world()).find(({ message }) => message.type === 'AppendEntriesRequest')?.message;
  const reply = {
    type: 'ClientResponse',
    request: 1,
    status: 'ok',
    result: { ok: true, value: 3 },
    index: 1,
    term: 1,
  } as const;
  expect(listMessageFields(request ?? reply, en, String, { ...NOTHING_HIDDEN, commitment: true })).toContainEqual([
    'leaderCommit',
    '?',
  ]);
  expect(listMessageFields(reply, en, String, { ...NOTHING_HIDDEN, commitment: true })).toEqual([
    ['request', '1'],
    ['status', '?'],
  ]);
});

it('numbers entries from prevLogIndex, also in a message that a scenario starts with', () => {
  const request = messagesInFlight(world())
    .map(({ message }) => message)
    .find((message) => message.type === 'AppendEntriesRequest');
  if (request === undefined) throw new Error('No request is in flight.');

  const log = Log.of([{ term: 1, command: { kind: 'client', operation: { kind: 'set', key: 'x', value: 7 } } }]);
  const message = { ...request, prevLogIndex: 3, entries: { log, first: 1, count: 1 } };
  expect(listMessageFields(message, en, String, NOTHING_HIDDEN)).toContainEqual(['entries[]', '4: set x 7 (term 1)']);
});

it('leads to the message’s sending and to its arrival', async () => {
  const envelope = messagesInFlight(world()).find(({ from, to }) => from === 1 && to === 2);
  const follow = async (name: string): Promise<void> => {
    seekToMs(188);
    await userEvent.click(heartbeat());
    await userEvent.click(within(card()).getByRole('button', { name }));
  };

  await follow(messageCard.toArrival('S2'));
  await waitFor(() => expect(app().cursor.atUs).toBe(envelope?.arriveAtUs));
  expect(timeline().index.server(app().cursor.step)).toBe(2);

  await follow(messageCard.toSending('S1'));
  await waitFor(() => expect(app().cursor.step).toBe(envelope?.sentStep));
});
