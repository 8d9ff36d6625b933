import { boundOf, CLOSE_US } from '../evidence/clocks.ts';
import { type ClusterEvent, is, takes, within } from '../evidence/events.ts';
import type { Evidence } from '../evidence/evidence.ts';
import { placesOf, type ServerKey, sumOf } from '../recording.ts';
import type { LostElections } from './lost-elections.ts';
import type { FindingDetail, LogFinding } from './report.ts';
import { hasEnded, type Trouble } from './troubles.ts';

/** Everything that happened, in time: one finding for each thing that somebody wants to know. */
export function findingsFrom(
  evidence: Evidence,
  changes: readonly LogFinding[],
  troubles: readonly Trouble[],
  lost: readonly LostElections[],
): readonly LogFinding[] {
  const findings = [
    ...startsOf(evidence),
    ...changes,
    ...troubles.filter(isOnlyStart).map(startedAgain),
    ...groupsOf(troubles.filter((one) => !isOnlyStart(one))).flatMap((group) => troubleFindings(group, changes)),
    ...lost.filter(matters).map((elections) => lostFinding(elections, evidence)),
    ...complaintsOf(evidence),
    ...countedIn(evidence),
    ...evidence.events.flatMap(toldOutright(evidence)),
    ...slownessOf(evidence),
    ...clockFindings(evidence),
  ];
  return findings.sort((a, b) => a.fromUs - b.fromUs);
}

/** Troubles that begin and end within this time of each other are told together. */
const TOGETHER_US = 2_000_000;

/** They are in time, so those that fit are among the last ones. */
const RECENT = 20;

/** Puts servers together that had the same trouble at the same time, as when a switch fails or a cluster is shut down. */
function groupsOf(troubles: readonly Trouble[]): (readonly Trouble[])[] {
  const groups: Trouble[][] = [];
  for (const trouble of [...troubles].sort((a, b) => a.fromUs - b.fromUs)) {
    const group = groups.slice(-RECENT).find((others) => others.some((other) => isTogether(trouble, other)));
    if (group === undefined) groups.push([trouble]);
    else group.push(trouble);
  }
  return groups;
}

function isTogether(a: Trouble, b: Trouble): boolean {
  const isNear = (one: number | null, other: number | null): boolean =>
    one === other || (one !== null && other !== null && Math.abs(one - other) < TOGETHER_US);
  const isSameTime = isNear(a.fromUs, b.fromUs) && isNear(a.toUs, b.toUs);
  const isSameKind = a.kind === b.kind && (a.kind !== 'failed' || a.why === b.why);
  // Besides each other, both have lost the same servers.
  const isShared = (peer: ServerKey): boolean => [a, b].every((one) => [one.server, ...one.peers].includes(peer));
  const others = [...a.peers, ...b.peers].filter((peer) => peer !== a.server && peer !== b.server);
  return isSameKind && a.server !== b.server && isSameTime && others.every(isShared);
}

function troubleFindings(group: readonly Trouble[], changes: readonly LogFinding[]): LogFinding[] {
  const [first] = group;
  const isTold = (trouble: Trouble): boolean =>
    within(changes, trouble.fromUs, trouble.fromUs).some(
      (change) =>
        change.type === 'leaderChange' && change.before === trouble.server && change.cause.kind === trouble.kind,
    );
  if (first === undefined || group.length > 1 || !hasEnded(first) || !isTold(first)) return [troubleFinding(group)];
  return first.toUs === null || first.isEndUnknown ? [] : [startedAgain(first)];
}

/** Nothing shows when the process before had ended. */
function isOnlyStart({ fromUs, toUs, why }: Trouble): boolean {
  return fromUs === toUs && why !== 'booted';
}

function startedAgain({ server, fromUs, toUs, evidence }: Trouble): LogFinding {
  const us = toUs ?? fromUs;
  return { type: 'startedAgain', server, fromUs: us, toUs: us, evidence: evidence.slice(-1) };
}

const MARKS = ['isOneWay', 'isForCertificate', 'isEndUnknown'] as const;

