import { SCENES } from 'virtual:scenes';
import * as v from 'valibot';
import { findClosestName } from '#base/closest-name.ts';
import { fail, ok, type Result } from '#base/result.ts';
import {
  findSceneByName,
  formatPlaylist,
  formatSceneRef,
  parsePlaylist,
  resolveMergedScene,
} from '../library/playlist.ts';
import { enumSchema, listSchema, objectSchema, textSchema } from '../schema/schema-builders.ts';
import { decodeMangledLink, failWithLinkProblem, type LinkProblem, sceneLinkCandidates } from './mangled-link.ts';

/** The display options that a link can carry. */
export interface LinkViewOptions {
  readonly panels?: readonly string[];
  readonly language?: string;
  readonly mode?: string;
  /** Forces the theme of an embed to match its host page, regardless of the reader's preference. */
  readonly theme?: 'light' | 'dark';
  /** The lecture that the scene belongs to, as formatted by `formatLecture`. */
  readonly list?: string;
  /** The index of the open item in `list`. A scene link needs none, because its list has each scene once. */
  readonly item?: number;
  /** The experiment to open, as serialized by the experiment dialog. Only in run links. */
  readonly experiment?: string;
  /** The task that the run's actions attempt to solve. Only in run links. */
  readonly task?: string;
  /** The step of Build Raft that the run's code attempts. Only in run links. */
  readonly build?: string;
  /** The custom rule whose editor is open. Only in run links. */
  readonly rule?: string;
}

/** A position in a run: a step, plus a time offset after it. */
export interface LinkPosition {
  readonly step: number;
  /** Microseconds of virtual time since that step. */
  readonly offsetUs: number;
}

export const MAX_STEP = 1_000_000_000;
export const MAX_OFFSET_US = 1_000_000_000_000;

export interface SceneLink {
  readonly kind: 'scene';
  readonly scene: string;
  readonly variant: string | null;
  /** The position to open, or null for the start of the scene. */
  readonly position: LinkPosition | null;
  /** The first digits of `stateHash` at this position, as computed when the link was created. Absent in older links. */
  readonly fingerprint?: string;
  readonly view: LinkViewOptions;
}

const FINGERPRINT_DIGITS = 8;

/** Converts a mode as read from a link or a stored session. Both call presentation mode `stage`. */
export function fromStoredMode(mode: string): string {
  return mode === 'stage' ? 'presentation' : mode;
}

/** Returns the view options as links and stored sessions spell them. */
export function toStoredView(view: LinkViewOptions): LinkViewOptions {
  return view.mode === 'presentation' ? { ...view, mode: 'stage' } : view;
}

/** Formats the short link of a scene: `#/scene/figure-8/off?s=120&u=500&h=9f3e12ab`. */
export function formatSceneLink(link: Omit<SceneLink, 'kind'>): string {
  const { position, fingerprint } = link;
  const view = toStoredView(link.view);
  const path = link.variant === null ? link.scene : `${link.scene}/${link.variant}`;

  const query: string[] = [];
  if (position !== null) {
    query.push(`s=${position.step}`);
    if (position.offsetUs !== 0) query.push(`u=${position.offsetUs}`);
    if (fingerprint !== undefined) query.push(`h=${fingerprint.slice(0, FINGERPRINT_DIGITS)}`);
  }

  if (view.panels !== undefined) query.push(`p=${view.panels.map(encodeURIComponent).join(',')}`);
  if (view.language !== undefined) query.push(`l=${encodeURIComponent(view.language)}`);
  if (view.mode !== undefined) query.push(`m=${encodeURIComponent(view.mode)}`);
  if (view.theme !== undefined) query.push(`t=${view.theme}`);
  if (view.list !== undefined) query.push(`list=${view.list}`);

  return query.length === 0 ? `#/scene/${path}` : `#/scene/${path}?${query.join('&')}`;
}

/** Matches a link whose query has the form that `formatSceneLink` generates. */
const GENERATED_QUERY_PATTERN =
  /^[^?]*(?:\?(?:(?:[su]=\d+|h=[0-9a-f]{8}|p=[\w,%-]*|l=[A-Za-z]{2,3}(?:-\w+)*|m=(?:embed|speaker|stage)|t=\w+|list=[\w,/-]+)(?:&|$))+)?$/;

/**
 * Parses the text after `#/scene/`. A short link has no checksum, so this picks the first repaired candidate that names
 * a scene and has a well-formed query or, failing that, the first that parses at all.
 */
export function parseSceneLink(received: string): Result<SceneLink, LinkProblem> {
  if (!/[A-Za-z0-9]/.test(received)) return failWithLinkProblem('cutOff');
  const candidates = [received, ...sceneLinkCandidates(decodeMangledLink(received))];
  const links = candidates.map(parseCandidate);
  const found = links.find(({ ok: isLink }, index) => isLink && GENERATED_QUERY_PATTERN.test(candidates[index] ?? ''));
  // If no candidate parses, report the last one's error. It has the least trailing text, so its error is most likely to
  // be about the link itself.
  return (
    found ??
    links.find((link) => link.ok) ??
    links.findLast((link) => !link.ok && link.error.kind !== 'foreign') ??
    failWithLinkProblem('foreign')
  );
}

