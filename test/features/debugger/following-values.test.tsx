import { act, render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, it } from 'vitest';
import BreakpointsPane from '#features/debugger/breakpoints/breakpoints-pane.tsx';
import Inspector from '#features/debugger/inspector/inspector.tsx';
import { goToStep } from '#features/debugger/story/story-controls.tsx';
import { openText } from '#languages/script/page/editing.ts';
import { HistoryList } from '#page/cards/history-list.tsx';
import { stepOut } from '#page/commands/stepping.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import {
  app,
  factTypesAtCursor,
  openDefaultRun,
  playUntilPaused,
  seekStep,
  seekToMs,
  select,
  timeline,
} from '../../page/page.tsx';

const SUBMIT = { at: 300, do: 'submit', client: 'C1', command: 'set k 1', server: 'S1' } as const;

it('an entry’s details tell who appended and committed it, and lead there', async () => {
  openDefaultRun({ actions: [SUBMIT] }, 500);
  select({ kind: 'entry', index: 1, term: 1 });
  render(<Inspector />);
  expect(await screen.findByText('S1 receives a request from C1. S1 appends index 1.')).toBeVisible();

  await userEvent.click(screen.getByRole('button', { name: /S1 commits index 1\. It counts S1, S\d and S\d/ }));
  expect(factTypesAtCursor()).toContain('CommitDecided');
});

it('a click in the story shows that event, and not the entry that was selected', () => {
  openDefaultRun({ actions: [SUBMIT] }, 500);
  select({ kind: 'entry', index: 1, term: 1 });
  act(() => goToStep(5));
  expect(app().selection).toBeNull();
});

it('a script’s history has lines for times', async () => {
  await scriptRuntimePort.load();
  act(() => openText('servers: A B C\nA wins\nC wins'));
  seekStep(timeline().steps);
  render(<HistoryList subject={{ server: 2, field: 'votedFor' }} />);
  expect(await screen.findByRole('button', { name: /^line 3 A → C.*B votes for C/ })).toBeVisible();
});

it('an example becomes a breakpoint, which says why it has paused the run', async () => {
  openDefaultRun({ actions: [SUBMIT] }, 250);
  render(<BreakpointsPane />);
  await userEvent.click(screen.getByRole('button', { name: 'commitIndex changes' }));
  act(() => app().play());
  playUntilPaused();
  expect(app().notice?.text).toMatch(/commitIndex changes.*S1\.commitIndex: 0 → 1/);

  seekToMs(250);
  expect(app().notice).toBeNull();
  act(() => app().setBreakpoints([]));
});

it('stepping out of a message that is lost says so, and does not search on', () => {
  openDefaultRun({ actions: [{ at: 250, do: 'crash', server: 'S1' }, SUBMIT] }, 300);
  const { step } = app().cursor;
  act(stepOut);
  expect(app().notice?.text).toMatch(/^No reply will come\. S1 has crashed/);
  expect(app().cursor.step).toBe(step);
  expect(timeline().endUs).toBeLessThan(400_000);
});
