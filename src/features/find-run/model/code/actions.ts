import type { ScheduledActionJson } from '#scenario/types.ts';

/** Shorthands for the actions of tests. Times are in milliseconds. */

export type TimedAction = ScheduledActionJson & { readonly at: number };

export const send = (at: number, command: string, server: string): TimedAction => ({
  at,
  do: 'submit',
  client: 'C1',
  command,
  server,
});
export const crash = (at: number, server: string): TimedAction => ({ at, do: 'crash', server });
export const restart = (at: number, server: string): TimedAction => ({ at, do: 'restart', server });
export const timeOut = (at: number, server: string): TimedAction => ({
  at,
  do: 'fireTimer',
  server,
  timer: 'election',
});
export const partition = (at: number, ...groups: (readonly string[])[]): TimedAction => ({
  at,
  do: 'partition',
  groups,
});
export const takeSnapshot = (at: number, server: string): TimedAction => ({ at, do: 'snapshot', server });
export const heal = (at: number): TimedAction => ({ at, do: 'healAll' });

/** One write for each key, 2 ms apart. */
export function burst(at: number, keys: readonly string[], server: string): TimedAction[] {
  return keys.map((key, index) => send(at + 2 * index, `set ${key} ${index + 1}`, server));
}
