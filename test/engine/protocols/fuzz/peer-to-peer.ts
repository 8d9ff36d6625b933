import { chordProtocol } from '#engine/protocols/chord.ts';
import type { ChordKeyValue } from '#engine/protocols/chord-ring.ts';
import { bitTorrentProtocol } from '#engine/protocols/file-parts.ts';
import { fileSearchProtocol } from '#engine/protocols/file-search.ts';
import type { Address } from '#engine/simulation/types.ts';
import { simulateRandomChordRing } from '../random-rings.ts';
import { ALL_FAULTS } from './faults.ts';
import { MS, type ProtocolModel, type Trial, verify } from './trial.ts';

const WHOLE_FILE = 15;

function listRingMembers(trial: Trial): readonly Address[] {
  return trial.running().filter((address) => String(trial.value(address, 'successors')) !== '');
}

/** Returns whether the ring consists of exactly these nodes, and each knows both of its neighbours. */
function isStableRing(trial: Trial, nodes: ReadonlySet<Address>): boolean {
  const ordered = [...nodes].sort((a, b) => a - b);
  return ordered.every((address, index) => {
    const [successor] = trial.value(address, 'successors') as readonly Address[];
    const predecessor = trial.value(address, 'predecessor') ?? address;
    const knowsPredecessor = predecessor === ordered.at(index - 1);
    return knowsPredecessor && successor === ordered[(index + 1) % ordered.length];
  });
}

/**
 * While nodes join one at a time, the ring stabilises, and every key ends at its node with the value that was put.
 * Crashes lose values, so `simulateRandomChordRing` covers them, with the conditions of Zave's proof.
 */
export const CHORD: ProtocolModel = {
  create: chordProtocol,
  tolerates: ['deliver', 'duplicate'],
  plan: (random, processes) => {
    const keys = Array.from({ length: processes }, (_, key) => key);
    const nodes = new Set([random.between(1, processes), random.between(1, processes)]);
    const first = new Set(nodes);
    const written = new Set<number>();
    const initialValues = Object.fromEntries(keys.map((key) => [`key ${key}`, 0]));

    return {
      setting: {
        numbers: { everyMs: 200, fingers: random.between(0, 1), successors: random.between(1, 3), ...initialValues },
        start: (address) => Number(first.has(address)),
      },
      act: (trial) => {
        const address = random.pick(trial.addresses);
        const key = random.pick(keys);

        if (!listRingMembers(trial).includes(address)) {
          if (trial.keepsAssumptions && !isStableRing(trial, nodes)) return;
          trial.tell(address, 'join', random.pick([...nodes]));
          nodes.add(address);
        } else if (random.chance(50) && !(trial.keepsAssumptions && written.has(key))) {
          trial.tell(address, `put ${key} new`);
          written.add(key);
        } else trial.tell(address, random.pick([`get ${key}`, 'stabilise']));
      },
      checkEnd: (trial) => {
        verify('stabilisation', isStableRing(trial, nodes), trial.values('successors'));

        const members = listRingMembers(trial);
        for (const address of members) {
          const owned = keys.filter((key) => (members.find((node) => node > key) ?? members[0]) === address);
          const expected = owned.map((key): ChordKeyValue => [key, written.has(key) ? 'new' : '0']);
          const actual = trial.value(address, 'keys');
          verify('durability', String(actual) === String(expected), { address, actual, expected });
        }

        // These rings are larger and take longer, so only some runs add one.
        if (!random.chance(10)) return;
        const ringSeed = random.between(1, 1_000_000);
        const { wrong } = simulateRandomChordRing(ringSeed);
        verify('lookup', wrong.length === 0, { ringSeed, wrong });
      },
    };
  },
};

/** Once the faults end, every machine that searches a connected network gets the file. */
export const FILE_SEARCH: ProtocolModel = {
  create: fileSearchProtocol,
  tolerates: ALL_FAULTS,
  plan: (random, processes) => {
    const hubs = random.between(1, processes);
    const owner = random.between(1, processes);
    const numbers: Record<string, number> = { everyMs: 200 };
    for (let address = 1; address <= processes; address++) {
      if (address <= hubs) numbers[`hub S${address}`] = 1;
      if (address === 1) continue;

      // The first link keeps the network connected, and the second one can close a cycle.
      for (const _ of [1, 2]) numbers[`S${address} S${random.between(1, Math.min(hubs, address - 1))}`] = 1;
    }

    return {
      setting: { numbers, start: (address) => (address === owner ? WHOLE_FILE : 0) },
      act: (trial) => trial.tell(random.pick(trial.addresses), 'search'),
      checkEnd: (trial) => {
        trial.restartAll();
        trial.runFor(1500 * MS);
        for (const address of trial.addresses) trial.tell(address, 'search');
        trial.runFor(1000 * MS);

        verify('delivery', !trial.values('hasFile').includes(false), trial.values('hasFile'));
      },
    };
  },
};

/** While the tracker and a machine with the whole file stay up, every running machine that searches gets all parts. */
export const FILE_PARTS: ProtocolModel = {
  create: bitTorrentProtocol,
  tolerates: ['crash'],
  needsFixedLatency: true,
  plan: (random, processes) => {
    const tracker = 1;
    const seeder = 2;
    const peerParts = Array.from({ length: processes - 2 }, () => random.pick([0, random.between(1, WHOLE_FILE)]));
    const parts = [0, WHOLE_FILE, ...peerParts];
    const searchers = new Set<Address>();

    return {
      setting: { numbers: { tracker }, start: (address) => parts[address - 1] ?? 0 },
      act: (trial) => {
        const address = random.between(seeder, processes);
        if (trial.tell(address, 'search')) searchers.add(address);
      },
      allows: (_, fault) => 'server' in fault && fault.server > seeder,
      checkEnd: (trial) => {
        for (const address of trial.running().filter((other) => searchers.has(other))) {
          const actual = trial.value(address, 'parts');
          verify('delivery', String(actual) === '1,2,3,4', { address, actual });
        }
      },
    };
  },
};
