import type { SimulationCore } from './simulation-core.ts';
import { type Address, type Host, isClient, MutableHost, type NetworkLink, type SimAction } from './types.ts';

/** Creates a host in its initial state. If `up` is false, it has not been started yet. */
export function createHost<State, Disk, Message>(
  address: Address,
  state: State,
  disk: Disk,
  up: boolean,
  frozen: readonly boolean[],
): Host<State, Disk, Message> {
  return new MutableHost<State, Disk, Message>({
    address,
    state,
    disk,
    writes: [],
    up,
    paused: false,
    inbox: [],
    frozen,
    life: up ? 1 : 0,
    clock: null,
    diskSpeed: null,
    switches: null,
  });
}

/**
 * Adds a new server to the network, with an empty disk and the next free id. It is inserted between the servers and the
 * clients, so every table indexed by host gets a new slot there. Random values are keyed by address and do not change.
 */
export function addServerToNetwork<State, Disk, Message, Note, Order>(
  sim: SimulationCore<State, Disk, Message, Note, Order>,
  server: Address,
): void {
  const position = sim.serverCount;
  const disk = sim.protocol.blankDisk(server);
  const state = sim.protocol.restart(server, disk);
  const frozen = sim.protocol.timers.map(() => sim.settings.freezeTimers);
  const before = sim.hosts.length;
  sim.links = insertHostIntoMatrix<NetworkLink>(sim.links, before, position, sim.settings.newcomer.link);
  sim.sentCounts = insertHostIntoMatrix(sim.sentCounts, before, position, 0);
  sim.writeCounts.splice(position, 0, 0);
  sim.timers.insert(position);
  sim.hosts.splice(position, 0, createHost(server, state, disk, true, frozen));
  sim.serverCount = position + 1;
  sim.record.address = server;
  sim.emit(server, { type: 'Joined' }, []);
  sim.stepHost(server, { type: 'Started', localUs: sim.nowUs, step: sim.step });
}

/** Returns a copy of a matrix indexed by `from * hosts + to`, with a new host inserted at `position`. */
export function insertHostIntoMatrix<T>(table: readonly T[], hosts: number, position: number, value: T): T[] {
  const old = (index: number): number | null => {
    if (index === position) return null;
    return index < position ? index : index - 1;
  };
  const wider: T[] = [];
  for (let from = 0; from <= hosts; from++) {
    for (let to = 0; to <= hosts; to++) {
      const a = old(from);
      const b = old(to);
      wider.push(a === null || b === null ? value : (table[a * hosts + b] as T));
    }
  }
  return wider;
}

/** Whether an action names a server that has not joined yet. */
export function targetsUnknownServer(servers: number, action: SimAction<unknown>): boolean {
  if (action.do === 'join') return false;
  const named: (Address | undefined)[] = [];
  if ('server' in action) named.push(action.server);
  if ('address' in action) named.push(action.address);
  if ('message' in action) named.push(action.message.from, action.message.to);
  if ('from' in action) named.push(action.from, action.to);
  return named.some((address) => address !== undefined && !isClient(address) && address > servers);
}
