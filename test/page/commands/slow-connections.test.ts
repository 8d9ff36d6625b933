import { assert, expect, it } from 'vitest';
import { listCommands } from '#page/commands/commands.ts';
import { findLink } from '#page/commands/topology.ts';
import { createCommandContext } from '#page/store/command.ts';
import { en } from '#texts/en/index.ts';
import { app, openDefaultRun, world } from '../page.tsx';

function findCommand(id: string) {
  const commands = listCommands({ kind: 'server', id: 2 }, createCommandContext(world(), app()));
  const command = commands.find((other) => other.id === id);
  assert(command !== undefined);
  return command;
}

it('slows a server’s connections both ways, and gives each its own latency back', () => {
  openDefaultRun({ servers: 3, network: { latencyMs: 10, links: [{ from: 'S2', to: 'S3', latencyMs: 30 }] } }, 300);
  const { links } = world();
  expect(findCommand('resetLinkSpeed').reasonIfNot).toBe(en.menus.why.usualSpeed);

  findCommand('slowLinks').run();
  const getMs = (from: number, to: number) => (findLink(world(), from, to)?.lowUs ?? 0) / 1000;
  expect([getMs(1, 2), getMs(2, 1), getMs(2, 3), getMs(3, 2), getMs(1, 3)]).toEqual([100, 100, 100, 100, 10]);
  expect(findCommand('slowLinks').reasonIfNot).toBe(en.menus.why.slowAlready);

  findCommand('resetLinkSpeed').run();
  expect(world().links).toEqual(links);
});
