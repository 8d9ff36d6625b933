import type { ClusterSpec } from '../../../engine/cluster/types.ts';
import { DEFAULT_SWITCHES, SWITCH_NAMES, type SwitchName } from '../../../raft/switches.ts';
import { type FoundRun, Opening, playMoves, type Start, type Wanted } from './moves.ts';
import type { Progress, Search } from './search.ts';
import { withServers } from './starts.ts';

/**
 * Makes a run shorter: leaves out events as long as the last one still has what is wanted. First many at once, then fewer,
 * and in the end no single event can be left out.
 */
export class Shortening implements Search {
  private start: Start;
  private opening: Opening;
  private readonly wanted: Wanted;
  private foundRun: FoundRun;
  private events = 0;
  /** How many events are left out at once, and before which place. Those after it are needed, as far as was tried. */
  private size: number;
  private end: number;
  private isComplete = false;
  private hasHelped = false;

  private readonly ordinary: ClusterSpec | null;

  /** `ordinary`: settings become like these where they do not matter. Null: they stay. */
  constructor(found: StartedRun, wanted: Wanted, ordinary: ClusterSpec | null) {
    const { start, foundRun } = ordinary === null ? found : withPlainSettings(found, wanted, ordinary);
    this.ordinary = ordinary;
    this.start = start;
    this.opening = new Opening(start);
    this.wanted = wanted;
    this.foundRun = foundRun;
    this.size = Math.ceil(foundRun.moves.length / 2);
    this.end = foundRun.moves.length;
  }

  get progress(): Progress {
    const { events, foundRun, isComplete } = this;
    return { events, states: 0, depth: foundRun.moves.length, foundRun, isComplete };
  }

  /** The shortest run so far, with the settings that it needs. */
  get started(): StartedRun {
    return { start: this.start, foundRun: this.foundRun };
  }

  advance(events: number): void {
    const until = this.events + events;
    while (!this.isComplete && this.events < until) this.leaveOut();
  }

  private leaveOut(): void {
    if (this.end <= 0) return this.goOn();
    const { end, size } = this;
    const { moves } = this.foundRun;
    const first = Math.max(0, end - size);
    const others = [...moves.slice(0, first), ...moves.slice(end)];
    this.events += others.length;
    const foundRun = playMoves(this.opening, others, this.wanted);
    this.end = first;
    if (foundRun === null) return;
    // Events that were not possible without these are gone as well, so places may have shifted down.
    this.foundRun = foundRun;
    this.hasHelped = true;
    this.end = Math.min(first, this.foundRun.moves.length);
  }

  /** All places were tried. What was needed before may have become superfluous, so the last round has to change nothing. */
  private goOn(): void {
    if (this.size === 1 && !this.hasHelped && !this.hasPlainerSettings()) {
      this.isComplete = true;
      return;
    }
    this.size = Math.max(1, Math.floor(this.size / 2));
    this.end = this.foundRun.moves.length;
    this.hasHelped = false;
  }

  /** A setting may have mattered only to events that are gone. */
  private hasPlainerSettings(): boolean {
    if (this.ordinary === null) return false;
    const { start, foundRun } = withPlainSettings(this.started, this.wanted, this.ordinary);
    if (start === this.start) return false;
    this.start = start;
    this.opening = new Opening(start);
    this.foundRun = foundRun;
    return true;
  }
}

/** A run, and the start that it goes on from. */
export interface StartedRun {
  readonly start: Start;
  readonly foundRun: FoundRun;
}

/**
 * Switches off whatever does not matter, and takes the voters and the times of `ordinary` where these do as well: the last
 * event still has what is wanted.
 */
function withPlainSettings({ start, foundRun }: StartedRun, wanted: Wanted, ordinary: ClusterSpec): StartedRun {
  let found: StartedRun = { start, foundRun };
  const attempt = (simplify: (spec: ClusterSpec) => ClusterSpec): void => {
    const spec = simplify(found.start.spec);
    if (JSON.stringify(spec) === JSON.stringify(found.start.spec)) return;
    const simpler: Start = { ...found.start, spec };
    const played = playMoves(new Opening(simpler), found.foundRun.moves, wanted);
    if (played !== null) found = { start: simpler, foundRun: played };
  };
  const { configuration, links, newcomer, electionTimeout, clientTimeoutUs } = withServers(
    ordinary,
    start.spec.servers,
  );
  attempt((spec) => ({ ...spec, links, newcomer }));
  attempt((spec) => ({ ...spec, electionTimeout, clientTimeoutUs }));
  attempt((spec) => ({ ...spec, configuration }));
  attempt((spec) => ({ ...spec, raft: DEFAULT_SWITCHES }));
  const withoutSwitch = (name: SwitchName): void =>
    attempt((spec) => ({ ...spec, raft: { ...spec.raft, [name]: DEFAULT_SWITCHES[name] } }));
  SWITCH_NAMES.forEach(withoutSwitch);
  return found;
}
