import type { Address } from '../simulation/types.ts';
import {
  allProcesses,
  defineSmallProtocol,
  FIRST_TIMER,
  type PendingMessage,
  type ProcessMessage,
  type ProcessValues,
  type ProtocolSetting,
  RequestReplyTurn,
  type SmallProtocol,
} from './process.ts';

type FileSearchValues = {
  readonly hasFile: boolean;
  /** The hub that this machine queries for files, or null if it is a hub itself. */
  readonly hub: Address | null;
  /** On a hub: the other hubs that it knows. */
  readonly neighbours: readonly Address[];
  /** On a hub: which of its machines have the file, and when each last reported it, by the hub's clock. */
  readonly index: readonly (readonly [owner: Address, sinceUs: number])[];
  /** The queries that this hub has handled, and who sent each. */
  readonly seen: readonly (readonly [question: string, from: Address])[];
  /** The machines reported to have the file since this one's last search. */
  readonly owners: readonly Address[];
  readonly pending: readonly PendingMessage[];
};
type FileSearchTurn = RequestReplyTurn<FileSearchValues>;

/** A machine's start value is a bit mask of the file parts that it has. Only complete files are indexed. */
const WHOLE_FILE = 15;
/** How many hub-to-hub links a query may cross. Seven is a common TTL in Gnutella. */
const HOPS = 7;
const DEFAULT_INTERVAL_MS = 1000;
const DEFAULT_TIMEOUT_MS = 100;

/**
 * Peer-to-peer file search. A machine tells its hub what it has and queries it for files; hubs query each other. One
 * hub makes a central index (Napster), several make a super-peer network (KaZaA), and if all machines are hubs it is
 * flooding (Gnutella 0.4). The file itself always comes directly from a machine that has it.
 */
export function fileSearchProtocol(setting: ProtocolSetting): SmallProtocol {
  const rules = new FileSearchRules(setting);
  return defineSmallProtocol<FileSearchValues, FileSearchTurn>({
    turn: (self, nowUs) => new RequestReplyTurn(self, nowUs, rules.patienceUs),
    fresh: (address) => rules.initialValues(address),
    offers: ({ values }) => (values.hasFile ? [] : [{ what: 'search' }]),
    Started: (turn, { step }) => rules.start(turn, step === 0),
    OrderReceived: (turn) => rules.search(turn),
    TimerFired: (turn, { timer }) => (timer === FIRST_TIMER ? rules.publish(turn) : rules.handleTimeouts(turn)),
    Received: (turn, { from, message }) => rules.handleMessage(turn, from, message),
  });
}

class FileSearchRules {
  readonly patienceUs: number;
  private readonly everyUs: number;
  private readonly hops: number;
  private readonly hubs: readonly Address[];
  private readonly setting: ProtocolSetting;

  constructor(setting: ProtocolSetting) {
    const { numbers } = setting;
    this.setting = setting;
    this.patienceUs = (numbers['patienceMs'] ?? DEFAULT_TIMEOUT_MS) * 1000;
    this.everyUs = (numbers['everyMs'] ?? DEFAULT_INTERVAL_MS) * 1000;
    this.hops = numbers['hops'] ?? HOPS;
    const chosen = allProcesses(setting).filter((address) => numbers[`hub S${address}`] !== undefined);
    this.hubs = chosen.length > 0 ? chosen : allProcesses(setting);
  }

  private areLinked(a: Address, b: Address): boolean {
    const { numbers } = this.setting;
    return numbers[`S${a} S${b}`] !== undefined || numbers[`S${b} S${a}`] !== undefined;
  }

  private initialHub(address: Address): Address | null {
    if (this.hubs.includes(address)) return null;
    return this.hubs.find((hub) => this.areLinked(address, hub)) ?? this.hubs[0] ?? null;
  }

  /** Returns a machine's initial state. At the start of a run, every hub already knows what its machines have. */
  initialValues(address: Address): FileSearchValues {
    const hub = this.initialHub(address);
    const owners = allProcesses(this.setting).filter((other) => this.setting.start(other) === WHOLE_FILE);
    return {
      hasFile: owners.includes(address),
      hub,
      neighbours: hub === null ? this.hubs.filter((other) => this.areLinked(address, other)) : [],
      index: owners.filter((owner) => this.initialHub(owner) === address).map((owner) => [owner, 0] as const),
      seen: [],
      owners: [],
      pending: [],
    };
  }

  /** A restarted hub has lost its index and asks its machines to publish again. */
  start(turn: FileSearchTurn, isFirst: boolean): void {
    const { hasFile, hub } = turn.values;
    if (!isFirst && hub === null) {
      turn.update({ index: [] });
      const machines = allProcesses(this.setting).filter((other) => this.initialHub(other) === turn.me);
      turn.sendToAll(machines, 'LIST');
    }
    if (!hasFile || hub === null) return;
    turn.setTimer(FIRST_TIMER, isFirst ? this.everyUs : 1);
  }

  /** A machine with the file publishes it periodically, which also detects a crashed hub. */
  publish(turn: FileSearchTurn): void {
    const { hasFile, hub } = turn.values;
    if (!hasFile || hub === null) return;
    turn.setTimer(FIRST_TIMER, this.everyUs);
    turn.note('publishes', { hub });
    turn.sendRequest(hub, 'PUBLISH');
  }