function troubleFinding(group: readonly Trouble[]): LogFinding {
  const servers = group.map(({ server }) => server);
  const peers = [...new Set(group.flatMap((trouble) => trouble.peers))].filter((peer) => !servers.includes(peer));
  const toUs = Math.max(...group.map((one) => one.toUs ?? Infinity));
  const { why, exitCode, failedStarts } = group[0] ?? {};
  return {
    type: group[0]?.kind ?? 'stopped',
    servers,
    peers,
    ...(why && { why }),
    ...(exitCode && { exitCode }),
    ...(failedStarts && { failedStarts }),
    ...Object.fromEntries(MARKS.filter((mark) => group.some((one) => one[mark])).map((mark) => [mark, true])),
    fromUs: Math.min(...group.map(({ fromUs }) => fromUs)),
    toUs: toUs === Infinity ? null : toUs,
    evidence: group.flatMap(({ evidence }) => evidence),
  };
}

/** Where lines are missing, there may have been more elections. Terms that follow each other leave none out. */
function lostFinding(elections: LostElections, { missing }: Evidence): LogFinding {
  const { terms, count, fromUs, toUs, evidence } = elections;
  const isComplete = terms.length === count && terms.every((term, nth) => term === (terms[0] ?? 0) + nth);
  const lost = isComplete || missing.noneNear(fromUs, toUs) ? elections : { ...elections, terms: [], isPre: false };
  return { type: 'electionsLost', lost, fromUs, toUs, evidence };
}

/** With PreVote, a server that asks once and is refused disturbs nobody. */
function matters({ isPre, count }: LostElections): boolean {
  return !isPre || count > 1;
}

/** A finding that goes from the first of these lines to the last. */
function findingAt(detail: FindingDetail, ...lines: (ClusterEvent | undefined)[]): LogFinding {
  return { ...detail, fromUs: lines[0]?.us ?? 0, toUs: lines.at(-1)?.us ?? 0, evidence: placesOf(...lines) };
}

/** What a single line tells. Servers repeat most of it, and the report tells it once. */
function toldOutright({ clocksAheadUs }: Evidence): (event: ClusterEvent) => LogFinding | [] {
  const seen = new Set<string>();
  const isNew = (...servers: ServerKey[]): boolean => seen.size < seen.add(servers.sort().join(' ')).size;
  return (event) => {
    const { fact, server } = event;
    if (fact.type === 'snapshotSent') return findingAt({ type: fact.type, server, peer: fact.peer }, event);
    if (fact.type === 'mayNotElect' && isNew(server)) return findingAt({ type: 'outsider', server }, event);
    if (fact.type !== 'clockDiffers' || clocksAheadUs.has(server) || clocksAheadUs.has(fact.peer)) return [];
    return isNew(server, fact.peer) ? findingAt({ ...fact, type: 'clockMeasured', server }, event) : [];
  };
}

/** The lines of each kind of complaint, or of slowness. */
function byKind<T extends ClusterEvent<'complaint' | 'slow'>>(all: readonly T[]): [T['fact']['what'], T[]][] {
  const kinds = new Set(all.map(({ fact }) => fact.what));
  return [...kinds].map((what) => [what, all.filter(({ fact }) => fact.what === what)]);
}

function complaintsOf({ events }: Evidence): LogFinding[] {
  return byKind(events.filter((event) => is(event, 'complaint'))).map(([what, lines]) => {
    const servers = [...new Set(lines.map(({ server }) => server))];
    return findingAt({ type: 'complaint', what, servers }, lines[0], lines.at(-1));
  });
}

function countedIn({ events }: Evidence): LogFinding[] {
  const lines = events.filter((event) => is(event, 'counted'));
  const times = lines.map(({ us, fact }) => ({ fromUs: us, toUs: us + fact.lengthUs }));
  const finding = findingAt({ type: 'counted', times, ...sumOf(lines.map(({ fact }) => fact)) }, lines[0]);
  return lines.length === 0 ? [] : [{ ...finding, toUs: times.at(-1)?.toUs ?? null }];
}

