import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { InvariantStatus } from '#page/headline/safety-rules.tsx';
import { interpreterPort } from '#scenario/code.ts';
import { deviationNotesPort } from '#story/deviations.ts';
import { en } from '../../english.ts';
import { openDefaultRun } from '../../page/page.tsx';
import { editCode } from './programs.ts';

async function showStatus(edits: Record<string, string>): Promise<void> {
  await act(() => Promise.all([interpreterPort.load(), deviationNotesPort.load()]));
  openDefaultRun({ code: editCode(edits) }, 400);
  render(<InvariantStatus />);
}

it('counts the events that depart from Raft, and leads to the first', async () => {
  await showStatus({ 'vote.timer': 'pass' });
  const status = screen.getByRole('button', { name: /safety rules hold/ });
  expect(status).toHaveAccessibleName(/, but \d+ events depart from Raft$/);
  expect(status).toHaveClass('broken');

  await userEvent.click(screen.getByRole('button', { name: /^The first is event/, hidden: true }));
  expect(status).toHaveAccessibleName(expect.stringContaining(en.narration.departs(1, null)) as string);
});

it('keeps the tick for an edit that changes nothing', async () => {
  await showStatus({ 'vote.timer': 'resetElectionTimer()\npass' });
  expect(screen.getByRole('button', { name: /safety rules hold$/ })).not.toHaveClass('broken');
});
