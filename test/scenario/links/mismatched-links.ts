import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { hash64 } from '#base/hash.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import type { Playlist } from '#scenario/library/playlist.ts';
import {
  appendLinkNotes,
  appendLinkOriginal,
  appendLinkScreen,
  encodeListLink,
  encodeRunLink,
} from '#scenario/links/link.ts';
import { createScenarioPatch, type LinkScreen } from '#scenario/links/link-screen.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { simulateToStep } from '../../golden/world-at.ts';

/** Returns a run link as another version of the engine would have written it. Its other parts stay. */
export function withEngine(hash: string, engine: number): string {
  return hash.replace(/\.([\w-]+)\.[0-9a-f]{8}/, (_, packed: string) => {
    const payload = JSON.parse(inflateRawSync(Buffer.from(packed, 'base64url')).toString()) as object;
    const changed = deflateRawSync(JSON.stringify({ ...payload, engine })).toString('base64url');
    return `.${changed}.${hash64(changed).slice(0, 8)}`;
  });
}

type LinkName = 'matching' | 'run' | 'task' | 'scene' | 'listedScene' | 'ownScene' | 'beside' | 'original' | 'note';

/** Builds today's links to event 5. In each but `matching`, only the fingerprint of the named part is wrong. */
export async function buildMismatchedLinks(): Promise<Record<LinkName, string>> {
  const step = 5;
  const fingerprint = '0'.repeat(16);
  const scenario: Scenario = { raftlight: 1, servers: 3 };
  const world = simulateToStep(scenarioToSpec(scenario), step);

  const moment = { position: { step, offsetUs: 0 }, fingerprint, view: {} };
  const run = { ...moment, scenario, branch: null };
  const matching = await encodeRunLink({ ...run, fingerprint: stateHash(world) }, deflateCompression);

  const list: Playlist = [
    { id: 'first-election', variant: null },
    { id: 'own-1', variant: null, own: { minutes: 1, scenario } },
  ];
  const cursor = { step, atUs: world.nowUs };
  const patch = createScenarioPatch(scenario, { ...scenario, raft: { noOpOnElection: true } });
  const beside: LinkScreen['beside'] = { patch, names: ['plain', 'no-op'], step, fingerprint, isCurrent: true };

  return {
    matching,
    run: await encodeRunLink(run, deflateCompression),
    task: await encodeRunLink({ ...run, view: { task: 'new-leader' } }, deflateCompression),
    scene: `#/scene/first-election?s=${step}&h=00000000`,
    listedScene: await encodeListLink({ ...moment, list, index: 0 }, deflateCompression),
    ownScene: await encodeListLink({ ...moment, list, index: 1 }, deflateCompression),
    beside: await appendLinkScreen(matching, { beside }, deflateCompression),
    original: await appendLinkOriginal(matching, { run: patch, forkStep: 0, cursor, fingerprint }, deflateCompression),
    note: await appendLinkNotes(matching, [{ text: 'Look here', cursor, fingerprint }], deflateCompression),
  };
}
