import { act, render } from '@testing-library/react';
import { createElement } from 'react';
import { assert, expect, it } from 'vitest';
import { findLink } from '#engine/simulation/links.ts';
import { listCommands } from '#page/commands/commands.ts';
import { Headline } from '#page/headline/headline.tsx';
import { createCommandContext } from '#page/store/command.ts';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import { createFigureInput } from '#picture/figure-input.ts';
import { en } from '#texts/en/index.ts';
import { flatten } from '../../picture/figure-inputs.ts';
import { app, openDefaultRun, timeline, world } from '../page.tsx';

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

it('marks the slowed server in the ring, and names it in the headline', () => {
  openDefaultRun({}, 300);
  render(createElement(Headline));
  const countMarks = (): number => {
    const { marks } = buildClusterFigure(createFigureInput(app().scenario, timeline(), app().cursor, 0, en));
    return flatten(marks).filter((mark) => mark.kind === 'text' && mark.text === en.marks.slowConnections).length;
  };
  expect(countMarks()).toBe(0);

  act(() => findCommand('slowLinks').run());
  expect(countMarks()).toBe(1);
  expect(document.querySelector('.headline')).toHaveTextContent('S2’s connections are slow.');

  act(() => findCommand('resetLinkSpeed').run());
  expect(countMarks()).toBe(0);
});
