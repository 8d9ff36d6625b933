import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import { openRun, raftOf, showPlace, write } from '../../page/page.tsx';

beforeEach(() => openRun({}, 0));

const look = () => userEvent.click(screen.getByRole('button', { name: 'Look for a run' }));

it('says why logs are impossible, or plays a run that leads there', async () => {
  const place = await showPlace('practise', 'logs');
  const log = (server: number) => screen.getByRole('textbox', { name: `Log of S${server}` });
  await write(log(1), '1 1 4');
  await write(log(2), '1 1 3 4');
  await look();
  expect(place).toHaveTextContent(
    'Entry 3 of S1 and entry 4 of S2 have term 4, but one leader cannot have appended both',
  );
  await write(log(2), '1 x');
  await look();
  expect(screen.getByRole('alert')).toHaveTextContent('S2: “1 x” is not a term. Write whole numbers from 1 to 60.');
  await write(log(2), '1，１；3');
  await write(log(3), '11');
  await look();
  expect(place).toHaveTextContent('This run of 3 elections leads there');
  await userEvent.click(screen.getByRole('button', { name: 'Show this run' }));
  expect(
    [1, 2, 3].map((id) =>
      raftOf(id)
        .log.toArray()
        .map(({ term }) => term),
    ),
  ).toEqual([
    [1, 1, 4],
    [1, 1, 3],
    [1, 1],
  ]);
});
