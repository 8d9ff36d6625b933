import type { Address } from '../simulation/types.ts';
import {
  allProcesses,
  defineSmallProtocol,
  FIRST_TIMER,
  type PendingMessage,
  type ProcessMessage,
  type ProtocolSetting,
  RequestReplyTurn,
  type SmallProtocol,
} from './process.ts';

type PartNumbers = readonly number[];
type FilePartsValues = {
  readonly parts: PartNumbers;
  /** On the tracker: all participants. On a peer: the known peers and the parts that each has. */
  readonly peers: readonly (readonly [peer: Address, parts: PartNumbers])[];
  /** The peers that this one is currently uploading to. */
  readonly serves: readonly Address[];
  /** The peers that are currently uploading to this one. */
  readonly servedBy: readonly Address[];
  /** The senders of the parts received since this peer last chose whom to serve. */
  readonly givers: readonly Address[];
  readonly pending: readonly PendingMessage[];
};
type FilePartsTurn = RequestReplyTurn<FilePartsValues>;

/** The parts of the file. A machine's start value is a bit mask of the parts that it has: 15 is the whole file. */
const PARTS = [1, 2, 3, 4];
const TRACKER = 9;
/** How many peers are served at a time. BitTorrent uses four. */
const UPLOAD_SLOTS = 2;
const DEFAULT_INTERVAL_MS = 100;
const DEFAULT_TIMEOUT_MS = 100;

/**
 * BitTorrent (BEP 3) with a file of four parts: a tracker lists everyone who wants or has the file, and the peers
 * exchange parts. Each peer serves the one that has given it the most, plus one more, so that newcomers get something
 * to trade.
 */
export function bitTorrentProtocol(setting: ProtocolSetting): SmallProtocol {
  const rules = new FilePartsRules(setting);
  return defineSmallProtocol<FilePartsValues, FilePartsTurn>({
    turn: (self, nowUs) => new RequestReplyTurn(self, nowUs, rules.patienceUs),
    fresh: (address) => rules.initialValues(address),
    offers: ({ address, values }) =>
      address === rules.tracker || values.parts.length === PARTS.length ? [] : [{ what: 'search' }],
    Started: (turn, { step }) => rules.start(turn, step === 0),
    OrderReceived: (turn) => rules.search(turn),
    TimerFired: (turn, { timer }) =>
      timer === FIRST_TIMER ? rules.choosePeersToServe(turn) : rules.handleTimeouts(turn),
    Received: (turn, { from, message }) => rules.handleMessage(turn, from, message),
  });
}

class FilePartsRules {
  readonly patienceUs: number;
  readonly tracker: Address;
  private readonly everyUs: number;
  private readonly setting: ProtocolSetting;

  constructor(setting: ProtocolSetting) {
    const { numbers } = setting;
    this.setting = setting;
    this.tracker = numbers['tracker'] ?? TRACKER;
    this.patienceUs = (numbers['patienceMs'] ?? DEFAULT_TIMEOUT_MS) * 1000;
    this.everyUs = (numbers['everyMs'] ?? DEFAULT_INTERVAL_MS) * 1000;
  }

  private initialParts(address: Address): PartNumbers {
    return PARTS.filter((part) => (this.setting.start(address) & (1 << (part - 1))) !== 0);
  }

  /** Returns a machine's initial state. At the start of a run, the tracker already knows who has parts. */
  initialValues(address: Address): FilePartsValues {
    const others = allProcesses(this.setting).filter(
      (other) => other !== address && this.initialParts(other).length > 0,
    );
    const isTracker = address === this.tracker;
    const knowsOthers = isTracker || this.initialParts(address).length > 0;
    const knownPeers = knowsOthers ? others : [];
    return {
      parts: this.initialParts(address),
      peers: knownPeers.map((peer) => [peer, isTracker ? [] : this.initialParts(peer)]),
      serves: [],
      servedBy: [],
      givers: [],
      pending: [],
    };
  }

  start(turn: FilePartsTurn, isStartOfRun: boolean): void {
    if (isStartOfRun) return;
    turn.update({ peers: [] });
    if (turn.me !== this.tracker && turn.values.parts.length > 0) this.search(turn);
  }

  search(turn: FilePartsTurn): void {
    if (turn.me === this.tracker) return;
    turn.note('asksTracker', { tracker: this.tracker });
    turn.sendRequest(this.tracker, 'ANNOUNCE');
  }

  handleMessage(turn: FilePartsTurn, from: Address, { name, values }: ProcessMessage): void {
    const { peers, parts, serves, servedBy } = turn.values;
    const part = Number(values['part']);

    switch (name) {
      case 'ANNOUNCE':
        turn.note('namesPeers', { asked: peers.map(([peer]) => peer), to: from });
        turn.send(from, 'PEERS', { asked: peers.map(([peer]) => peer).filter((peer) => peer !== from) });
        return turn.update({ peers: [...peers.filter(([peer]) => peer !== from), [from, []]] });
      case 'PEERS':
        turn.resolvePending(from, 'ANNOUNCE');
        return this.greetPeers(turn, values['asked'] as readonly Address[]);
      case 'HELLO':
        turn.note('meets', { from });
        turn.acknowledge(from, 'HAVE', { parts });
        this.unchokeIfRestarted(turn, from, values['parts'] as PartNumbers);
        return this.updatePeerParts(turn, from, values['parts'] as PartNumbers);
      case 'HAVE':
        if (String(values['parts']) !== '') turn.note('hearsOfParts', { from, parts: values['parts'] ?? null });
        return this.updatePeerParts(turn, from, values['parts'] as PartNumbers);
      case 'UNCHOKE':
        turn.note('isServed', { from });
        turn.update({ servedBy: [...servedBy.filter((peer) => peer !== from), from] });
        return this.request(turn, from);
      case 'CHOKE':
        turn.note('isServedNoMore', { from });
        turn.resolvePending(from, 'GET');
        return turn.update({ servedBy: servedBy.filter((peer) => peer !== from) });
      case 'GET':
        if (!serves.includes(from)) return;
        turn.note('sendsPart', { part, to: from });
        return turn.send(from, `PART ${part}`, { part });
      default:
        return this.receive(turn, from, part);
    }
  }

