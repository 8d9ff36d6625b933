import { findClosestName } from '../../../base/closest-name.ts';
import { emptyClusterScenario } from '../../../run/scenario/defaults.ts';
import { findWordIgnoringCase } from '../../../run/scenario/handwritten-link.ts';
import type { Scenario, TranslatedTextJson } from '../../../run/scenario/types.ts';

export const TASK_DIFFICULTIES = ['easy', 'medium', 'hard'] as const;

/** The kinds of acts that a task can forbid. */
export type TaskMoveKind = 'crash' | 'freeze' | 'timeOut' | 'cut' | 'message' | 'command';

/** A file in the folder `tasks` (docs/tasks.md). The tests check each of them, so the page does not. */
interface TaskFile {
  readonly level: (typeof TASK_DIFFICULTIES)[number];
  readonly title: TranslatedTextJson;
  /** Members of a scenario, in place of those of the usual start. S1 leads also where `servers` is a number. */
  readonly start?: Partial<Scenario>;
  /** Conditions that have to come true one after the other. */
  readonly goal: readonly string[];
  /** How many acts a person may use. */
  readonly acts: number;
  readonly without?: readonly TaskMoveKind[];
  readonly hint: TranslatedTextJson;
  /** The shortest known solution, written as in a link. */
  readonly solution: string;
  /** Why the goal is possible. It has to be true of every solution. */
  readonly because: TranslatedTextJson;
}

export interface PractiseTask extends TaskFile {
  /** What links and kept results call it. Its number changes when a task is added before it. */
  readonly name: string;
  readonly number: number;
}

const TASK_FILES = import.meta.glob<TaskFile>('../tasks/*.json', { eager: true, import: 'default' });

/** In the order of the numbers with which their files begin. */
export const PRACTISE_TASKS: readonly PractiseTask[] = Object.entries(TASK_FILES)
  .sort(([one], [other]) => (one < other ? -1 : 1))
  .map(([path, file], index) => ({ ...file, name: path.replace(/^.*\/\d+-|\.json$/g, ''), number: index + 1 }));

const TASK_NAMES = PRACTISE_TASKS.map(({ name }) => name);

/** A task by its name or its number. */
export function findTaskByNameOrNumber(written: string): PractiseTask | undefined {
  const meant = findWordIgnoringCase(written, TASK_NAMES);
  return PRACTISE_TASKS.find(({ name, number }) => name === meant || number === Number(written));
}

export function suggestClosestTaskName(written: string): string | null {
  return findClosestName(written, TASK_NAMES);
}

/** Servers in term 1, which S1 leads. The run has no past in which an act could be hidden. */
function createServersLedByS1(count: number): Scenario['servers'] {
  const names = Array.from({ length: count }, (_, index) => `S${index + 1}`);
  const state = { currentTerm: 1, votedFor: 'S1', leaderId: 'S1' };
  return names.map((id) => ({ id, state: id === 'S1' ? { ...state, role: 'leader', votes: names } : state }));
}

/** Every message takes the same time, so that a person can work out what arrives first. */
export function createTaskStartScenario({ start = {} }: Pick<PractiseTask, 'start'>): Scenario {
  const { servers = 5 } = start;
  return {
    ...emptyClusterScenario(5),
    clients: 2,
    network: { latencyMs: 15 },
    view: { speed: 0.05 },
    ...start,
    servers: typeof servers === 'number' ? createServersLedByS1(servers) : servers,
  };
}
