import { render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import ProtocolPicture from '#page/diagrams/protocols/protocol-picture.tsx';
import { protocolTexts } from '#texts/en/protocols/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { patternOf, startingWith } from '../../../text-patterns.ts';
import { openSceneAt, seekToMs } from '../../page.tsx';

it('shows the chosen value at each event, and in red when there are two', async () => {
  await openSceneAt('paxos', 'off');
  render(<ProtocolPicture />);
  expect(screen.getByText(protocolTexts.noneChosen)).toBeInTheDocument();
  seekToMs(64);
  expect(screen.getByText(protocolTexts.noneChosen)).toBeInTheDocument();
  seekToMs(65);
  expect(screen.getByText(fillTemplate(protocolTexts.oneChosen, { value: 'x=1' }))).toHaveAttribute(
    'fill',
    'var(--text)',
  );
  seekToMs(195);
  expect(screen.getByText(startingWith(patternOf(protocolTexts.twoChosen, { values: 'x=1 and x=2' })))).toHaveAttribute(
    'fill',
    'var(--violation)',
  );
});
