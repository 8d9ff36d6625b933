import type { InstructionArguments } from '#analysis/questions/instructions.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { ScriptDriver } from '../driver.ts';
import { formatEntry, formatMissingEntry, type KnownEntry } from '../entries.ts';
import { Refusal, type Remark } from '../remarks.ts';

/** The lines that state or ask what is the case. Each verdict gives the actual value. */

const ROLE_REMARKS = {
  leader: 'isLeader',
  follower: 'isFollower',
  candidate: 'isCandidate',
  'pre-candidate': 'isPreCandidate',
} as const;

/** Refuses a false statement, but no question. */
function report(driver: ScriptDriver, claim: boolean | null, holds: boolean, ...actual: readonly Remark[]): void {
  if (claim !== null && claim !== holds) throw new Refusal(...actual);
  driver.remarks.push(...actual);
}

function recordAnswer(driver: ScriptDriver, holds: boolean): void {
  driver.answers.push(holds ? 'yes' : 'no');
}

export function explainRole(driver: ScriptDriver, server: ServerId): Remark {
  const state = driver.serverAt(server);
  if (state === null) return { key: 'isDown', server };
  if (state.role === 'leader' && !driver.isRunning(server))
    return { key: 'isPausedLeader', server, value: state.currentTerm };
  return { key: ROLE_REMARKS[state.role], server, value: state.currentTerm };
}

export function checkRole(driver: ScriptDriver, { server, role, term, claim }: InstructionArguments['hasRole']): void {
  const state = driver.serverAt(server);
  const holds = state !== null && state.role === role && (term === null || term === state.currentTerm);
  report(driver, claim, holds, explainRole(driver, server));
  if (role !== null) recordAnswer(driver, holds);
  if (state?.role !== 'leader') return;

  const newer = listLeaders(driver).find((other) => driver.state(other).currentTerm > state.currentTerm);
  if (newer === undefined) driver.remarks.push(...explainDeposingRequest(driver, server));
  else driver.remarks.push({ key: 'newerLeader', server: newer, value: driver.state(newer).currentTerm });
}

function listLeaders(driver: ScriptDriver): ServerId[] {
  return driver.servers.filter((server) => driver.serverAt(server)?.role === 'leader');
}

/** Names a vote request in flight that makes this leader step down when it is delivered in a copy of the run. */
function explainDeposingRequest(driver: ScriptDriver, leader: ServerId): Remark[] {
  for (const request of driver.listDeliverable()) {
    if (request.to !== leader || request.message.type !== 'RequestVoteRequest') continue;

    const trial = driver.fork();
    trial.deliver(request);
    if (trial.state(leader).role !== 'leader')
      return [{ key: 'untilRequestArrives', server: request.from, value: request.message.term }];
  }
  return [];
}

export function answerWhoLeads(driver: ScriptDriver, { asksIfAny }: InstructionArguments['whoLeads']): void {
  const leaders = listLeaders(driver);
  for (const server of leaders)
    driver.remarks.push(explainRole(driver, server), ...explainDeposingRequest(driver, server));
  if (leaders.length === 0) driver.remarks.push({ key: 'nobodyLeads' });
  if (asksIfAny) recordAnswer(driver, leaders.length > 0);
}

export function checkTerm(driver: ScriptDriver, { server, term, claim }: InstructionArguments['hasTerm']): void {
  const { currentTerm } = driver.state(server);
  report(driver, claim, currentTerm === term, { key: 'termIs', server, value: currentTerm });
  if (term !== null) recordAnswer(driver, currentTerm === term);
}

export function checkHasEntry(
  driver: ScriptDriver,
  { server, entries, claim }: InstructionArguments['hasEntry'],
): void {
  const { log } = driver.state(server);
  for (const reference of entries) {
    const entry = driver.entries.resolve(reference, log);
    const holds = driver.entries.isStoredOn(driver.state(server), entry);
    const place = entry.index > log.baseIndex ? 'inLog' : 'inSnapshot';
    const value = holds ? formatEntry(entry) : formatMissingEntry(entry, log);
    report(driver, claim, holds, { key: holds ? place : 'lacksEntry', server, value });
    recordAnswer(driver, holds);
  }
}

export function checkWhoHasEntry(
  driver: ScriptDriver,
  { entries, claim, asksWho }: InstructionArguments['isLost'],
): void {
  for (const reference of entries) {
    const entry = driver.entries.resolve(reference, null);
    const others = driver.servers.filter((server) => driver.entries.isStoredOn(driver.state(server), entry));
    const isLost = others.length === 0;
    const value = formatEntry(entry);
    if (isLost) report(driver, claim, true, { key: 'nobodyHas', value }, ...explainDelayedCopy(driver, entry));
    else report(driver, claim, false, { key: 'storedOn', others, value });
    if (asksWho !== true) recordAnswer(driver, isLost);
  }
}

/** Names a delayed request that carries the entry to a server which has not moved on to a newer term. */
function explainDelayedCopy(driver: ScriptDriver, entry: KnownEntry): Remark[] {
  const carrier = driver.run.held.find(({ to, message }) => {
    if (message.type !== 'AppendEntriesRequest' || message.term < driver.state(to).currentTerm) return false;
    const { log, first, count } = message.entries;
    return first <= entry.index && entry.index < first + count && driver.entries.isIn(log, entry);
  });
  if (carrier === undefined) return [];
  return [{ key: 'inDelayedMessage', server: carrier.from, others: [carrier.to], value: formatEntry(entry) }];
}

export function answerLog(driver: ScriptDriver, { server }: InstructionArguments['showLog']): void {
  const { log } = driver.state(server);
  const name = (id: number): string => driver.names[id - 1] ?? formatAddress(id);
  const cells = log.toArray().map(({ term, command }) => `[${term} ${formatCommandLabel(command, name)}]`);
  if (log.baseIndex > 0) driver.remarks.push({ key: 'compactedUpTo', server, value: log.baseIndex });
  driver.remarks.push({ key: cells.length > 0 ? 'logIs' : 'logIsEmpty', server, value: cells.join(' ') });
}
