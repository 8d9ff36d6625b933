import { canonicalJson, type Json } from '#base/canonical.ts';
import { createEngine } from '#engine/cluster/cluster.ts';
import {
  type ClusterAction,
  type ClusterRun,
  type ClusterSpec,
  ELECTION_TIMER,
  type World,
} from '#engine/cluster/types.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import {
  EMPTY_LEADER_AND_COMMIT_HISTORY,
  encodeHistory,
  extendHistory,
  type LeaderAndCommitHistory,
} from '#features/find-run/model/exhaustive/history.ts';
import {
  canMessageAffectReceiver,
  encodeMessageForHashing,
  encodeServerForHashing,
  packMessageTrait,
  packServerTermAndRole,
} from '#features/find-run/model/exhaustive/state-parts.ts';
import { resolveMoveToAction, type SearchMove } from '#features/find-run/model/moves.ts';
import type { Server } from '#raft/server.ts';

/**
 * Counts the reachable states of a small cluster in the simplest possible way: each event is a step of the regular
 * simulation, and each state is serialized to a string. Nothing is cached except these strings.
 */
export function countReachableStatesNaively(spec: ClusterSpec, elections: number, commands: number): number {
  const engine = createEngine(spec);
  const orders = permutations(Array.from({ length: spec.servers }, (_, place) => place + 1));
  const seen = new Set<string>();
  let level: State[] = [
    { world: engine.open(null, false).world(), history: EMPTY_LEADER_AND_COMMIT_HISTORY, commands: 0 },
  ];
  seen.add(getCanonicalKey(level[0] as State, orders));
  while (level.length > 0) {
    const next: State[] = [];
    for (const state of level) {
      for (const moves of listPossibleEvents(state, elections, commands)) {
        const run = engine.open(state.world, false);
        const before = serversOf(run.hosts);
        for (const move of moves) runActionNow(run, resolveMoveToAction(run, move) as ClusterAction);
        let history: LeaderAndCommitHistory | null = state.history;
        for (const [place, after] of serversOf(run.hosts).entries()) {
          const was = before[place] as Server;
          if (after !== was) history = extendHistory(history, was, after);
          if (history === null) throw new Error('a rule of Raft is broken');
        }
        const asked = moves.length === 2 && moves[0]?.do === 'act' ? 1 : 0;
        const after = { world: run.world(), history, commands: state.commands + asked };
        const key = getCanonicalKey(after, orders);
        if (seen.has(key)) continue;
        seen.add(key);
        next.push(after);
      }
    }
    level = next;
  }
  return seen.size;
}

interface State {
  readonly world: World;
  readonly history: LeaderAndCommitHistory;
  readonly commands: number;
}

function serversOf(hosts: ClusterRun['hosts'] | World['hosts']): Server[] {
  return hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft] : []));
}

type Delivery = Extract<SearchMove, { readonly do: 'deliver' | 'duplicate' }>;

/**
 * Returns the distinct messages that can still have an effect. They stay in the network, so each can arrive late, twice
 * or never.
 */
function listRelevantMessages({ world }: State): Delivery[] {
  const servers = serversOf(world.hosts);
  const found = new Map<string, Delivery>();
  for (const item of world.queue) {
    if (item.kind !== 'envelope' || item.from > CLIENT_ADDRESS_BASE || item.to > CLIENT_ADDRESS_BASE) continue;
    const message = { from: item.from, to: item.to, message: item.message as never };
    const server = servers[item.to - 1] as Server;
    if (!canMessageAffectReceiver(packMessageTrait(message), packServerTermAndRole({ server, up: true }), false))
      continue;
    found.set(canonicalJson(encodeMessageForHashing(message)), { do: 'deliver', ...message });
  }
  return [...found.values()];
}

function listPossibleEvents(state: State, elections: number, commands: number): SearchMove[][] {
  const events: SearchMove[][] = listRelevantMessages(state).map((delivery) => [
    { ...delivery, do: 'duplicate' },
    delivery,
  ]);
  for (const { id, role, currentTerm } of serversOf(state.world.hosts)) {
    if (role !== 'leader' && currentTerm < elections) events.push([{ do: 'timer', host: id, timer: ELECTION_TIMER }]);
    if (role !== 'leader' || state.commands >= commands) continue;
    const operation = { kind: 'set', key: 'x', value: state.commands + 1 } as const;
    const client = CLIENT_ADDRESS_BASE + 1;
    const message = { type: 'ClientRequest', request: state.commands + 1, operation } as const;
    events.push([
      { do: 'act', action: { do: 'tell', address: client, order: { operation, server: id } } },
      { do: 'deliver', from: client, to: id, message },
    ]);
  }
  return events;
}

/** Returns the smallest serialization of the state over all permutations of the server names. */
function getCanonicalKey(state: State, orders: readonly (readonly number[])[]): string {
  const data = {
    servers: serversOf(state.world.hosts).map((server) => encodeServerForHashing({ server, up: true }, false)),
    messages: listRelevantMessages(state).map((message) => encodeMessageForHashing(message as never)),
    history: encodeHistory(state.history),
    commands: state.commands,
  };
  const texts = orders.map((order) => canonicalJson(renameAndSort(data, order)));
  // biome-ignore lint/complexity/useMathMinMax: these are strings
  return texts.reduce((least, text) => (text < least ? text : least));
}

/**
 * Renames the servers in the data according to `order`. Arrays of names, servers and messages represent sets, so they
 * are sorted.
 */
function renameAndSort(value: Json, order: readonly number[], key = ''): Json {
  const name = typeof value === 'string' ? /^S(\d)$/.exec(value) : null;
  if (name !== null) return `S${order[Number(name[1]) - 1]}`;
  if (value === null || typeof value !== 'object') return value;
  if (Array.isArray(value)) {
    const items = value.map((item: Json) => renameAndSort(item, order));
    const isSet =
      ['servers', 'messages'].includes(key) || items.every((item) => typeof item === 'string' && /^S\d$/.test(item));
    return isSet ? items.sort((a, b) => (canonicalJson(a) < canonicalJson(b) ? -1 : 1)) : items;
  }
  const members = Object.entries(value).map(([member, inner]): [string, Json] => [
    renameAndSort(member, order) as string,
    renameAndSort(inner as Json, order, member),
  ]);
  return Object.fromEntries(members);
}

function permutations(items: readonly number[]): number[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((item) => permutations(items.filter((other) => other !== item)).map((rest) => [item, ...rest]));
}
