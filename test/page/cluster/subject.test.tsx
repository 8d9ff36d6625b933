import { act, render } from '@testing-library/react';
import { beforeEach, expect, it } from 'vitest';
import { openText } from '#languages/script/page/editing.ts';
import { goToLine } from '#languages/script/page/stepping.ts';
import { ClusterView } from '#page/cluster/cluster-view.tsx';
import { Headline } from '#page/headline/headline.tsx';
import { LogsView } from '#page/logs/logs-view.tsx';
import { ActionBar } from '#page/menus/action-bar.tsx';
import { getRequestedView } from '#page/scene/focus.ts';
import { seekToStop } from '#page/scene/presenting.ts';
import { revealAnswerWithoutGuess } from '#page/scene/quiz.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { enterViewMode } from '#page/store/view/page-actions.ts';
import { en } from '#texts/en/index.ts';
import { app, openDefaultRun, openSceneAt, playUntilPaused, seekStep, seekToMs } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(330, 400);

beforeEach(async () => {
  await scriptRuntimePort.load();
  openDefaultRun();
  render(
    <>
      <Headline />
      <ClusterView />
      <LogsView />
    </>,
  );
});

const read = (selector: string): string[] =>
  [...document.querySelectorAll(selector)].map(({ textContent }) => textContent);
const readTable = (): string => read('.log-table').join();
const open = (...lines: string[]): void => act(() => openText(lines.join('\n')));

it('keeps the tally of the line’s candidate where not all fit', () => {
  const timeouts = ['A', 'B', 'C', 'D'].map((server) => `${server} times out`);
  open('servers: A B C D E', 'leader: E', 'E commits x=1', ...timeouts, 'E votes for A');
  expect(readTable()).toContain('A, term 2');
  expect(readTable()).not.toContain('B, term 2');
});

it('shows the election that a line is about, and not a read that has waited since before', () => {
  open(
    'servers: A B C',
    'with: reads=readIndex',
    'A wins',
    'A commits x=1',
    'A is isolated',
    'A tries to read x',
    'B times out',
  );
  expect(readTable()).toContain('B, term 2');
});

it('tells and counts the line’s vote, although another candidate has a newer term', () => {
  open('servers: A B C D E', 'E is isolated', 'E times out twice', 'B times out', 'C votes for B');
  expect(read('.headline-main').join()).toMatch(/^C .* B/);
  expect(readTable()).toContain('B, term 1');
});

it('frames a routine check only for whoever steps to it', () => {
  openDefaultRun({ actions: [{ at: 200, do: 'submit', client: 'C1', command: 'set k 1', server: 'S1' }] });
  seekToMs(398);
  expect(read('.compared-cell')).toEqual([]);
  seekStep(app().cursor.step);
  expect(read('.compared-cell')).toHaveLength(2);
});

it('draws the event that an answer’s focus names, long after it has happened', async () => {
  await act(() => openSceneAt('going-back'));
  act(() => seekToStop(3));
  expect(read('.trail-name')).toEqual([]);

  act(() => revealAnswerWithoutGuess(3));
  playUntilPaused();
  expect(read('.subject-outcome, .trail-name')).toEqual([en.trail.hasApplied(1), en.trail.hasSeen('C1', 2)]);
});

it('keeps the table for an answer that outlines entries, at a stop that asks for the diagram', async () => {
  await act(() => openSceneAt('stale-read'));
  act(() => seekToStop(4));
  act(() => revealAnswerWithoutGuess(4));
  playUntilPaused();
  expect(read('.headline-main').join()).toContain('returns 7');
  expect(getRequestedView(app())).toBeUndefined();
});

it('opens a scene in the view of its first stop', async () => {
  await act(() => openSceneAt('term-is-a-clock'));
  expect(getRequestedView(app())).toBe('cluster');
});

function present(question: string): void {
  open('servers: A B C', 'A wins', 'A appends k=5', 'A replicates to C', question);
  act(() => enterViewMode('presentation'));
  act(() => goToLine(5));
}

it('answers a presented “can B win?” with the votes that B would get, and the logs that decide them', () => {
  present('can B win?');
  expect(read('.tally-possible, .log-relation')).toEqual([]);

  act(() => revealAnswerWithoutGuess(3));
  expect(read('.tally-possible').join()).toContain('1 of 3');
  expect(read('.log-relation').join(' ')).toContain('0 < 1');
});

