import { sha1Low32Bits } from '#base/sha1.ts';
import type { Address } from '../simulation/types.ts';
import {
  allProcesses,
  FIRST_TIMER,
  type PendingMessage,
  type ProcessMember,
  type ProcessValues,
  type ProtocolSetting,
  RequestReplyTurn,
} from './process.ts';

export type ChordKeyValue = readonly [key: number, value: string];
export type ChordNode = {
  /**
   * The next nodes on the ring, nearest first. Empty if the node is not in the ring; a node that knows no other lists
   * itself.
   */
  readonly successors: readonly Address[];
  readonly predecessor: Address | null;
  /** For each identifier at distance 1, 2, 4, ... from this node, the first node at or after it, or null if unknown. */
  readonly fingers: readonly (readonly [key: number, node: Address | null])[];
  readonly keys: readonly ChordKeyValue[];
  readonly pending: readonly PendingMessage[];
};

export const UNJOINED_CHORD_NODE: ChordNode = { successors: [], predecessor: null, fingers: [], keys: [], pending: [] };
const DEFAULT_INTERVAL_MS = 500;
const DEFAULT_TIMEOUT_MS = 60;
const SUCCESSORS = 2;

/** Chord's identifier space and settings. Process n has identifier n - 1, so the processes cover the whole ring. */
export class ChordRing {
  readonly size: number;
  readonly everyUs: number;
  readonly patienceUs: number;
  readonly successors: number;
  private readonly fingers: number;
  private readonly first: readonly Address[];
  private readonly numbers: ProtocolSetting['numbers'];

  constructor(setting: ProtocolSetting) {
    const { processes, numbers } = setting;
    this.size = processes;
    this.numbers = numbers;
    this.everyUs = (numbers['everyMs'] ?? DEFAULT_INTERVAL_MS) * 1000;
    this.patienceUs = (numbers['patienceMs'] ?? DEFAULT_TIMEOUT_MS) * 1000;
    this.successors = numbers['successors'] ?? SUCCESSORS;
    this.fingers = numbers['fingers'] === 0 ? 0 : (processes - 1).toString(2).length;
    const chosen = allProcesses(setting).filter((address) => setting.start(address) > 0);
    this.first = chosen.length > 0 ? chosen : allProcesses(setting);
  }

  /** Returns the clockwise distance between two positions, from 1 up to a full circle. */
  distance(from: Address, to: Address): number {
    return ((to - from - 1 + this.size) % this.size) + 1;
  }

  /** The identifiers for which a node keeps a finger. */
  fingerKeys(node: Address): readonly number[] {
    return Array.from({ length: this.fingers }, (_, bit) => (node - 1 + (1 << bit)) % this.size);
  }

  hashKey(name: string): number {
    return (/^\d+$/.test(name) ? Number(name) : sha1Low32Bits(name)) % this.size;
  }

  /** Returns whether the key lies in the ring interval (from, to]. */
  isInInterval(from: Address, key: number, to: Address): boolean {
    return this.distance(from, key + 1) <= this.distance(from, to);
  }

  /** Returns a node's initial state. At the start of a run, the nodes in the ring already know each other. */
  initialNode(address: Address): ChordNode {
    if (!this.first.includes(address)) return UNJOINED_CHORD_NODE;
    const inOrder = [...this.first].sort((a, b) => this.distance(address, a) - this.distance(address, b));
    const others = inOrder.slice(0, -1);
    const holderOf = (key: number): Address => inOrder.find((node) => this.isInInterval(address, key, node)) ?? address;
    const stored = Object.entries(this.numbers).flatMap(([name, value]): ChordKeyValue[] => {
      const key = /^key (\d+)$/.exec(name)?.[1];
      return key === undefined ? [] : [[Number(key) % this.size, String(value)]];
    });
    return {
      ...UNJOINED_CHORD_NODE,
      successors: others.length === 0 ? [address] : others.slice(0, this.successors),
      predecessor: others.at(-1) ?? null,
      fingers: this.fingerKeys(address).map((key) => [key, holderOf(key)]),
      keys: stored.filter(([key]) => holderOf(key) === address),
    };
  }
}

/** One step of a Chord node. */
export class ChordTurn extends RequestReplyTurn<ChordNode> {
  readonly ring: ChordRing;

  constructor(ring: ChordRing, self: ProcessMember<ChordNode>, nowUs: number) {
    super(self, nowUs, ring.patienceUs);
    this.ring = ring;
  }

  get successor(): Address {
    return this.values.successors[0] ?? this.me;
  }

  get isInRing(): boolean {
    return this.values.successors.length > 0;
  }

  storeKeys(keys: readonly ChordKeyValue[]): void {
    this.update({ keys: [...keys].sort(([a], [b]) => a - b) });
  }
}

/** Joining the ring and repairing it after crashes follow the model of Zave 2016. */

/** Periodically asks the successor whether another node has joined between them. */
export function stabiliseRing(turn: ChordTurn): void {
  const { me, values: node, ring, successor } = turn;
  turn.setTimer(FIRST_TIMER, ring.everyUs);
  handOverKeys(turn);
  if (successor !== me) {
    turn.note('checksSuccessor', { successor });
    turn.sendRequest(successor, 'STABILIZE');
  } else if (node.predecessor !== null) adoptSuccessors(turn, [node.predecessor]);
}

