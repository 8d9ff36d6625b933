import { bullyElectionProtocol } from '#engine/protocols/bully.ts';
import { lockServerProtocol } from '#engine/protocols/lock-server.ts';
import { paxosProtocol } from '#engine/protocols/paxos.ts';
import { ringElectionProtocol } from '#engine/protocols/ring.ts';
import type { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import type { Address } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { ChosenValueTracker } from '../paxos-runs.ts';
import { ALL_FAULTS, TIMING_FAULTS } from './faults.ts';
import { MS, type ProtocolModel, type Trial, type TrialPlan, verify } from './trial.ts';

function verifyHighestLeads(trial: Trial): void {
  const highest = trial.running().at(-1);
  const coordinators = trial.values('coordinator');
  const leaders = trial.run.hosts.filter(({ up, state }) => up && state.kind === 'process' && state.leads);

  const allAgree = coordinators.every((coordinator) => coordinator === highest);
  verify('agreement', allAgree && leaders.length === 1, { highest, coordinators });
}

/** Every election ends. One that no crash or restart disturbs makes the highest running process coordinator. */
function planElections(random: RandomStream, processes: number): TrialPlan {
  return {
    setting: { numbers: random.chance(50) ? { coordinator: processes } : {} },
    act: (trial) => trial.tell(random.pick(trial.addresses), 'notice'),
    checkEnd: (trial) => {
      trial.runToRest();
      const isUndisturbed = trial.run.hosts.every(({ up, life }) => up && life === 1);
      if (isUndisturbed && trial.notes.length > 0) verifyHighestLeads(trial);
      if (trial.running().length === 0) return;

      trial.tell(random.pick(trial.running()), 'notice');
      trial.runToRest();
      verifyHighestLeads(trial);
    },
  };
}

export const BULLY: ProtocolModel = {
  create: bullyElectionProtocol,
  tolerates: ['crash', 'restart', 'wipe', 'duplicate'],
  plan: planElections,
};

export const RING: ProtocolModel = {
  create: ringElectionProtocol,
  tolerates: ['crash', 'restart', 'wipe', 'duplicate'],
  plan: planElections,
};

/** At most one process is inside, and every request is granted once the others leave. */
export const LOCK_SERVER: ProtocolModel = {
  create: lockServerProtocol,
  tolerates: [...TIMING_FAULTS, 'duplicate'],
  plan: (random) => {
    // A duplicated RELEASE is harmless only while its sender does not ask again.
    const retired = new Set<Address>();

    return {
      act: (trial) => {
        const address = random.pick(trial.addresses);
        if (!retired.has(address))
          trial.tell(address, trial.value(address, 'standing') === 'inside' ? 'leave' : 'enter');
      },
      allows: (trial, fault) => {
        if (fault.do !== 'duplicate') return true;

        const { from } = fault.message;
        const message = messagesInFlight(trial.run.world()).find((sent) => isSameMessage(sent, fault.message))?.message;
        const isRelease = message?.type === 'Telling' && message.name === 'RELEASE';
        if (!isRelease || trial.value(from, 'standing') !== 'outside') return false;

        retired.add(from);
        return true;
      },
      checkStep: (trial) => {
        const standings = trial.values('standing');
        verify('mutual-exclusion', standings.filter((standing) => standing === 'inside').length <= 1, standings);
      },
      checkEnd: (trial) => {
        for (const _ of trial.addresses) {
          for (const address of trial.addresses) trial.tell(address, 'leave');
          trial.runToRest();
        }

        const standings = trial.values('standing');
        verify('starvation', !standings.includes('waiting') && trial.value(1, 'holder') === null, standings);
      },
    };
  },
};

/** At most one value is chosen, it was proposed, nobody learns another, and a lone coordinator gets one chosen. */
export const PAXOS: ProtocolModel = {
  create: paxosProtocol,
  tolerates: ALL_FAULTS.filter((kind) => kind !== 'wipe'),
  plan: (random, processes) => {
    const chosen = new ChosenValueTracker(processes);
    const proposals: readonly unknown[] = ['a', 'b', 'c'];

    return {
      // A short pause makes proposers outbid each other for the whole run, which takes many steps.
      setting: { numbers: { pauseMs: random.chance(10) ? 5 : 90 } },
      act: (trial) => {
        const other = trial.keepsAssumptions ? 'lead' : random.pick(['lead', 'forget']);
        trial.tell(
          random.pick(trial.addresses),
          random.chance(85) ? `propose ${String(random.pick(proposals))}` : other,
        );
      },
      checkStep: (trial) => {
        chosen.observe(trial.run);
        const values = [...chosen.values];
        const learnt = trial.values('chosen').filter((value) => value !== null);

        verify('agreement', values.length <= 1 && learnt.every((value) => value === values[0]), { values, learnt });
        verify(
          'validity',
          values.every((value) => proposals.includes(value)),
          values,
        );
      },
      checkEnd: (trial) => {
        const coordinator = random.pick(trial.addresses);
        trial.restartAll();
        trial.tell(coordinator, 'lead');
        trial.tell(coordinator, 'propose a');
        trial.runFor(3000 * MS);

        verify('termination', trial.value(coordinator, 'chosen') !== null, trial.values('chosen'));
      },
    };
  },
};
