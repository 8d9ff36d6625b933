import { isDeepEqual } from '#base/deep-equal.ts';
import type { ClientResponse } from '#engine/cluster/types.ts';
import type { Operation } from '#raft/command.ts';
import type { Entry } from '#raft/log.ts';
import type { Check, Report } from '../check.ts';
import { getRequestKey, type RunHistory } from '../history.ts';
import type { ServerStep } from '../server-step.ts';
import { replayAppliedEntries } from './state-machine.ts';

/** Figure 2 and §8: a leader appends a client's command, and responds after it has applied the entry. */
export const CLIENT_CHECKS: readonly Check[] = [
  { reads: ['role', 'log'], run: checkCommandIsTaken },
  { reads: ['log', 'commitIndex', 'lastApplied'], run: checkResponses },
  { reads: ['currentTerm', 'role', 'lastApplied'], run: checkClientIsAnswered },
];

function checkCommandIsTaken({ was, is, received, peer, created }: ServerStep, _: RunHistory, report: Report): void {
  if (received?.type === 'ClientRequest') {
    if (is.role === 'leader') report.owe('neverAppends');
    else if (!created.some(({ to }) => to === peer)) report.note('neverRedirects', { peer });
  }
  if (is.log.lastIndex > was.log.lastIndex) report.settle('neverAppends');
}

function checkResponses(step: ServerStep, history: RunHistory, report: Report): void {
  const { is, created } = step;

  for (const { to: peer, message } of created) {
    if (message.type !== 'ClientResponse') continue;

    const operation = history.operations.get(getRequestKey(peer, message));
    if (operation === undefined || message.status === 'unknown') continue;

    if (message.status !== 'ok') {
      if (refusesOwnEntry(step, operation)) report.note('refusesAppended', { peer });
    } else if (message.index > history.of(is).committed) {
      report.forbid('answersEarly', { peer, index: message.index });
    } else if (!isResultOf(operation, message, step)) {
      report.forbid('answersOther', { peer, index: message.index });
    }
  }
}

function holdsOperation({ command }: Entry, operation: Operation): boolean {
  return command.kind === 'client' && isDeepEqual(command.operation, operation);
}

/** A refusal tells the client that its command will never take effect. Refusing a retry says so only of the retry. */
function refusesOwnEntry({ was, is, received }: ServerStep, operation: Operation): boolean {
  const afterIndex = received?.type === 'ClientRequest' ? was.log.lastIndex : was.lastApplied;
  return (
    is.log.lastIndexOf(
      Math.max(afterIndex, is.log.baseIndex),
      (entry) => holdsOperation(entry, operation),
      () => true,
    ) !== null
  );
}

function isResultOf(
  operation: Operation,
  response: Extract<ClientResponse, { status: 'ok' }>,
  step: ServerStep,
): boolean {
  const { spec, was, is } = step;
  const { index, term, result, read } = response;
  if (read !== undefined) return true;

  const entry = is.log.entryAt(index) ?? was.log.entryAt(index);
  if (entry?.term === term && !holdsOperation(entry, operation)) return false;
  if (operation.kind === 'set' || spec.raft.sessions !== 'off') return true;

  const expected = replayAppliedEntries(step)?.results.get(index);
  return expected === undefined || isDeepEqual(expected, result);
}

function checkClientIsAnswered({ was, is, created }: ServerStep, _: RunHistory, report: Report): void {
  if (is.role !== 'leader') return;

  // An entry of the leader's own term came from a client that asked this server.
  for (let index = was.lastApplied + 1; index <= is.lastApplied; index++) {
    const entry = is.log.entryAt(index) ?? was.log.entryAt(index);
    if (entry?.term === is.currentTerm && entry.command.kind === 'client') report.owe('neverAnswers', { index });
  }
  if (created.some(({ message }) => message.type === 'ClientResponse' && message.status === 'ok'))
    report.settle('neverAnswers');
}
