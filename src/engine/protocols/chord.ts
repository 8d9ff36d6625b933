import type { Address } from '../simulation/types.ts';
import {
  admitNewNode,
  adoptPredecessor,
  type ChordKeyValue,
  type ChordNode,
  ChordRing,
  ChordTurn,
  handleKeyTransfer,
  handleNeighbours,
  handleNotify,
  handleWelcome,
  removeFailedNode,
  sendNeighbours,
  stabiliseRing,
  UNJOINED_CHORD_NODE,
} from './chord-ring.ts';
import {
  defineSmallProtocol,
  FIRST_TIMER,
  type ProcessActionOffer,
  type ProcessMember,
  type ProcessMessage,
  type ProcessValues,
  type ProtocolSetting,
  type SmallProtocol,
} from './process.ts';
import { isEmptyChordPosition } from './process-state.ts';

/** A lookup and the path that it has taken so far. The first node of the path is the requester. */
type ChordLookup = readonly [
  ask: 'GET' | 'PUT' | 'JOIN' | 'FINGER',
  key: number,
  value: string,
  way: readonly Address[],
];

/**
 * Chord (Stoica et al. 2001): nodes and keys share one ring of identifiers, and a key belongs to the first node at or
 * after its position. The ring repairs itself as in Zave 2016, which requires more nodes than the length of a successor
 * list.
 */
export function chordProtocol(setting: ProtocolSetting): SmallProtocol {
  const ring = new ChordRing(setting);
  return defineSmallProtocol<ChordNode, ChordTurn>({
    turn: (self, nowUs) => new ChordTurn(ring, self, nowUs),
    fresh: (address) => ring.initialNode(address),
    offers: (self, running) => listOffers(ring.size, self, running),
    ring: {
      isVacant: isEmptyChordPosition,
      listShortcuts: ({ fingers, successors }) =>
        fingers.flatMap(([, node]) => (node === null || node === successors[0] ? [] : [node])),
    },
    Started: (turn, { step }) => start(turn, step === 0),
    OrderReceived: (turn, { order }) => act(turn, order.what, order.to),
    TimerFired: (turn, { timer }) => (timer === FIRST_TIMER ? runMaintenance(turn) : handleTimeouts(turn)),
    Received: (turn, { from, message }) => receive(turn, from, message),
  });
}

/** A node outside the ring can join through any node in it; a node in the ring can look up any key. */
function listOffers(
  size: number,
  self: ProcessMember<ChordNode>,
  running: readonly ProcessMember<ChordNode>[],
): readonly ProcessActionOffer[] {
  const nodes = running.filter(({ values }) => values.successors.length > 0);
  if (!nodes.includes(self)) return nodes.map(({ address }) => ({ what: 'join', to: address }));
  const stored = nodes.flatMap(({ values }) => values.keys.map(([key]) => key)).sort((a, b) => a - b);
  const free = Array.from({ length: size }, (_, key) => key).filter((key) => !stored.includes(key));
  return [
    ...[...stored, ...free].map((key) => ({ what: `get ${key}` })),
    ...free.map((key) => ({ what: `put ${key} x` })),
    { what: 'stabilise' },
  ];
}

function start(turn: ChordTurn, isFirst: boolean): void {
  const { me, ring } = turn;
  if (isFirst) {
    if (turn.isInRing) turn.setTimer(FIRST_TIMER, ring.everyUs + Math.floor((ring.everyUs * me) / ring.size));
    return;
  }
  // After a crash the node knows no others, so it tries to join through each in turn.
  turn.update(UNJOINED_CHORD_NODE);
  const nextAddress = (me % ring.size) + 1;
  join(turn, nextAddress);
}

function act(turn: ChordTurn, what: string, to: Address | null): void {
  if (!turn.isInRing) {
    if (what === 'join' && to !== null) join(turn, to);
    return;
  }
  if (what === 'stabilise') stabiliseRing(turn);
  const [, ask, name, value = ''] = /^(get|put) (\S+)(?: (.+))?$/.exec(what) ?? [];
  if (name === undefined) return;
  const key = turn.ring.hashKey(name);
  route(turn, [ask === 'get' ? 'GET' : 'PUT', key, value, [turn.me]]);
  if (name !== String(key)) turn.note('hashes', { name, key });
}

function join(turn: ChordTurn, through: Address): void {
  if (through === turn.me) return turn.note('findsNobody', {});
  turn.note('wantsToJoin', { through });
  forward(turn, ['JOIN', turn.me - 1, '', [turn.me]], through);
}

function forward(turn: ChordTurn, lookup: ChordLookup, to: Address, isHolder = false): void {
  const [ask, key, value, way] = lookup;
  turn.sendRequest(to, `${ask} ${key}`, lookup, { ask, key, value, way: [...way, to], isHolder });
}

/** Chord's routing step: finds the node responsible for the key, or forwards the lookup to a closer one. */
function route(turn: ChordTurn, lookup: ChordLookup): void {
  const [ask, key, , way] = lookup;
  const { me, values: node, ring, successor } = turn;
  const isForData = ask === 'GET' || ask === 'PUT';
  if (ring.isInInterval(me, key, successor)) {
    if (ask === 'JOIN') return admitNewNode(turn, way[0] ?? me);
    if (!isForData || successor === me) return answer(turn, lookup, successor);
    turn.note('asksHolder', { key, to: successor });
    return forward(turn, lookup, successor, true);
  }
  if (isForData && node.predecessor !== null && ring.isInInterval(node.predecessor, key, me)) {
    return answer(turn, lookup, me);
  }
  const to = closestPrecedingNode(turn, key);
  if (ask !== 'FINGER') turn.note(node.fingers.length === 0 ? 'asksSuccessor' : 'asksNearest', { key, to, successor });
  forward(turn, lookup, to);
}

