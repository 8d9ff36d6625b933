import { render, screen, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { ClusterView } from '#page/cluster/cluster-view.tsx';
import Legend from '#page/legend/legend.tsx';
import { LogsView } from '#page/logs/logs-view.tsx';
import { ContextMenu } from '#page/menus/context-menu.tsx';
import { markKinds } from '#picture/legend/texts/en/index.ts';
import { en } from '#texts/en/index.ts';
import { applyActions, openDefaultRun, seekToMs } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(620, 460);

const kinds = markKinds;

function renderRun(): void {
  openDefaultRun({ actions: [{ at: 200, do: 'submit', client: 'C1', command: 'set x 1' }] });
  seekToMs(400);
  render(
    <>
      <ClusterView />
      <LogsView />
      <ContextMenu />
    </>,
  );
}

function readLegend(): (string | null | undefined)[] {
  const { unmount } = render(<Legend />);
  const names = screen.getAllByRole('listitem').map((item) => item.querySelector('span')?.textContent);
  unmount();
  return names;
}

it('lists the kinds that are on the screen, and no others', () => {
  renderRun();
  const shown = readLegend();
  expect(shown).toEqual(expect.arrayContaining([kinds.leader.name, kinds.timer.name, kinds.lock.name]));
  for (const { name } of [kinds.crashed, kinds.candidate, kinds.uncommittedEntry, kinds.remark, kinds.leaderLane])
    expect(shown).not.toContain(name);

  applyActions({ do: 'crash', server: 2 });
  expect(readLegend()).toEqual(expect.arrayContaining([kinds.crashed.name, kinds.uncommittedEntry.name]));
});

it('leads the keyboard to the card of one mark after the other', async () => {
  renderRun();
  render(<Legend />);
  const button = within(screen.getByRole('region', { name: en.marks.legend })).getByRole('button', {
    name: kinds.commitIndex.name,
  });
  button.focus();

  for (const server of ['S1', 'S2']) {
    await userEvent.keyboard('{Enter}');
    expect(screen.getByRole('menu')).toHaveAccessibleDescription(new RegExp(`^${server}’s commitIndex is 1`));
    await userEvent.keyboard('{Escape}');
    expect(button).toHaveFocus();
  }
});
