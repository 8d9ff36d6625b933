import { formatAddress } from '#engine/cluster/names.ts';
import { getServerFlagOverrides } from './build-spec.ts';
import { scenarioSchema } from './schema/schema.ts';
import { canonicalValue } from './schema/schema-walk.ts';
import {
  getInitialVoters,
  getSnapshotLastIndex,
  type MessageJson,
  type Scenario,
  type ServerJson,
  type ServerStateJson,
  serverCount,
} from './types.ts';

const WIDTH = 100;

/**
 * Returns the canonical form of a scenario: defaults omitted, one spelling for each value, properties in schema order.
 * It describes the same run, and equivalent scenarios become deeply equal.
 */
export function canonicalScenario(scenario: Scenario): Scenario {
  const canonical = canonicalValue(scenarioSchema, withoutImplied(scenario)) as Scenario;
  const { servers } = canonical;
  const isPlain = typeof servers !== 'number' && servers.every((server) => Object.keys(server).length === 1);
  return isPlain ? { ...canonical, servers: servers.length } : canonical;
}

type Loose<T> = { readonly [K in keyof T]: T[K] | undefined };

/** Omits values that follow from other properties. Constant defaults are handled by the schema. */
function withoutImplied(scenario: Scenario): object {
  const { servers, messages = [], raft } = scenario;
  const voters = getInitialVoters(scenario);
  const serverWithoutImplied = (server: ServerJson): Loose<ServerJson> => {
    const { id, state } = server;
    return { ...server, raft: getServerFlagOverrides(server, raft), state: state && stateWithoutImplied(id, state) };
  };
  return {
    ...scenario,
    servers: typeof servers === 'number' ? servers : servers.map(serverWithoutImplied),
    configuration: voters.length === serverCount(scenario) ? undefined : voters.map(formatAddress),
    messages: messages.map(messageWithoutImplied),
  };
}

/** Omits `candidateId` or `leaderId` if it equals the sender. */
function messageWithoutImplied(message: MessageJson): object {
  if ('candidateId' in message && message.candidateId === message.from) return { ...message, candidateId: undefined };
  return 'leaderId' in message && message.leaderId === message.from ? { ...message, leaderId: undefined } : message;
}

function stateWithoutImplied(id: string, state: ServerStateJson): ServerStateJson {
  const { role = 'follower', log = [], votes, votedFor, commitIndex, nextIndex = {} } = state;
  const isAsking = role === 'candidate' || role === 'pre-candidate';
  const ownVote = role === 'candidate' || role === 'leader' ? id : undefined;
  const base = getSnapshotLastIndex(state);
  const next = base + log.length + 1;
  const reduced: Loose<ServerStateJson> = {
    ...state,
    votedFor: votedFor === ownVote ? undefined : votedFor,
    commitIndex: commitIndex === base ? undefined : commitIndex,
    leaderId: role === 'leader' ? undefined : state.leaderId,
    votes: isAsking && votes?.length === 1 ? undefined : votes,
    nextIndex: Object.fromEntries(Object.entries(nextIndex).filter(([, index]) => index !== next)),
  };
  return reduced as ServerStateJson;
}

/**
 * Formats a scenario for saving. The output is canonical, so a load and save changes nothing and diffs are meaningful.
 * It is JSON indented by two spaces, with any value that fits on one line kept on one line.
 */
export function formatScenario(scenario: Scenario): string {
  return `${prettyPrintJson(canonicalScenario(scenario))}\n`;
}

export function prettyPrintJson(value: unknown): string {
  return prettyPrint(value, '', 0);
}

/** `used` is the number of characters already on the line, excluding the indent. */
function prettyPrint(value: unknown, indent: string, used: number): string {
  const line = printOneLine(value);
  if (typeof value !== 'object' || value === null) return line;
  const isTop = indent === '' && used === 0;
  if (!isTop && indent.length + used + line.length <= WIDTH) return line;
  const inner = `${indent}  `;
  if (Array.isArray(value)) {
    const items = (value as readonly unknown[]).map((item) => `${inner}${prettyPrint(item, inner, 0)}`);
    return items.length === 0 ? '[]' : `[\n${items.join(',\n')}\n${indent}]`;
  }
  const members = Object.entries(value).map(([key, member]) => {
    const name = `${JSON.stringify(key)}: `;
    return `${inner}${name}${prettyPrint(member, inner, name.length)}`;
  });
  return `{\n${members.join(',\n')}\n${indent}}`;
}

function printOneLine(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(printOneLine).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const members = Object.entries(value).map(([key, member]) => `${JSON.stringify(key)}: ${printOneLine(member)}`);
  return members.length === 0 ? '{}' : `{ ${members.join(', ')} }`;
}