/** Returns the known node that most closely precedes the key. Without fingers, that is the successor. */
function closestPrecedingNode({ me, values: node, ring, successor }: ChordTurn, key: number): Address {
  if (node.fingers.length === 0) return successor;
  const fingers = node.fingers.map(([, finger]) => finger).filter((finger) => finger !== null);
  const known = [...node.successors, ...fingers];
  const before = known.filter((peer) => ring.distance(me, peer) < ring.distance(me, key + 1));
  return before.reduce((best, peer) => (ring.distance(me, peer) > ring.distance(me, best) ? peer : best), successor);
}

/** Completes a lookup whose responsible node has been found, and replies to the requester. */
function answer(turn: ChordTurn, lookup: ChordLookup, holder: Address): void {
  const [ask, key, written, way] = lookup;
  const { me, values: node, ring } = turn;

  // Lookups end at a newcomer's successor until the ring has stabilised. A value stored there would be lost in the
  // next key transfer, because the newcomer keeps the value that it already has.
  if (ask === 'PUT' && node.predecessor !== null && !ring.isInInterval(node.predecessor, key, me)) {
    turn.note('asksPredecessor', { key, to: node.predecessor });
    return forward(turn, lookup, node.predecessor, true);
  }

  const asker = way[0] ?? me;
  const stored = node.keys.find(([other]) => other === key)?.[1] ?? null;
  const value = ask === 'GET' ? stored : written;
  if (ask === 'PUT') turn.storeKeys([[key, written], ...node.keys.filter(([other]) => other !== key)]);

  const values = { ask, key, value, holder, way };
  if (asker === me) return handleResult(turn, values);
  if (ask === 'PUT') turn.note('storesValue', { key, value });
  if (ask !== 'GET') return turn.send(asker, 'DONE', values);

  turn.note(value === null ? 'hasNoValue' : 'hasValue', { key, value, to: asker });
  turn.send(asker, value === null ? 'NOTHING' : `${key} = ${value}`, values);
}

/** Handles the result of a lookup at the requester. */
function handleResult(turn: ChordTurn, { ask, key, value, holder, way }: ProcessValues): void {
  const { fingers } = turn.values;
  if (ask === 'FINGER') {
    const isNews = fingers.some(([start, node]) => start === key && node !== holder);
    if (!isNews) return;
    turn.update({ fingers: fingers.map((finger) => (finger[0] === key ? [finger[0], holder as Address] : finger)) });
    return turn.note('setsFinger', { key: key ?? null, node: holder ?? null });
  }

  const steps = (way as readonly Address[]).length - 1;
  const result = { key: key ?? null, value: value ?? null, holder: holder ?? null, steps };
  if (steps === 0) turn.note('answersItself', result);
  else if (ask === 'PUT') turn.note('hasStored', result);
  else turn.note(value === null ? 'learnsOfNoValue' : 'learnsValue', result);
}

function receive(turn: ChordTurn, from: Address, { name, values }: ProcessMessage): void {
  if (name === 'WELCOME') return handleWelcome(turn, from, values['successors'] as readonly Address[]);
  if (name === 'ACK') return handleAck(turn, from, String(values['of']));
  if (!turn.isInRing) return;
  if (name === 'STABILIZE') return sendNeighbours(turn, from);
  if (name === 'NEIGHBOURS') return handleNeighbours(turn, from, values);
  if (name === 'NOTIFY') return handleNotify(turn, from);
  if (name === 'KEYS') return handleKeyTransfer(turn, from, values['keys'] as readonly ChordKeyValue[]);
  if ('holder' in values) return handleResult(turn, values);
  turn.acknowledge(from, 'ACK', { of: name });
  if (name === 'PING') return;
  const { ask, key, value, way, isHolder } = values;
  const lookup = [ask, key, value, way] as unknown as ChordLookup;
  if (isHolder === true) answer(turn, lookup, turn.me);
  else route(turn, lookup);
}

function handleAck(turn: ChordTurn, from: Address, message: string): void {
  const [, about] = turn.resolvePending(from, message) ?? [];
  if (message !== 'KEYS' || about === undefined) return;
  const given = (about as readonly ChordKeyValue[]).map(([key]) => key);
  turn.update({ keys: turn.values.keys.filter(([key]) => !given.includes(key)) });
}

/** Periodic maintenance: stabilises the ring and refreshes one finger. */
function runMaintenance(turn: ChordTurn): void {
  stabiliseRing(turn);
  const { values: node, ring, nowUs } = turn;
  if (node.fingers.length === 0) return;
  const round = Math.floor(nowUs / ring.everyUs);
  const [key] = node.fingers[round % node.fingers.length] ?? [];
  if (key !== undefined) route(turn, ['FINGER', key, '', [turn.me]]);
}

/** Treats nodes that did not answer in time as crashed, and retries their requests through other nodes. */
function handleTimeouts(turn: ChordTurn): void {
  for (const [message, about, gone] of turn.takeTimedOut()) {
    const wasSuccessor = turn.successor === gone;
    removeFailedNode(turn, gone);
    if (message === 'PING') adoptPredecessor(turn, about as Address);
    else if (message === 'STABILIZE' && turn.successor !== turn.me) {
      if (wasSuccessor) turn.sendRequest(turn.successor, 'STABILIZE');
      else turn.send(turn.successor, 'NOTIFY');
    } else if (Array.isArray(about) && message !== 'KEYS') {
      if (turn.isInRing) route(turn, about as unknown as ChordLookup);
      else join(turn, (gone % turn.ring.size) + 1);
    }
  }
}
