import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { simulateToTraceLines, type WrittenTraceLine } from './trace-writer.ts';

/**
 * Returns a trace in which S1 leads, commits, crashes and restarts. Each line carries the full log, so tests can remove
 * lines.
 */
export function createSampleTrace(broken: readonly BrokenRuleName[] = [], servers = 3): WrittenTraceLine[] {
  const spec = scenarioToSpec({
    raftlight: 1,
    servers,
    disks: { writeMs: 0 },
    timers: { scriptMs: { S1: [50] } },
    actions: [
      { at: 400, do: 'crash', server: 'S1' },
      { at: 900, do: 'restart', server: 'S1' },
    ],
  });
  const commands = [150_000, 250_000].map((atUs, value) => {
    const order = { operation: { kind: 'set', key: 'x', value }, server: 1 } as const;
    return { place: { atUs }, action: { do: 'tell', address: 101, order } } as const;
  });
  const logs = new Map<unknown, unknown[]>();
  return simulateToTraceLines({ ...spec, broken, actions: [...spec.actions, ...commands] }, 45 * servers).map(
    ({ logFrom, matchIndex: _, ...line }) => {
      const old = line.type === 'Started' ? [] : (logs.get(line.server) ?? []);
      const log = typeof logFrom === 'number' ? [...old.slice(0, logFrom), ...(line['log'] as unknown[])] : old;
      logs.set(line.server, log);
      return { ...line, log };
    },
  );
}
