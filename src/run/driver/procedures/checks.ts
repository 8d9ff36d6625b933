import { formatCommandLabel } from '../../../engine/cluster/command-text.ts';
import type { ServerId } from '../../../raft/configuration.ts';
import type { ScriptDriver } from '../driver.ts';
import { formatEntry, formatMissingEntry } from '../entries.ts';
import { Refusal, type Remark } from '../remarks.ts';
import type { StepArguments } from '../steps.ts';

/** The lines that state or ask what is the case. Each verdict gives the actual value. */

const ROLE_REMARKS = {
  leader: 'isLeader',
  follower: 'isFollower',
  candidate: 'isCandidate',
  'pre-candidate': 'isPreCandidate',
} as const;

/** Refuses a false statement, but no question. */
function report(driver: ScriptDriver, claim: boolean | null, holds: boolean, actual: Remark): void {
  if (claim !== null && claim !== holds) throw new Refusal(actual);
  driver.remarks.push(actual);
}

export function explainRole(driver: ScriptDriver, server: ServerId): Remark {
  const state = driver.serverAt(server);
  if (state === null) return { key: 'isDown', server };
  if (state.role === 'leader' && !driver.isRunning(server))
    return { key: 'isPausedLeader', server, value: state.currentTerm };
  return { key: ROLE_REMARKS[state.role], server, value: state.currentTerm };
}

export function checkRole(driver: ScriptDriver, { server, role, term, claim }: StepArguments['hasRole']): void {
  const state = driver.serverAt(server);
  const holds = state !== null && state.role === role && (term === null || term === state.currentTerm);
  report(driver, claim, holds, explainRole(driver, server));
}

export function answerWhoLeads(driver: ScriptDriver): void {
  const leaders = driver.servers.filter((server) => driver.serverAt(server)?.role === 'leader');
  driver.remarks.push(...leaders.map((server) => explainRole(driver, server)));
  if (leaders.length === 0) driver.remarks.push({ key: 'nobodyLeads' });
}

export function checkTerm(driver: ScriptDriver, { server, term, claim }: StepArguments['hasTerm']): void {
  const { currentTerm } = driver.state(server);
  report(driver, claim, currentTerm === term, { key: 'termIs', server, value: currentTerm });
}

export function checkHasEntry(driver: ScriptDriver, { server, entries, claim }: StepArguments['hasEntry']): void {
  const { log } = driver.state(server);
  for (const reference of entries) {
    const entry = driver.entries.resolve(reference, log);
    const holds = driver.entries.isStoredOn(driver.state(server), entry);
    const place = entry.index > log.baseIndex ? 'inLog' : 'inSnapshot';
    const value = holds ? formatEntry(entry) : formatMissingEntry(entry, log);
    report(driver, claim, holds, { key: holds ? place : 'lacksEntry', server, value });
  }
}

export function checkWhoHasEntry(driver: ScriptDriver, { entries, claim }: StepArguments['isLost']): void {
  for (const reference of entries) {
    const entry = driver.entries.resolve(reference, null);
    const others = driver.servers.filter((server) => driver.entries.isStoredOn(driver.state(server), entry));
    const isLost = others.length === 0;
    report(driver, claim, isLost, { key: isLost ? 'nobodyHas' : 'storedOn', others, value: formatEntry(entry) });
  }
}

export function answerCommitIndex(driver: ScriptDriver, { server }: StepArguments['showCommitIndex']): void {
  const state = driver.serverAt(server);
  driver.remarks.push(
    state === null ? { key: 'isDown', server } : { key: 'commitIndexIs', server, value: state.commitIndex },
  );
}

export function answerLog(driver: ScriptDriver, { server }: StepArguments['showLog']): void {
  const { log } = driver.state(server);
  const cells = log.toArray().map(({ term, command }) => `[${term} ${formatCommandLabel(command)}]`);
  if (log.baseIndex > 0) driver.remarks.push({ key: 'compactedUpTo', server, value: log.baseIndex });
  driver.remarks.push({ key: cells.length > 0 ? 'logIs' : 'logIsEmpty', server, value: cells.join(' ') });
}

export function checkCondition({ run }: ScriptDriver, { condition }: StepArguments['expect']): void {
  const scope = { step: run.step, nowUs: run.nowUs, hosts: run.hosts, event: null, broken: [] };
  if (condition.read(scope) !== true) throw new Refusal({ key: 'isFalse' });
}
