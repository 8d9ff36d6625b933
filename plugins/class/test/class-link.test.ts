import { expect, it } from 'vitest';
import { parseLink } from '#scenario/links/link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { buildClassHash } from '../src/command.ts';

it('opens the class dialog over the playlist of a link', async () => {
  const hash = await buildClassHash({ raftlight: 1, servers: 3 }, { list: 'lease,split-vote', language: 'zh' });
  expect(await parseLink(hash, deflateCompression)).toMatchObject({
    value: { scene: 'lease', view: { list: 'lease,split-vote', panels: ['class'], language: 'zh' } },
  });
});
