import { act, render } from '@testing-library/react';
import { beforeEach, expect, it } from 'vitest';
import { ClusterView } from '#page/cluster/cluster-view.tsx';
import { toggleCurrentEventSelection } from '#page/commands/page-commands.ts';
import { LogsView } from '#page/logs/logs-view.tsx';
import { computeCausalCones } from '#timeline/causality/cones.ts';
import { app, openDefaultRun, seekStep, select, timeline } from '../../page/page.tsx';
import { stubElementSize } from '../../page/stub-element-size.ts';

stubElementSize(900, 600);

beforeEach(() => {
  openDefaultRun();
  timeline().extendTo({ steps: 40 });
  seekStep(2);
});

it('the selected event highlights its causal past and future in the ring and the logs', () => {
  const { container } = render(
    <>
      <ClusterView />
      <LogsView />
    </>,
  );
  act(() => toggleCurrentEventSelection(app()));
  const cones = computeCausalCones(timeline().index, 2, 6);
  seekStep(Math.max(...(cones?.future.values() ?? [])));
  const lit = (selector: string, side: string): number[] =>
    [...container.querySelectorAll(`${selector}.${side}`)]
      .map((node) => Number(node.getAttribute('data-server')))
      .sort();
  const servers = (addresses: Iterable<number>): number[] => [...addresses].filter((address) => address < 100).sort();
  expect(servers(cones?.future.keys() ?? []).length).toBeGreaterThan(1);
  for (const selector of ['.server-node', '.row-label']) {
    expect(lit(selector, 'in-past'), selector).toEqual(servers(cones?.past.keys() ?? []));
    expect(lit(selector, 'in-future'), selector).toEqual(servers(cones?.future.keys() ?? []));
  }
  select(null);
  expect(lit('.server-node', 'in-past')).toEqual([]);
});