  search(turn: FileSearchTurn): void {
    const { hasFile, hub } = turn.values;
    if (hasFile) return;
    turn.update({ owners: [] });
    const question = `${turn.me} ${turn.nowUs}`;
    if (hub === null) return this.handleQuery(turn, turn.me, question, this.hops);
    turn.note('asksHub', { hub });
    turn.sendRequest(hub, 'QUERY', question, { question, hops: this.hops });
  }

  /** Handles a query at a hub: answers from the local index, and forwards the query while it has `hops` left. */
  private handleQuery(turn: FileSearchTurn, from: Address, question: string, hops: number): void {
    const { hasFile, index, neighbours, seen } = turn.values;
    if (seen.some(([other]) => other === question)) return turn.note('knowsQuestion', { from });
    turn.update({ seen: [...seen, [question, from]] });
    const fresh = index.filter(([, sinceUs]) => turn.nowUs - sinceUs <= 2.5 * this.everyUs).map(([owner]) => owner);
    const owners = hasFile ? [turn.me, ...fresh] : fresh;
    const others = hops > 0 ? neighbours.filter((other) => other !== from) : [];
    if (owners.length > 0) turn.note(hasFile ? 'hasFile' : 'findsInIndex', { owners, to: from });
    else if (others.length > 0) turn.note('asksNeighbours', { asked: others });
    else turn.note(neighbours.length === 0 ? 'findsNothingInIndex' : 'endsQuestion', { from });
    // Send an empty answer only from a hub without neighbours: it is a central index, so it knows that nobody has the
    // file.
    if (owners.length > 0 || neighbours.length === 0) this.answer(turn, question, owners);
    turn.sendToAll(others, 'QUERY', { question, hops: hops - 1 });
  }

  /** Sends the answer back along the path of the query. */
  private answer(turn: FileSearchTurn, question: string, owners: readonly Address[]): void {
    const from = turn.values.seen.find(([other]) => other === question)?.[1];
    if (from === turn.me) this.handleResult(turn, owners);
    else if (from !== undefined) turn.send(from, owners.length > 0 ? 'HIT' : 'NOBODY', { question, owners });
  }

  private handleResult(turn: FileSearchTurn, owners: readonly Address[]): void {
    const { owners: known, hasFile } = turn.values;
    const [first] = owners;
    if (hasFile || known.length > 0) return turn.note('hearsAgain', { owners });
    if (first === undefined) return turn.note('learnsThatNobodyHas', {});
    turn.update({ owners });
    turn.note('learnsOwner', { owners, to: first });
    turn.sendRequest(first, 'GET');
  }

  handleMessage(turn: FileSearchTurn, from: Address, { name, values }: ProcessMessage): void {
    const { hasFile, hub, index } = turn.values;
    const question = String(values['question']);
    const owners = values['owners'] as readonly Address[];

    switch (name) {
      case 'QUERY':
        if (hub !== null) return;
        if (this.initialHub(from) !== null) turn.acknowledge(from, 'ACK', { of: name });
        return this.handleQuery(turn, from, question, Number(values['hops']));
      case 'HIT':
      case 'NOBODY':
        if (hub !== null) return this.handleResult(turn, owners);
        if (turn.values.seen.some(([other, asker]) => other === question && asker !== turn.me)) {
          turn.note('passesAnswerBack', { owners });
        }
        return this.answer(turn, question, owners);
      case 'GET':
        if (!hasFile) return;
        turn.note('sendsFile', { to: from });
        return turn.send(from, 'FILE', { parts: 4 });
      case 'FILE':
        turn.resolvePending(from, 'GET');
        turn.update({ hasFile: true });
        turn.note('getsFile', { from });
        return this.publish(turn);
      case 'LIST':
        return hub === from ? this.publish(turn) : undefined;
      case 'PUBLISH':
        turn.note('listsFile', { from });
        turn.update({ index: [...index.filter(([owner]) => owner !== from), [from, turn.nowUs]] });
        return turn.acknowledge(from, 'ACK', { of: name });
      default:
        turn.resolvePending(from, String(values['of']));
    }
  }

  /** After a timeout, switches to the next hub, or requests the file from the next owner. */
  handleTimeouts(turn: FileSearchTurn): void {
    for (const [message, about, gone] of turn.takeTimedOut()) {
      if (message === 'GET') this.askNextOwner(turn, gone);
      else this.changeHub(turn, gone, message === 'QUERY' ? about : null);
    }
  }

  private askNextOwner(turn: FileSearchTurn, gone: Address): void {
    const owners = turn.values.owners.filter((owner) => owner !== gone);
    const [next] = owners;
    turn.update({ owners });
    turn.note(next === undefined ? 'losesOwner' : 'asksNextOwner', { gone, to: next ?? null });
    if (next !== undefined) turn.sendRequest(next, 'GET');
  }

  private changeHub(turn: FileSearchTurn, gone: Address, question: ProcessValues[string]): void {
    const hub = this.hubs[(this.hubs.indexOf(gone) + 1) % this.hubs.length] ?? gone;
    if (hub === gone) return turn.note(question === null ? 'losesHub' : 'hubIsSilent', { gone });
    turn.update({ hub });
    turn.note('changesHub', { gone, hub });

    // One retry is enough. Otherwise every periodic PUBLISH would add another, for as long as no hub answers.
    const isPublishing = turn.values.pending.some(([message]) => message === 'PUBLISH');
    if (turn.values.hasFile && !isPublishing) turn.sendRequest(hub, 'PUBLISH');
    if (question !== null) turn.sendRequest(hub, 'QUERY', question, { question, hops: this.hops });
  }
}
