import type { FinishedOperation } from '#engine/cluster/types.ts';
import { nameOperation } from '../phrases.ts';
import { chooseEventText, type EventDescriberMap } from './event-context.ts';
import { formatCommandResult } from './message.ts';

/** Reasons that leave no doubt about the attempt that they end. */
const REFUSALS: ReadonlySet<FinishedOperation['reason']> = new Set([
  'noLeaderKnown',
  'transferInProgress',
  'tooManyRedirects',
]);

/** Describers for the events of client requests, reads and sessions. */
export const clientEventDescribers = {
  OperationStarted: ({ operation, to }, { name }) =>
    chooseEventText('OperationStarted', { operation: nameOperation(operation), to: name(to) }),
  OperationRests: ({ reason }, { texts }) => chooseEventText('OperationRests', { reason: texts.reasons[reason] }),
  OperationFinished: ({ operation: finished }, { texts }) => {
    const operation = nameOperation(finished.operation);
    const { outcome, result, reason } = finished;
    if (outcome === 'ok' && result !== null) {
      // The result of a plain write only repeats its value.
      if (finished.operation.kind === 'set' && result.ok) return chooseEventText('writeDone', { operation });
      return chooseEventText('operationDone', { operation, result: formatCommandResult(result, texts) });
    }
    const values = { operation, reason: texts.reasons[reason] };
    if (outcome === 'failed') return chooseEventText('operationFailed', values);
    return chooseEventText('operationUnknown', values, REFUSALS.has(reason) ? 'earlierAttemptUnknown' : undefined);
  },

  ReadStarted: (fact, { stepFacts = [] }) => {
    const lacksReadIndex = stepFacts.length > 0 && !stepFacts.some(({ type }) => type === 'ReadIndexKnown');
    return lacksReadIndex
      ? chooseEventText('ReadStarted', {}, 'readAwaitsCommit')
      : chooseEventText('ReadStarted', { round: fact.round });
  },
  RoundAnswered: (fact) => chooseEventText(fact.confirmed ? 'roundConfirmed' : 'RoundAnswered', fact),
  ReadServed: ({ mode, index }, { texts }) =>
    chooseEventText('ReadServed', { mode: texts.readModes[mode], index }, mode),
  ReadRefused: ({ leaderHint, reason }, { name }) => {
    if (leaderHint !== null) return chooseEventText('ReadRefused', { leader: name(leaderHint) }, 'readSentOn');
    return chooseEventText('ReadRefused', {}, reason === 'noLeader' ? 'readWithoutLeader' : 'readTooLate');
  },
  LeaseChecked: ({ decision }) => chooseEventText(decision.outcome ? 'leaseHolds' : 'noLease', {}),

  CopyFound: ({ index, tag }, { name }) =>
    chooseEventText('CopyFound', { index, request: tag.request, client: name(tag.client) }),
  SessionAsked: ({ errand, to }, { name }) =>
    chooseEventText(errand === 'register' ? 'sessionAsked' : 'keepAliveAsked', { to: name(to) }),
  // A leader that replies before it has applied the registration has no ID to give.
  SessionGranted: (fact) => chooseEventText(fact.session === 0 ? 'noSessionId' : 'SessionGranted', fact),
  SessionMissed: ({ errand }) => chooseEventText(errand === 'register' ? 'sessionMissed' : 'keepAliveMissed', {}),
} satisfies EventDescriberMap;
