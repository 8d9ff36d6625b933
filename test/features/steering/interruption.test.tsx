import { renderHook } from '@testing-library/react';
import { expect, it } from 'vitest';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { type ClusterAction, ELECTION_TIMER } from '#engine/cluster/types.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { steerRun } from '#features/steering/steer.ts';
import { buildHeadline } from '#page/headline/headline-content.ts';
import { narrator } from '#page/scene/narration.ts';
import { createCommandContext } from '#page/store/command.ts';
import { usePins } from '#page/timeline/pin-list.ts';
import { buildStory } from '#story/story.ts';
import { describePlacedAction } from '#texts/describe/actions.ts';
import { formatTranscript } from '#texts/describe/story/transcript.ts';
import { en } from '#texts/en/index.ts';
import { firstSeed, sampleSize } from '../../level.ts';
import { app, applyActions, openDefaultRun, seekStep, seekToMs, timeline, world } from '../../page/page.tsx';

/** The words for frozen timers, for messages that are dropped or shortened by hand, and for timers that are fired. */
const SCAFFOLDING_WORDS = /resum|freez|frozen|is stopped|by hand|\bdrop|shorten|\bfire/i;
const RECOVERY_MS = 3000;

const sendTo = (server: number): ClusterAction => ({
  do: 'tell',
  address: 101,
  order: { operation: { kind: 'set', key: 'x', value: 1 }, server },
});

function describeHeadline(): string {
  const context = { ...createCommandContext(world(), app()), localize: String };
  const { above, main, below } = buildHeadline(app(), context, { timeline: timeline(), step: app().cursor.step });
  return [above, main, below].join(' ');
}

function describeStoryAndPins(): string[] {
  const { result, unmount } = renderHook(() => usePins(Infinity));
  const pins = result.current.map(({ actions }) => describePlacedAction(actions[0], formatAddress, en));
  unmount();

  const story = buildStory(timeline(), { lastStep: timeline().steps });
  return [...pins, ...formatTranscript(story, { timeline: timeline(), name: formatAddress, texts: en })];
}

it('elects a leader after any action in or near a steering command, and tells of no scaffolding', async () => {
  await narrator.load();
  const count = sampleSize(20, 2000);
  let interruptions = 0;

  for (let seed = firstSeed(); seed < firstSeed() + count; seed++) {
    const random = new RandomStream(seed, 0);
    const servers = random.pick([3, 5]);
    const raft = { preVote: random.chance(30), checkQuorum: random.chance(30) };
    openDefaultRun({ seed, servers, raft, disks: { writeMs: random.pick([0, 2]) } }, random.between(0, 700));

    const server = random.between(1, servers);
    const other = (server % servers) + 1;
    steerRun({ kind: 'elect', server });
    if (random.chance(50)) {
      applyActions(sendTo(server));
      steerRun(random.chance(50) ? { kind: 'replicate', server } : { kind: 'replicate', server, to: other });
    }
    const sentences = [describeHeadline()];

    // The arrow key skips the scaffolding, but "every event" and the scrubber stop inside it.
    const eventsBack = random.between(1, 30);
    if (random.chance(50)) seekStep(Math.max(0, app().cursor.step - eventsBack));
    else
      for (let back = 0; back < eventsBack; back++) {
        app().stepBack();
        sentences.push(describeHeadline());
      }
    if (world().hosts.some(({ frozen }) => frozen[ELECTION_TIMER])) interruptions++;

    const victim = random.pick([server, other]);
    const [fault, repair] = random.pick<readonly [ClusterAction, ClusterAction]>([
      [
        { do: 'crash', server: victim },
        { do: 'restart', server: victim },
      ],
      [{ do: 'partition', groups: [[victim]] }, { do: 'healAll' }],
      [sendTo(victim), { do: 'healAll' }],
    ]);
    applyActions(fault);
    sentences.push(describeHeadline());
    seekToMs(Math.ceil(app().cursor.atUs / 1000) + random.between(0, 400));
    applyActions(repair);
    seekToMs(Math.ceil(app().cursor.atUs / 1000) + RECOVERY_MS);

    expect(findCurrentLeader(world()), `seed ${seed}`).not.toBeNull();
    expect(
      world().hosts.filter(({ frozen }) => frozen[ELECTION_TIMER]),
      `seed ${seed}`,
    ).toEqual([]);
    const told = [...sentences, ...describeStoryAndPins()].filter((sentence) => SCAFFOLDING_WORDS.test(sentence));
    expect(told, `seed ${seed}`).toEqual([]);
  }

  expect(interruptions).toBeGreaterThan(count / 4);
});