/** Slow disks, late heartbeats and the like come by the dozen: one finding for each server and kind. */
function slownessOf({ logs, missing }: Evidence): LogFinding[] {
  return [...logs].flatMap(([server, log]) =>
    byKind(log.filter((event) => is(event, 'slow'))).map(([what, lines]): LogFinding => {
      const worst = lines.reduce((a, b) => ((b.fact.worstUs ?? 0) > (a.fact.worstUs ?? 0) ? b : a));
      const [first = worst, count] = [lines[0], lines.reduce((sum, { fact }) => sum + fact.count, 0)];
      // The line is written when the slow thing is done.
      const [fromUs, toUs] = [first.us - (first.fact.worstUs ?? 0), (lines.at(-1) ?? worst).us];
      const finding = { ...worst.fact, what, server, count, fromUs, toUs, evidence: placesOf(first, worst) };
      return missing.noneNear(fromUs, toUs) ? finding : { ...finding, isAtLeast: true };
    }),
  );
}

/** Servers that start within this time are one finding. */
const STARTED_TOGETHER_US = 10_000_000;

/** The starts before which nothing of the server is known. The others belong to the end of the process before. */
function startsOf({ logs }: Evidence): LogFinding[] {
  const firsts = [...logs.values()].flatMap(([first, next]) =>
    is(first, 'started') && !isImplied(first, next) ? [first] : [],
  );
  const groups: ClusterEvent[][] = [];
  for (const event of firsts.sort((a, b) => a.us - b.us)) {
    if (event.us - (groups.at(-1)?.[0]?.us ?? -Infinity) >= STARTED_TOGETHER_US) groups.push([]);
    groups.at(-1)?.push(event);
  }
  return groups.map((group) => findingAt({ type: 'started', servers: group.map(({ server }) => server) }, ...group));
}

/** No line tells this start, but the ones after it: it may have been earlier. */
function isImplied(start: ClusterEvent, next: ClusterEvent | undefined): boolean {
  const isFull = is(next, 'configuration') && next.fact.voters.length > 0;
  // Kafka tells no more than its term, and does so at once.
  const isTold = isFull || is(next, 'timeoutSet') || (is(next, 'stateRead') && next.own?.lastIndex === undefined);
  return next?.file === start.file && next.line === start.line && !isTold;
}

/** Clocks that differ. Which one is wrong is known only if others agree with the right one, and messages leave little room. */
function clockFindings({ clockBounds: bounds, logs, clocksAheadUs, areClocksKnown }: Evidence): LogFinding[] {
  return [...clocksAheadUs].flatMap(([server, byUs]) => {
    const pairs = [...logs.keys()].map((peer) => {
      const [there, back] = [boundOf(bounds, server, peer), boundOf(bounds, peer, server)];
      return { peer, byUs: -Math.min(there, back), isMeasured: !clocksAheadUs.has(peer) && there + back < CLOSE_US };
    });
    const [[first], [most]] = [logs.get(server) ?? [], pairs.sort((a, b) => b.byUs - a.byUs)];
    if (areClocksKnown && logs.size > 2 && pairs.some(({ isMeasured }) => isMeasured))
      return findingAt({ type: 'clockAhead', server, byUs }, first);
    return most && most.byUs > 0
      ? findingAt({ type: 'clocksDiffer', server, peer: most.peer, byUs: most.byUs }, first)
      : [];
  });
}

/** A server that starts one election after the other has no leader. A single one may have been won after the last line. */
export function neverLed({ recording: { files }, logs, events }: Evidence): LogFinding[] {
  const tries = [...logs.values()].flatMap((log) => {
    const format = files[log[0]?.file ?? 0]?.format;
    // A follower of hashicorp/raft may have a leader without a word about it.
    const ends = log.filter(
      (event) => is(event, 'electionTimeout') || (format === 'hashicorp' && takes(event, 'follower')),
    );
    // Kafka tells the timeout of an election, and not the one before it.
    return ends.filter(
      (event, nth) => !is(event, 'role') && (format === 'kafka' || is(ends[nth - 1], 'electionTimeout')),
    );
  });
  const evidence = placesOf(
    ...tries.slice(0, 3),
    events.find((event) => is(event, 'noLeader')),
  );
  const [fromUs, hasElections] = [events[0]?.us ?? 0, tries.length > 0];
  return evidence.length === 0 ? [] : [{ type: 'neverLed', hasElections, fromUs, toUs: null, evidence }];
}
