import { act, fireEvent, render, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { messagesInFlight, toMessageRef } from '#engine/simulation/world.ts';
import { ClusterView } from '#page/cluster/cluster-view.tsx';
import Roles from '#page/diagrams/roles.tsx';
import { appStore } from '#page/store/store.ts';
import type { Scenario } from '#scenario/types.ts';
import { fillTemplate } from '#texts/template.ts';
import { en } from '../../english.ts';
import { ANY, anyOf, startingWith } from '../../text-patterns.ts';
import {
  app,
  applyActions,
  drawFrame,
  factTypesAtCursor,
  openDefaultRun,
  openSceneAt,
  seekStep,
  seekToMs,
  world,
} from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(620, 460);

const server = (name: string) => screen.getByRole('button', { name: new RegExp(`^${name}, `) });

beforeEach(() => {
  openDefaultRun();
});

it('labels every server with its role and term', () => {
  render(<ClusterView />);
  seekToMs(200);
  expect(server('S1')).toHaveAccessibleName(en.cluster.server('S1', en.common.roles.leader, 1, ''));
  for (const name of ['S2', 'S3', 'S4', 'S5'])
    expect(server(name)).toHaveAccessibleName(en.cluster.server(name, en.common.roles.follower, 1, ''));
});

it('shows a candidate with its votes', async () => {
  render(<ClusterView />);
  seekToMs(175);
  const tally = await screen.findByRole('img', {
    name: startingWith(`S1: ${en.marks.votes(1, 5)}; S1: ${en.cluster.voteStates.granted}`),
  });
  expect(tally).toHaveTextContent(en.marks.votes(1, 5));
});

it('moves a message with virtual time, reusing its DOM node', async () => {
  render(<ClusterView />);
  seekToMs(188);
  const heartbeat = screen.getByRole('button', {
    name: en.cluster.message('S1', 'S2', fillTemplate(en.things.heartbeat, { term: 1 }), false),
  });
  const place = () => heartbeat.getAttribute('transform');
  const before = place();
  drawFrame(190_000);
  await expect.poll(place).not.toBe(before);
  expect(
    screen.getByRole('button', {
      name: en.cluster.message('S1', 'S2', fillTemplate(en.things.heartbeat, { term: 1 }), false),
    }),
  ).toBe(heartbeat);
  drawFrame(188_000);
  await expect.poll(place).toBe(before);
});

it.each([true, false])(
  'selects a server that is clicked and leaves it running (first visit: %s)',
  async (firstVisit) => {
    render(<ClusterView />);
    seekToMs(200);
    act(() => appStore.setState({ firstVisit }));
    await userEvent.click(server('S3'));
    expect(factTypesAtCursor()).not.toContain('Crashed');
    expect(app().selection).toEqual({ kind: 'server', id: 3 });
    expect(server('S3')).toHaveAttribute('aria-pressed', 'true');
  },
);

it('navigates the ring by arrow keys and messages by Tab, and holds and drops them', async () => {
  render(<ClusterView />);
  seekToMs(188);
  act(() => server('S5').focus());
  await userEvent.keyboard('{ArrowRight}{ArrowRight}');
  expect(screen.getByRole('button', { name: startingWith(en.cluster.client('C1', '')) })).not.toHaveFocus();
  act(() => server('S1').focus());
  await userEvent.keyboard('{ArrowRight}');
  expect(server('S2')).toHaveFocus();
  await userEvent.keyboard('{Tab}');
  expect(
    screen.getByRole('button', {
      name: en.cluster.message('S1', 'S2', fillTemplate(en.things.heartbeat, { term: 1 }), false),
    }),
  ).toHaveFocus();
  await userEvent.keyboard('h');
  expect(factTypesAtCursor()).toContain('MessageHeld');
  expect(
    screen.getByRole('button', {
      name: en.cluster.message('S1', 'S2', fillTemplate(en.things.heartbeat, { term: 1 }), true),
    }),
  ).toHaveFocus();
  await userEvent.keyboard('{Delete}');
  expect(factTypesAtCursor()).toContain('MessageLost');
  expect(screen.queryByRole('button', { name: startingWith(en.cluster.message('S1', 'S2', ANY, false)) })).toBeNull();
  expect(server('S2')).toHaveFocus();
});

it('selects a link, and shows when it is cut in one direction', async () => {
  render(<ClusterView />);
  applyActions({ do: 'cut', from: 3, to: 1 });
  const link = screen.getByRole('button', { name: en.cluster.link('S1', 'S3', en.cluster.linkCutOneWay('S3', 'S1')) });
  await userEvent.click(link);
  expect(app().selection).toEqual({ kind: 'link', from: 1, to: 3 });
});

it('isolates a server that is dragged out of its group, and reconnects it', () => {
  render(<ClusterView />);
  seekToMs(200);
  const drag = (name: string, x: number, y: number): void => {
    fireEvent.pointerDown(server(name), { clientX: 300, clientY: 60, button: 0, isPrimary: true });
    fireEvent.pointerMove(server(name), { clientX: x, clientY: y, isPrimary: true });
    fireEvent.pointerUp(server(name), { clientX: x, clientY: y, isPrimary: true });
  };
  drag('S1', 590, 60);
  expect(factTypesAtCursor()).toContain('Partitioned');
  expect(screen.getByRole('button', { name: en.cluster.link('S1', 'S2', en.cluster.linkCut) })).toBeInTheDocument();
  expect(screen.getByRole('button', { name: en.cluster.link('S2', 'S3', '') })).toBeInTheDocument();
  drag('S1', 310, 300);
  expect(
    screen.queryByRole('button', {
      name: anyOf(
        en.cluster.link(ANY, ANY, en.cluster.linkCut),
        en.cluster.link(ANY, ANY, en.cluster.linkCutOneWay(ANY, ANY)),
      ),
    }),
  ).toBeNull();
});

it('highlights the arrow for the role change of the current event', () => {
  render(<Roles />);
  act(() => app().jump(['roleChanged'], 1));
  expect(
    screen.getByRole('img', { name: `${en.pictures.names.roles}: ${en.roles.edges.timesOut('S1')}` }),
  ).toBeInTheDocument();
  act(() => app().jump(['roleChanged'], 1));
  expect(
    screen.getByRole('img', { name: `${en.pictures.names.roles}: ${en.roles.edges.wins('S1')}` }),
  ).toBeInTheDocument();
});

it('shows beside a client its pending request, and then the response', async () => {
  openDefaultRun({ actions: [{ at: 200, do: 'submit', client: 'C1', command: 'get x' }] });
  render(<ClusterView />);
  seekToMs(205);
  // The status may be wrapped.
  expect(await screen.findByRole('img', { name: en.cluster.waitsFor('x?') })).toHaveTextContent(
    en.cluster.waitsFor('x?'),
  );
  seekToMs(400);
  expect(document.querySelector('.client-words')).toHaveTextContent(`get x: ${en.notes.outcomes.empty}`);
});

it('shows the target of a leadership transfer', async () => {
  openDefaultRun({ raft: { leadershipTransfer: true } });
  render(<ClusterView />);
  seekToMs(200);
  expect(document.querySelector('.transfer-badge')).toBeNull();
  applyActions({ do: 'tell', address: 1, order: { type: 'TransferLeadership', to: 3 } });
  expect(server('S1')).toHaveAccessibleName(
    en.cluster.server('S1', en.common.roles.leader, 1, `, ${en.cluster.handsOver('S3')}`),
  );
  await waitFor(() => expect(document.querySelector('.transfer-badge')).toHaveTextContent('S3'));
});

it('limits the number of DOM nodes when there are very many messages', () => {
  const scenario: Scenario = { raftlight: 1, servers: 9, raft: { heartbeatMs: 0.001 }, network: { latencyMs: 5000 } };
  app().openScenario(scenario, { kind: 'custom' });
  act(() => app().seekStep(1_000));
  const { container } = render(<ClusterView />);
  expect(world().queue.length).toBeGreaterThan(5_000);
  const nodes = container.querySelectorAll('[data-message]').length;
  expect(nodes).toBeLessThanOrEqual(9 * 8);
});

it('dims the servers and messages that a stop is not about, and only at that stop', () => {
  openDefaultRun({ beats: [{ at: 188, text: { en: 'Look at S2.' }, focus: { servers: ['S2'] } }] });
  render(<ClusterView />);
  seekToMs(188);
  const listLit = (selector: string) => [...document.querySelectorAll(`${selector}:not(.dimmed)`)];
  expect(listLit('.server-node')).toEqual([server('S2')]);
  expect(listLit('.message')).toEqual([
    screen.getByRole('button', { name: startingWith(en.cluster.message('S1', 'S2', ANY, false)) }),
  ]);
  seekToMs(240);
  expect(document.querySelector('.dimmed')).toBeNull();
});

it('has one tab stop, a server, and a name for everything that can take the focus', async () => {
  render(<ClusterView />);
  seekToMs(188);
  await screen.findByRole('button', { name: en.cluster.link('S1', 'S2', '') });
  expect([...document.querySelectorAll('[tabindex="0"]')]).toEqual([server('S1')]);
  for (const element of document.querySelectorAll('[tabindex]')) expect(element).toHaveAccessibleName();
});

it('leaves the other messages in place when one is dropped in a paused run', () => {
  openDefaultRun({ servers: 9 });
  render(<ClusterView />);
  while (messagesInFlight(world()).length < 8) seekStep(app().cursor.step + 1);
  seekToMs(app().cursor.atUs / 1000 + 1);
  const readPlaces = () => [...document.querySelectorAll('.message')].map((node) => node.getAttribute('transform'));
  const places = readPlaces();
  expect(places.length).toBeGreaterThan(1);

  for (const envelope of messagesInFlight(world())) {
    applyActions({ do: 'drop', message: toMessageRef(envelope) });
    expect(places).toEqual(expect.arrayContaining(readPlaces()));
  }
  expect(readPlaces()).toEqual([]);
});

it('names the majority’s island, but not while a scene is about to ask for it', async () => {
  render(<ClusterView />);
  applyActions({ do: 'partition', groups: [[1], [2, 3, 4, 5]] });
  expect(document.querySelector('.island-name')).toHaveTextContent(en.marks.majority);

  await openSceneAt('two-leaders', null, 400);
  expect(document.querySelectorAll('.shore')).toHaveLength(2);
  expect(document.querySelector('.island-name')).toBeNull();
});
