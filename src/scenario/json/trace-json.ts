import type { Json, JsonRecord } from '#base/canonical.ts';
import type { FieldKind } from '#base/variants.ts';
import { formatCommand, formatConfiguration, formatOperation } from '#engine/cluster/command-text.ts';
import type { ServerEdit } from '#engine/cluster/edit.ts';
import { encodeEntry, encodeFinishedOperation, encodeMessage, encodeResult } from '#engine/cluster/encode.ts';
import { getFactFields } from '#engine/cluster/fact-fields.ts';
import { formatAddress, formatMessageRef } from '#engine/cluster/names.ts';
import {
  type ClusterEnvelope,
  type ClusterOrder,
  type Fact,
  isClientOrder,
  TIMER_NAMES,
  type TraceEvent,
} from '#engine/cluster/types.ts';
import type { NetworkLink } from '#engine/simulation/types.ts';
import { getRuleCode } from '#raft/rules/catalog.ts';
import type { Decision } from '#raft/rules.ts';
import { getValuesByName } from '#raft/rules.ts';
import { editToJson, orderToJson } from './action-json.ts';
import { ppmToPercent, rangeToJson } from './units.ts';

/**
 * Converts an event to one line of a trace (docs/reference/traces.md). Addresses and timers become names, and the
 * event's fields are flattened into the record.
 */
export function traceEventToJson(event: TraceEvent): JsonRecord {
  const { step, i, atUs, server, causes, fact } = event;
  return {
    step,
    i,
    atUs,
    type: fact.type,
    server: server === null ? null : formatAddress(server),
    // Causes from before the start of the run have no event.
    causes: causes.filter((cause) => cause.i >= 0).map((cause) => [cause.step, cause.i]),
    ...factToJson(fact),
  };
}

function factToJson(fact: Fact): JsonRecord {
  const kinds = getFactFields(fact.type) ?? {};
  const data: { [name: string]: Json } = {};
  for (const [name, value] of Object.entries(fact)) {
    if (name === 'type' || name === 'envelope') continue;
    const kind = kinds[name];
    data[name] =
      kind === undefined
        ? structuredToJson(name, fact, value)
        : scalarToJson(kind, value as string | number | boolean | null);
  }
  return 'envelope' in fact ? { ...data, message: envelopeToJson(fact.envelope, fact.type === 'MessageSent') } : data;
}

function scalarToJson(kind: FieldKind, value: string | number | boolean | null): Json {
  if (typeof value !== 'number') return value;
  if (kind === 'address') return formatAddress(value);
  return kind === 'timer' ? (TIMER_NAMES[value] ?? value) : value;
}

/** Converts a message and its endpoints. When it is being sent, also includes its latency. */
function envelopeToJson(envelope: ClusterEnvelope, leaving: boolean): JsonRecord {
  const { sentAtUs, arriveAtUs, doomed, held } = envelope;
  return {
    name: formatMessageRef(envelope),
    from: formatAddress(envelope.from),
    to: formatAddress(envelope.to),
    ...(leaving && { takesUs: arriveAtUs - (held ? 0 : sentAtUs), ...(doomed && { doomed }) }),
    ...encodeMessage(envelope.message),
  };
}

/** Converts a non-scalar field of an event. */
function structuredToJson(name: string, fact: Fact, value: unknown): Json {
  switch (name) {
    case 'decision':
      return decisionToJson(value as Decision);
    case 'removed':
      return 'removed' in fact ? fact.removed.map(encodeEntry) : null;
    case 'groups':
      return 'groups' in fact ? fact.groups.map((group) => group.map(formatAddress)) : null;
    case 'tag':
      return 'tag' in fact && fact.tag !== null
        ? { client: formatAddress(fact.tag.client), request: fact.tag.request }
        : null;
    case 'command':
      return 'command' in fact ? formatCommand(fact.command) : null;
    case 'configuration':
      return 'configuration' in fact ? formatConfiguration(fact.configuration) : null;
    case 'servers':
      return 'servers' in fact ? fact.servers.map(formatAddress) : null;
    case 'result':
      return 'result' in fact ? encodeResult(fact.result) : null;
    case 'operation':
      if (fact.type === 'OperationFinished') return encodeFinishedOperation(fact.operation);
      return fact.type === 'OperationStarted' ? formatOperation(fact.operation) : null;
    case 'edit':
      return editToJson(value as ServerEdit);
    case 'problem':
    case 'failure':
      return value as Json;
    case 'link':
      return linkToJson(value as NetworkLink);
    case 'speed':
      return 'speed' in fact ? (fact.speed as Json) : null;
    case 'switches':
      return 'switches' in fact ? fact.switches : null;
    case 'values':
      return 'values' in fact ? fact.values : null;
    case 'order':
      return orderToTraceJson(value as ClusterOrder);
    default:
      throw new Error(`the trace format has no place for ${fact.type}.${name}`);
  }
}

function decisionToJson(decision: Decision): JsonRecord {
  const { rule, outcome, brokenBy } = decision;
  return { rule: getRuleCode(rule), values: getValuesByName(decision), outcome, brokenBy };
}

/** Converts an order as in the scenario action that gives it, without its recipient. */
function orderToTraceJson(order: ClusterOrder): JsonRecord {
  const { do: what, ...fields } = orderToJson(order) as { readonly [member: string]: Json };
  if (isClientOrder(order)) return fields;
  const isToNobody = 'type' in order && order.type === 'Act' && order.to === null;
  return { do: what, ...fields, ...(isToNobody && { to: null }) };
}

function linkToJson(link: NetworkLink): JsonRecord {
  return {
    latencyMs: rangeToJson(link),
    lossPercent: ppmToPercent(link.lossPpm),
    duplicatePercent: ppmToPercent(link.duplicatePpm),
    cut: link.cut,
  };
}
