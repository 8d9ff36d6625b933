import { assert } from '../../../base/assert.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import type { CustomRuleName } from '../../../engine/custom-rules/definitions.ts';
import { parseSceneQuery } from '../../../run/query/compile.ts';
import type { QueryScalar } from '../../../run/query/values.ts';
import { createSceneScope } from '../../../run/questions/answer.ts';
import { parseScenario } from '../../../run/scenario/parse.ts';
import { scenarioToSpec } from '../../../run/scenario/spec.ts';
import type { Scenario } from '../../../run/scenario/types.ts';
import { findRuleDifference } from '../../../run/search/rule-difference.ts';
import { Timeline } from '../../../run/timeline/timeline.ts';

/** A file in `figures/`: a scenario with one more member. docs/article.md describes it. */
export interface FigureFile {
  readonly title: string;
  readonly figure: {
    readonly endMs: number;
    /** The moment shown at first. By default the end, where the effect of the control is visible. */
    readonly atMs?: number;
    /** The marks that the text has introduced so far. */
    readonly shows?: readonly OptionalMark[];
    /** Without a control, the reader drags only the time. */
    readonly control?: FigureControl;
    /** The first one whose condition holds is shown, so a caption cannot contradict the run. */
    readonly captions: readonly Caption[];
  };
}

type OptionalMark = 'votes' | 'terms' | 'logs' | 'commits' | 'progress';

/** New values for members of the scenario, by paths such as `actions.1.at`. `$` stands for the control's value. */
type Assignments = Readonly<Record<string, unknown>>;

export type FigureControl = { readonly label: string } & (
  | {
      readonly kind: 'range';
      readonly min: number;
      readonly max: number;
      readonly step: number;
      readonly value: number;
      readonly unit?: string;
      readonly sets: Assignments;
    }
  | { readonly kind: 'choice'; readonly options: readonly { readonly label: string; readonly sets: Assignments }[] }
  | {
      readonly kind: 'rule';
      readonly rule: CustomRuleName;
      /** The whole rule, in which `$` stands for the part that the reader writes. */
      readonly template: string;
      readonly examples: readonly { readonly label: string; readonly value: string }[];
    }
);

export interface Caption {
  readonly if?: string;
  /** Queries in braces are replaced by their values. */
  readonly says: string;
  /** Whether the caption reports that something has gone wrong. */
  readonly isHarm?: boolean;
}

/** The run of a figure for one value of its control, simulated to the figure's end. */
export interface FigureRun {
  readonly scenario: Scenario;
  readonly timeline: Timeline;
}

/** Returns the control's first value. As in a form, values are strings, and that of a choice is its label. */
export function getInitialValue({ figure: { control } }: FigureFile): string {
  if (control === undefined) return '';
  if (control.kind === 'range') return String(control.value);
  return (control.kind === 'choice' ? control.options[0]?.label : control.examples[0]?.value) ?? '';
}

export function getInitialTimeMs({ figure }: FigureFile): number {
  return figure.atMs ?? figure.endMs;
}

/** Fails with a message if the value gives no valid scenario, which only a typed rule can cause. */
export function runFigure({ figure, ...original }: FigureFile, value: string): Result<FigureRun, string> {
  const { control } = figure;
  if (control?.kind === 'rule') {
    // Checked without the template, so that a position in the message counts from what the reader typed.
    const typed = parseScenario({ ...original, rules: { [control.rule]: value } });
    if (!typed.ok) return fail(typed.error[0]?.message ?? '');
  }
  const changed = Object.entries(getAssignments(control, value)).reduce<unknown>(
    (json, [path, template]) => withMember(json, path.split('.'), substitute(template, value)),
    original,
  );
  const parsed = parseScenario(changed);
  if (!parsed.ok) return fail(parsed.error[0]?.message ?? '');
  const timeline = Timeline.of(scenarioToSpec(parsed.value));
  timeline.extendTo({ atUs: figure.endMs * 1000 });
  return ok({ scenario: parsed.value, timeline });
}

function getAssignments(control: FigureControl | undefined, value: string): Assignments {
  if (control?.kind === 'rule') return { [`rules.${control.rule}`]: control.template };
  if (control?.kind === 'choice') return control.options.find(({ label }) => label === value)?.sets ?? {};
  return control?.sets ?? {};
}

function substitute(template: unknown, value: string): unknown {
  if (template === '$') return Number(value);
  return typeof template === 'string' ? template.replace('$', () => value) : template;
}

function withMember(json: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  if (key === undefined) return value;
  if (Array.isArray(json)) return json.with(Number(key), withMember(json[Number(key)], rest, value));
  const members = (json ?? {}) as Readonly<Record<string, unknown>>;
  return { ...members, [key]: withMember(members[key], rest, value) };
}

/** Evaluates a query in the language of scenes after a step. */
export function evaluate({ timeline }: FigureRun, step: number, source: string): QueryScalar {
  const parsed = parseSceneQuery(source, timeline.spec.servers);
  assert('query' in parsed, `a figure has an invalid query: ${source}`);
  return parsed.query.read(createSceneScope(timeline, 0, step));
}

export function getCaption({ figure }: FigureFile, run: FigureRun, step: number): Caption {
  const caption = figure.captions.find(
    (candidate) => candidate.if === undefined || evaluate(run, step, candidate.if) === true,
  );
  assert(caption !== undefined, 'the last caption of a figure must have no condition');
  const says = caption.says.replace(/\{(.+?)\}/g, (_, source: string) => String(evaluate(run, step, source)));
  return { ...caption, says };
}

/** Returns the reader's rule if it does no harm in the figure's run although it differs from Raft's, and otherwise null. */
export function findSurvivingRule(file: FigureFile, run: FigureRun): { name: CustomRuleName; source: string } | null {
  const { control } = file.figure;
  const source = control?.kind === 'rule' ? run.scenario.rules?.[control.rule] : undefined;
  if (control?.kind !== 'rule' || source === undefined) return null;
  const survives = getCaption(file, run, run.timeline.steps).isHarm !== true;
  return survives && findRuleDifference(control.rule, source) !== null ? { name: control.rule, source } : null;
}