function parseCandidate(written: string): Result<SceneLink, LinkProblem> {
  const match = /^([a-z0-9-]{1,40})(?:\/([a-z0-9-]{1,20}))?(?:\?([\w=&,/%-]*))?$/.exec(written);
  if (match === null) return failWithLinkProblem('foreign');
  const [, name = '', part = null, query = ''] = match;
  const { id: scene, variant } = resolveMergedScene({ id: name, variant: part });
  const known = findSceneByName(scene);
  if (known === undefined || (variant !== null && known.variants?.includes(variant) !== true)) {
    return failWithUnknownScene(scene, variant);
  }
  const values = new Map(query.split('&').map((pair): [string, string] => splitPair(pair)));
  const location = parsePosition(values);
  const view = parseViewParams(values);
  if (location === null || view === null) return failWithLinkProblem('changed');
  const playlist = parseListParam(values.get('list'));
  if (!playlist.ok) return playlist;
  return ok({ kind: 'scene', scene, variant, ...location, view: { ...view, ...playlist.value } });
}

/** Parses the position and fingerprint parameters. Returns null if any is malformed. */
function parsePosition(values: ReadonlyMap<string, string>): Pick<SceneLink, 'position' | 'fingerprint'> | null {
  const step = parseNumberParam(values.get('s'), MAX_STEP);
  const offsetUs = parseNumberParam(values.get('u'), MAX_OFFSET_US);
  const fingerprint = values.get('h');
  if (step === 'wrong' || offsetUs === 'wrong') return null;
  const position = step === null ? null : { step, offsetUs: offsetUs ?? 0 };
  if (fingerprint === undefined) return { position };
  return /^[0-9a-f]{8}$/.test(fingerprint) ? { position, fingerprint } : null;
}

function failWithUnknownScene(name: string, variant: string | null): Result<never, LinkProblem> {
  const scene = variant === null ? name : `${name}/${variant}`;
  const meant = findClosestScene(name, variant);
  const hint = meant === null ? 'Look for it among the scenes.' : `Did you mean "${meant}"?`;
  return fail({ kind: 'noScene', scene, meant, message: `There is no scene "${scene}". ${hint}` });
}

/** Returns the scene or variant that a link with an unknown name probably means. */
function findClosestScene(name: string, variant: string | null): string | null {
  const known = findSceneByName(name);
  if (known === undefined)
    return findClosestName(
      name,
      SCENES.flatMap(({ id, aliases = [] }) => [id, ...aliases]),
    );
  return formatSceneRef({ id: name, variant: findClosestName(variant ?? '', known.variants ?? []) });
}

function parseListParam(written: string | undefined): Result<Pick<LinkViewOptions, 'list'>, LinkProblem> {
  if (written === undefined) return ok({});
  // Some programs escape the commas and slashes in a URL as %2C and %2F.
  const read = parsePlaylist(written.replace(/%2c/gi, ',').replace(/%2f/gi, '/'));
  return read.ok ? ok({ list: formatPlaylist(read.value) }) : fail({ kind: 'scenario', message: read.error });
}

function splitPair(pair: string): [string, string] {
  const index = pair.indexOf('=');
  return index < 0 ? [pair, ''] : [pair.slice(0, index), pair.slice(index + 1)];
}

function parseNumberParam(text: string | undefined, max: number): number | null | 'wrong' {
  if (text === undefined) return null;
  return /^\d{1,13}$/.test(text) && Number(text) <= max ? Number(text) : 'wrong';
}

function parseViewParams(values: ReadonlyMap<string, string>): LinkViewOptions | null {
  try {
    const [panels, language, mode, theme] = ['p', 'l', 'm', 't'].map((name) => values.get(name));
    const view = {
      ...(panels !== undefined && { panels: panels === '' ? [] : panels.split(',').map(decodeURIComponent) }),
      ...(language !== undefined && { language: decodeURIComponent(language) }),
      ...(mode !== undefined && { mode: decodeURIComponent(mode) }),
      ...(theme !== undefined && { theme }),
    };
    const outcome = v.safeParse(linkViewSchema, view);
    return outcome.success ? outcome.output : null;
  } catch {
    return null; // decodeURIComponent throws on anything that is not valid percent-encoded UTF-8.
  }
}

export const linkViewSchema = objectSchema({
  panels: v.exactOptional(listSchema(16, textSchema(32))),
  language: v.exactOptional(textSchema(35)),
  mode: v.exactOptional(v.pipe(textSchema(32), v.transform(fromStoredMode))),
  theme: v.exactOptional(enumSchema('light', 'dark')),
  experiment: v.exactOptional(textSchema(2000)),
  task: v.exactOptional(textSchema(100)),
  build: v.exactOptional(textSchema(8)),
  rule: v.exactOptional(textSchema(32)),
});
