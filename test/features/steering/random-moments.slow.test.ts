import { expect, it } from 'vitest';
import { getRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { planSteering } from '#features/steering/model/plan-steering.ts';
import { describeRemark } from '#languages/script/describe/script.ts';
import { getScriptTexts } from '#languages/script/texts/index.ts';
import type { SteeringGoal } from '#timeline/steering-goal.ts';
import { Timeline } from '#timeline/timeline.ts';
import { firstSeed, sampleSize } from '../../level.ts';

const STEPS_AFTERWARDS = 300;

/** Returns the run that ends where the goal is reached, or null if the refusal has a reason. */
function steer(timeline: Timeline, step: number, goal: SteeringGoal): Timeline | null {
  const plan = planSteering({ spec: timeline.spec, world: timeline.worldAt(step) }, goal);

  if (!plan.ok) {
    const context = { name: (id: number) => `S${id}`, texts: getScriptTexts('en') };
    expect(plan.error.map(({ key }) => key)).not.toContain('notDone');
    expect(plan.error.map((remark) => describeRemark(remark, context)).join('')).not.toBe('');
    return null;
  }

  const placed = plan.value.map((action) => ({ place: { afterStep: step }, action }));
  const branch = timeline.branch(step, placed);
  branch.extendTo({ steps: step + placed.length });
  return branch;
}

it('elects the chosen server and copies its log, or says why not, at random moments of runs with faults', () => {
  const count = sampleSize(100, 1000, 100);
  const outcomes = { elected: 0, copied: 0 };

  for (let seed = firstSeed(); seed < firstSeed() + count; seed++) {
    const { spec, faultySteps } = runSwarm(seed);
    const timeline = Timeline.of(spec);
    const step = Math.floor((faultySteps * ((seed * 37) % 100)) / 100);
    timeline.extendTo({ steps: step });
    const { hosts } = timeline.worldAt(step);
    const running = hosts.filter((host) => host.up && !host.paused && getRaftState(host) !== null);
    const server = running[seed % running.length]?.address ?? 1;

    const elected = steer(timeline, step, { kind: 'elect', server });
    if (elected === null) continue;
    outcomes.elected++;
    expect(listRaftStates(elected.worldAt(elected.steps))[server - 1]?.role, `seed ${seed}`).toBe('leader');

    const copied = steer(elected, elected.steps, { kind: 'replicate', server });
    if (copied !== null) outcomes.copied++;

    const last = copied ?? elected;
    last.extendTo({ maxSteps: STEPS_AFTERWARDS });
    expect(last.violations, `seed ${seed}`).toEqual([]);
  }

  expect(outcomes.copied).toBeGreaterThan(count / 5);
  expect(outcomes.elected).toBeLessThan(count);
});
