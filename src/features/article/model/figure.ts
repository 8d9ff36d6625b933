import { createSceneScope } from '#analysis/questions/answer.ts';
import { assert } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { CustomRuleName } from '#engine/custom-rules/definitions.ts';
import type { Address } from '#engine/simulation/types.ts';
import { findRuleDifference } from '#features/find-run/model/rule-difference.ts';
import { parseSceneQuery } from '#scenario/conditions/compile.ts';
import type { QueryScalar } from '#scenario/conditions/values.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { Timeline } from '#timeline/timeline.ts';
import type { Assignments, Caption, DragControl, FigureControl, FigureFile } from './figure-file.ts';

/** A value for each control. As in a form, they are strings: a choice is its label, and a group is `1,2,3`. */
export type Setting = readonly string[];

/** The run of a figure for one setting, simulated to the figure's end. */
export interface FigureRun {
  readonly file: FigureFile;
  readonly setting: Setting;
  readonly scenario: Scenario;
  readonly timeline: Timeline;
}

function getInitialSetting({ figure: { controls = [] } }: FigureFile): Setting {
  return controls.map((control) => {
    if (control.kind === 'choice') return control.options[0]?.label ?? '';
    if (control.kind === 'rule') return control.examples[0]?.value ?? '';
    return String(control.kind === 'group' ? control.members : control.value);
  });
}

/** Returns every setting that the controls can have, except for rules of the reader's own. */
export function listSettings({ figure: { controls = [] } }: FigureFile): Setting[] {
  return controls.reduce<Setting[]>(
    (settings, control) => settings.flatMap((setting) => listValues(control).map((value) => [...setting, value])),
    [[]],
  );
}

export const GROUP_SERVERS: readonly Address[] = [1, 2, 3, 4, 5];

function listValues(control: FigureControl): string[] {
  switch (control.kind) {
    case 'drag':
      return control.values.map(String);
    case 'choice':
      return control.options.map(({ label }) => label);
    case 'rule':
      return control.examples.map(({ value }) => value);
    case 'range': {
      const { min, max, step } = control;
      return Array.from({ length: (max - min) / step + 1 }, (_, index) => String(min + index * step));
    }
    case 'group': {
      const { fixed = [], members } = control;
      const extend = (groups: Address[][], server: Address): Address[][] => {
        const including = groups.map((group) => [...group, server]);
        if (!fixed.includes(server)) return [...groups, ...including];
        return members.includes(server) ? including : groups;
      };
      return GROUP_SERVERS.reduce(extend, [[]]).map(String);
    }
  }
}

export function parseGroup(value = ''): Address[] {
  return value === '' ? [] : value.split(',').map(Number);
}

/** Returns what the reader can drag, with its current value. A figure has at most one such control. */
export function findDrag({ file, setting }: FigureRun): DragControl | null {
  const drags = (file.figure.controls ?? []).flatMap((control, index) =>
    control.kind === 'drag' ? { ...control, value: Number(setting[index]) } : [],
  );
  return drags[0] ?? null;
}

/** Fails with a message if the setting gives no valid scenario, which only a typed rule can cause. */
export function tryRunFigure(file: FigureFile, setting: Setting, variant: Assignments = {}): Result<FigureRun, string> {
  const { figure, ...original } = file;
  const assignments = Object.entries(figure.sets ?? {});
  for (const [index, control] of (figure.controls ?? []).entries()) {
    const value = setting[index] ?? '';
    // Checked without the template, so that a position in the message counts from what the reader typed.
    const typed = control.kind === 'rule' ? parseScenario({ ...original, rules: { [control.rule]: value } }) : null;
    if (typed?.ok === false) return fail(typed.error[0]?.message ?? '');
    for (const [path, template] of listAssignments(control, value))
      assignments.push([path, substitute(template, value)]);
  }

  const changed = [...assignments, ...Object.entries(variant)].reduce<unknown>(
    (json, [path, value]) => withMember(json, path.split('.'), value),
    original,
  );
  const parsed = parseScenario(changed);
  if (!parsed.ok) return fail(parsed.error[0]?.message ?? '');

  const timeline = Timeline.of(scenarioToSpec(parsed.value));
  timeline.extendTo({ atUs: figure.endMs * 1000 });
  return ok({ file, setting, scenario: parsed.value, timeline });
}

/** For a setting that is known to be valid. */
export function runFigure(file: FigureFile, setting = getInitialSetting(file), variant: Assignments = {}): FigureRun {
  const result = tryRunFigure(file, setting, variant);
  if (!result.ok) throw new Error(`The figure "${file.title}" is invalid: ${result.error}`);
  return result.value;
}

function listAssignments(control: FigureControl, value: string): [string, unknown][] {
  switch (control.kind) {
    case 'rule':
      return [[`rules.${control.rule}`, control.template]];
    case 'choice':
      return Object.entries(control.options.find(({ label }) => label === value)?.sets ?? {});
    case 'range':
      return Object.entries(control.sets);
    case 'drag':
      return Object.entries({ ...control.sets, ...control.setsAt?.[value] });
    case 'group':
      return parseGroup(value)
        .filter((server) => control.fixed?.includes(server) !== true)
        .flatMap((server) =>
          Object.entries(control.sets ?? {}).map(([path, member]): [string, unknown] => [
            path.replace('#', String(server - 1)),
            member,
          ]),
        );
  }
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

/**
 * Evaluates a query in the language of scenes after a step. In a figure with two groups, `$first`, `$second` and
 * `$shared` are the numbers of servers in them and in both.
 */
export function evaluate({ timeline, setting }: FigureRun, source: string, step = timeline.steps): QueryScalar {
  const query = source.replace(/\$(first|second|shared)/g, (_, name: 'first' | 'second' | 'shared') => {
    const [first = [], second = []] = setting.map((value) => parseGroup(value));
    return String({ first, second, shared: first.filter((server) => second.includes(server)) }[name].length);
  });
  const parsed = parseSceneQuery(query, timeline.spec.servers);
  assert('query' in parsed, `a figure has an invalid query: ${source}`);
  return parsed.query.read(createSceneScope(timeline, 0, step));
}

export function getCaption(run: FigureRun, step?: number): Caption {
  const caption = run.file.figure.captions.find(
    (candidate) => candidate.if === undefined || evaluate(run, candidate.if, step) === true,
  );
  assert(caption !== undefined, 'the last caption of a figure must have no condition');
  const says = caption.says.replace(/\{(.+?)\}/g, (_, source: string) => String(evaluate(run, source, step)));
  return { ...caption, says };
}

/** Returns the reader's rule if it does no harm in the figure's run although it differs from Raft's, and otherwise null. */
export function findSurvivingRule(run: FigureRun): { name: CustomRuleName; source: string } | null {
  const name = run.file.figure.controls?.find((control) => control.kind === 'rule')?.rule;
  const source = name && run.scenario.rules?.[name];
  if (name === undefined || source === undefined) return null;
  return getCaption(run).isHarm !== true && findRuleDifference(name, source) !== null ? { name, source } : null;
}

/** Returns the run in which a server crashes at `atMs`, or restarts if it has crashed. */
export function toggleServer({ file, timeline }: FigureRun, server: Address, atMs: number): FigureRun {
  const { hosts } = timeline.worldAt(timeline.index.stepAt(atMs * 1000));
  const isUp = hosts.some(({ address, up }) => address === server && up);
  const action = { at: atMs, do: isUp ? 'crash' : 'restart', server: `S${server}` };
  return runFigure({ ...file, actions: [...(file.actions ?? []), action], figure: { ...file.figure, endMs: atMs } });
}
