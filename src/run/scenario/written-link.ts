import { findClosestName } from '../../base/closest-name.ts';
import { ok, type Result } from '../../base/result.ts';
import { BROKEN_RULE_NAMES } from '../../engine/broken-rules/broken-rules.ts';
import { SWITCH_NAMES, SWITCHES, type SwitchName } from '../../raft/switches.ts';
import { decoded, type LinkProblem, partAfter } from './arrived-link.ts';
import { cleanWrittenLink, isTrackingParameter } from './clean-written-link.ts';
import { emptyCluster } from './defaults.ts';
import { parseScenario } from './parse.ts';
import { PRESETS } from './presets.ts';
import { type LinkView, readSceneLink, type SceneLink } from './scene-link.ts';
import { type PlacedActionJson, type Scenario, serverCount } from './types.ts';
import { readAct, readTime } from './written-acts.ts';

/**
 * Links that people write by hand: `#/run?servers=5&seed=7&break=commitOldTerm&at=2s` (docs/links.md). Order and letter
 * case do not matter. A part that is not understood is left out and reported, and the rest opens: nothing is guessed.
 */

/** What a value has to look like. The page has a sentence for each. */
type Expected = 'number' | 'time' | 'range' | 'onOrOff' | 'rule' | 'act' | 'stop' | 'find';

/** A part of a link that was left out, and why. `meant` is a word that is nearly the same. */
export type Slip = { readonly written: string; readonly meant?: string | null } & (
  | { readonly kind: 'name' | 'oneOf'; readonly known: readonly string[] }
  | { readonly kind: 'twice' | Expected }
  /** It can be read, but no scenario can have it. The reason is in English. */
  | { readonly kind: 'refused'; readonly reason: string }
);

/** Where a run is to stand: at a time, after an event, or at a stop of a scene, counted from 1. */
export type WrittenMoment = { readonly atMs: number } | { readonly event: number } | { readonly stop: number };

/** What a link asks of a tool, which alone knows its tasks, or what it can search for. */
export type ToolRequest =
  | { readonly kind: 'task'; readonly name: string; readonly acts: string; readonly moment: WrittenMoment | null }
  /** `hasCluster`: the link says more about the cluster than which rule it breaks. */
  | { readonly kind: 'search'; readonly find: string; readonly hasCluster: boolean };

export interface WrittenLink {
  readonly kind: 'written';
  /** Null for a task. */
  readonly opens: Scenario | SceneLink | null;
  readonly moment: WrittenMoment | null;
  readonly view: LinkView;
  readonly request: ToolRequest | null;
  readonly slips: readonly Slip[];
}

const VIEW = ['language', 'mode', 'theme'];
const MOMENT = ['at', 'event'];
const CLUSTER = ['servers', 'clients', 'seed', 'break', 'do', 'preset', 'timeout', 'heartbeat', 'latency', 'loss'];
/** What stands in the links of scenes that the page makes. */
const MADE = ['s', 'u', 'h', 'p', 'list'];
const SHORT = new Map(Object.entries({ l: 'language', lang: 'language', m: 'mode', t: 'theme' }));
/** The names that each kind of link takes. A switch of Raft goes by its own name. */
const NAMES = {
  run: [...CLUSTER, ...MOMENT, ...VIEW],
  search: ['find', ...CLUSTER, ...MOMENT, ...VIEW],
  scene: ['name', 'variant', 'stop', ...MOMENT, ...VIEW],
  task: ['name', 'do', ...MOMENT, ...VIEW],
};
type Kind = keyof typeof NAMES;
const LISTS = ['break', 'do'];
/** Longer links are not written by hand. */
const LONGEST = 10_000;

/** `commit-old-term` and `COMMITOLDTERM` both mean `commitOldTerm`. */
const plain = (word: string): string => word.toLowerCase().replace(/[-_\s+]/g, '');

/** The one of these words that was written, in whatever letter case and with or without hyphens. */
export function wordAmong<W extends string>(written: string, words: readonly W[]): W | undefined {
  return words.find((word) => plain(word) === plain(written));
}

/** The parts of a link by their names, and all that is wrong with them. */
class Parts {
  readonly slips: Slip[] = [];
  private readonly values = new Map<string, string>();

  constructor(kind: Kind, query: string) {
    const known = NAMES[kind];
    const names = [...known, ...(kind === 'scene' ? MADE : kind === 'task' ? [] : SWITCH_NAMES)];
    // Two ampersands belong to a condition, unless another name follows.
    for (const written of query.split(/&+(?=\s*[\w-]+\s*=(?!=))|(?<!&)&(?!&)|[;?]/).map((part) => part.trim())) {
      const [, given = '', value = ''] = /^([^=:]*)[=:]?(.*)$/s.exec(written) ?? [];
      const name = wordAmong(SHORT.get(plain(given)) ?? given, names);
      if (written === '' || isTrackingParameter(given)) continue;
      const before = this.values.get(name ?? '');
      if (name === undefined) this.slips.push({ kind: 'name', written, known, meant: nearestName(given, names) });
      else if (before === undefined) this.values.set(name, value.trim());
      else if (LISTS.includes(name)) this.values.set(name, `${before},${value}`);
      else this.slips.push({ kind: 'twice', written });
    }
  }

