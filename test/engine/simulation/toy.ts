import { getActionPlan } from '../../../src/engine/simulation/plan.ts';
import { Simulation } from '../../../src/engine/simulation/simulation.ts';
import type {
  ActionTrigger,
  Envelope,
  Host,
  NetworkLink,
  ScheduledAction,
  SimAction,
  SimEffect,
  SimProtocol,
  SimSettings,
} from '../../../src/engine/simulation/types.ts';
import { INITIAL_PLAN_PROGRESS, messagesInFlight, type SimWorld } from '../../../src/engine/simulation/world.ts';

/** A protocol that does what it is told and writes down what it hears: the simulator's own rules, and no others. */
interface Note {
  readonly type: 'Noted';
  readonly text: string;
}
export type Order = readonly SimEffect<string, Note>[];
interface Diary {
  /** Facts so far, with the time: `10 S2 hello`, `20 timer 0`, `30 written 2`. */
  readonly heard: readonly string[];
}
type Disk = readonly string[];
export type ToyWorld = SimWorld<Diary, Disk, string>;
export type Toy = Simulation<Diary, Disk, string, Note, Order>;
export type ToyAction = SimAction<Order>;

const protocol: SimProtocol<Diary, Disk, string, Note, Order> = {
  timers: ['first', 'second'],
  step: (state, input) => {
    if (input.type === 'Told') return { state, effects: input.order };
    return { state: { heard: [...state.heard, `${input.localUs} ${factOf(input)}`] }, effects: [] };
  },
  getDurableState: ({ heard }) => heard,
  restart: (_, disk) => ({ heard: disk }),
  blankDisk: () => [],
};

function factOf(input: Parameters<typeof protocol.step>[1]): string {
  switch (input.type) {
    case 'Received':
      return `S${input.from} ${input.message}`;
    case 'TimerFired':
      return `timer ${input.timer}`;
    case 'Written':
      return `written ${input.disk.length}`;
    default:
      return input.type;
  }
}

export interface Ground {
  readonly hosts?: number;
  readonly link?: Partial<NetworkLink>;
  readonly seed?: number;
  readonly writeUs?: readonly [number, number];
  readonly scripted?: SimSettings['scriptedTimers'];
  readonly hold?: boolean;
  readonly patient?: boolean;
  readonly stepUs?: number;
  /** How long a host works for each letter that it sends. */
  readonly letterUs?: number;
}

export const PLAIN: NetworkLink = { lowUs: 10, highUs: 10, lossPpm: 0, duplicatePpm: 0, cut: false, scriptedUs: [] };

function settingsOf(ground: Ground): SimSettings {
  const [lowUs, highUs] = ground.writeUs ?? [0, 0];
  return {
    seed: ground.seed ?? 1,
    newcomer: {
      link: { lowUs: 0, highUs: 0, lossPpm: 0, duplicatePpm: 0, cut: false, scriptedUs: [] },
      writeLatency: { lowUs, highUs },
    },
    writeLatency: new Array(ground.hosts ?? 3).fill({ lowUs, highUs }),
    scriptedTimers: ground.scripted ?? [],
    holdMessages: ground.hold ?? false,
    sendsWaitForDisk: ground.patient ?? true,
    drawsOnce: false,
    timerStepUs: ground.stepUs ?? 0,
  };
}

function firstWorld({ hosts: count = 3, link = {} }: Ground): ToyWorld {
  const zeros = (size: number): number[] => new Array<number>(size).fill(0);
  const hosts = Array.from(
    { length: count },
    (_, place): Host<Diary, Disk, string> => ({
      address: place + 1,
      state: { heard: [] },
      disk: [],
      writes: [],
      up: true,
      paused: false,
      inbox: [],
      frozen: [false, false],
      life: 1,
      clock: null,
      diskSpeed: null,
      switches: null,
    }),
  );
  return {
    nowUs: 0,
    step: 0,
    hosts,
    links: new Array<NetworkLink>(count * count).fill({ ...PLAIN, ...link }),
    queue: [],
    held: [],
    timerDueUs: new Array<number>(2 * count).fill(Infinity),
    timerParkedUs: new Array<number>(2 * count).fill(-1),
    timerDraws: zeros(2 * count),
    timerSetStep: zeros(2 * count),
    timerSetI: zeros(2 * count),
    sentCounts: zeros(count * count),
    writeCounts: zeros(count),
    actionsDone: INITIAL_PLAN_PROGRESS,
  };
}

export type Script = readonly (readonly [ActionTrigger, ToyAction])[];

/** A run of the script, explaining, not begun. */
export function toy(script: Script, ground: Ground = {}, world?: ToyWorld): Toy {
  const placed = script.map(([place, action]): ScheduledAction<Order> => ({ place, action }));
  const { letterUs } = ground;
  const working =
    letterUs === undefined ? protocol : { ...protocol, workUs: ({ length }: string) => letterUs * length };
  const sim: Toy = new Simulation(working, settingsOf(ground), getActionPlan(placed), world ?? firstWorld(ground));
  sim.explaining = true;
  return sim;
}

/** Played to its end, or to a time. */
export function played(script: Script, ground: Ground = {}, limitUs = 1_000_000): Toy {
  const sim = toy(script, ground);
  while (sim.advance(limitUs));
  return sim;
}

export function heard(sim: Toy, address: number): readonly string[] {
  return sim.host(address).state.heard;
}

export const at = (atUs: number): ActionTrigger => ({ atUs });

export function tell(address: number, ...order: Order): ToyAction {
  return { do: 'tell', address, order };
}

export function send(to: number, message: string): Order[number] {
  return { type: 'Send', to, message };
}

export const persist: Order[number] = { type: 'Persist' };

export function setTimer(timer: number, lowUs: number, highUs = lowUs): Order[number] {
  return { type: 'SetTimer', timer, lowUs, highUs };
}

/** The first message from one to another: `ref(1, 2, 3)` is the third, `ref(1, 2, 3, 1)` its first duplicate. */
export function ref(from: number, to: number, ordinal = 1, copy = 0) {
  return { from, to, ordinal, copy };
}

export function inFlight(sim: Toy): Envelope<string>[] {
  return messagesInFlight(sim.world());
}
