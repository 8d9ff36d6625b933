import type { Fact, Observation, Recording, Role, ServerKey } from '../recording.ts';

/** An observation on the common clock of the cluster. */
export interface ClusterEvent<Type extends Fact['type'] = Fact['type']> extends Omit<Observation, 'atUs' | 'fact'> {
  readonly us: number;
  readonly fact: Extract<Fact, { readonly type: Type }>;
}

export function is<Type extends Fact['type']>(
  event: ClusterEvent | undefined,
  ...types: Type[]
): event is ClusterEvent & ClusterEvent<Type> {
  return event !== undefined && (types as string[]).includes(event.fact.type);
}

export function takes<R extends Role>(
  event: ClusterEvent | undefined,
  role: R,
): event is ClusterEvent & { fact: { type: 'role'; role: R } } {
  return is(event, 'role') && event.fact.role === role;
}

type Timed = { readonly us: number } | { readonly fromUs: number };

/** Lines of any servers, by time. */
export type Lines = readonly ClusterEvent[];

/** What one server wrote, in its order. */
export type ServerLogs = ReadonlyMap<ServerKey, Lines>;

/** etcd tries its connections every four seconds, and writes every five seconds what the last try has found. */
export const LATE_US = 10_000_000;
/** Connections wait this long for an answer before they report a loss: etcd five seconds, others longer. */
export const WAIT_US = 5_000_000;
const AT_ONCE_US = 50_000;
/** From an election timeout to the votes. */
const ELECTION_US = 1_000_000;

/**
 * The observations by server, each server's clock set back by what it is ahead. A line without a time has the one of the
 * line before it; lines before the first time are left out, and so are losses that had ended when they were written.
 */
export function logsOf(recording: Recording, aheadUs: ReadonlyMap<ServerKey, number>): ServerLogs {
  const logs = new Map<ServerKey, ClusterEvent[]>();
  const restored = new Map<string, number>();
  for (const { file, line, atUs, server, fact, own } of timed(recording.observations)) {
    const log = logs.get(server) ?? [];
    const us = atUs === null ? log.at(-1)?.us : atUs - (aheadUs.get(server) ?? 0);
    if (us === undefined) continue;
    if (fact.type === 'contactRestored') restored.set(`${server} ${fact.peer}`, us);
    const isLate = fact.type === 'contactLost' && fact.isLate === true;
    if (isLate && us - (restored.get(`${server} ${fact.peer}`) ?? -Infinity) < LATE_US) continue;
    log.push({ file, line, us, server, fact, ...(own && { own }) });
    if (log.length === 1) logs.set(server, log);
  }
  return withoutHandOvers(new Map([...logs].map(([server, log]) => [server, withOpenSilences(log)])));
}

/** Marks the losses of peers that a leader has not heard since its election, or finds when it goes on after a pause. */
function withOpenSilences(log: Lines): Lines {
  let electedUs = -Infinity;
  return log.map((event) => {
    if (takes(event, 'leader')) electedUs = event.us;
    const isAwake = (one: ClusterEvent) =>
      is(one, 'slow') && one.fact.what === 'heartbeat' && Number(one.fact.worstUs) > WAIT_US;
    if (is(event, 'contactLost') && within(log, event.us - AT_ONCE_US, event.us + AT_ONCE_US).some(isAwake))
      return { ...event, fact: { type: 'contactLost', peer: event.fact.peer, why: null } };
    if (!is(event, 'contactLost') || Math.abs(event.us - (event.fact.silentUs ?? 0) - electedUs) > AT_ONCE_US)
      return event;
    return { ...event, fact: { ...event.fact, isAtLeast: true } };
  });
}

/** Where no line has a time, only what single lines say outright can be told. */
function timed(all: readonly Observation[]): readonly Observation[] {
  if (all.some(({ atUs }) => atUs !== null)) return all;
  return all.flatMap((one) =>
    ['stopped', 'complaint', 'slow', 'contactLost'].includes(one.fact.type) ? { ...one, atUs: 0 } : [],
  );
}

/**
 * A follower also loses its leader when that hands over. Only an election timeout, or a connection that fell silent, shows
 * that somebody missed it.
 */
function withoutHandOvers(logs: ServerLogs): ServerLogs {
  const timeouts = [...logs.values()]
    .flatMap((log) => log.filter(({ fact }) => fact.type === 'electionTimeout'))
    .sort((a, b) => a.us - b.us);
  const isSilent = ({ server, us }: ClusterEvent, peer: ServerKey): boolean =>
    within(logs.get(server) ?? [], us - WAIT_US, us + WAIT_US - ELECTION_US / 2).some(
      (one) => is(one, 'contactLost') && one.fact.peer === peer && one.fact.isRead && one.fact.why === 'unreachable',
    );
  const plain = (event: ClusterEvent): ClusterEvent =>
    is(event, 'leaderLost') &&
    event.fact.peer !== null &&
    !isSilent(event, event.fact.peer) &&
    !hasAny(timeouts, event.us - ELECTION_US, event.us + ELECTION_US)
      ? { ...event, fact: { type: 'hasLed', peer: event.fact.peer } }
      : event;
  return new Map([...logs].map(([server, log]) => [server, log.map(plain)]));
}

/** All events of all servers, by the common clock. */
export function inTime(logs: ServerLogs): ClusterEvent[] {
  return [...logs.values()].flat().sort((a, b) => a.us - b.us);
}

/** The things from one time to another, both included, of a list that is in time. */
export function within<T extends Timed>(list: readonly T[], fromUs: number, toUs: number): readonly T[] {
  const first = countBefore(list, (us) => us < fromUs);
  const end = countBefore(list, (us) => us <= toUs);
  return list.slice(first, Math.max(first, end));
}

/** Whether there are things from one time to another, both included, in a list that is in time. */
export function hasAny(list: readonly { readonly us: number }[], fromUs: number, toUs: number): boolean {
  return countBefore(list, (us) => us < fromUs) < countBefore(list, (us) => us <= toUs);
}

/** The last thing until a time, and the first one after it, of a list that is in time. */
export function around<T extends Timed>(
  list: readonly T[],
  us: number,
): readonly [before: T | undefined, after: T | undefined] {
  const next = countBefore(list, (one) => one <= us);
  return [list[next - 1], list[next]];
}

function countBefore(list: readonly Timed[], isBefore: (us: number) => boolean): number {
  let [low, high] = [0, list.length];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    const thing = list[middle];
    if (thing !== undefined && isBefore('us' in thing ? thing.us : thing.fromUs)) low = middle + 1;
    else high = middle;
  }
  return low;
}
