import { DEFAULT_SWITCHES, pickSwitches, type Switches } from '#raft/switches.ts';
import type { Scenario } from '#scenario/types.ts';

/** What is judged: a valid program, and the switches under which it and Raft run. */
export interface CodeSubject {
  readonly code: string;
  readonly raft: Switches;
}

/** Returns null for a scenario without code. Tests, scripts and searches bring their own timing and clients. */
export function getCodeSubject({ code, raft = {} }: Pick<Scenario, 'code' | 'raft'>): CodeSubject | null {
  if (code === undefined) return null;

  const { sessions, sessionLimit, sessionTimeoutMs, clientRetries } = DEFAULT_SWITCHES;
  return { code, raft: { ...pickSwitches(raft), sessions, sessionLimit, sessionTimeoutMs, clientRetries } };
}
