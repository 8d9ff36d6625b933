import { expect, it } from 'vitest';
import { toMermaidSequenceDiagram } from '#features/export/formats/sequence.ts';
import { buildStory } from '#story/story.ts';
import { formatTranscript } from '#texts/describe/story/transcript.ts';
import { playScriptForStory } from './samples.ts';

const play = (script: string) => playScriptForStory(script.replaceAll(' / ', '\n'));

const READS = 'servers: 5 / with: reads=readIndex / S2 wins';
const APPENDED = 'servers: 5 / S2 wins / S2 appends k=4';

it.each([
  ['the round of each read, and which read it is', `${READS} / S2 tries to read k / S2 commits k=4 / S2 reads k`],
  ['that a follower asks for a readIndex', `${READS} / S2 commits k=4 / S3 reads k`],
  ['no lease of a follower', 'servers: 3 / with: reads=lease / S2 wins / S2 commits k=4 / S3 reads k'],
  ['each receiver of a heartbeat', 'servers: 5 / S2 wins with S1, S3 / S2 sends a heartbeat to S1, S3, S5'],
  ['the retries behind a commit', `${APPENDED} / S2 replicates to S1, S3, reply lost / S2 replicates to S1, S3`],
  ['the request behind a lost reply', `${APPENDED} / S2 replicates to S1 / S2 sends a heartbeat to S1, reply lost`],
  [
    'no split vote in a term that has been won',
    'servers: 5 / S4 and S5 crash / S2 wins / S2 crashes / S4 and S5 restart / S4 and S5 time out',
  ],
])('tells %s', (_, script) => {
  const { timeline, step, name, texts } = play(script);
  const lines = formatTranscript(buildStory(timeline, { lastStep: step }), { timeline, name, texts });
  expect(lines.join('\n')).toMatchSnapshot();
});

it('exports each heartbeat that confirms a read, with its acknowledgement', () => {
  const diagram = toMermaidSequenceDiagram(play(`${READS} / S2 commits k=4 / S2 reads k / S2 reads k`));
  expect(diagram.slice(diagram.lastIndexOf('C1->>S2'))).toMatchSnapshot();
});
