import { assertNever } from '#base/assert.ts';
import { usToMs } from '#base/time.ts';
import type { Command, Operation, SessionStamp } from '#raft/command.ts';
import type { Configuration } from '#raft/configuration.ts';
import { formatAddress } from './names.ts';

/** Formats an operation in the syntax that `parseOperation` reads. */
export function formatOperation(operation: Operation): string {
  switch (operation.kind) {
    case 'set':
      return `set ${operation.key} ${operation.value}`;
    case 'get':
    case 'delete':
      return `${operation.kind} ${operation.key}`;
    case 'add':
      return `add ${operation.key} ${operation.amount}`;
    case 'cas':
      return `cas ${operation.key} ${operation.expected} ${operation.value}`;
    case 'run':
      return `run ${operation.name}`;
    default:
      return assertNever(operation);
  }
}

/**
 * Formats a command as it is written in files: an operation, `no-op`, a configuration, `register` or `keep-alive 7`.
 * Where present, it is followed by the client and request, `(C1 #3)`, or the session, `(session 7 #3)`, and the
 * leader's time, `at 120.5`.
 */
export function formatCommand(command: Command): string {
  switch (command.kind) {
    case 'noop':
      return 'no-op';
    case 'configuration':
      return formatConfiguration(command.configuration);
    case 'register':
      return `register${formatLeaderTime(command.leaderUs)}`;
    case 'keepAlive':
      return `keep-alive ${command.session}${formatLeaderTime(command.leaderUs)}`;
    case 'client': {
      const { operation, tag, stamp, leaderUs } = command;
      const named = tag === undefined ? '' : ` (${formatAddress(tag.client)} #${tag.request})`;
      return `${formatOperation(operation)}${named}${stamp === undefined ? '' : formatSessionStamp(stamp)}${formatLeaderTime(leaderUs)}`;
    }
    default:
      return assertNever(command);
  }
}

function formatSessionStamp({ session, sequence, firstUnanswered }: SessionStamp): string {
  return ` (session ${session} #${sequence}${firstUnanswered === sequence ? '' : ` from #${firstUnanswered}`})`;
}

function formatLeaderTime(leaderUs: number | undefined): string {
  return leaderUs === undefined ? '' : ` at ${usToMs(leaderUs)}`;
}

type ServerNamer = (server: number) => string;

/** Returns the short label of a command for a log cell: `x=3`, `x+1`, `shl`. */
export function formatCommandLabel(command: Command, name: ServerNamer = formatAddress): string {
  if (command.kind === 'noop') return 'no-op';
  if (command.kind === 'configuration') return formatConfigurationLabel(command.configuration, name);
  if (command.kind === 'register') return 'register';
  if (command.kind === 'keepAlive') return `alive ${command.session}`;

  const { operation } = command;
  switch (operation.kind) {
    case 'set':
      return `${operation.key}=${operation.value}`;
    case 'get':
      return `${operation.key}?`;
    case 'add':
      return `${operation.key}${operation.amount < 0 ? '' : '+'}${operation.amount}`;
    case 'delete':
      return `${operation.key}✕`;
    case 'cas':
      return `${operation.key}:${operation.expected}→${operation.value}`;
    case 'run':
      return operation.name;
    default:
      return assertNever(operation);
  }
}

/**
 * Formats a configuration as `configuration S1,S2,S3`. Joint: `configuration S1,S2>S2,S3`, old before new. Learners are
 * appended as ` learners S4`.
 */
export function formatConfiguration({ voters, learners, old }: Configuration): string {
  const joint = old === null ? '' : `${formatServerList(old)}>`;
  return `configuration ${joint}${formatServerList(voters)}${learners.length === 0 ? '' : ` learners ${formatServerList(learners)}`}`;
}

function formatServerList(servers: readonly number[]): string {
  return servers.map(formatAddress).join(',');
}

/**
 * Returns the short label of a configuration for a log cell: `C 123`, joint `C 12|23`, with learners `C 123+4`. Servers
 * with names of their own are listed by those: `C Ann,Bob+Cy`.
 */
export function formatConfigurationLabel(
  { voters, learners, old }: Configuration,
  name: ServerNamer = formatAddress,
): string {
  const isNumbered = [...(old ?? []), ...voters, ...learners].every((id) => name(id) === formatAddress(id));
  const list = (ids: readonly number[]): string => (isNumbered ? ids.join('') : ids.map((id) => name(id)).join(','));
  const joint = old === null ? '' : `${list(old)}|`;
  return `C ${joint}${list(voters)}${learners.length === 0 ? '' : `+${list(learners)}`}`;
}
