import { findClosestName } from '#base/closest-name.ts';
import { ok, type Result } from '#base/result.ts';
import { BROKEN_RULE_NAMES } from '#engine/broken-rules/broken-rules.ts';
import { SWITCH_NAMES, SWITCHES, type SwitchName } from '#raft/switches.ts';
import { emptyClusterScenario } from '../defaults.ts';
import { COURSE_PARTS } from '../library/course.ts';
import { PRESETS } from '../presets.ts';
import { type Scenario, type ScheduledActionJson, serverCount } from '../types.ts';
import { validateScenario } from '../validate.ts';
import { parseActionShorthand, parseLinkTimeMs } from './action-shorthand.ts';
import { cleanWrittenLink, isTrackingParameter } from './clean-handwritten-link.ts';
import {
  decodeMangledLink,
  decodePercentOnce,
  extractLinkPath,
  failWithLinkProblem,
  type LinkProblem,
} from './mangled-link.ts';
import { fromStoredMode, type LinkViewOptions, parseSceneLink, type SceneLink, toStoredView } from './scene-link.ts';

/**
 * Parses hand-written links: `#/run?servers=5&seed=7&break=commitOldTerm&at=2s` (docs/reference/links.md). Order and
 * letter case do not matter. A parameter that is not understood is ignored and reported, and the rest of the link
 * opens; nothing is guessed.
 */

/** The expected format of a value. The page has an error message for each. */
type Expected = 'number' | 'time' | 'range' | 'onOrOff' | 'rule' | 'act' | 'stop' | 'find';

/** A link parameter that was ignored, and why. `meant` is the closest valid word. */
export type LinkParamWarning = {
  readonly written: string;
  readonly meant?: string | null;
  /** The command line reports it as a note, which does not fail `--strict`. */
  readonly isNote?: true;
} & (
  | { readonly kind: 'name' | 'oneOf'; readonly known: readonly string[] }
  | { readonly kind: 'twice' | Expected }
  /** The value was parsed, but fails scenario validation. The reason is in English. */
  | { readonly kind: 'refused'; readonly reason: string }
);

/** Where to open a run: at a time, after an event, or at a stop of a scene (counted from 1). */
export type LinkMoment = { readonly atMs: number } | { readonly event: number } | { readonly stop: number };

/** A request that the link passes on to a feature, since only the feature knows its tasks or search goals. */
export type LinkFeatureRequest =
  | { readonly kind: 'task'; readonly name: string; readonly acts: string; readonly moment: LinkMoment | null }
  /** The steps are as written. `step` is empty if the link names none. */
  | { readonly kind: 'build'; readonly step: string; readonly dueStep?: string | undefined }
  /** `hasCluster` is true if the link specifies more about the cluster than its broken rules. */
  | { readonly kind: 'search'; readonly find: string; readonly hasCluster: boolean };

export interface HandwrittenLink {
  readonly kind: 'written';
  /** The scenario or scene to open. Null for a link to a task or a script. */
  readonly opens: Scenario | SceneLink | null;
  /** The text of a script, which the caller compiles. */
  readonly script?: string;
  /** The version of a script link, if it states one. */
  readonly version?: number | undefined;
  readonly moment: LinkMoment | null;
  readonly view: LinkViewOptions;
  readonly request: LinkFeatureRequest | null;
  readonly slips: readonly LinkParamWarning[];
}

/** The version of every new link. A cached page that gets a link of a later one looks for an update of itself. */
export const LATEST_LINK_VERSION = 7;