export function sendNeighbours(turn: ChordTurn, asker: Address): void {
  const { predecessor, successors } = turn.values;
  if (predecessor !== null) turn.note('namesPredecessor', { predecessor, to: asker });
  turn.acknowledge(asker, 'NEIGHBOURS', { predecessor, successors });
}

export function handleNeighbours(turn: ChordTurn, from: Address, values: ProcessValues): void {
  if (turn.resolvePending(from, 'STABILIZE') === undefined) return;
  const { me, ring, successor: was } = turn;
  // A late answer from a former successor must not replace the closer one that has been found since.
  if (ring.distance(me, from) > ring.distance(me, was)) return;

  const closer = values['predecessor'] as Address | null;
  adoptSuccessors(turn, [from, ...(values['successors'] as readonly Address[])]);
  if (closer === me) return from === was ? turn.note('keepsSuccessor', { successor: from }) : undefined;
  if (closer !== null && ring.distance(me, closer) < ring.distance(me, from)) {
    turn.note('hearsOfCloser', { from, closer });
    turn.sendRequest(closer, 'STABILIZE');
  } else turn.send(from, 'NOTIFY');
}

/** Replaces the node's successor list. */
function adoptSuccessors(turn: ChordTurn, list: readonly Address[]): void {
  const { me, values: node, ring, successor: was } = turn;
  const others = [...new Set(list)].filter((peer) => peer !== me).slice(0, ring.successors);
  if (others.length === 0 || others.join() === node.successors.join()) return;
  turn.update({ successors: others });
  if (turn.successor !== was) turn.note('findsSuccessor', { successor: turn.successor, was });
}

/** Handles NOTIFY: the sender considers this node its successor. */
export function handleNotify(turn: ChordTurn, from: Address): void {
  const { me, values: node, ring } = turn;
  const { predecessor } = node;
  if (predecessor === null || ring.distance(predecessor, from) < ring.distance(predecessor, me)) {
    adoptPredecessor(turn, from);
  } else if (predecessor !== from) {
    turn.note('doubtsPredecessor', { from, predecessor });
    turn.sendRequest(predecessor, 'PING', from);
  }
}

export function adoptPredecessor(turn: ChordTurn, predecessor: Address): void {
  const was = turn.values.predecessor;
  turn.note(was === null ? 'getsPredecessor' : 'takesPredecessor', { predecessor, was });
  turn.update({ predecessor });
  handOverKeys(turn);
}

/** Sends the predecessor all keys that belong to it or to a node before it. */
function handOverKeys(turn: ChordTurn): void {
  const { me, values: node, ring } = turn;
  const { predecessor, pending } = node;
  if (predecessor === null || pending.some(([message]) => message === 'KEYS')) return;
  const keys = node.keys.filter(([key]) => !ring.isInInterval(predecessor, key, me));
  if (keys.length > 0) turn.sendRequest(predecessor, 'KEYS', keys, { keys });
}

export function handleKeyTransfer(turn: ChordTurn, from: Address, keys: readonly ChordKeyValue[]): void {
  turn.acknowledge(from, 'ACK', { of: 'KEYS' });
  const own = turn.values.keys;
  turn.storeKeys([...own, ...keys.filter(([key]) => own.every(([other]) => other !== key))]);

  const isOverruled = ([key, value]: ChordKeyValue): boolean =>
    own.some(([other, kept]) => other === key && kept !== value);
  const dropped = keys.filter(isOverruled);
  const taken = keys.filter((each) => !isOverruled(each));
  if (dropped.length > 0)
    turn.note('dropsKeys', {
      from,
      keys: dropped,
      kept: own.filter(([key]) => dropped.some(([other]) => other === key)),
    });
  if (taken.length > 0) turn.note('getsKeys', { from, keys: taken });
  handOverKeys(turn);
}

/** Runs on the node that precedes the newcomer's position, and sends the newcomer this node's successor list. */
export function admitNewNode(turn: ChordTurn, newcomer: Address): void {
  const { me, values: node, successor } = turn;
  const successors = node.successors.filter((peer) => peer !== newcomer);
  turn.note('letsIn', { newcomer, successor });
  turn.send(newcomer, 'WELCOME', { successors: successors.length === 0 ? [me] : successors });
}

export function handleWelcome(turn: ChordTurn, from: Address, successors: readonly Address[]): void {
  const { me, ring } = turn;
  if (turn.isInRing) return;
  const fingers = ring.fingerKeys(me).map((key) => [key, null] as const);
  turn.update({ successors, predecessor: from, fingers });
  turn.note('joins', { successor: turn.successor, predecessor: from });
  turn.send(turn.successor, 'NOTIFY');
  turn.setTimer(FIRST_TIMER, ring.everyUs);
}

/** Removes an unresponsive node from this node's successors, predecessor and fingers. */
export function removeFailedNode(turn: ChordTurn, gone: Address): void {
  const { me, values: node } = turn;
  const { predecessor, fingers } = node;
  const successors = node.successors.filter((successor) => successor !== gone);
  turn.update({
    successors: node.successors.length > 0 && successors.length === 0 ? [me] : successors,
    predecessor: predecessor === gone ? null : predecessor,
    fingers: fingers.map((finger) => (finger[1] === gone ? [finger[0], null] : finger)),
  });
  turn.note('losesNode', { gone, successor: turn.successor });
}
