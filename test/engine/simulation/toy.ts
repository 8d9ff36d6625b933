import { getActionPlan } from '#engine/simulation/plan.ts';
import { Simulation } from '#engine/simulation/simulation.ts';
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
} from '#engine/simulation/types.ts';
import { INITIAL_PLAN_PROGRESS, messagesInFlight, type SimWorld } from '#engine/simulation/world.ts';

/**
 * A minimal protocol that performs the effects it is ordered to and records its inputs, so that tests see only the
 * simulator's own rules.
 */
interface Note {
  readonly type: 'Noted';
  readonly text: string;
}
export type ToyOrder = readonly SimEffect<string, Note>[];
interface ToyState {
  /** The inputs so far, each with its time: `10 S2 hello`, `20 timer 0`, `30 written 2`. */
  readonly heard: readonly string[];
}
type Disk = readonly string[];
export type ToyWorld = SimWorld<ToyState, Disk, string>;
export type ToySimulation = Simulation<ToyState, Disk, string, Note, ToyOrder>;
export type ToyAction = SimAction<ToyOrder>;

const protocol: SimProtocol<ToyState, Disk, string, Note, ToyOrder> = {
  timers: ['first', 'second'],
  step: (state, input) => {
    if (input.type === 'OrderReceived') return { state, effects: input.order };
    return { state: { heard: [...state.heard, `${input.localUs} ${describeInput(input)}`] }, effects: [] };
  },
  getDurableState: ({ heard }) => heard,
  restart: (_, disk) => ({ heard: disk }),
  blankDisk: () => [],
};

function describeInput(input: Parameters<typeof protocol.step>[1]): string {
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

export interface ToyOptions {
  readonly hosts?: number;
  readonly link?: Partial<NetworkLink>;
  readonly seed?: number;
  readonly writeUs?: readonly [number, number];
  readonly scripted?: SimSettings['scriptedTimers'];
  readonly hold?: boolean;
  readonly patient?: boolean;
  readonly stepUs?: number;
  /** A host's processing time per character of a message that it sends. */
  readonly letterUs?: number;
}

export const DEFAULT_TOY_LINK: NetworkLink = {
  lowUs: 10,
  highUs: 10,
  lossPpm: 0,
  duplicatePpm: 0,
  cut: false,
  scriptedUs: [],
};

function toSettings(options: ToyOptions): SimSettings {
  const [lowUs, highUs] = options.writeUs ?? [0, 0];
  return {
    seed: options.seed ?? 1,
    newcomer: {
      link: { lowUs: 0, highUs: 0, lossPpm: 0, duplicatePpm: 0, cut: false, scriptedUs: [] },
      writeLatency: { lowUs, highUs },
    },
    writeLatency: new Array(options.hosts ?? 3).fill({ lowUs, highUs }),
    scriptedTimers: options.scripted ?? [],
    holdMessages: options.hold ?? false,
    freezeTimers: false,
    sendsWaitForDisk: options.patient ?? true,
    drawsOnce: false,
    timerStepUs: options.stepUs ?? 0,
  };
}

function createToyWorld({ hosts: count = 3, link = {} }: ToyOptions): ToyWorld {
  const zeros = (size: number): number[] => new Array<number>(size).fill(0);
  const hosts = Array.from(
    { length: count },
    (_, index): Host<ToyState, Disk, string> => ({
      address: index + 1,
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
    links: new Array<NetworkLink>(count * count).fill({ ...DEFAULT_TOY_LINK, ...link }),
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

export type ToyScript = readonly (readonly [ActionTrigger, ToyAction])[];

/** Creates a simulation of the script, with tracing on and no step taken yet. */
export function createToySimulation(script: ToyScript, options: ToyOptions = {}, world?: ToyWorld): ToySimulation {
  const placed = script.map(([place, action]): ScheduledAction<ToyOrder> => ({ place, action }));
  const { letterUs } = options;
  const working =
    letterUs === undefined ? protocol : { ...protocol, workUs: ({ length }: string) => letterUs * length };
  const sim: ToySimulation = new Simulation(
    working,
    toSettings(options),
    getActionPlan(placed),
    world ?? createToyWorld(options),
  );
  sim.explaining = true;
  return sim;
}

/** Simulates the script to its end, or up to a time limit. */
export function runToyScript(script: ToyScript, options: ToyOptions = {}, limitUs = 1_000_000): ToySimulation {
  const sim = createToySimulation(script, options);
  while (sim.advance(limitUs));
  return sim;
}

export function getRecordedInputs(sim: ToySimulation, address: number): readonly string[] {
  return sim.host(address).state.heard;
}

export const atTime = (atUs: number): ActionTrigger => ({ atUs });

export function orderAction(address: number, ...order: ToyOrder): ToyAction {
  return { do: 'tell', address, order };
}

export function sendEffect(to: number, message: string): ToyOrder[number] {
  return { type: 'Send', to, message };
}

export const persistEffect: ToyOrder[number] = { type: 'Persist' };

export function setTimerEffect(timer: number, lowUs: number, highUs = lowUs): ToyOrder[number] {
  return { type: 'SetTimer', timer, lowUs, highUs };
}

/**
 * Builds a message reference. `messageRef(1, 2, 3)` is the third message from 1 to 2, and `messageRef(1, 2, 3, 1)` its
 * first duplicate.
 */
export function messageRef(from: number, to: number, ordinal = 1, copy = 0) {
  return { from, to, ordinal, copy };
}

export function toyMessagesInFlight(sim: ToySimulation): Envelope<string>[] {
  return messagesInFlight(sim.world());
}
