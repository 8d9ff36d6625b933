import { type ClusterEnvelope, type ClusterOrder, HEARTBEAT_TIMER, isClientOrder } from '#engine/cluster/types.ts';
import { isClient } from '#engine/simulation/types.ts';
import { ppmToPercent } from '#scenario/json/units.ts';
import type { TemplateValues } from '../../template.ts';
import {
  describeClockRate,
  describeServerOrder,
  formatSwitches,
  getActionLabelByName,
  getMessageNoun,
  getTimerLabel,
  translateIgnoredReason,
} from '../phrases.ts';
import { formatDurationMs, formatDurationRange, toTemplateValues } from '../template-values.ts';
import {
  chooseEventText,
  type EventDescriberMap,
  type EventTextContext,
  formatHostList,
  formatPartitionGroups,
} from './event-context.ts';
import { describeWireMessage } from './message.ts';

/** Returns the placeholder values for an event's message, sender and receiver. */
function getMessageValues(
  { envelope }: { readonly envelope: ClusterEnvelope },
  { name, texts }: EventTextContext,
): TemplateValues<'from' | 'to' | 'message'> {
  const { from, to, message } = envelope;
  return { from: name(from), to: name(to), message: getMessageNoun(message, texts) };
}

/** Describers for the events of messages, hosts and the network, independent of the protocol. */
export const simulationEventDescribers = {
  MessageSent: (fact, context) => {
    const thing = describeWireMessage(fact.envelope.message, context.texts);
    return chooseEventText('MessageSent', { ...getMessageValues(fact, context), thing });
  },
  MessageReceived: (fact, context) => {
    const values = {
      ...getMessageValues(fact, context),
      thing: describeWireMessage(fact.envelope.message, context.texts),
    };
    return chooseEventText('MessageReceived', values, fact.byHand ? 'deliveredByHand' : 'MessageReceived');
  },
  MessageLost: (fact, context) => chooseEventText('MessageLost', getMessageValues(fact, context), fact.reason),
  MessageWaits: (fact, context) => chooseEventText('MessageWaits', getMessageValues(fact, context)),
  MessageHeld: (fact, context) => chooseEventText('MessageHeld', getMessageValues(fact, context)),
  MessageReleased: (fact, context) => chooseEventText('MessageReleased', getMessageValues(fact, context)),
  MessageDelayed: (fact, context) =>
    chooseEventText('MessageDelayed', { ...getMessageValues(fact, context), duration: formatDurationMs(fact.byUs) }),
  MessageDuplicated: (fact, context) => chooseEventText('MessageDuplicated', getMessageValues(fact, context)),
  MessageShortened: (fact, context) => {
    const values = { ...getMessageValues(fact, context), keep: fact.keep };
    return chooseEventText('MessageShortened', values, fact.keep === 0 ? 'shortenedToNothing' : 'MessageShortened');
  },

  Started: (_, { self, name }) => {
    if (self !== null && isClient(self)) return chooseEventText('Started', {}, 'clientStarts');
    return name.isSmallProtocol === true
      ? chooseEventText('Started', {})
      : chooseEventText('Started', {}, 'startsAsFollower');
  },
  TimerSet: ({ timer, delayUs }, context) =>
    chooseEventText('TimerSet', { timer: getTimerLabel(timer, context), duration: formatDurationMs(delayUs) }),
  TimerFired: ({ timer, byHand }, context) => {
    // A candidate uses the heartbeat timer to repeat its requests, and sends no heartbeats.
    const { sent = [], texts } = context;
    const requests = sent.filter(
      ({ message }) => message.type === 'RequestVoteRequest' || message.type === 'PreVoteRequest',
    );
    if (timer === HEARTBEAT_TIMER && requests[0] !== undefined) {
      const receivers = formatHostList([...new Set(requests.map(({ to }) => to))], context);
      return chooseEventText('resendsRequests', { receivers, message: getMessageNoun(requests[0].message, texts) });
    }

    const values = { timer: getTimerLabel(timer, context) };
    return byHand ? chooseEventText('TimerFired', values, 'timerFiredByHand') : chooseEventText('TimerFired', values);
  },
  TimerFrozen: ({ timer }, context) => chooseEventText('TimerFrozen', { timer: getTimerLabel(timer, context) }),
  TimerUnfrozen: ({ timer }, context) => chooseEventText('TimerUnfrozen', { timer: getTimerLabel(timer, context) }),
  ClockSet: ({ ratePpm }, { texts }) => chooseEventText('ClockSet', { rate: describeClockRate(ratePpm, texts) }),
  ClockJumped: ({ byUs }) => {
    const values = { duration: formatDurationMs(Math.abs(byUs)) };
    return byUs > 0 ? chooseEventText('clockForward', values) : chooseEventText('clockBack', values);
  },
  DiskChanged: ({ speed }) => {
    if (speed === 'hangs') return chooseEventText('diskHangs', {});
    return speed === null
      ? chooseEventText('diskWorks', {})
      : chooseEventText('diskChanged', { duration: formatDurationRange(speed) });
  },
  SwitchesSet: ({ switches }, { texts }) =>
    chooseEventText('SwitchesSet', { switches: formatSwitches(switches, texts) }),
  Crashed: ({ lostWrites }, { name }) => {
    if (name.isSmallProtocol === true) return chooseEventText('Crashed', {}, 'processCrashed');
    return lostWrites === 0
      ? chooseEventText('Crashed', {})
      : chooseEventText('Crashed', { count: lostWrites }, 'crashedWhileWriting');
  },
  Restarted: (_, { name }) =>
    chooseEventText('Restarted', {}, name.isSmallProtocol === true ? 'processRestarted' : 'Restarted'),

  Partitioned: ({ groups }, context) =>
    chooseEventText('Partitioned', { sides: formatPartitionGroups(groups, context) }),
  LinkChanged: (fact, { name }) => {
    const { lowUs, highUs, lossPpm, duplicatePpm } = fact.link;
    const rates = { loss: ppmToPercent(lossPpm), duplicates: ppmToPercent(duplicatePpm) };
    const values = { ...toTemplateValues(fact, name), ...rates };
    return lowUs === highUs
      ? chooseEventText('LinkChanged', { ...values, duration: formatDurationMs(lowUs) })
      : chooseEventText(
          'LinkChanged',
          { ...values, shortest: formatDurationMs(lowUs), longest: formatDurationMs(highUs) },
          'linkNowRanges',
        );
  },
  OrderGiven: (fact, context) => {
    const order = fact.order as ClusterOrder;
    if (isClientOrder(order)) return chooseEventText('commandGiven', {});
    if (order.type === 'Edit') return chooseEventText('editOrdered', {});
    return order.type === 'Act'
      ? chooseEventText('actGiven', order)
      : chooseEventText('OrderGiven', { order: describeServerOrder(order, context) });
  },
  ActionIgnored: ({ action, reason }, { who, texts }) => {
    if (action === 'tell' && reason === 'no server leads') return chooseEventText('commandNotSent', {});
    const values = { action: getActionLabelByName(action, texts), reason: translateIgnoredReason(reason, texts) };
    if (action === 'tell' && who !== '') return chooseEventText('orderIgnored', values);
    return chooseEventText('ActionIgnored', values, who === '' ? 'ActionIgnored' : 'ignoredOnServer');
  },
} satisfies EventDescriberMap;
