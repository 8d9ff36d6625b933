import { msToUs, usToMs } from '#base/time.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { INVARIANTS } from '#engine/safety/invariants.ts';
import { checkCode } from '#scenario/checks/check-code.ts';
import { scheduledActionsFromJson, scheduledActionToJson } from '#scenario/json/action-json.ts';
import { messagesToJson, serversToJson } from '#scenario/json/state-json.ts';
import { traceEventToJson } from '#scenario/json/trace-json.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario, ScheduledActionJson } from '#scenario/types.ts';
import { listStoryRows } from '#story/rows.ts';
import { en } from '#texts/en/index.ts';
import { getNamerAt } from '#texts/host-namer.ts';
import { Timeline } from '#timeline/timeline.ts';
import { type ClusterState, type PlayedMoment, type PlayedRun, type RunEvent, ScenarioError } from './run.ts';
import { storyRowToJson } from './story-rows.ts';

export function createPlayedRun(
  scenario: Scenario,
  timeline: Timeline = Timeline.of(scenarioToSpec(scenario)),
): PlayedRun {
  const getEnd = (): PlayedMoment => ({ step: timeline.steps, ms: usToMs(timeline.endUs) });
  /** The virtual time up to which the caller has played, which can be later than the last event. */
  let passedUs = 0;

  return {
    get end() {
      return getEnd();
    },
    get violations() {
      return timeline.violations.map(({ invariant: rule, step, atUs, servers, values }) => {
        return {
          rule,
          title: INVARIANTS[rule].title,
          step,
          ms: usToMs(atUs),
          servers: servers.map(formatAddress),
          values,
        };
      });
    },
    get scenario() {
      return { ...scenario, actions: timeline.spec.actions.map(scheduledActionToJson) };
    },
    play(until = {}) {
      if (typeof until !== 'object')
        throw new TypeError(
          `play expects { ms: ${String(until)} } for a time, or { step: ${String(until)} } for an event`,
        );

      const { ms, step } = until;
      const atUs = ms === undefined ? Infinity : toMicroseconds(ms);
      timeline.extendTo(ms === undefined && step === undefined ? { maxSteps: 1 } : { atUs, steps: step ?? Infinity });
      if (timeline.steps !== step && timeline.nextAtUs > atUs) passedUs = Math.max(passedUs, atUs);
      return getEnd();
    },
    state(step = timeline.steps) {
      const world = timeline.worldAt(step);
      const servers = serversToJson(world);
      const messages = messagesToJson(world);
      return { servers, messages, hash: stateHash(world) } as unknown as ClusterState;
    },
    events: (step = timeline.steps) =>
      timeline.eventsOf(step).map((event) => traceEventToJson(event) as unknown as RunEvent),
    story({ from = 1, until = timeline.steps } = {}) {
      const context = { timeline, name: getNamerAt(scenario, timeline.spec, timeline.steps), texts: en };
      return { rows: listStoryRows(timeline, from, until).map((row) => storyRowToJson(row, context)) };
    },
    act(action) {
      const place = passedUs > timeline.endUs ? { at: usToMs(passedUs) } : { afterStep: timeline.steps };
      const placed = { ...action, ...place } as ScheduledActionJson;
      const changed = checkCode(
        parseScenario({
          ...scenario,
          actions: [...timeline.spec.actions.map(scheduledActionToJson), placed],
        }),
      );
      if (!changed.ok) throw new ScenarioError(changed.error);

      const actions = [...timeline.spec.actions, ...scheduledActionsFromJson(placed)];
      const branch = timeline.branchWithActionList(timeline.steps, actions);
      branch.extendTo({ maxSteps: 1 });
      return createPlayedRun(changed.value, branch);
    },
  };
}

function toMicroseconds(ms: number): number {
  const us = msToUs(ms);
  if (us === null) throw new RangeError(`expected milliseconds with at most three decimals, found ${ms}`);
  return us;
}
