import { BROKEN_RULE_NAMES } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterPlacedAction, ClusterSpec } from '#engine/cluster/types.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { runTimeline } from '../run-timeline.ts';

const CUSTOM_RULES: readonly NonNullable<Scenario['rules']>[] = [
  { vote: '(votedFor == none || votedFor == candidateId) && lastLogIndex >= myLastLogIndex' },
  { stepDown: 'isRequest && term > currentTerm' },
  { commit: 'copies >= servers / 2' },
  { followerCommit: 'min(leaderCommit, myLastLogIndex)', accept: 'myLastLogIndex >= prevLogIndex' },
];

/** Enough for a window to start in a later block. */
const MAX_STEPS = 1400;

/**
 * Returns a run with random switches and faults. Of four seeds, one is Raft, two break a rule, and one has a custom rule
 * or only events that are chosen by hand.
 */
export function playRandomRun(seed: number): Timeline {
  if (seed % 8 === 7) return playChosenRun(seed);
  const change = (spec: ClusterSpec): ClusterSpec => {
    if (seed % 4 === 0) return spec;
    const rules = CUSTOM_RULES[(seed >> 3) % CUSTOM_RULES.length];
    const custom = seed % 4 === 3 && rules && scenarioToSpec({ raftlight: 1, servers: 3, rules }).rules;
    const index = (seed >> 1) % BROKEN_RULE_NAMES.length;
    return custom ? { ...spec, rules: custom } : { ...spec, broken: BROKEN_RULE_NAMES.slice(index, index + 1) };
  };
  const { spec, faultySteps } = runSwarm(seed, change);
  return runTimeline(spec, { steps: Math.min(MAX_STEPS, faultySteps) });
}

/** Holds every message, and picks the next delivery, loss, timeout or command by a small generator. */
function playChosenRun(seed: number): Timeline {
  const base = scenarioToSpec({ raftlight: 1, servers: 3, seed });
  const spec = { ...base, holdMessages: true, freezeTimers: true };
  const run = openClusterRun(spec);
  const actions: ClusterPlacedAction[] = [];
  let state = seed;
  const pick = (count: number): number => {
    state = (state * 48_271) % 2_147_483_647;
    return state % count;
  };
  const choose = (): ClusterPlacedAction['action'] => {
    const message = run.held[pick(Math.max(1, run.held.length))];
    const server = 1 + pick(3);
    const dice = pick(20);
    if (dice === 0)
      return { do: 'tell', address: 101, order: { operation: { kind: 'set', key: 'x', value: run.step }, server } };
    if (message === undefined || dice === 1) return { do: 'takeTimer', server, timer: pick(2) };
    const { from, to, ordinal, copy } = message;
    const ref = { from, to, ordinal, copy };
    if (dice === 2) return { do: 'decide', message: ref, answer: pick(2) === 0 };
    return { do: dice === 3 ? 'drop' : dice === 4 ? 'duplicate' : 'takeMessage', message: ref };
  };
  while (run.step < 200) {
    const action = choose();
    actions.push({ place: { afterStep: run.step }, action });
    runActionNow(run, action);
  }
  return runTimeline({ ...spec, actions }, { steps: run.step });
}