const VIEW_PARAMS = ['language', 'mode', 'theme'];
const MOMENT_PARAMS = ['at', 'event'];
const CLUSTER_PARAMS = [
  'servers',
  'clients',
  'seed',
  'break',
  'do',
  'preset',
  'timeout',
  'heartbeat',
  'latency',
  'loss',
];
/** The parameters of the scene links that the page generates. */
const GENERATED_PARAMS = ['s', 'u', 'h', 'p', 'list'];
const PARAM_ALIASES = new Map(Object.entries({ l: 'language', lang: 'language', m: 'mode', t: 'theme' }));
/** The parameters that each kind of link accepts. Raft switches are accepted under their own names. */
const PARAMS_BY_KIND = {
  run: [...CLUSTER_PARAMS, ...MOMENT_PARAMS, ...VIEW_PARAMS],
  search: ['find', ...CLUSTER_PARAMS, ...MOMENT_PARAMS, ...VIEW_PARAMS],
  scene: ['name', 'variant', 'stop', ...MOMENT_PARAMS, ...VIEW_PARAMS],
  script: ['v', ...MOMENT_PARAMS, ...VIEW_PARAMS],
  build: ['due', 'language', 'theme'],
  task: ['name', 'do', 'list', ...MOMENT_PARAMS, ...VIEW_PARAMS],
};
type Kind = keyof typeof PARAMS_BY_KIND;
const LIST_PARAMS = ['break', 'do'];
/** Longer links are assumed not to be hand-written. */
const MAX_HANDWRITTEN_LENGTH = 10_000;

/** `commit-old-term` and `COMMITOLDTERM` both mean `commitOldTerm`. */
const normalizeWord = (word: string): string => word.toLowerCase().replace(/[-_\s+]/g, '');

/** Finds the word that matches the input, ignoring letter case, hyphens, underscores and spaces. */
export function findWordIgnoringCase<W extends string>(written: string, words: readonly W[]): W | undefined {
  const wanted = normalizeWord(written);
  return words.find((word) => normalizeWord(word) === wanted);
}

/** The parameters of a link by name, and the warnings collected while parsing them. */
class LinkParams {
  readonly slips: LinkParamWarning[] = [];
  private readonly values = new Map<string, string>();

  constructor(kind: Kind, query: string) {
    const known = PARAMS_BY_KIND[kind];
    const names = [...known];
    if (kind === 'scene') names.push(...GENERATED_PARAMS);
    else if (kind === 'run' || kind === 'search') names.push(...SWITCH_NAMES);
    // `&&` is an operator in a condition, unless another parameter name follows.
    for (const written of query.split(/(?<!&)&+(?=\s*[\w-]+\s*=(?!=))|(?<!&)&(?!&)|[;?]/).map((part) => part.trim())) {
      const [, given = '', value = ''] = /^([^=:]*)[=:]?(.*)$/s.exec(written) ?? [];
      if (written === '' || isTrackingParameter(given)) continue;
      const name = findWordIgnoringCase(PARAM_ALIASES.get(normalizeWord(given)) ?? given, names);
      const before = this.values.get(name ?? '');
      if (name === undefined) this.slips.push({ kind: 'name', written, known, meant: findClosestParam(given, names) });
      else if (before === undefined) this.values.set(name, value.trim());
      else if (LIST_PARAMS.includes(name)) this.values.set(name, `${before},${value}`);
      else this.slips.push({ kind: 'twice', written });
    }
  }

  get names(): readonly string[] {
    return [...this.values.keys()];
  }

  text(name: string): string | undefined {
    return this.values.get(name);
  }

  /** Parses a parameter. Returns undefined if it is absent or invalid, and records a warning in the latter case. */
  read<T>(name: string, kind: Expected, read: (text: string) => T | null): T | undefined {
    const text = this.text(name);
    const value = text === undefined ? undefined : read(text);
    if (value === null) this.slips.push({ kind, written: `${name}=${text ?? ''}` });
    return value ?? undefined;
  }

  oneOf<W extends string>(name: string, known: readonly W[]): W | undefined {
    const text = this.text(name);
    const word = findWordIgnoringCase(text ?? '', known);
    if (text !== undefined && word === undefined) this.slips.push({ kind: 'oneOf', written: `${name}=${text}`, known });
    return word;
  }
}

/** Skips one-letter names, which would be close to everything. */
function findClosestParam(given: string, names: readonly string[]): string | null {
  const normalized = normalizeWord(given);
  const long = names.filter((name) => name.length > 1);
  return (
    findClosestName(given, long) ??
    findClosestName(`${given}s`, long) ??
    long.find((name) => normalized.startsWith(name.slice(0, 3))) ??
    null
  );
}

const LINK_PATTERN = /^#\/?(run|search|scene|task|build)s?(?:\/([^?&=]*))?(?:[?&/](.*))?$/is;

