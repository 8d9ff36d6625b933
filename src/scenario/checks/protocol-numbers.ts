import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import type { JsonPath } from '../problem.ts';
import { type Scenario, serverCount } from '../types.ts';

/** A parameter or start value of a small protocol that lies outside its meaningful range. */
interface OutOfRangeNumber {
  readonly path: JsonPath;
  readonly message: string;
  /** Whether the protocol would hang or crash. Any other such value gets only a note, so that its file still opens. */
  readonly isFatal: boolean;
}

type Range = readonly [min: number, max: number];

/** Each of the file's four parts is one bit of a machine's start value. */
const FILE_PARTS_RANGE: Range = [0, 15];

export function findOutOfRangeNumbers(scenario: Scenario): readonly OutOfRangeNumber[] {
  if (scenario.lesson === undefined) return [];
  const { protocol, numbers = {}, start = {} } = scenario.lesson;
  const servers = serverCount(scenario);

  const found: OutOfRangeNumber[] = [];
  const check = (path: JsonPath, value: number, [min, max]: Range, isFatal: boolean): void => {
    if (value >= min && value <= max) return;
    const expected = max === Infinity ? `at least ${min}` : `a number from ${min} to ${max}`;
    found.push({ path: ['lesson', ...path], message: `expected ${expected}, found ${value}`, isFatal });
  };

  // A parameter has the same meaning in every protocol that uses it.
  const ranges: { readonly [name: string]: Range } = {
    everyMs: [1, Infinity],
    patienceMs: [1, Infinity],
    pauseMs: [0, Infinity],
    successors: [1, Infinity],
    hops: [0, Infinity],
    coordinator: [1, servers],
    tracker: [1, servers],
    forgetful: [0, servers],
  };
  for (const [name, range] of Object.entries(ranges)) {
    const value = numbers[name];
    if (value !== undefined) check(['numbers', name], value, range, hangsOrCrashes(scenario, name, value));
  }

  if (protocol === 'file-search' || protocol === 'file-parts') {
    for (const [server, parts] of Object.entries(start)) check(['start', server], parts, FILE_PARTS_RANGE, false);
  }
  return found;
}

/** Whether the value would hang the run (a periodic timer with no delay) or crash it (an address of no server). */
function hangsOrCrashes(scenario: Scenario, name: string, value: number): boolean {
  const servers = serverCount(scenario);

  switch (scenario.lesson?.protocol) {
    case 'drifting-clocks':
    case 'chord':
      return name === 'everyMs';
    case 'paxos':
      return name === 'patienceMs' && servers > 1;
    case 'file-parts':
      return name === 'everyMs' || (name === 'tracker' && (value < 1 || value > CLIENT_ADDRESS_BASE));
    case 'file-search': {
      // Only a machine that has a hub publishes periodically, and after a timeout it retries only at another hub.
      const { numbers = {} } = scenario.lesson;
      const hubKeys = Array.from({ length: servers }, (_, index) => `hub S${index + 1}`);
      const hubs = hubKeys.filter((key) => key in numbers).length;
      return hubs < servers && ((name === 'everyMs' && hubs > 0) || (name === 'patienceMs' && hubs > 1));
    }
    default:
      return false;
  }
}
