import type { ClusterSpec } from '#engine/cluster/types.ts';
import type { Program } from '#languages/code/model/listing.ts';
import { toServerProgram } from '#scenario/code.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { DELAYING_KINDS, type Deviation, type DeviationKind, WARNING_KINDS } from '#story/deviation-kinds.ts';
import type { CodeSubject } from './subject.ts';

/** A forbidden step, with a run that has it. */
export interface ObservedDeviation extends Deviation {
  readonly scenario: Scenario;
}

/** Observations other than failures, accumulated across runs. Serializable, so it can be sent to a worker. */
export interface Observations {
  readonly excused: readonly DeviationKind[];
  readonly warningKinds: readonly DeviationKind[];
  /** The first forbidden step of each kind that is not excused. */
  readonly deviations: ObservedDeviation[];
  /** The same for `warningKinds`. Only an exercise tells them. */
  readonly warnings: ObservedDeviation[];
  /** The rows of the lines that an edit has added, and that have not run. No verdict says anything about those. */
  readonly unreachedRows: Set<number>;
}

export function createObservations(subject: CodeSubject): Observations {
  const { listing } = toServerProgram(subject).code as Program;
  const unreachedRows = new Set<number>();

  for (const { addedBy, statement, origin } of listing.lines) {
    if (addedBy?.kind === 'edit' && statement.kind !== 'declaration' && origin !== undefined)
      unreachedRows.add(origin.firstRow);
  }

  const warningKinds = subject.suite === undefined ? WARNING_KINDS : [...WARNING_KINDS, ...DELAYING_KINDS];
  return { excused: subject.suite?.excused ?? [], warningKinds, deviations: [], warnings: [], unreachedRows };
}

/** Returns a scenario's spec, whose program crosses each line that it runs off the unreached ones. */
export function toObservedSpec(scenario: Scenario, observations: Observations | undefined): ClusterSpec {
  const spec = scenarioToSpec(scenario);
  if (spec.code === undefined || observations === undefined || observations.unreachedRows.size === 0) return spec;

  const code: Program = {
    ...(spec.code as Program),
    onLine: ({ origin }) => observations.unreachedRows.delete(origin?.firstRow ?? 0),
  };
  return { ...spec, code };
}

export function recordDeviation(observations: Observations, deviation: Deviation, scenario: Scenario): void {
  const isReported = deviation.isForbidden || WARNING_KINDS.includes(deviation.kind);
  if (!isReported || observations.excused.includes(deviation.kind)) return;

  const isWarning = observations.warningKinds.includes(deviation.kind);
  const recorded = isWarning ? observations.warnings : observations.deviations;
  if (!recorded.some(({ kind }) => kind === deviation.kind)) recorded.push({ ...deviation, scenario });
}
