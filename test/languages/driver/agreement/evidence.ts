import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { getRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import type { ClusterEnvelope, ClusterSpec, Fact, TraceEvent, World } from '#engine/cluster/types.ts';
import type { PlayedLine } from '#languages/script/model/compile.ts';
import type { Server } from '#raft/server.ts';

interface Line {
  readonly spec: ClusterSpec;
  readonly played: PlayedLine;
  readonly before: World;
  /** The events of a replay on the engine, up to the end of the line. */
  readonly trace: readonly TraceEvent[];
  /** Plays these lines in place of this one. Returns fewer of them if one is refused, and none for an error. */
  readonly playInstead: (...lines: string[]) => readonly PlayedLine[];
}

/** What the run shows of one line of a script. */
export class Evidence {
  readonly line: Line;
  readonly after: World;
  readonly events: readonly TraceEvent[];
  readonly ids: readonly number[];

  constructor(line: Line) {
    this.line = line;
    this.after = line.played.world;
    this.events = line.trace.filter(({ step }) => step > line.before.step);
    this.ids = listRaftStates(this.after).map(({ id }) => id);
  }

  was(id: number): Server {
    return getRaftState(this.line.before.hosts[id - 1]) as Server;
  }

  is(id: number): Server {
    return getRaftState(this.after.hosts[id - 1]) as Server;
  }

  status(id: number): 'up' | 'down' | 'paused' {
    const host = this.after.hosts[id - 1];
    if (host?.up !== true) return 'down';
    return host.paused ? 'paused' : 'up';
  }

  isCut(from: number, to: number): boolean {
    return this.after.links[(from - 1) * this.after.hosts.length + to - 1]?.cut === true;
  }

  canTalk(id: number, other: number): boolean {
    return this.status(other) === 'up' && !this.isCut(id, other) && !this.isCut(other, id);
  }

  isNamed(id: number): boolean {
    return this.line.played.text.includes(`S${id}`);
  }

  /** Lists a server's facts of one type, by default those of this line. */
  facts<Type extends Fact['type']>(id: number, type: Type, events = this.events) {
    const own = events.filter(({ server }) => server === id).map(({ fact }) => fact);
    return own.filter((fact): fact is Extract<Fact, { type: Type }> => fact.type === type);
  }

  does(id: number, type: Fact['type']): boolean {
    return this.facts(id, type).length > 0;
  }

  sent(from: number, to: number, events = this.events): ClusterEnvelope['message'][] {
    const envelopes = this.facts(from, 'MessageSent', events).map(({ envelope }) => envelope);
    return envelopes.filter((envelope) => envelope.to === to).map(({ message }) => message);
  }

  received(from: number, to: number): ClusterEnvelope['message'][] {
    const envelopes = this.facts(to, 'MessageReceived').map(({ envelope }) => envelope);
    return envelopes.filter((envelope) => envelope.from === from).map(({ message }) => message);
  }

  /** Returns the index of the entry with this label, such as "x=1" or "entry 2", or 0 if the log does not have it. */
  findEntry(id: number, label: string): number {
    const { log } = this.is(id);
    const offset = log.toArray().findLastIndex(({ command, term }, index) => {
      const position = `entry ${log.baseIndex + index + 1}`;
      return [formatCommandLabel(command), position, `${position} of term ${term}`].includes(label);
    });
    return offset < 0 ? 0 : log.baseIndex + offset + 1;
  }

  /** Returns the world after these lines if all of them succeed in place of this one. */
  reach(...lines: string[]): World | null {
    const played = this.line.playInstead(...lines);
    const succeeds = played.length === lines.length && played.every(({ status }) => status === 'done');
    return succeeds ? (played.at(-1)?.world ?? null) : null;
  }
}

export function listVoters({ configuration: { voters, old } }: Server): number[] {
  return [...new Set([...voters, ...(old ?? [])])];
}

export function isMajority({ configuration: { voters, old } }: Server, counts: (id: number) => boolean): boolean {
  return [voters, old ?? voters].every((half) => 2 * half.filter(counts).length > half.length);
}