it('covers the log that a presented question asks about', () => {
  present('does C have k=5?');
  expect(read('.log-table [data-entry]')).toHaveLength(1);
});

it('masks roles and terms while a presented question asks who leads', () => {
  present('who is leader?');
  for (const view of document.querySelectorAll('.cluster-view, .logs-view'))
    expect(view.innerHTML).not.toMatch(/leader|follower/);
});

it('does not offer to crash the leader while a presented question asks who leads', () => {
  render(<ActionBar />);
  present('who is leader?');
  expect(read('button')).not.toContain(en.actionBar.crash('A'));

  act(() => goToLine(3));
  expect(read('button')).toContain(en.actionBar.crash('A'));
});

const submit = (at: number, command: string) => ({ at, do: 'submit', client: 'C1', command, server: 'S1' }) as const;

it('shows the last commands of a long log, with one lock for them all', () => {
  openDefaultRun({ actions: Array.from({ length: 24 }, (_, index) => submit(200 + 10 * index, `set n ${index + 1}`)) });
  seekToMs(700);
  expect(read('.log-table .entry-command')).toEqual(expect.arrayContaining(['n=22', 'n=23', 'n=24']));
  expect(read('.stored-count .lock')).toHaveLength(1);
});

it('explains a lock only below dashed entries, as the headline does', () => {
  openDefaultRun({ actions: [submit(200, 'set n 1')] });
  seekToMs(218);
  expect(read('.table-key')).toEqual([]);
  seekToMs(230);
  expect(read('.table-key')).toEqual([en.table.lockNotKnown]);
  expect(read('.headline-below').join()).toContain(en.narration.situation.isOnMajority('n=1'));
});

it('draws no second arrow for the replies to the subject’s messages', () => {
  openDefaultRun({ actions: [submit(200, 'set n 1')] });
  seekToMs(230);
  expect(read('.message-body').length).toBeGreaterThan(0);
  expect(read('.road-arrived').length).toBeGreaterThan(0);
  expect(read('.arrowhead')).toHaveLength(read('.road-arrived').length);
});

it('labels a server that a script has paused', () => {
  open('servers: A B C', 'A wins', 'A pauses');
  expect(read('.subject-outcome, .frozen-word')).toEqual([en.reasonLabels.faults.Paused]);
});

it('shows the command that has been overwritten', () => {
  open(
    'servers: A B C',
    'A wins',
    'A commits a=1, b=1',
    'A appends c=8',
    'A is isolated',
    'B wins',
    'B commits c=9',
    'the network heals',
    'B replicates to A',
  );
  expect(read('.replaced-entry').join()).toContain('c=8');
});

it('leaves out what a winner sends, unless the stop names it', async () => {
  const countProminent = (): number => read('.message > .glyph[opacity="1"]').length;
  await act(() => openSceneAt('split-vote-of-four'));
  act(() => seekToStop(5));
  await expect.poll(() => read('.road-arrived').length).toBeGreaterThan(0);
  await expect.poll(() => read('.message')).toEqual([]);

  await act(() => openSceneAt('first-election'));
  act(() => seekToStop(2));
  await expect.poll(countProminent).toBe(4);
});

it('shows by a lock’s colour which of two rival entries is committed', () => {
  open('servers: A B C', 'A wins', 'A commits k=1', 'A is isolated', 'A appends k=2', 'B wins', 'B commits k=3');
  expect(read('.lock-tab')).toEqual(['']);
  expect(document.querySelector('.lock-tab rect')?.getAttribute('fill')).toContain('term-2');
});

it('does not count two commands of one index and term as one entry', () => {
  open(
    'servers: A B C',
    'break: voteTwice',
    'A times out',
    'C times out',
    'B votes for A',
    'B votes for C',
    'A appends k=1',
    'C appends k=2',
  );
  expect(document.querySelector('.stored-count')).toHaveAccessibleName(
    en.table.stored(1, 1, en.table.counts.all(1, 3), false),
  );
});

it('marks the index that the headline of a violation names', async () => {
  await act(() => openSceneAt('rival-changes'));
  act(() => seekToStop(8));
  await expect.poll(() => read('.headline-main').join()).toContain('index 2');

  const getLeft = (selector: string) => Number(document.querySelector(selector)?.getAttribute('x'));
  expect(getLeft('.focused-index')).toBeCloseTo(getLeft('.stored-count[data-index="2"] rect'), -1);
});
