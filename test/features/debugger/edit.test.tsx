import { act, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, beforeEach, expect, it } from 'vitest';
import Inspector from '#features/debugger/inspector/inspector.tsx';
import { DialogHost } from '#page/shell/dialog-host.tsx';
import { NotRaftWarning } from '#page/shell/not-raft.tsx';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { en } from '../../english.ts';
import { app, applyActions, currentLeaderId, getRaftState, openDefaultRun, select } from '../../page/page.tsx';
import { ANY, anyOf, patternOf, startingWith } from '../../text-patterns.ts';

beforeAll(() => import('#features/debugger/inspector/edit-form.tsx'));

const other = (): number => (currentLeaderId() % 5) + 1;

beforeEach(() => {
  openDefaultRun({}, 400);
  select({ kind: 'server', id: currentLeaderId() });
  render(
    <>
      <NotRaftWarning />
      <Inspector />
      <DialogHost />
    </>,
  );
});

it('edits a value by keyboard alone, marks the run as not Raft, and restores focus', async () => {
  expect(screen.queryByText(startingWith(en.topbar.notRaft))).toBeNull();
  const button = screen.getByRole('button', { name: en.edits.edit(`nextIndex[S${other()}]`, '1') });
  button.focus();
  await userEvent.keyboard('{Enter}');
  const field = screen.getByRole('textbox', { name: `nextIndex[S${other()}]` });
  expect(field).toHaveFocus();
  await userEvent.clear(field);
  await userEvent.keyboard('9{Enter}');
  expect(screen.getByRole('alert')).toHaveTextContent(
    patternOf(en.editTexts.problems.outside, { place: /nextIndex\[S\d\]/, low: 1, high: 1 }),
  );
  await userEvent.keyboard('{Escape}');
  expect(screen.queryByRole('textbox')).toBeNull();
  expect(document.activeElement).toHaveAccessibleName(startingWith(en.edits.edit('nextIndex{any}', ANY)));

  await userEvent.click(screen.getByRole('button', { name: en.edits.edit('currentTerm', '1') }));
  await userEvent.clear(screen.getByRole('textbox', { name: 'currentTerm' }));
  await userEvent.keyboard('7{Enter}');
  expect(getRaftState(currentLeaderId()).currentTerm).toBe(7);
  expect(document.activeElement).toHaveAccessibleName(en.edits.edit('currentTerm', '7'));
  expect(screen.getByText(startingWith(en.topbar.notRaft)).closest('p')).toHaveTextContent(en.edits.byHand);
  act(() => app().stepBack());
  expect(screen.queryByText(startingWith(en.topbar.notRaft))).toBeNull();
});

it('edits a vote, a role, an entry and a key', async () => {
  const id = other();
  select({ kind: 'server', id });
  await userEvent.click(screen.getByRole('button', { name: startingWith(en.edits.edit('votedFor', ANY)) }));
  await userEvent.selectOptions(screen.getByRole('combobox', { name: en.table.columns.votedFor }), en.editTexts.nobody);
  await userEvent.click(screen.getByRole('button', { name: en.edits.apply }));
  expect(getRaftState(id).votedFor).toBeNull();
  await userEvent.click(screen.getByRole('button', { name: startingWith(en.edits.edit('log', ANY)) }));
  await userEvent.clear(screen.getByRole('textbox', { name: en.edits.command }));
  await userEvent.keyboard('set x 3{Enter}');
  expect(getRaftState(id).log.lastIndex).toBe(1);
  await userEvent.click(screen.getByRole('button', { name: startingWith(en.edits.edit('role', ANY)) }));
  await userEvent.selectOptions(
    screen.getByRole('combobox', { name: en.table.columns.role }),
    en.common.roles.candidate,
  );
  await userEvent.click(screen.getByRole('button', { name: en.edits.apply }));
  expect(getRaftState(id)).toMatchObject({ role: 'candidate', votesGranted: [id] });
  await userEvent.click(
    screen.getByRole('button', { name: en.edits.edit(`votes, S${id}`, en.cluster.voteStates.granted) }),
  );
  await userEvent.click(screen.getByRole('checkbox', { name: `S${currentLeaderId()}` }));
  await userEvent.click(screen.getByRole('button', { name: en.edits.apply }));
  expect((getRaftState(id) as { votesGranted?: readonly number[] }).votesGranted).toHaveLength(2);
});

it('offers every value in a dialog too, and none on a server that is down', async () => {
  act(() => openDialog({ kind: 'edit', server: currentLeaderId() }));
  const window = await screen.findByRole('dialog', { name: en.edits.title(`S${currentLeaderId()}`) });
  await userEvent.selectOptions(within(window).getByRole('combobox', { name: en.edits.field }), en.edits.contents);
  await userEvent.type(within(window).getByRole('textbox', { name: en.edits.key }), 'x');
  await userEvent.type(within(window).getByRole('textbox', { name: en.edits.keyValue }), '5{Enter}');
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(screen.getByRole('button', { name: en.edits.edit('key x', '5') })).toBeInTheDocument();
  applyActions({ do: 'crash', server: currentLeaderId() });
  expect(
    screen.queryByRole('button', { name: anyOf(en.edits.edit(ANY, ANY), en.edits.title(ANY), en.menus.edit) }),
  ).toBeNull();
});
