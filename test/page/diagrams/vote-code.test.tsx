import { render, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import PicturePanel from '#page/diagrams/picture-panel.tsx';
import { en } from '../../english.ts';
import { ANY, anyOf, patternOf } from '../../text-patterns.ts';
import { goToNextStop, openSceneAt, seekToMs } from '../page.tsx';

/** Returns the lines of a listing that the request executed. */
function executedLines(title: string): readonly string[] {
  const lines = within(screen.getByRole('region', { name: title })).getAllByRole('listitem');
  return lines
    .filter((line) => line.textContent.includes('taken'))
    .map((line) => line.textContent.replace(', taken: ', ' | ').trim());
}

const { slideCode, raftCode } = en.voteCode;

it('shows the short rule first, Raft’s lines after the question, and where the two diverge', async () => {
  await openSceneAt('request-vote-slide', 'off');
  render(<PicturePanel />);
  expect(await screen.findByRole('region', { name: en.voteCode.slide })).toBeInTheDocument();
  expect(screen.queryByRole('region', { name: en.voteCode.raft })).toBeNull();
  goToNextStop();
  expect(screen.queryByRole('region', { name: en.voteCode.raft })).toBeNull();
  goToNextStop();
  expect(screen.getByRole('status')).toHaveTextContent(
    `${en.voteCode.request(2, 'S3', 'S1', 5)} ${en.voteCode.part('S3')}`,
  );
  expect(executedLines(en.voteCode.slide)).toEqual([
    `${slideCode.on} |`,
    `${slideCode.newer.trim()} | 5 < 5: ${en.voteCode.no}`,
    `${slideCode.else.trim()} |`,
    `${slideCode.refuse.trim()} | ${en.voteCode.refuses}`,
  ]);
  expect(executedLines(en.voteCode.raft)).toContain(
    `${raftCode.unspent.trim()} | ${en.voteCode.none}: ${en.voteCode.yes}one vote per term`,
  );
  expect(executedLines(en.voteCode.raft).at(-1)).toBe(`${raftCode.answer.trim()} | ${en.voteCode.grants}`);
  expect(screen.getByRole('heading', { name: `${en.voteCode.slide} ${en.voteCode.follows}` })).toBeInTheDocument();
});

it('follows the cursor: only the short rule refuses the second request', async () => {
  await openSceneAt('request-vote-slide', 'lost');
  render(<PicturePanel />);
  goToNextStop(2);
  expect(await screen.findByText(patternOf(en.voteCode.part('S2')))).toBeInTheDocument();
  expect(executedLines(en.voteCode.raft)).toContain(
    `${raftCode.unspent.trim()} | S1: ${en.voteCode.yes}one vote per term`,
  );
  expect(screen.getByRole('heading', { name: `${en.voteCode.raft} ${en.voteCode.follows}` })).toBeInTheDocument();
  seekToMs(26);
  expect(screen.getByRole('status')).toHaveTextContent('');
  goToNextStop(2);
  expect(screen.getByRole('status')).toHaveTextContent(anyOf(en.voteCode.part(ANY), en.voteCode.slideAlone(ANY)));
});
