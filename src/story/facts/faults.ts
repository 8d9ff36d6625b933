import { groupBy } from '#base/arrays.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';
import { findConnectionSpeed } from '#timeline/slowed-servers.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { findPartition } from '../network.ts';
import { getFirstStep, getLastStep, type StoryRow } from '../rows.ts';
import { findFact, findFault, getLeaderCommit, getLogChange, type StoryStep } from '../story-step.ts';
import { readDetails } from './details.ts';
import { readCommit } from './logs.ts';
import { toFact } from './merge.ts';
import { readCrashLosses } from './process-losses.ts';
import type { Statement, StatementOf, StoryFact } from './types.ts';

/** Reads a row of faults or repairs, which all have the same type and time. */
export function readFaultRow(row: StoryRow, timeline: Timeline): StoryFact[] {
  const last = getLastStep(row);
  const type = findFault(last)?.type;
  if (type === 'LinkCut' || type === 'LinkHealed') {
    return listLinkFans(row).map((fan) => {
      const change = classifyFan(fan, type === 'LinkCut', getFirstStep(row));
      return toFact({ kind: 'links', change, from: fan.host, others: fan.others }, last);
    });
  }

  // A link may be changed more than once.
  const changes = row.steps.flatMap((step) => findFact(step, 'LinkChanged') ?? []);
  const count = new Set(changes.map(({ from, to }) => `${from}>${to}`)).size;
  if (count > 1) return [toFact(readLinkSpeed(row, timeline) ?? { kind: 'linksChanged', count }, last)];

  const steps = count === 1 ? [last] : row.steps;
  return steps.flatMap((step) =>
    [...readFault(step, timeline), ...readEffects(step, timeline)].map((statement) => toFact(statement, step)),
  );
}

/** Null unless the row changes nothing but the latency of one server's connections. */
function readLinkSpeed(row: StoryRow, { spec }: Timeline): Statement | null {
  const actions = row.steps.flatMap(({ action }) => (action?.do === 'setLink' ? action : []));
  const isAboutLatency = actions.every(({ change }) =>
    Object.keys(change).every((key) => key === 'lowUs' || key === 'highUs'),
  );
  const links = row.steps.flatMap((step) => findFact(step, 'LinkChanged') ?? []);
  const [first] = links;
  if (first === undefined || !isAboutLatency) return null;

  const server = [first.from, first.to].find((end) => links.every(({ from, to }) => from === end || to === end));
  if (server === undefined || links.some(({ from, to }) => isClient(from) || isClient(to))) return null;
  const speed = findConnectionSpeed(spec, getLastStep(row), server);
  return speed === null ? null : { kind: 'linkSpeed', server, speed };
}

/** Returns the statements about a step's effects. A leader whose matchIndex is edited may commit in the same step. */
function readEffects(step: StoryStep, timeline: Timeline): Statement[] {
  const committed = findFault(step)?.type === 'EditedByHand' ? getLeaderCommit(step) : null;
  const isSetByHand = findFact(step, 'CommitDecided') === undefined;
  if (committed === null || isSetByHand) return readDetails(step);
  return [...readDetails(step), readCommit(step, committed, timeline)];
}

function readCrash(step: StoryStep): Statement[] {
  const event = findFact(step, 'CodeFailed');
  if (event === undefined) return [{ kind: 'hostFault', type: 'Crashed' }];

  const failure: Statement = { kind: 'codeFails', event };
  return findFact(step, 'Restarted') === undefined ? [failure] : [{ kind: 'hostFault', type: 'Restarted' }, failure];
}

function readFault(step: StoryStep, { spec }: Timeline): Statement[] {
  const fault = findFault(step);

  switch (fault?.type) {
    case 'Crashed': {
      const { removed } = getLogChange(step);
      if (removed === null) return [...readCrash(step), ...readCrashLosses(step)];
      // A broken rule or edited code can also lose what was written.
      const mayHaveWritten = step.differsFromEngine || !hasKnownHandlers(spec);
      return [...readCrash(step), { kind: mayHaveWritten ? 'losesInCrash' : 'unwritten', entries: removed }];
    }
    case 'Restarted':
    case 'Paused':
    case 'Resumed':
    case 'Joined':
      return [{ kind: 'hostFault', type: fault.type }];
    case 'DiskWiped': {
      const statements = step.before?.up === true ? readCrash(step) : [];
      statements.push({ kind: 'hostFault', type: fault.type });

      const { removed } = getLogChange(step);
      if (removed !== null) statements.push({ kind: 'losesInCrash', entries: removed });
      return statements;
    }
    case 'Partitioned':
      if (findPartition(step)?.length === 1) return [{ kind: 'healed' }];
      return [{ kind: 'partition', groups: fault.groups.filter(({ length }) => length > 0) }];
    case 'NetworkHealed':
      return [{ kind: 'healed' }];
    case 'EditedByHand':
      return [{ kind: 'edited', edits: [fault.edit] }];
    default:
      return step.facts.filter(({ type }) => type === fault?.type).map((event) => ({ kind: 'event', event }));
  }
}

function classifyFan(
  { host, others, isBothWays }: LinkFan,
  isCut: boolean,
  { hosts }: StoryStep,
): StatementOf<'links'>['change'] {
  if (!isCut) return isBothWays ? 'restored' : 'restoredOneWay';
  if (!isBothWays) return 'cutOneWay';
  const servers = hosts.filter(({ address }) => !isClient(address)).length;
  const isIsolated = others.length > 1 && others.length === servers - 1 && ![host, ...others].some(isClient);
  return isIsolated ? 'cutOff' : 'cut';
}

/** The connections from one host to some others that a row cuts or restores. */
export interface LinkFan {
  readonly host: Address;
  readonly others: readonly Address[];
  readonly isBothWays: boolean;
}

/** Groups the links of a row around the hosts that have most of them. */
export function listLinkFans({ steps }: StoryRow): LinkFan[] {
  let links = steps.flatMap((step) => findFact(step, 'LinkCut') ?? findFact(step, 'LinkHealed') ?? []);
  const fans: LinkFan[] = [];
  while (links.length > 0) {
    const all = links;
    const classified = all.map(({ from, to }) => ({
      from,
      to,
      isBothWays: all.some((other) => other.from === to && other.to === from),
    }));

    const groups = groupBy(classified, ({ from, isBothWays }) => `${from} ${isBothWays}`);
    const largest = groups.reduce((best, group) => (group.length > best.length ? group : best));
    const { from: host, isBothWays } = largest[0];
    const others = largest.map(({ to }) => to);
    fans.push({ host, others, isBothWays });
    const isInFan = (from: Address, to: Address): boolean => from === host && others.includes(to);
    links = all.filter(({ from, to }) => !isInFan(from, to) && !isInFan(to, from));
  }
  return fans;
}