  private greetPeers(turn: FilePartsTurn, peers: readonly Address[]): void {
    const { parts } = turn.values;
    turn.note('learnsPeers', { asked: peers });
    turn.sendToAll(peers, 'HELLO', { parts });
  }

  /** A peer that has lost parts has restarted. It does not know that it is being served, and needs a new UNCHOKE. */
  private unchokeIfRestarted(turn: FilePartsTurn, from: Address, parts: PartNumbers): void {
    const { peers, serves } = turn.values;
    const knownParts = peers.find(([peer]) => peer === from)?.[1] ?? [];
    const hasLostParts = knownParts.some((part) => !parts.includes(part));
    if (hasLostParts && serves.includes(from)) turn.send(from, 'UNCHOKE');
  }

  /** Records which parts another peer has. */
  private updatePeerParts(turn: FilePartsTurn, from: Address, parts: PartNumbers): void {
    const { peers, serves, servedBy } = turn.values;
    turn.update({ peers: [...peers.filter(([peer]) => peer !== from), [from, parts]] });
    // With a free upload slot, choose immediately instead of waiting for the next round.
    if (serves.length < UPLOAD_SLOTS && this.interestedPeers(turn).length > serves.length)
      this.choosePeersToServe(turn);
    if (servedBy.includes(from)) this.request(turn, from);
  }

  /** Returns the peers that lack a part that this machine has. */
  private interestedPeers({ values: { parts, peers } }: FilePartsTurn): readonly Address[] {
    return peers.filter(([, theirs]) => parts.some((part) => !theirs.includes(part))).map(([peer]) => peer);
  }

  /** Tit for tat: serves the peer that has given the most, and one other in rotation. */
  choosePeersToServe(turn: FilePartsTurn): void {
    const { givers, serves: before } = turn.values;
    const wanting = this.interestedPeers(turn);
    const given = (peer: Address): number => givers.filter((giver) => giver === peer).length;

    // Ties rotate, so that every peer gets a turn even if none gives anything back, as with a seeder.
    const round = Math.floor(turn.nowUs / this.everyUs);
    const rank = (peer: Address): number => (peer + UPLOAD_SLOTS * round) % this.setting.processes;
    const [best = null, ...others] = [...wanting].sort((a, b) => given(b) - given(a) || rank(a) - rank(b));
    const [lucky = null] = others.sort((a, b) => rank(a) - rank(b));
    const serves = [best, lucky].filter((peer) => peer !== null);

    turn.update({ serves, givers: [] });
    if (serves.length === 0) turn.note('servesNobody', { serves });
    else turn.note(serves.length === 1 ? 'servesOne' : 'serves', { serves });
    if (wanting.length > 0) turn.setTimer(FIRST_TIMER, this.everyUs);

    const started = serves.filter((peer) => !before.includes(peer));
    const stopped = before.filter((peer) => !serves.includes(peer));
    turn.sendToAll(started, 'UNCHOKE');
    turn.sendToAll(stopped, 'CHOKE');
  }

  /** Requests the rarest part that has not already been requested from another peer. */
  private request(turn: FilePartsTurn, from: Address): void {
    const { parts, peers, pending } = turn.values;
    const theirs = peers.find(([peer]) => peer === from)?.[1] ?? [];
    const asked = pending.filter(([message]) => message === 'GET').map(([, part]) => part);
    const copies = (part: number): number => peers.filter(([, all]) => all.includes(part)).length;
    const useful = theirs.filter((part) => !parts.includes(part) && !asked.includes(part));
    const offset = (part: number): number => (part + turn.me) % PARTS.length;
    const [part] = [...useful].sort((a, b) => copies(a) - copies(b) || offset(a) - offset(b));
    const awaitsReply = pending.some(([, , receiver]) => receiver === from);
    if (part !== undefined && !awaitsReply) turn.sendRequest(from, 'GET', part, { part });
  }

  private receive(turn: FilePartsTurn, from: Address, part: number): void {
    const { parts, peers, givers } = turn.values;
    turn.resolvePending(from, 'GET');
    if (!parts.includes(part)) {
      const all = [...parts, part].sort((a, b) => a - b);
      turn.update({ parts: all, givers: [...givers, from] });
      turn.note(all.length === PARTS.length ? 'hasAllParts' : 'getsPart', { part, from });
      for (const [peer] of peers) turn.acknowledge(peer, 'HAVE', { parts: all });
    }
    if (turn.values.servedBy.includes(from)) this.request(turn, from);
  }

  handleTimeouts(turn: FilePartsTurn): void {
    for (const [message, , gone] of turn.takeTimedOut()) {
      if (message === 'ANNOUNCE') turn.note('trackerIsSilent', { gone });
      else {
        const { peers, servedBy } = turn.values;
        turn.update({
          peers: peers.filter(([peer]) => peer !== gone),
          servedBy: servedBy.filter((peer) => peer !== gone),
        });
        turn.note('losesPeer', { gone });
        for (const peer of turn.values.servedBy) this.request(turn, peer);
      }
    }
  }
}
