import { act, render } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import { ClusterView } from '#page/cluster/cluster-view.tsx';
import { appStore } from '#page/store/store.ts';
import { getMessageName } from '#picture/messages/message-appearance.ts';
import { type Headline, listHeadlines } from '#story/headlines.ts';
import { en } from '#texts/en/index.ts';
import { firstSeed, sampleSize } from '../../level.ts';
import { app, openDefaultRun, timeline } from '../page.tsx';
import { stubElementSize } from '../stub-element-size.ts';

const FRAME_MS = 50;
const END_US = 1_400_000;
const ACTIONS = [
  { at: 420, do: 'submit', client: 'C1', command: 'set a 5' },
  { at: 560, do: 'crash', server: 'leader' },
  { at: 1000, do: 'submit', client: 'C1', command: 'set b 6' },
] as const;

const RUNS = Array.from({ length: sampleSize(1, 6, 2) }, (_, index) => ({
  seed: firstSeed() + index,
  servers: [5, 9, 3][index % 3] ?? 5,
  lossPercent: index % 2 === 0 ? 0 : 10,
}));

/** Returns the round that a headline tells of: the message that caused it, or else what it has sent. */
function listToldMessages({ fact: { steps } }: Headline): ClusterEnvelope[] {
  const [{ transit, facts }] = steps;
  if (transit !== null) return [transit.envelope];
  return facts.flatMap((fact) => (fact.type === 'MessageSent' ? fact.envelope : []));
}

describe.each([
  ['a laptop', 620, 480],
  ['a phone', 374, 340],
])('on %s', (_, width, height) => {
  stubElementSize(width, height);

  it.each(RUNS)('playback names every round that a headline tells of: %o', ({ seed, servers, lossPercent }) => {
    openDefaultRun({ seed, servers, network: { latencyMs: [10, 15], lossPercent }, actions: ACTIONS });
    render(<ClusterView />);
    act(() => app().play());

    const shown: { atUs: number; name: string }[] = [];
    while (appStore.playhead.displayUs < END_US) {
      expect(app().playing).toBe(true);
      act(() => appStore.playhead.frame(FRAME_MS));
      for (const { textContent } of document.querySelectorAll('.message-name'))
        shown.push({ atUs: appStore.playhead.displayUs, name: textContent });
    }

    const wasNamed = ({ message, sentAtUs, dueAtUs }: ClusterEnvelope): boolean =>
      shown.some(({ atUs, name }) => sentAtUs <= atUs && atUs <= dueAtUs && name === getMessageName(message, en));
    const rounds = listHeadlines(timeline(), 1, timeline().steps)
      .map(listToldMessages)
      // A client's request has its command on its glyph, and its short lane may have no space for more.
      .filter((round) => round.some(({ message }) => message.type !== 'ClientRequest'));
    const unnamed = rounds.filter((round) => !round.some(wasNamed)).flat();

    expect(rounds.length).toBeGreaterThan(3);
    expect(unnamed.map(({ message, from, to, sentAtUs }) => `${message.type} ${from}>${to} at ${sentAtUs}`)).toEqual(
      [],
    );
  });
});
