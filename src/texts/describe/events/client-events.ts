import { formatOperation } from '#engine/cluster/command-text.ts';
import { chooseEventText, type EventDescriberMap } from './event-context.ts';
import { formatCommandResult } from './message.ts';

/** Describers for the events of client requests, reads and sessions. */
export const clientEventDescribers = {
  OperationStarted: ({ operation, to }, { name }) =>
    chooseEventText('OperationStarted', { operation: formatOperation(operation), to: name(to) }),
  OperationRests: ({ reason }, { texts }) => chooseEventText('OperationRests', { reason: texts.reasons[reason] }),
  OperationFinished: ({ operation: finished }, { texts }) => {
    const operation = formatOperation(finished.operation);
    const { outcome, result, reason } = finished;
    if (outcome === 'ok' && result !== null) {
      return chooseEventText('operationDone', { operation, result: formatCommandResult(result, texts) });
    }
    return chooseEventText(outcome === 'failed' ? 'operationFailed' : 'operationUnknown', {
      operation,
      reason: texts.reasons[reason],
    });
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
  SessionMissed: ({ errand }) => chooseEventText(errand === 'register' ? 'sessionMissed' : 'keepAliveMissed', {}),
} satisfies EventDescriberMap;
