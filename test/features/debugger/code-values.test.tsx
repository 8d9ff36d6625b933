import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import CodePane from '#features/debugger/code/code-pane.tsx';
import { interpreterPort } from '#scenario/code.ts';
import { en } from '../../english.ts';
import { editCode } from '../../languages/code/programs.ts';
import { openRun, seekStep } from '../../page/page.tsx';

beforeEach(interpreterPort.load);

/** Shows the path of S1's election timeout, which runs these lines. */
function showPath(lines: string) {
  const code = `${editCode({ 'election.votes': lines })}def double(n): return 2 * n`;
  openRun({ raftlight: 1, servers: 3, code, actions: [{ at: 1, do: 'fireTimer', server: 'S1', timer: 'election' }] });
  seekStep(1);
  return render(<CodePane />).container.querySelector('.code-path');
}

it('shows sets and tuples beside their lines', () => {
  const path = showPath('votes = set()\nvotes.add(me)\nassert (currentTerm, me) > (0,)');
  expect(path).toHaveTextContent('set() → {S1}');
  expect(path).toHaveTextContent('(1, S1) > (0,)');
  expect(screen.getAllByText('assert')[0]?.tagName).toBe('B');
});

it('opens the calls of a long comprehension a few at a time', async () => {
  const path = showPath('votes = [double(n) for n in range(30)]');
  await userEvent.click(screen.getByText(en.listing.showMoreCalls(20)));
  expect(path).toHaveTextContent('n 19');
  expect(path).not.toHaveTextContent('n 20');
});
