import { DEFAULT_SWITCHES, pickSwitches, type Switches } from '#raft/switches.ts';
import type { Scenario } from '#scenario/types.ts';
import type { DeviationKind } from '#story/deviation-kinds.ts';
import type { TestGoal } from './expectations.ts';
import type { CodeTestName } from './tests.ts';

/** What is judged: a valid program, and the switches under which it and Raft run. */
export interface CodeSubject {
  readonly code: string;
  readonly raft: Switches;
  readonly suite?: TestSuite | undefined;
}

export interface PlannedTest {
  readonly name: CodeTestName;
  readonly goal: TestGoal;
}

/** What an exercise asks of a program, which may be an unfinished Raft. Judging ends at the first test that fails. */
export interface TestSuite {
  readonly tests: readonly PlannedTest[];
  /** The mistakes that do not count. */
  readonly excused: readonly DeviationKind[];
  /** Whether the rest of the judge follows these tests, as far as `isPartOfExercises` allows. */
  readonly isComplete: boolean;
}

/** Returns null for a scenario without code. Tests, scripts and searches bring their own timing and clients. */
export function getCodeSubject({ code, raft = {} }: Pick<Scenario, 'code' | 'raft'>): CodeSubject | null {
  if (code === undefined) return null;

  const { sessions, sessionLimit, sessionTimeoutMs, clientRetries } = DEFAULT_SWITCHES;
  return { code, raft: { ...pickSwitches(raft), sessions, sessionLimit, sessionTimeoutMs, clientRetries } };
}
