import { render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { narrator } from '#page/scene/narration.ts';
import LivePicture from '#page/shell/live-picture.tsx';
import { en } from '#texts/en/index.ts';
import { goToNextStop, openDefaultRun, openSceneAt } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

stubElementSize(640, 480);

it('outlines and labels the majorities that a stop names', async () => {
  const majorities = [
    { servers: ['S1', 'S2', 'S3'], label: { en: 'elected S1' } },
    { servers: ['S3', 'S4', 'S5'], label: { en: 'needed by S5' } },
  ];
  openDefaultRun({ beats: [{ at: 10, text: { en: 'Two majorities.' }, focus: { majorities } }] });
  goToNextStop();
  render(<LivePicture />);
  expect(await screen.findByText('elected S1')).toBeInTheDocument();
  expect(document.querySelectorAll('.majority')).toHaveLength(2);
});

it('hides who is counted during a question, and then connectors the shared voter beside its vote on disk', async () => {
  await narrator.load();
  await openSceneAt('one-vote-per-term');
  goToNextStop(7);
  render(<LivePicture />);
  expect(await screen.findByRole('img', { name: /^S3, term 2, votes: \? of 3; S1: voter/ })).toBeInTheDocument();
  expect(document.querySelector('.marker-counted, .connector')).toBeNull();

  goToNextStop();
  expect(await screen.findByText('S2 voted for S1, and refused S3')).toBeInTheDocument();
  expect([...document.querySelectorAll('.column-disk')].map(({ textContent }) => textContent)).toEqual([
    en.table.voteOnDisk(2, 'S1'),
    en.table.voteOnDisk(2, 'S1'),
    en.table.voteOnDisk(2, 'S3'),
  ]);
});
