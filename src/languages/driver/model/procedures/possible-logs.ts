import type { Job } from '#base/job.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { Server } from '#raft/server.ts';
import type { ScriptDriver } from '../driver.ts';
import { checkStateReachability } from '../reachability/reachability.ts';

/** Keeps the search fast enough for typing. */
export const MAX_ATTEMPTS_WHILE_TYPING = 20_000;

/** Answers whether a run of Raft leads to logs with the terms that the servers have now. */
export function* answerIfLogsArePossible(driver: ScriptDriver): Job {
  const servers = listRaftStates(driver.run.world());
  // The search needs whole logs, and knows no membership changes.
  const isSearchable = ({ log, configuration }: Server): boolean =>
    log.baseIndex === 0 && configuration.voters.length === servers.length && !hasConfigurationEntry(log);
  const logs = servers.map(({ log }) =>
    Array.from({ length: log.lastIndex }, (_, index) => log.termAt(index + 1) ?? 0),
  );
  const result = servers.every(isSearchable)
    ? yield* checkStateReachability({ logs }, MAX_ATTEMPTS_WHILE_TYPING)
    : null;

  if (result === null || result.possible === null) {
    driver.remarks.push({ key: 'logsUndecided' });
    driver.answers.push('unknown');
    return;
  }

  driver.remarks.push({ key: result.possible ? 'logsPossible' : 'logsImpossible' });
  driver.answers.push(result.possible ? 'yes' : 'no');
  if (!result.possible && result.why.because === 'noMajority' && result.why.term > 0)
    driver.remarks.push({ key: 'termHasNoWinner', value: result.why.term });
}

function hasConfigurationEntry(log: Server['log']): boolean {
  for (let index = 1; index <= log.lastIndex; index++) {
    if (log.entryAt(index)?.command.kind === 'configuration') return true;
  }
  return false;
}
