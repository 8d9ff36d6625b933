/**
 * Runs the same scenarios on every JavaScript engine: `npm run more -- javascript-engines` runs this bundle in Node,
 * Chromium, Firefox, SpiderMonkey and JavaScriptCore and compares the output. It must not use Node or browser APIs.
 */
import { hash64 } from '#base/hash.ts';
import { omit } from '#base/omit.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { accountsProtocol } from '#engine/protocols/accounts.ts';
import { bullyElectionProtocol } from '#engine/protocols/bully.ts';
import { chordProtocol } from '#engine/protocols/chord.ts';
import { averagingClocksProtocol, driftingClocksProtocol } from '#engine/protocols/clocks.ts';
import { namedEventsProtocol } from '#engine/protocols/events.ts';
import { bitTorrentProtocol } from '#engine/protocols/file-parts.ts';
import { fileSearchProtocol } from '#engine/protocols/file-search.ts';
import { resolveProtocolSetting } from '#engine/protocols/index.ts';
import { lockServerProtocol } from '#engine/protocols/lock-server.ts';
import { paxosProtocol } from '#engine/protocols/paxos.ts';
import type { ProtocolSetting, SmallProtocol } from '#engine/protocols/process.ts';
import { primaryBackupProtocol } from '#engine/protocols/replicas.ts';
import { ringElectionProtocol } from '#engine/protocols/ring.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { hashInternalState } from '../../test/engine/cluster/internal-hash.ts';
import { WITH_OWN_VARIABLES, WITHOUT_TRUNCATION } from '../../test/golden/edited-code.ts';
import { simulateToStep } from '../../test/golden/world-at.ts';
import { withCode } from '../../test/languages/code/programs.ts';

const STEPS = 400;

/** Returns a spec that reproduces the settings and faults of a swarm seed. */
export function swarmSpecForSeed(seed: number): ClusterSpec {
  return runSwarm(seed).spec;
}

/** Chains the internal hashes after every step into one, so that a single line covers the whole run. */
export function chainStateHashes(spec: ClusterSpec, steps: number): string {
  const run = openClusterRun(spec);
  let chain = hashInternalState(run.world());
  let taken = 0;
  while (taken < steps && run.advance()) {
    chain = hash64(chain + hashInternalState(run.world()));
    taken++;
  }
  return `${taken} steps ${chain}`;
}

type Protocol = (setting: ProtocolSetting) => SmallProtocol;

/** S2 has the whole file. */
const owner = (address: number): number => (address === 2 ? 15 : 0);

/** Every small protocol with its orders, one per step. `3 notice` orders process 3 to do `notice`. */
const PROTOCOL_RUNS: readonly (readonly [name: string, protocol: Protocol, ...acts: readonly string[]])[] = [
  ['events', namedEventsProtocol, '1 a', '2 b', '3 c'],
  ['bully', bullyElectionProtocol, '1 notice', '3 notice'],
  ['ring', ringElectionProtocol, '2 notice', '4 notice'],
  ['drifting-clocks', driftingClocksProtocol, '2 x', '3 y'],
  ['averaging-clocks', averagingClocksProtocol, '3 lie', '1 poll'],
  ['lock-server', lockServerProtocol, '2 enter', '3 enter', '2 leave'],
  ['accounts', accountsProtocol, '1 pay', '2 snapshot'],
  ['replicas', primaryBackupProtocol, '1 add 2', '1 random'],
  ['paxos', paxosProtocol, '1 propose x=1', '3 propose x=2', '2 lead'],
  ['chord', chordProtocol, '2 put FOO 5', '4 get FOO'],
  ['file-search', (setting) => fileSearchProtocol({ ...setting, start: owner }), '1 search'],
  [
    'file-parts',
    (setting) => bitTorrentProtocol({ ...setting, numbers: { tracker: 4 }, start: owner }),
    '1 search',
    '3 search',
  ],
];

function createProtocolSpec(protocol: Protocol, acts: readonly string[]): ClusterSpec {
  const actions = acts.map((act, index) => {
    const [process = '1', ...what] = act.split(' ');
    return { afterStep: index, do: 'act', server: `S${process}`, what: what.join(' ') } as const;
  });
  const spec = scenarioToSpec({
    raftlight: 1,
    servers: 4,
    clients: 0,
    clocks: { S2: { ratePpm: 1_010_000 } },
    actions,
  });
  const names = ['S1', 'S2', 'S3', 'S4'];
  return {
    ...spec,
    smallProtocol: protocol(resolveProtocolSetting({}, names, (address, nth) => (address * 7 + nth) % 99)),
  };
}

/** Returns the report to compare between JavaScript engines, with one line per scenario. */
export function report(scenarioCount: number): string {
  const lines: string[] = [];
  for (let seed = 1; seed <= scenarioCount; seed++) {
    lines.push(`seed ${seed}: ${chainStateHashes(swarmSpecForSeed(seed), STEPS)}`);
  }
  for (const [name, protocol, ...acts] of PROTOCOL_RUNS) {
    lines.push(`${name}: ${chainStateHashes(createProtocolSpec(protocol, acts), STEPS)}`);
  }
  for (const scenario of [WITHOUT_TRUNCATION, WITH_OWN_VARIABLES]) {
    const spec = withCode(scenarioToSpec(omit(scenario, 'code')), scenario.code);
    lines.push(`edited code: ${stateHash(simulateToStep(spec, STEPS))}`);
  }
  return lines.join('\n');
}