  get names(): readonly string[] {
    return [...this.values.keys()];
  }

  text(name: string): string | undefined {
    return this.values.get(name);
  }

  /** The value of a name; undefined if it is absent, or a slip. */
  read<T>(name: string, kind: Expected, read: (text: string) => T | null): T | undefined {
    const text = this.text(name);
    const value = text === undefined ? undefined : read(text);
    if (value === null) this.slips.push({ kind, written: `${name}=${text ?? ''}` });
    return value ?? undefined;
  }

  oneOf<W extends string>(name: string, known: readonly W[]): W | undefined {
    const text = this.text(name);
    const word = wordAmong(text ?? '', known);
    if (text !== undefined && word === undefined) this.slips.push({ kind: 'oneOf', written: `${name}=${text}`, known });
    return word;
  }
}

/** Names of one letter are near to everything. */
function nearestName(given: string, names: readonly string[]): string | null {
  const long = names.filter((name) => name.length > 1);
  return (
    findClosestName(given, long) ??
    findClosestName(`${given}s`, long) ??
    long.find((name) => plain(given).startsWith(name.slice(0, 3))) ??
    null
  );
}

const FORM = /^#\/?(run|search|scene|task)s?(?:\/([^?&=]*))?(?:[?&/](.*))?$/is;

/** Null for every link that was not written by hand, also for that of a scene as the page makes it. */
export function readWrittenLink(hash: string): Result<WrittenLink, LinkProblem> | null {
  if (hash.length > LONGEST) return null;
  const alone = cleanWrittenLink(hash);
  const [, word = '', path = '', query = ''] = FORM.exec(alone) ?? [];
  const kind = wordAmong(word, ['run', 'search', 'scene', 'task'] as const);
  // What stands behind `#/run/` is a packed run, or what is left of one.
  if (kind === undefined || (kind === 'run' && !/^#\/?runs?\/?[?&]/i.test(alone))) return null;
  const parts = new Parts(kind, query);
  return kind === 'scene' ? sceneUnlessMade(hash, path, query, parts) : ok(linkOf(kind, path, parts));
}

/** The reader of made links undoes more of what happens to a link on its way, so it gets all that it can read whole. */
function sceneUnlessMade(hash: string, path: string, query: string, parts: Parts) {
  const made = readSceneLink(partAfter('scene', decoded(hash)) ?? '');
  if (made.ok && hasOnlyMadeNames(query)) return null;
  const link = sceneOf(nameIn(path, parts), parts);
  return link.ok || (!made.ok && link.error.kind === 'noScene') ? link : null;
}

function nameIn(path: string, parts: Parts): string {
  const name = (parts.text('name') ?? path).replace(/\/$/, '').trim();
  return name.toLowerCase().replace(/[\s_+]+/g, '-');
}

function linkOf(kind: Exclude<Kind, 'scene'>, path: string, parts: Parts): WrittenLink {
  const moment = momentOf(parts);
  const link = { kind: 'written', moment, view: viewOf(parts), slips: parts.slips } as const;
  if (kind === 'task')
    return { ...link, opens: null, request: { kind, name: nameIn(path, parts), acts: parts.text('do') ?? '', moment } };
  const hasCluster = parts.names.some((one) => !['find', 'break', ...VIEW].includes(one));
  const request = kind === 'search' ? { kind, find: parts.text('find') ?? path, hasCluster } : null;
  return { ...link, opens: scenarioOf(parts), request };
}

/** A mail can break a line in the middle of a name. */
function hasOnlyMadeNames(query: string): boolean {
  const names = [...query.matchAll(/(?:^|[&?])([A-Za-z_]+)=(?![\r\n])/g)].map(([, name = '']) => name);
  return names.every((name) => [...MADE, 'l', 'm', 't'].includes(name) || isTrackingParameter(name));
}

function sceneOf(name: string, parts: Parts): Result<WrittenLink, LinkProblem> {
  const variant = parts.text('variant')?.toLowerCase();
  const made = MADE.flatMap((one) => (parts.text(one) === undefined ? [] : `${one}=${parts.text(one) ?? ''}`));
  const link = readSceneLink(`${name}${variant === undefined ? '' : `/${variant}`}?${made.join('&').toLowerCase()}`);
  if (!link.ok) return link;
  const view = { ...link.value.view, ...viewOf(parts) };
  const moment = momentOf(parts);
  return ok({ kind: 'written', opens: { ...link.value, view }, moment, view, request: null, slips: parts.slips });
}

const wholeNumber = (text: string): number | null => (/^\d{1,10}$/.test(text) ? Number(text) : null);

function momentOf(parts: Parts): WrittenMoment | null {
  const atMs = parts.read('at', 'time', readTime);
  const event = parts.read('event', 'number', wholeNumber);
  const stop = parts.read('stop', 'number', wholeNumber);
  const [first = null, ...more] = [
    ...(atMs === undefined ? [] : [{ name: 'at', moment: { atMs } }]),
    ...(event === undefined ? [] : [{ name: 'event', moment: { event } }]),
    ...(stop === undefined ? [] : [{ name: 'stop', moment: { stop } }]),
  ];
  for (const { name } of more) parts.slips.push({ kind: 'twice', written: `${name}=${parts.text(name) ?? ''}` });
  return first?.moment ?? null;
}

function viewOf(parts: Parts): LinkView {
  const language = parts.text('language')?.slice(0, 35);
  const mode = parts.oneOf('mode', ['stage', 'embed', 'speaker']);
  const theme = parts.oneOf('theme', ['light', 'dark']);
  return { ...(language !== undefined && { language }), ...(mode && { mode }), ...(theme && { theme }) };
}

/** `10-15ms`, `10ms-15ms`, or one time. */
function readRange(text: string): number | [number, number] | null {
  const [first = '', second, ...more] = text.split(/\.\.|[-–]/);
  if (second === undefined) return readTime(first);
  const low = readTime(first) ?? readTime(first + (/[a-z]+$/i.exec(second)?.[0] ?? ''));
  const high = readTime(second);
  return low === null || high === null || more.length > 0 ? null : [low, high];
}

function switchOf(name: SwitchName, parts: Parts): unknown {
  const described = SWITCHES[name];
  if (described.kind === 'choice') return parts.oneOf(name, described.options);
  if (described.kind !== 'flag') return parts.read(name, 'number', wholeNumber);
  const isOn = (text: string) =>
    /^(on|true|yes|1|)$/i.test(text) ? true : /^(off|false|no|0)$/i.test(text) ? false : null;
  return parts.read(name, 'onOrOff', isOn);
}

/** The cluster of the first visit, with one part of the link after the other. */
function scenarioOf(parts: Parts): Scenario {
  let scenario = emptyCluster(5);
  const change = (name: string, value: unknown, members: (value: unknown) => object): void => {
    if (value === undefined) return;
    scenario = changed(scenario, members(value), `${name}=${parts.text(name) ?? ''}`, parts.slips);
  };
  const inRaft = (member: string) => (value: unknown) => ({ raft: { ...scenario.raft, [member]: value } });
  const inNetwork = (member: string) => (value: unknown) => ({ network: { ...scenario.network, [member]: value } });
  for (const name of ['servers', 'clients', 'seed'])
    change(name, parts.read(name, 'number', wholeNumber), (value) => ({ [name]: value }));
  const preset = parts.oneOf(
    'preset',
    PRESETS.map(({ id }) => id),
  );
  change('preset', preset, () => ({ raft: { ...scenario.raft, ...PRESETS.find(({ id }) => id === preset)?.raft } }));
  for (const name of SWITCH_NAMES) change(name, switchOf(name, parts), inRaft(name));
  change('timeout', parts.read('timeout', 'range', readRange), inRaft('electionTimeoutMs'));
  change('heartbeat', parts.read('heartbeat', 'time', readTime), inRaft('heartbeatMs'));
  change('latency', parts.read('latency', 'range', readRange), inNetwork('latencyMs'));
  const percent = (text: string) => (/^\d+(\.\d+)?%?$/.test(text) ? Number.parseFloat(text) : null);
  change('loss', parts.read('loss', 'number', percent), inNetwork('lossPercent'));
  for (const written of parts.text('break')?.split(/\s*,\s*/) ?? []) {
    const rule = wordAmong(written, BROKEN_RULE_NAMES);
    if (rule === undefined)
      parts.slips.push({
        kind: 'rule',
        written: `break=${written}`,
        meant: findClosestName(plain(written), BROKEN_RULE_NAMES),
      });
    else change('break', rule, () => ({ broken: [...new Set([...(scenario.broken ?? []), rule])] }));
  }
  return withActs(scenario, parts.text('do') ?? '', parts.slips);
}

function changed(scenario: Scenario, members: object, written: string, slips: Slip[]): Scenario {
  const parsed = parseScenario({ ...scenario, ...members });
  if (!parsed.ok) slips.push({ kind: 'refused', written, reason: parsed.error[0]?.message ?? '' });
  return parsed.ok ? parsed.value : scenario;
}

/** The scenario with these acts, which commas separate. Those that cannot be read or done there are added to `slips`. */
export function withActs(start: Scenario, acts: string, slips: Slip[]): Scenario {
  const actions: PlacedActionJson[] = [];
  // The comma of `1,5s` separates nothing.
  for (const written of acts.split(/,(?!\d)/).filter((act) => act.trim() !== '')) {
    const read = readAct(written, serverCount(start), actions.findLast(({ at }) => at !== undefined)?.at);
    if (!read.ok) slips.push({ ...read.error, written });
    else if (changed(start, { actions: [read.value] }, written, slips) !== start) actions.push(read.value);
  }
  return actions.length === 0 ? start : changed(start, { actions }, acts, slips);
}
