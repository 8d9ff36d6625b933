import { findClosestName } from '#base/closest-name.ts';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import { findWordIgnoringCase } from '#scenario/links/handwritten-link.ts';
import type { Scenario } from '#scenario/types.ts';

/** The groups of the list of tasks. The last one needs part two of the course. */
export const TASK_DIFFICULTIES = ['easy', 'medium', 'hard', 'partTwo'] as const;

/** The kinds of moves that a task can forbid. */
export type TaskMoveKind = 'crash' | 'freeze' | 'timeOut' | 'cut' | 'message' | 'command';

/** The kinds of moves that only some tasks allow. */
export type ExtraMoveKind = 'snapshot' | 'membership';

/** A file in the `tasks` folder (docs/contributing/recipes.md). The tests validate each one, so the page does not. */
interface TaskFile {
  readonly level: (typeof TASK_DIFFICULTIES)[number];
  readonly title: string;
  /** Scenario fields that override the default start. If `servers` is a number, S1 starts as leader. */
  readonly start?: Partial<Scenario>;
  /** Conditions that must become true in this order. */
  readonly goal: readonly string[];
  /**
   * Conditions that each put the goal out of reach. They need not cover every such state. They can use `movesLeft`,
   * `commandsSent` and `goalsMet`, which counts the conditions of `goal` that have become true.
   */
  readonly deadEnds?: readonly string[];
  /** The maximum number of moves. */
  readonly acts: number;
  readonly without?: readonly TaskMoveKind[];
  readonly allows?: readonly ExtraMoveKind[];
  readonly hint: string;
  /** The shortest known solution, in link syntax. */
  readonly solution: string;
  /** Explains why the goal is reachable. It must hold for every solution. */
  readonly because: string;
}

export interface PractiseTask extends TaskFile {
  /** The stable name used in links and saved results, unlike `number`, which changes when an earlier task is added. */
  readonly name: string;
  readonly number: number;
}

const TASK_FILES = import.meta.glob<TaskFile>('../tasks/*.json', { eager: true, import: 'default' });

/** All tasks, sorted by the numeric prefix of their file names. */
export const PRACTISE_TASKS: readonly PractiseTask[] = Object.entries(TASK_FILES)
  .sort(([a], [b]) => (a < b ? -1 : 1))
  .map(([path, file], index) => ({ ...file, name: path.replace(/^.*\/\d+-|\.json$/g, ''), number: index + 1 }));

const TASK_NAMES = PRACTISE_TASKS.map(({ name }) => name);

export function findTaskByNameOrNumber(written: string): PractiseTask | undefined {
  const meant = findWordIgnoringCase(written, TASK_NAMES);
  return PRACTISE_TASKS.find(({ name, number }) => name === meant || number === Number(written));
}

export function suggestClosestTaskName(written: string): string | null {
  return findClosestName(written, TASK_NAMES);
}

/**
 * Returns servers in term 1 with S1 as leader. Starting from this state, not from a simulated election, leaves no
 * earlier events among which a user could hide a move.
 */
function createServersLedByS1(count: number): Scenario['servers'] {
  const names = Array.from({ length: count }, (_, index) => `S${index + 1}`);
  const state = { currentTerm: 1, votedFor: 'S1', leaderId: 'S1' };
  return names.map((id) => ({ id, state: id === 'S1' ? { ...state, role: 'leader', votes: names } : state }));
}

/**
 * Creates a task's starting scenario. The latency is constant, so that users can work out which message arrives first.
 */
export function createTaskStartScenario({ start = {} }: Pick<PractiseTask, 'start'>): Scenario {
  const { servers = 5 } = start;
  const cluster = emptyClusterScenario(5);
  return {
    ...cluster,
    clients: 2,
    network: { latencyMs: 15 },
    view: { speed: 0.05 },
    ...start,
    raft: { ...cluster.raft, ...start.raft },
    servers: typeof servers === 'number' ? createServersLedByS1(servers) : servers,
  };
}
