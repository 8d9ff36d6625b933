import { findSceneEnd, locateStops, type StopPositions, simulateToLastStop } from '#analysis/questions/locate-stops.ts';
import type { JsonRecord } from '#base/canonical.ts';
import type { World } from '#engine/cluster/types.ts';
import { splitLines } from '#languages/script/model/source-lines.ts';
import { traceEventToJson } from '#scenario/json/trace-json.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getStops, type Scenario, type StopJson } from '#scenario/types.ts';
import { Timeline } from '#timeline/timeline.ts';

/** How far a claim can look beyond a scene's last stop. */
const AFTERMATH_US = 1_000_000;

export interface RunEvent extends JsonRecord {
  readonly step: number;
  readonly atUs: number;
  readonly type: string;
  readonly server: string | null;
}

/** A scene, simulated beyond its last stop. Its states and events are cached, because claims search through them. */
export class SceneRun {
  readonly scenario: Scenario;
  readonly timeline: Timeline;
  readonly stops: readonly StopJson[];
  readonly positions: readonly StopPositions[];
  readonly endUs: number;
  private readonly worlds = new Map<number, World>();
  private cachedEvents: RunEvent[] | null = null;

  /** With `endUs`, the run ends there even if it has not reached all its stops. */
  constructor(scenario: Scenario, endUs?: number) {
    this.scenario = scenario;
    this.timeline = Timeline.of(scenarioToSpec(scenario));
    this.stops = scenario.script === undefined ? getStops(scenario) : listScriptStops(scenario.script);

    this.endUs = endUs ?? findSceneEnd(simulateToLastStop(this.timeline, this.stops)).atUs + AFTERMATH_US;
    this.timeline.extendTo({ atUs: this.endUs });
    this.positions = locateStops(this.timeline, this.stops);
  }

  get lastStep(): number {
    return this.timeline.index.stepAt(this.endUs);
  }

  worldAt(step: number): World {
    const world = this.worlds.get(step) ?? this.timeline.worldAt(step);
    this.worlds.set(step, world);
    return world;
  }

  /** The events in the trace format (docs/reference/traces.md). */
  get events(): readonly RunEvent[] {
    if (this.cachedEvents !== null) return this.cachedEvents;

    const all: RunEvent[] = [];
    this.timeline.visitEvents(0, this.lastStep, (_, events) => {
      for (const event of events) all.push(traceEventToJson(event) as RunEvent);
    });
    this.cachedEvents = all;
    return all;
  }
}

/** A `say:` or `note:` is shown at the next line that was played, or else at the end. */
function listScriptStops({ text, lines }: NonNullable<Scenario['script']>): StopJson[] {
  const { narration } = splitLines(text);
  const stops: StopJson[] = [];
  let notes: StopJson['notes'];

  for (const { kind, line, text: words } of narration) {
    if (kind === 'note') {
      notes = { en: words };
      continue;
    }
    const shownAt = lines.find((played) => played.line > line) ?? lines.at(-1);
    stops.push({ afterStep: shownAt?.lastStep ?? 0, text: { en: words }, ...(notes && { notes }) });
    notes = undefined;
  }
  return stops;
}
