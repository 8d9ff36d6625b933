import { findClosestName } from '../../../base/closest-name.ts';
import { emptyClusterScenario } from '../../../run/scenario/defaults.ts';
import { findWordIgnoringCase } from '../../../run/scenario/handwritten-link.ts';
import type { Scenario, TranslatedTextJson } from '../../../run/scenario/types.ts';

export const TASK_LEVELS = ['easy', 'medium', 'hard'] as const;

/** The kinds of acts that a task can forbid. */
export type ActKind = 'crash' | 'freeze' | 'timeOut' | 'cut' | 'message' | 'command';

/** A file in the folder `tasks` (docs/tasks.md). The tests check each of them, so the page does not. */
interface TaskFile {
  readonly level: (typeof TASK_LEVELS)[number];
  readonly title: TranslatedTextJson;
  /** Members of a scenario, in place of those of the usual start. S1 leads also where `servers` is a number. */
  readonly start?: Partial<Scenario>;
  /** Conditions that have to come true one after the other. */
  readonly goal: readonly string[];
  /** How many acts a person may use. */
  readonly acts: number;
  readonly without?: readonly ActKind[];
  readonly hint: TranslatedTextJson;
  /** The shortest known solution, written as in a link. */
  readonly solution: string;
  /** Why the goal is possible. It has to be true of every solution. */
  readonly because: TranslatedTextJson;
}

export interface Task extends TaskFile {
  /** What links and kept results call it. Its number changes when a task is added before it. */
  readonly name: string;
  readonly number: number;
}

const FILES = import.meta.glob<TaskFile>('../tasks/*.json', { eager: true, import: 'default' });

/** In the order of the numbers with which their files begin. */
export const TASKS: readonly Task[] = Object.entries(FILES)
  .sort(([one], [other]) => (one < other ? -1 : 1))
  .map(([path, file], place) => ({ ...file, name: path.replace(/^.*\/\d+-|\.json$/g, ''), number: place + 1 }));

const NAMES = TASKS.map(({ name }) => name);

/** A task by its name or its number. */
export function taskNamed(written: string): Task | undefined {
  const meant = findWordIgnoringCase(written, NAMES);
  return TASKS.find(({ name, number }) => name === meant || number === Number(written));
}

export function nearestTask(written: string): string | null {
  return findClosestName(written, NAMES);
}

/** Servers in term 1, which S1 leads. The run has no past in which an act could be hidden. */
function ledByS1(count: number): Scenario['servers'] {
  const names = Array.from({ length: count }, (_, place) => `S${place + 1}`);
  const state = { currentTerm: 1, votedFor: 'S1', leaderId: 'S1' };
  return names.map((id) => ({ id, state: id === 'S1' ? { ...state, role: 'leader', votes: names } : state }));
}

/** Every message takes the same time, so that a person can work out what arrives first. */
export function startOf({ start = {} }: Pick<Task, 'start'>): Scenario {
  const { servers = 5 } = start;
  return {
    ...emptyClusterScenario(5),
    clients: 2,
    network: { latencyMs: 15 },
    view: { speed: 0.05 },
    ...start,
    servers: typeof servers === 'number' ? ledByS1(servers) : servers,
  };
}
