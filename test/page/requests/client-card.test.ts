import { expect, it } from 'vitest';
import { listClientCommands } from '#page/commands/client-commands.ts';
import { createCommandContext } from '#page/store/command.ts';
import { listRequestOutcomes } from '#story/commands/outcome.ts';
import { app, applyActions, openDefaultRun, timeline, world } from '../page.tsx';

const CLIENT = 101;
const listCommands = () => listClientCommands(CLIENT, createCommandContext(world(), app()));
const listEnabled = () => listCommands().flatMap(({ id, reasonIfNot }) => (reasonIfNot === null ? id : []));
const run = (id: string) =>
  listCommands()
    .find((command) => command.id === id)
    ?.run();
const listAnswers = () => listRequestOutcomes(timeline(), app().cursor.step).map(({ told }) => told.kind);

it('lets a client time out, try again and show its requests, each only when it can', () => {
  openDefaultRun({}, 400);
  expect(listEnabled()).toEqual(['sendCommand', 'read.log', 'read.readIndex', 'read.local']);

  applyActions({ do: 'tell', address: CLIENT, order: { operation: { kind: 'set', key: 'x', value: 1 }, server: 1 } });
  run('timeOutClient');
  expect([listAnswers(), app().notice]).toEqual([['noReply'], null]);
  expect(listEnabled()).not.toContain('timeOutClient');

  run('retryRequest');
  expect(listAnswers()).toEqual(['waiting']);
  run('showRequests');
  expect(app().dialog).toEqual({ kind: 'requests' });
});
