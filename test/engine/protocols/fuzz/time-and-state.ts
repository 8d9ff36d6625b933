import { accountsProtocol } from '#engine/protocols/accounts.ts';
import { averagingClocksProtocol, driftingClocksProtocol } from '#engine/protocols/clocks.ts';
import { namedEventsProtocol } from '#engine/protocols/events.ts';
import { primaryBackupProtocol } from '#engine/protocols/replicas.ts';
import { readClockAt } from '#engine/simulation/clock.ts';
import { ALL_FAULTS, TIMING_FAULTS } from './faults.ts';
import { MAX_LATENCY_US, MS, type ProtocolModel, type Trial, verify } from './trial.ts';

function sum(values: readonly unknown[]): number {
  return values.reduce<number>((total, value) => total + Number(value), 0);
}

/** Returns how far each process's corrected time is ahead of the true time. */
function listClockErrorsUs(trial: Trial): readonly number[] {
  const { hosts, nowUs } = trial.run;
  return hosts.map(
    ({ address, clock }) => readClockAt(clock, nowUs) + Number(trial.value(address, 'offsetUs')) - nowUs,
  );
}

/** Every event and every arrival happens exactly once, at the right process. */
export const EVENTS: ProtocolModel = {
  create: namedEventsProtocol,
  tolerates: TIMING_FAULTS,
  plan: (random) => {
    const expected: string[] = [];

    return {
      act: (trial) => {
        const name = `e${expected.length}`;
        const from = random.pick(trial.addresses);
        const to = random.pick(trial.addresses);
        if (!trial.tell(from, name, to)) return;

        expected.push(`${from} ${name}`);
        if (to !== from) expected.push(`${to} ${name}′`);
      },
      checkEnd: (trial) => {
        trial.runToRest();
        const actual = trial.notes.map(({ address, event }) => `${address} ${event}`);
        verify('exactly-once', String(actual.sort()) === String(expected.sort()), { actual, expected });
      },
    };
  },
};

/** Once the faults end, every clock follows S1's, and lags it by at most one latency. */
export const DRIFTING_CLOCKS: ProtocolModel = {
  create: driftingClocksProtocol,
  tolerates: ALL_FAULTS,
  plan: (random) => ({
    setting: {
      numbers: { everyMs: random.pick([100, 400]) },
      events: [{ name: 'named', to: 2, message: random.pick(['m', 'TIME']), arrival: 'arrival' }],
    },
    act: (trial) => trial.tell(random.pick(trial.addresses), random.pick(['named', 'x']), random.pick(trial.addresses)),
    checkEnd: (trial) => {
      trial.restartAll();
      trial.runFor(1000 * MS);

      const [serverUs = 0, ...othersUs] = listClockErrorsUs(trial);
      const lagsUs = othersUs.map((us) => serverUs - us);
      verify(
        'precision',
        lagsUs.every((us) => us >= 0 && us <= MAX_LATENCY_US),
        lagsUs,
      );
    },
  }),
};

/** An undisturbed poll sets all clocks to the average of the polled ones, up to the asymmetry of the latencies. */
export const AVERAGING_CLOCKS: ProtocolModel = {
  create: averagingClocksProtocol,
  tolerates: ALL_FAULTS,
  plan: (random, processes) => {
    const aheadMs = Array.from({ length: processes }, () => random.between(-500, 500));

    return {
      setting: { start: (address) => aheadMs[address - 1] ?? 0 },
      act: (trial) => (random.chance(80) ? trial.tell(1, 'poll') : trial.tell(random.pick(trial.addresses), 'lie')),
      checkEnd: (trial) => {
        trial.restartAll();
        trial.runToRest();
        const averageUs = sum(listClockErrorsUs(trial).slice(1)) / (processes - 1);

        trial.tell(1, 'poll');
        trial.runToRest();
        const errorsUs = listClockErrorsUs(trial).map((us) => us - averageUs);
        verify(
          'precision',
          errorsUs.every((us) => Math.abs(us) <= MAX_LATENCY_US),
          errorsUs,
        );
      },
    };
  },
};

const BALANCE = 100;

/** Payments conserve money, and a snapshot with markers ends and finds all of it. */
export const ACCOUNTS: ProtocolModel = {
  create: accountsProtocol,
  tolerates: ['pause', 'resume', 'setClock'],
  needsFixedLatency: true,
  plan: (random, processes) => {
    let hasSnapshot = false;

    return {
      setting: { start: () => BALANCE },
      act: (trial) => {
        const address = random.pick(trial.addresses);
        if (random.chance(80)) trial.tell(address, 'pay', random.pick(trial.addresses.filter((to) => to !== address)));
        else if (!trial.keepsAssumptions) trial.tell(address, random.pick(['record', 'snapshot']));
        else hasSnapshot ||= trial.tell(address, 'snapshot');
      },
      checkEnd: (trial) => {
        trial.runToRest();
        verify('conservation', sum(trial.values('balance')) === processes * BALANCE, trial.values('balance'));
        if (!hasSnapshot) return;

        const recorded = [...trial.values('recorded'), ...trial.values('onTheWay')];
        verify('snapshot', !recorded.includes(null) && sum(recorded) === processes * BALANCE, recorded);
        verify('termination', trial.values('awaits').join('') === '', trial.values('awaits'));
      },
    };
  },
};

/** The backups end in the primary's state, unless they execute a random command themselves. */
export const REPLICAS: ProtocolModel = {
  create: primaryBackupProtocol,
  tolerates: ['pause', 'resume', 'setClock'],
  needsFixedLatency: true,
  plan: (random) => {
    const shipsState = random.between(0, 1);
    const commands = ['add 1', 'add 7', 'times 2', ...(shipsState === 1 ? ['random'] : [])];

    return {
      setting: { numbers: { shipsState }, draw: () => random.between(1, 99) },
      act: (trial) => trial.tell(1, random.pick(commands)),
      checkEnd: (trial) => {
        trial.runToRest();
        verify('agreement', new Set(trial.values('x')).size === 1, trial.values('x'));
      },
    };
  },
};