/** Parses a hand-written link. Returns null for any other link, including a scene link generated by the page. */
export function parseHandwrittenLink(hash: string): Result<HandwrittenLink, LinkProblem> | null {
  const script = parseScriptLink(hash);
  if (script !== null) return (script.version ?? 0) > LATEST_LINK_VERSION ? failWithLinkProblem('newer') : ok(script);

  if (hash.length > MAX_HANDWRITTEN_LENGTH) return null;
  const alone = cleanWrittenLink(hash);
  const [, word = '', path = '', query = ''] = LINK_PATTERN.exec(alone) ?? [];
  const kind = findWordIgnoringCase(word, ['run', 'search', 'scene', 'task', 'build'] as const);
  // A hand-written run link continues with a query. Anything else after `#/run/` is a generated link, perhaps damaged.
  if (kind === undefined || (kind === 'run' && !/^#\/?runs?\/?[?&]/i.test(alone))) return null;
  const params = new LinkParams(kind, query);
  return kind === 'scene' ? parseSceneUnlessGenerated(hash, path, query, params) : ok(buildLink(kind, path, params));
}

const SCRIPT_LINK = /^#\/?run\/?\?(.*?&(?:amp;)?)??script=(.*?)(&(?:amp;)?[\w-]+=.*)?$/is;

/** Formats a link that holds only the text of a script. Without an event, it opens at the last line. */
export function formatScriptLink(script: string, event: number | null, view: LinkViewOptions): string {
  const params = new URLSearchParams({ script, v: String(LATEST_LINK_VERSION) });
  if (event !== null) params.set('event', String(event));

  const stored = toStoredView(view);
  for (const name of ['language', 'mode', 'theme'] as const) {
    const value = stored[name];
    if (value !== undefined) params.set(name, value);
  }
  return `#/run?${params.toString()}`;
}

/** Parses a link that holds a script. That is free text, so none of the repairs for mangled links applies to it. */
function parseScriptLink(hash: string): HandwrittenLink | null {
  const [, before = '', encoded, after = ''] = SCRIPT_LINK.exec(hash) ?? [];
  if (encoded === undefined) return null;

  // Forms and `URLSearchParams` write a space as a plus sign.
  const script = decodePercentOnce(/%20| /.test(encoded) ? encoded : encoded.replaceAll('+', ' '));
  const params = new LinkParams('script', cleanWrittenLink((before + after).slice(0, MAX_HANDWRITTEN_LENGTH)));
  const moment = parseMoment(params);
  const version = params.read('v', 'number', (text) => (/^\d+$/.test(text) ? Number(text) : null));
  return {
    kind: 'written',
    opens: null,
    script,
    version,
    moment,
    view: parseView(params),
    request: null,
    slips: params.slips,
  };
}

/**
 * Parses a scene link as hand-written. Returns null if the parser for generated links understands all of it, because
 * that parser repairs more kinds of mangling.
 */
function parseSceneUnlessGenerated(hash: string, path: string, query: string, params: LinkParams) {
  const generated = parseSceneLink(extractLinkPath('scene', decodeMangledLink(hash)) ?? '');
  const hasStrayOffset = params.text('u') !== undefined && generated.ok && generated.value.position === null;
  if (generated.ok && hasOnlyGeneratedParams(query) && !hasStrayOffset) return null;
  if (hasStrayOffset)
    params.slips.push({
      kind: 'refused',
      written: `u=${params.text('u') ?? ''}`,
      reason: 'it is relative to an event, which must be given with s=',
      isNote: true,
    });
  const link = buildSceneLink(getName(path, params), params);
  return link.ok || (!generated.ok && link.error.kind === 'noScene') ? link : null;
}

function getName(path: string, params: LinkParams): string {
  if (path !== '' && params.text('name') !== undefined)
    params.slips.push({ kind: 'twice', written: path, isNote: true });
  const name = (params.text('name') ?? path).replace(/\/$/, '').trim();
  return name.toLowerCase().replace(/[\s_+]+/g, '-');
}

function buildLink(kind: Exclude<Kind, 'scene' | 'script'>, path: string, params: LinkParams): HandwrittenLink {
  const moment = parseMoment(params);
  const link = { kind: 'written', moment, view: parseView(params), slips: params.slips } as const;
  if (kind === 'build')
    return { ...link, opens: null, request: { kind, step: getName(path, params), dueStep: params.text('due') } };

  const list = params.oneOf(
    'list',
    COURSE_PARTS.map(({ playlist }) => playlist),
  );
  if (kind === 'task')
    return {
      ...link,
      view: { ...link.view, ...(list && { list }) },
      opens: null,
      request: { kind, name: getName(path, params), acts: params.text('do') ?? '', moment },
    };
  const hasCluster = params.names.some((param) => !['find', 'break', ...VIEW_PARAMS].includes(param));
  const request = kind === 'search' ? { kind, find: params.text('find') ?? path, hasCluster } : null;
  return { ...link, opens: buildScenario(params), request };
}

/**
 * Returns whether the query has only parameters that the page generates, or tracking parameters. Ignores a name whose
 * `=` is followed by a line break, because mail can wrap a line in the middle of a name.
 */
function hasOnlyGeneratedParams(query: string): boolean {
  const names = [...query.matchAll(/(?:^|[&?])([A-Za-z_]+)=(?![\r\n])/g)].map(([, name = '']) => name);
  return names.every((name) => [...GENERATED_PARAMS, 'l', 'm', 't'].includes(name) || isTrackingParameter(name));
}

function buildSceneLink(name: string, params: LinkParams): Result<HandwrittenLink, LinkProblem> {
  const variant = params.text('variant')?.toLowerCase();
  const generated = GENERATED_PARAMS.flatMap((param) =>
    params.text(param) === undefined ? [] : `${param}=${params.text(param) ?? ''}`,
  );
  const link = parseSceneLink(
    `${name}${variant === undefined ? '' : `/${variant}`}?${generated.join('&').toLowerCase()}`,
  );
  if (!link.ok) return link;
  const view = { ...link.value.view, ...parseView(params) };
  const moment = parseMoment(params);
  if (moment !== null && link.value.position !== null)
    params.slips.push({ kind: 'twice', written: `s=${params.text('s') ?? ''}`, isNote: true });
  return ok({ kind: 'written', opens: { ...link.value, view }, moment, view, request: null, slips: params.slips });
}

const parseWholeNumber = (text: string): number | null => (/^\d{1,10}$/.test(text) ? Number(text) : null);

function parseMoment(params: LinkParams): LinkMoment | null {
  const atMs = params.read('at', 'time', parseLinkTimeMs);
  const event = params.read('event', 'number', parseWholeNumber);
  const stop = params.read('stop', 'number', parseWholeNumber);

  const given: { name: string; moment: LinkMoment }[] = [];
  if (atMs !== undefined) given.push({ name: 'at', moment: { atMs } });
  if (event !== undefined) given.push({ name: 'event', moment: { event } });
  if (stop !== undefined) given.push({ name: 'stop', moment: { stop } });

  const [first, ...more] = given;
  for (const { name } of more) params.slips.push({ kind: 'twice', written: `${name}=${params.text(name) ?? ''}` });
  return first?.moment ?? null;
}

function parseView(params: LinkParams): LinkViewOptions {
  const language = params.text('language')?.slice(0, 35);
  const mode = params.oneOf('mode', ['stage', 'embed', 'speaker']);
  const theme = params.oneOf('theme', ['light', 'dark']);
  return {
    ...(language !== undefined && { language }),
    ...(mode && { mode: fromStoredMode(mode) }),
    ...(theme && { theme }),
  };
}

/** Parses `10-15ms`, `10ms-15ms`, or a single time. */
function parseRange(text: string): number | [number, number] | null {
  const [first = '', second, ...more] = text.split(/\.\.|[-–]/);
  if (second === undefined) return parseLinkTimeMs(first);
  const low = parseLinkTimeMs(first) ?? parseLinkTimeMs(first + (/(?<![a-z])[a-z]+$/i.exec(second)?.[0] ?? ''));
  const high = parseLinkTimeMs(second);
  return low === null || high === null || more.length > 0 ? null : [low, high];
}

function readRange(name: string, params: LinkParams): number | [number, number] | undefined {
  const range = params.read(name, 'range', parseRange);
  if (!Array.isArray(range) || range[0] <= range[1]) return range;

  const [high, low] = range;
  params.slips.push({
    kind: 'range',
    written: `${name}=${params.text(name) ?? ''}`,
    meant: `${name}=${low}-${high}ms`,
  });
  return undefined;
}

function parseSwitch(name: SwitchName, params: LinkParams): unknown {
  const described = SWITCHES[name];
  if (described.kind === 'choice') return params.oneOf(name, described.options);
  if (described.kind !== 'flag') return params.read(name, 'number', parseWholeNumber);
  const isOn = (text: string) => {
    if (/^(on|true|yes|1|)$/i.test(text)) return true;
    return /^(off|false|no|0)$/i.test(text) ? false : null;
  };
  return params.read(name, 'onOrOff', isOn);
}

/** Starts from the default five-server cluster and applies the link's parameters one by one. */
function buildScenario(params: LinkParams): Scenario {
  let scenario = emptyClusterScenario(5);
  const change = (name: string, value: unknown, members: (value: unknown) => object): void => {
    if (value === undefined) return;
    scenario = applyIfValid(scenario, members(value), `${name}=${params.text(name) ?? ''}`, params.slips);
  };
  const inRaft = (member: string) => (value: unknown) => ({ raft: { ...scenario.raft, [member]: value } });
  const inNetwork = (member: string) => (value: unknown) => ({ network: { ...scenario.network, [member]: value } });

  for (const name of ['servers', 'clients', 'seed'])
    change(name, params.read(name, 'number', parseWholeNumber), (value) => ({ [name]: value }));
  const preset = params.oneOf(
    'preset',
    PRESETS.map(({ id }) => id),
  );
  change('preset', preset, () => ({ raft: { ...scenario.raft, ...PRESETS.find(({ id }) => id === preset)?.raft } }));
  for (const name of SWITCH_NAMES) change(name, parseSwitch(name, params), inRaft(name));

  change('timeout', readRange('timeout', params), inRaft('electionTimeoutMs'));
  change('heartbeat', params.read('heartbeat', 'time', parseLinkTimeMs), inRaft('heartbeatMs'));
  change('latency', readRange('latency', params), inNetwork('latencyMs'));
  const percent = (text: string) => (/^\d+(\.\d+)?%?$/.test(text) ? Number.parseFloat(text) : null);
  change('loss', params.read('loss', 'number', percent), inNetwork('lossPercent'));

  for (const item of params.text('break')?.split(',') ?? []) {
    const written = item.trim();
    const rule = findWordIgnoringCase(written, BROKEN_RULE_NAMES);
    if (rule === undefined)
      params.slips.push({
        kind: 'rule',
        written: `break=${written}`,
        meant: findClosestName(normalizeWord(written), BROKEN_RULE_NAMES),
      });
    else change('break', rule, () => ({ broken: [...new Set([...(scenario.broken ?? []), rule])] }));
  }

  return addShorthandActions(scenario, params.text('do') ?? '', params.slips);
}

function applyIfValid(scenario: Scenario, members: object, written: string, slips: LinkParamWarning[]): Scenario {
  const parsed = validateScenario({ ...scenario, ...members });
  if (!parsed.ok) slips.push({ kind: 'refused', written, reason: parsed.error[0]?.message ?? '' });
  return parsed.ok ? parsed.value : scenario;
}

/**
 * Adds comma-separated shorthand actions to a scenario. Those that are malformed or invalid are reported in `slips`.
 */
export function addShorthandActions(start: Scenario, acts: string, slips: LinkParamWarning[]): Scenario {
  const actions: ScheduledActionJson[] = [];
  // The comma in `1,5s` is a decimal comma, not a separator.
  for (const written of acts.split(/,(?!\d)/).filter((act) => act.trim() !== '')) {
    const read = parseActionShorthand(written, serverCount(start), actions.findLast(({ at }) => at !== undefined)?.at);
    if (!read.ok) slips.push({ ...read.error, written });
    else if (applyIfValid(start, { actions: [read.value] }, written, slips) !== start) actions.push(read.value);
  }
  return actions.length === 0 ? start : applyIfValid(start, { actions }, acts, slips);
}
