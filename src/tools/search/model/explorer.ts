import { at } from '../../../base/assert.ts';
import type { ClusterAction, World } from '../../../engine/cluster/types.ts';
import type { InvariantMonitor, MonitorMark } from '../../../engine/safety/monitor.ts';
import type { RandomStream } from '../../../engine/safety/swarm/random-stream.ts';
import { runActionNow } from '../../../engine/simulation/actions.ts';
import type { Opening, Wanted } from './moves.ts';
import { cellOf, DETAILS, kindOf } from './state-kinds.ts';
import { Walk } from './walk.ts';

/** A moment from which the search can go on, and the events that led there, the last one first. */
interface KeptMoment {
  readonly world: World;
  readonly monitor: InvariantMonitor;
  readonly mark: MonitorMark;
  readonly past: Past | null;
  readonly depth: number;
  visits: number;
}

interface Past {
  readonly action: ClusterAction;
  readonly before: Past | null;
}

/** Nothing is gained by runs that are much longer than those that do harm: their messages on the way are too many to choose from. */
const DEEPEST = 60;

/**
 * Random runs from one start. A moment at which something is new is kept, and later runs go on from the moments that were
 * tried least. So the search gets further than runs that all begin at the start.
 */
export class Explorer {
  private readonly opening: Opening;
  private readonly wanted: Wanted;
  private readonly dice: RandomStream;
  private readonly first: KeptMoment;
  /** The moments from which the search can go on, by the kind of their state. */
  private readonly kinds = new Map<number, KeptMoment[]>();
  private readonly cells = new Set<number>();
  /** Those that were seen since the search last began anew, and when it does so the next time. */
  private readonly recent = new Set<number>();
  private details: typeof DETAILS;
  private patience = 10_000;
  private until = this.patience;
  events = 0;
  depth = 0;

  constructor(opening: Opening, wanted: Wanted, dice: RandomStream) {
    this.opening = opening;
    this.wanted = wanted;
    this.dice = dice;
    this.details = this.someDetails();
    const { run, monitor } = opening.open();
    let past: Past | null = null;
    for (const action of opening.faults) {
      runActionNow(run, action);
      monitor.observe(run);
      past = { action, before: past };
    }
    this.first = { world: run.world(), monitor, mark: monitor.mark(), past, depth: opening.faults.length, visits: 0 };
    this.kinds.set(0, [this.first]);
  }

  get states(): number {
    return this.cells.size;
  }

  /** Plays one run on from a moment that was seldom tried. Returns its events if the last one has what is wanted. */
  play(): readonly ClusterAction[] | null {
    if (this.events > this.until) this.beginAnew();
    const place = this.choose();
    place.visits++;
    place.monitor.rewind(place.mark);
    const { monitor } = place;
    const run = this.opening.goOn(place.world);
    const { spec } = this.opening;
    const walk = new Walk(spec, this.dice);
    let { past, depth } = place;
    for (let left = this.dice.between(4, 24); left > 0; left--) {
      const action = walk.next(run);
      if (action === null) continue;
      runActionNow(run, action);
      this.events++;
      past = { action, before: past };
      depth++;
      const broken = monitor.observe(run);
      if (this.wanted(run, broken, spec)) {
        // Runs that go on from the same moments would mostly find the same again.
        this.until = 0;
        return listOf(past);
      }
      const kind = kindOf(run, this.details);
      const cell = cellOf(run, kind);
      if (depth > this.first.depth + DEEPEST || this.recent.has(cell)) continue;
      this.recent.add(cell);
      // Without the kind, as that depends on what the search looks at.
      this.cells.add(cell - kind);
      const fork = monitor.fork(monitor.mark());
      this.keep(kind, { world: run.world(), monitor: fork, mark: fork.mark(), past, depth, visits: 0 });
    }
    this.depth = Math.max(this.depth, depth);
    return null;
  }

  /** Some first moments lead nowhere, and the more moments are kept, the longer that takes to show. */
  private beginAnew(): void {
    this.kinds.clear();
    this.kinds.set(0, [this.first]);
    this.recent.clear();
    this.details = this.someDetails();
    if (this.until > 0) this.patience = Math.ceil(this.patience * 1.2);
    this.until = this.events + this.patience;
  }

  private someDetails(): typeof DETAILS {
    return DETAILS.filter(() => this.dice.chance(35));
  }

  private keep(kind: number, place: KeptMoment): void {
    const others = this.kinds.get(kind);
    if (others === undefined) this.kinds.set(kind, [place]);
    else others.push(place);
  }

  private choose(): KeptMoment {
    const { dice } = this;
    const kinds = [...this.kinds.values()];
    // Kinds that were found later are further from the start.
    const last = kinds.length - 1;
    const places = at(kinds, Math.max(dice.between(0, last), dice.between(0, last)));
    let chosen = dice.pick(places);
    for (let more = 0; more < 3; more++) {
      const other = dice.pick(places);
      if (other.visits < chosen.visits || (other.visits === chosen.visits && other.depth < chosen.depth))
        chosen = other;
    }
    return chosen;
  }
}

function listOf(past: Past): readonly ClusterAction[] {
  const actions: ClusterAction[] = [];
  for (let at: Past | null = past; at !== null; at = at.before) actions.push(at.action);
  return actions.reverse();
}
