import { render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import SpaceTimeView from '#page/diagrams/space-time-view.tsx';
import LivePicture from '#page/shell/live-picture.tsx';
import { protocolTexts } from '#texts/en/protocols/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { openSceneAt, seekToMs } from '../../page.tsx';
import { stubElementSize } from '../../stub-element-size.ts';

stubElementSize(1050, 400);

it('draws the lanes before the first event, and the first vector of each process until it has had one', async () => {
  await openSceneAt('vector-clocks', null, 5);
  const { container } = render(<SpaceTimeView />);
  expect(container.querySelector('.st-lanes')).not.toBeEmptyDOMElement();
  expect(screen.getAllByText('(0,0,0)')).toHaveLength(3);
  seekToMs(39);
  expect(screen.getAllByText('(0,0,0)')).toHaveLength(2);
});

it('ends the label of an event before its dot, where the line of the cursor may stand', async () => {
  await openSceneAt('happens-before', null, 21);
  render(<SpaceTimeView />);
  const label = screen.getByText('b 2');
  const dot = label.parentElement?.querySelector('circle');
  expect(Number(label.getAttribute('x'))).toBeLessThan(Number(dot?.getAttribute('cx')));
});

it('draws a message that has just been sent, but not the events that a question ahead asks about', async () => {
  await openSceneAt('global-state', null, 40);
  render(<SpaceTimeView />);
  expect(screen.getByText(fillTemplate(protocolTexts.eventLabels.records, { balance: 70 }))).toBeInTheDocument();
  seekToMs(10);
  expect(screen.getByText('PAY 30')).toBeInTheDocument();
  expect(screen.queryByText(fillTemplate(protocolTexts.eventLabels.records, { balance: 70 }))).toBeNull();
});

it('leaves the space of the empty places of a Chord ring to the ring instead of the table', async () => {
  await openSceneAt('chord', null, 10);
  const { container } = render(<LivePicture screen="phone" />);
  const countRows = () => container.querySelector<HTMLElement>('.live')?.style.getPropertyValue('--rows');
  expect(countRows()).toBe('3');
  seekToMs(21);
  expect(countRows()).toBe('4');
});
