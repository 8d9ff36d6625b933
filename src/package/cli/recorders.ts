import { CODE_CAVEATS } from '#analysis/broken-rules/deviations.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterHost, ClusterRun, TraceEvent } from '#engine/cluster/types.ts';
import { traceEventToJson } from '#scenario/json/trace-json.ts';
import { describeEvent } from '#texts/describe/events/events.ts';
import { en as texts } from '#texts/en/index.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import type { CliIo, OutputSink } from './io.ts';
import { openOutput } from './output.ts';

/** Writes each step of a run to an output. */
export interface StepRecorder {
  write(run: ClusterRun): void;
  close(): void;
}

export function openRecorders(trace: string | null, shiviz: string | null, io: CliIo): readonly StepRecorder[] {
  const recorders: StepRecorder[] = [];
  if (trace !== null) recorders.push(new TraceWriter(openOutput('--trace', trace, io)));
  if (shiviz !== null) recorders.push(new ShivizWriter(openOutput('--shiviz', shiviz, io)));
  return recorders;
}

class TraceWriter implements StepRecorder {
  private readonly sink: OutputSink;

  constructor(sink: OutputSink) {
    this.sink = sink;
  }

  write({ events }: ClusterRun): void {
    for (const event of events) this.sink.write(`${JSON.stringify(traceEventToJson(event))}\n`);
  }

  close(): void {
    this.sink.close();
  }
}

/** The regular expression for the event format below. ShiViz reads it from the first line of the file. */
const HEADER =
  '(?<event>.*) \\[(?<role>\\S*) term=(?<term>\\d*) commit=(?<commit>\\d*) log=(?<log>\\d*) atUs=(?<atUs>\\d+)\\]\\n(?<host>\\S+) (?<clock>{.*})';

/** The number of events of each host that happened before, by host name. */
type VectorClock = Readonly<Record<string, number>>;

/**
 * Writes a run as a ShiViz log, with one event for what a server or client does in a step. Vector clocks are derived
 * from delivered messages; no host observes a lost one.
 */
class ShivizWriter {
  private readonly sink: OutputSink;
  private readonly clocks = new Map<string, VectorClock>();
  /** The vector clocks of sent messages, by step and event index. */
  private readonly sent = new Map<string, VectorClock>();

  constructor(sink: OutputSink) {
    this.sink = sink;
    // The second line is ShiViz's delimiter between runs, which stays empty.
    sink.write(`${HEADER}\n\n`);
  }

  /** Writes the step that the run has just taken. */
  write(run: ClusterRun): void {
    const logged = run.events.filter(({ server, fact }) => server !== null && fact.type !== 'MessageLost');
    if (logged.length === 0) return;
    const { hosts } = run.world();
    for (const [server, events] of Map.groupBy(logged, (event) => event.server)) {
      const host = hosts.find(({ address }) => address === server);
      const principal = pickPrincipalEvent(events);
      if (host === undefined || principal === null) continue;
      const caveats = host.state.kind === 'server' && host.state.program !== undefined ? CODE_CAVEATS : null;
      const sentence = describeEvent(principal, formatAddress, texts, caveats, events).sentence.replace(/\s+/g, ' ');
      const name = formatAddress(host.address);
      const clock = JSON.stringify(this.clockAfter(name, events));
      this.sink.write(`${sentence} [${formatHostState(host)} atUs=${run.nowUs}]\n${name} ${clock}\n`);
    }
  }

  close(): void {
    this.sink.close();
  }

  private clockAfter(name: string, events: readonly TraceEvent[]): VectorClock {
    const clock: { [host: string]: number } = { ...this.clocks.get(name) };
    for (const { fact, causes } of events) {
      if (fact.type !== 'MessageReceived') continue;
      for (const { step, i } of causes)
        for (const [host, count] of Object.entries(this.sent.get(`${step} ${i}`) ?? {}))
          clock[host] = Math.max(clock[host] ?? 0, count);
    }
    clock[name] = (clock[name] ?? 0) + 1;
    this.clocks.set(name, clock);
    for (const { step, i, fact } of events) if (fact.type === 'MessageSent') this.sent.set(`${step} ${i}`, clock);
    return clock;
  }
}

/** Formats a host's Raft state. The fields are empty for clients and small protocol processes. */
function formatHostState({ state, up }: ClusterHost): string {
  if (state.kind !== 'server') return `${state.kind} term= commit= log=`;
  const { role, currentTerm, commitIndex, log } = state.raft;
  return `${up ? role : 'crashed'} term=${currentTerm} commit=${commitIndex} log=${log.lastIndex}`;
}
