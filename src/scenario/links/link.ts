import * as v from 'valibot';
import { canonicalJson, canonicalJsonChunks, type Json } from '#base/canonical.ts';
import type { Compression } from '#base/compression.ts';
import { hash64 } from '#base/hash.ts';
import { type AsyncJob, type Job, runToCompletionAsync } from '#base/job.ts';
import { omit } from '#base/omit.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { prepareScenario } from '../checks/check-code.ts';
import { canonicalScenario } from '../format.ts';
import { formatLecture, type Lecture, lectureToJson, type PlaylistItem } from '../library/playlist.ts';
import { SLIDE_SCENARIO } from '../library/slide.ts';
import { formatScenarioProblem } from '../problem.ts';
import { integerSchema, listSchema, objectSchema, plainObjectSchema, textSchema } from '../schema/schema-builders.ts';
import { scenarioToSpec } from '../spec.ts';
import type { Scenario, ScheduledActionJson } from '../types.ts';
import { type ParsedScenario, validateScenario } from '../validate.ts';
import { type HandwrittenLink, LATEST_LINK_VERSION, parseHandwrittenLink } from './handwritten-link.ts';
import {
  type LinkDebug,
  type LinkMomentDetails,
  type LinkNote,
  type LinkOriginal,
  type LinkRuns,
  type LinkScreen,
  linkDebugSchema,
  linkMomentSchema,
  linkNotesSchema,
  linkOriginalSchema,
  linkRunsSchema,
  linkScreenSchema,
} from './link-screen.ts';
import { unpackLinkedCode, withPackedCode } from './linked-code.ts';
import {
  decodeMangledLink,
  extractLinkPath,
  failWithLinkProblem,
  type LinkProblem,
  runLinkCandidates,
} from './mangled-link.ts';
import { type PackedChoices, packChoices, unpackChoices } from './packed-choices.ts';
import {
  type LinkPosition,
  type LinkViewOptions,
  linkViewSchema,
  MAX_OFFSET_US,
  MAX_STEP,
  parseSceneLink,
  type SceneLink,
  toStoredView,
} from './scene-link.ts';

/**
 * Links keep all their data after the `#`, so that none of it is sent to a server (docs/reference/links.md).
 * `#/scene/<id>` opens a scene of the library; `#/run/v7.<payload>.<checksum>` carries a scenario and a position in its
 * run; `#/list/v7.<payload>.<checksum>` carries a playlist that is more than names. Compression is injected,
 * so that this layer stays pure.
 */

/** Increased, with a recorded decision, only when the engine runs a published scenario differently. */
const ENGINE_VERSION = 4;
/** Written by all releases up to 0.9.0, and assumed for a list link, which names no engine. */
const FIRST_ENGINE_VERSION = 1;
const FIRST_LINK_VERSION = 1;

/**
 * The maximum length of a whole URL in characters. A longer link may not survive being sent, so a file is offered
 * instead.
 */
const MAX_LINK_LENGTH = 2_000;
/** Longer links are rejected without being parsed. */
const MAX_DECODED_LENGTH = 1_000_000;
/** The maximum inflated size of a payload in bytes, as a guard against decompression bombs. */
const MAX_INFLATED_BYTES = 1_048_576;
/** One deflated byte stands for at most this many. */
const MAX_DEFLATE_RATIO = 1032;

export interface RunLink {
  readonly kind: 'run';
  readonly scenario: Scenario;
  readonly position: LinkPosition;
  /** The version of the engine that created the link. */
  readonly engine: number;
  /** The `stateHash` at the position, as computed by that engine. The page warns if its own hash differs. */
  readonly fingerprint: string;
  /** The name of the branch, if it has one. */
  readonly branch: string | null;
  readonly view: LinkViewOptions;
  /** True if replaying the link's manually chosen steps gives a different state than it did in the original engine. */
  readonly choicesDiffer?: boolean;
  /** Whether the run is the item of a list link: an own scene or a slide. */
  readonly isListed?: true;
  /** The way back from a what-if. If that part is damaged, the run still opens. */
  readonly original?: LinkOriginal | 'damaged';
}

export type PageLink = ({ readonly kind: 'home' } | SceneLink | RunLink | HandwrittenLink) & {
  /** What the link says about the screen. If that part is damaged, the run still opens. */
  readonly screen?: LinkScreen | 'damaged';
  readonly debug?: LinkDebug | 'damaged';
  readonly notes?: readonly LinkNote[] | 'damaged';
  readonly runs?: LinkRuns | 'damaged';
  readonly details?: LinkMomentDetails | 'damaged';
};

/** Why the run of a link does not match one of its fingerprints. */
export type MismatchCause = 'correction' | 'unknown';

/**
 * Returns why a link's run may differ from its fingerprint. A link that names this engine or a newer one was not made
 * before a correction. Scene and list links name no engine, and are assumed to be older.
 */
export function getMismatchCause(link: PageLink): MismatchCause {
  return link.kind === 'run' && link.engine >= ENGINE_VERSION ? 'unknown' : 'correction';
}

export function isLinkTooLong(address: string): boolean {
  return address.length > MAX_LINK_LENGTH;
}

/** Captures the payload of a generated link, or of one of its parts. */
const PAYLOAD = /\/v\d+\.([\w-]+)|=([\w-]+)[0-9a-f]{8}(?=&|$)/g;

/** Whether a generated link is beyond the limits of the parser, so that nobody could open it. */
export async function isLinkTooLarge(hash: string, compression: Compression): Promise<boolean> {
  if (hash.length > MAX_DECODED_LENGTH) return true;

  for (const [, run, part] of hash.matchAll(PAYLOAD)) {
    const packed = run ?? part ?? '';
    const bytes = packed.length * MAX_DEFLATE_RATIO > MAX_INFLATED_BYTES ? fromBase64url(packed) : null;
    const inflated = bytes?.ok === true ? await compression.inflate(bytes.value, MAX_INFLATED_BYTES) : null;
    if (inflated?.ok === false && inflated.error === 'tooLarge') return true;
  }
  return false;
}

/** Returns the URL hash of a link to the start of a scenario. */
export function encodeStartLink(scenario: Scenario, view: LinkViewOptions, compression: Compression): Promise<string> {
  const fingerprint = stateHash(openClusterRun(scenarioToSpec(scenario)).world());
  return encodeRunLink({ scenario, position: { step: 0, offsetUs: 0 }, fingerprint, branch: null, view }, compression);
}

/** Returns the URL hash of a link that embeds the run's scenario. */
export function encodeRunLink(link: Omit<RunLink, 'kind' | 'engine'>, compression: Compression): Promise<string> {
  return runToCompletionAsync(encodeRunLinkIncrementally(link, compression));
}

/** `encodeRunLink` as long work. */
export async function* encodeRunLinkIncrementally(
  link: Omit<RunLink, 'kind' | 'engine'>,
  compression: Compression,
): AsyncJob<string> {
  const { position, fingerprint, branch } = link;
  const view = omit(toStoredView(link.view), 'list', 'item');
  const scenario = yield* canonicalizeInBatches(link.scenario);
  const packedChoices = yield* packChoices(scenario);

  const payload = canonicalJsonChunks({
    ...(await withPackedCode({ scenario: packedChoices?.scenario ?? scenario })),
    choices: packedChoices?.choices as unknown as Json | undefined,
    engine: ENGINE_VERSION,
    step: position.step,
    offsetUs: position.offsetUs === 0 ? undefined : position.offsetUs,
    fingerprint,
    branch: branch ?? undefined,
    view: Object.keys(view).length === 0 ? undefined : view,
  });

  let json = '';
  for (const part of payload) {
    json += part;
    if (part.length > 1000) yield;
  }

  const packed = toBase64url(await compression.deflate(asciiBytes(json)));
  yield;
  return `#/run/v${LATEST_LINK_VERSION}.${packed}.${computeChecksum(packed)}`;
}

/** A playlist, and the scene and moment at which it opens. */
interface ListLink extends Pick<SceneLink, 'position' | 'fingerprint' | 'view'>, Lecture {
  readonly index: number;
}

/** A link has no room for a picture or its text. The hash stays, for a browser that has the picture. */
function toLinkedJson(lecture: Lecture): ReturnType<typeof lectureToJson> {
  const shorten = (item: PlaylistItem): PlaylistItem => {
    if (item.slide === undefined) return item;
    return item.slide.picture === undefined ? item : { ...item, slide: { ...omit(item.slide, 'pdf'), text: '' } };
  };
  return lectureToJson({ ...lecture, list: lecture.list.map(shorten) });
}

/** Returns the URL hash of a link that embeds a playlist. It parses as a scene or run link with `view.list`. */
export async function encodeListLink(link: ListLink, compression: Compression): Promise<string> {
  const view = omit(toStoredView(link.view), 'list', 'item');
  const { index, position, fingerprint } = link;
  const moment = position === null ? {} : { position, fingerprint };
  const json = JSON.stringify(await withPackedCode({ playlist: toLinkedJson(link), index, ...moment, view }));
  const packed = toBase64url(await compression.deflate(asciiBytes(json)));
  return `#/list/v${LATEST_LINK_VERSION}.${packed}.${computeChecksum(packed)}`;
}

/*
 * A link's parts each have their own checksum, so that a damaged one leaves the run intact. Append them in the order of
 * these functions, which is the order in which the parser looks for them.
 */

/** Appends the `playlist` part to the run link of a what-if, which then returns to its item. */
export function appendLinkPlaylist(
  hash: string,
  listed: Lecture & Pick<ListLink, 'index'>,
  compression: Compression,
): Promise<string> {
  return appendPart(hash, 'playlist', { playlist: toLinkedJson(listed), index: listed.index }, compression);
}

export function appendLinkRuns(hash: string, runs: LinkRuns, compression: Compression): Promise<string> {
  return appendPart(hash, 'runs', runs, compression);
}

export function appendLinkMoment(hash: string, details: LinkMomentDetails, compression: Compression): Promise<string> {
  return appendPart(hash, 'moment', details, compression);
}

export function appendLinkNotes(hash: string, notes: readonly LinkNote[], compression: Compression): Promise<string> {
  return appendPart(hash, 'notes', notes, compression);
}

export function appendLinkDebug(hash: string, debug: LinkDebug, compression: Compression): Promise<string> {
  return appendPart(hash, 'debug', debug, compression);
}

export function appendLinkOriginal(hash: string, original: LinkOriginal, compression: Compression): Promise<string> {
  return appendPart(hash, 'original', original, compression);
}

export function appendLinkScreen(hash: string, screen: LinkScreen, compression: Compression): Promise<string> {
  return appendPart(hash, 'show', screen, compression);
}

type PartName = 'playlist' | 'runs' | 'moment' | 'notes' | 'debug' | 'original' | 'show';

/** Appends a compressed part to a link, unless it is empty. */
async function appendPart(hash: string, name: PartName, value: object, compression: Compression): Promise<string> {
  if (Object.keys(value).length === 0) return hash;

  const json = canonicalJson((await withPackedCode(value)) as Json);
  const packed = toBase64url(await compression.deflate(asciiBytes(json)));
  return `${hash}${hash.includes('?') ? '&' : '?'}${name}=${packed}${computeChecksum(packed)}`;
}

/** Splits a link at a parameter. The value keeps its `=`, which mail programs write as `=3D`. */
function splitAtPart(hash: string, name: PartName): readonly [run: string, part: string] | null {
  // A mail program may have put line breaks or invisible characters into the name.
  const found = new RegExp(['[?&]', ...name.split(''), '(?==)'].join('(?:=\\r?\\n|[^A-Za-z0-9?&=])*')).exec(hash);
  return found && [hash.slice(0, found.index), hash.slice(found.index + found[0].length)];
}

/** Splits a generated link at a parameter. Without that parameter, returns only the link. */
function splitOffPart(hash: string, name: PartName): readonly [rest: string, part?: string] {
  for (const text of [hash, decodeMangledLink(hash)]) {
    const parts = splitAtPart(text, name);
    if (parts !== null && /scene\/|(run|list)\/v/.test(parts[0])) return [parts[0], decodeMangledLink(parts[1])];
  }
  return [hash];
}

const MAX_TRAILING_CHARACTERS = 200;

async function parsePart<Part>(
  received: string,
  schema: v.GenericSchema<unknown, Part>,
  compression: Compression,
): Promise<Part | 'damaged'> {
  for (const candidate of runLinkCandidates(received)) {
    const packed = findCheckedPrefix(candidate);
    const bytes = packed === null ? null : fromBase64url(packed);
    if (bytes?.ok !== true) continue;
    const inflated = await compression.inflate(bytes.value, MAX_INFLATED_BYTES);
    const json = await unpackLinkedCode(inflated.ok ? readJson(inflated.value) : null);
    const part = v.safeParse(schema, json.ok ? json.value : null);
    if (part.success) return part.output;
  }
  return 'damaged';
}

/** Returns the start of the text that is followed by its checksum, ignoring the words that may trail a link. */
function findCheckedPrefix(text: string): string | null {
  const last = text.length - CHECKSUM_DIGITS;
  for (let end = last; end > Math.max(0, last - MAX_TRAILING_CHARACTERS); end--) {
    const checksum = text.slice(end, end + CHECKSUM_DIGITS);
    if (/^[0-9a-f]+$/.test(checksum) && checksum === computeChecksum(text.slice(0, end))) return text.slice(0, end);
  }
  return null;
}

const ACTIONS_PER_BATCH = 500;

/** Canonicalizes a scenario in batches of actions, because a generated one may have 20,000 of them. */
function* canonicalizeInBatches(scenario: Scenario): Job<Scenario> {
  const { actions: all = [] } = scenario;
  if (all.length <= ACTIONS_PER_BATCH) return canonicalScenario(scenario);
  const actions: ScheduledActionJson[] = [];
  for (let first = 0; first < all.length; first += ACTIONS_PER_BATCH) {
    const slice = all.slice(first, first + ACTIONS_PER_BATCH);
    actions.push(...(canonicalScenario({ ...scenario, actions: slice }).actions ?? []));
    yield;
  }
  return { ...canonicalScenario({ ...scenario, actions: [] }), actions };
}

const CHECKSUM_DIGITS = 8;

function computeChecksum(packed: string): string {
  return hash64(packed).slice(0, CHECKSUM_DIGITS);
}

/** Encodes JSON as ASCII bytes, escaping all other characters as \uXXXX. */
function asciiBytes(json: string): Uint8Array {
  const ascii = json.replace(/[^ -~]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
  const bytes = new Uint8Array(ascii.length);
  for (let at = 0; at < ascii.length; at++) bytes[at] = ascii.charCodeAt(at);
  return bytes;
}

/** Parses a URL hash, including the `#`. Any input yields either a link or a problem with a message. */
export function parseLink(hash: string, compression: Compression): Promise<Result<PageLink, LinkProblem>> {
  return runToCompletionAsync(parseLinkIncrementally(hash, compression));
}

/** `parseLink` as long work, which yields its progress from 0 to 1. */
export async function* parseLinkIncrementally(
  hash: string,
  compression: Compression,
): AsyncJob<Result<PageLink, LinkProblem>, number> {
  if (hash.length > MAX_DECODED_LENGTH) return failWithLinkProblem('tooLarge');

  const [beforeScreen, screen] = splitOffPart(hash, 'show');
  const [beforeOriginal, original] = splitOffPart(beforeScreen, 'original');
  const [beforeDebug, debug] = splitOffPart(beforeOriginal, 'debug');
  const [beforeNotes, notes] = splitOffPart(beforeDebug, 'notes');
  const [beforeMoment, details] = splitOffPart(beforeNotes, 'moment');
  const [beforeRuns, runs] = splitOffPart(beforeMoment, 'runs');
  const [run, playlist] = splitOffPart(beforeRuns, 'playlist');

  const parsed = yield* parseRunAndMoment(original === undefined ? run : `${run}?original${original}`, compression);
  if (!parsed.ok) return parsed;

  let link = parsed.value;
  if (playlist !== undefined && link.kind === 'run') {
    const part = await parsePart(playlist, listPartSchema, compression);
    const listed = part === 'damaged' ? failWithLinkProblem('changed') : await readListPart(part);
    if (!listed.ok) return listed;
    link = { ...link, view: { ...link.view, ...listed.value.view } };
  }
  if (runs !== undefined) link = { ...link, runs: await parsePart(runs, linkRunsSchema, compression) };
  if (details !== undefined) link = { ...link, details: await parsePart(details, linkMomentSchema, compression) };
  if (notes !== undefined) link = { ...link, notes: await parsePart(notes, linkNotesSchema, compression) };
  if (debug !== undefined) link = { ...link, debug: await parsePart(debug, linkDebugSchema, compression) };
  if (screen !== undefined) link = { ...link, screen: await parsePart(screen, linkScreenSchema, compression) };
  return ok(link);
}

async function* parseRunAndMoment(
  hash: string,
  compression: Compression,
): AsyncJob<Result<PageLink, LinkProblem>, number> {
  const written = parseHandwrittenLink(hash);
  if (written !== null) return written;
  const plain = decodeMangledLink(hash);
  const scene = /^#\/scene\/([^#]*)$/.exec(hash)?.[1] ?? extractLinkPath('scene', plain);
  if (scene !== null) return parseSceneLink(scene);
  const run = extractLinkPath('run', plain);
  if (run !== null) return yield* parseRunLink(run, compression);
  const list = extractLinkPath('list', plain);
  // oxlint-disable-next-line typescript/return-await -- WebKit hands a returned promise to `yield*` without awaiting it
  if (list !== null) return await parseListLink(list, compression);
  // Treat as the home page: only punctuation, or a query or text fragment that the referring site appended.
  if (/^[^A-Za-z0-9?]*(?:(?:\?|:~:).*)?$/s.test(plain)) return ok({ kind: 'home' });
  return failWithLinkProblem(/^#\/(?:s|sc|sce|scen|scene|r|ru|run|lis|list)$/.test(plain) ? 'cutOff' : 'foreign');
}

async function* parseRunLink(
  received: string,
  compression: Compression,
): AsyncJob<Result<PageLink, LinkProblem>, number> {
  const payload = await inflatePayload(received, compression);
  if (!payload.ok) return payload;
  const link = yield* parsePayload(payload.value);

  const [, original] = splitAtPart(received, 'original') ?? [];
  if (!link.ok || original === undefined) return link;
  return ok({ ...link.value, original: await parsePart(original, linkOriginalSchema, compression) });
}

async function inflatePayload(received: string, compression: Compression): Promise<Result<unknown, LinkProblem>> {
  const packed = findPackedPayload(received);
  if (!packed.ok) return packed;
  const bytes = fromBase64url(packed.value);
  if (!bytes.ok) return failWithLinkProblem('foreign');
  const inflated = await compression.inflate(bytes.value, MAX_INFLATED_BYTES);
  if (!inflated.ok) return failWithLinkProblem(inflated.error === 'tooLarge' ? 'tooLarge' : 'foreign');

  const json = await unpackLinkedCode(readJson(inflated.value));
  return json.ok ? json : failWithLinkProblem(json.error);
}

/**
 * Finds the repaired candidate with a valid checksum. If there is none, the most likely candidate determines the
 * problem.
 */
function findPackedPayload(received: string): Result<string, LinkProblem> {
  let likeliest: { readonly version: number; readonly checksum: string | undefined } | null = null;
  for (const candidate of runLinkCandidates(received)) {
    const found = /^v(\d{1,6})\.([^.]*)(?:\.([0-9a-f]{8}))?/.exec(candidate);
    if (found === null) continue;
    const [, digits, packed = '', checksum] = found;
    const version = Number(digits);
    if (version > LATEST_LINK_VERSION) return failWithLinkProblem('newer');
    if (version >= FIRST_LINK_VERSION && checksum === computeChecksum(packed)) return ok(packed);
    likeliest ??= { version, checksum };
  }
  if (likeliest === null) return failWithLinkProblem(/^v?\d*$/.test(received) ? 'cutOff' : 'foreign');
  if (likeliest.version < FIRST_LINK_VERSION) return failWithLinkProblem('foreign');
  // Programs that abbreviate a long URL put dots in place of the omitted part.
  const isShortened = /(?:…|\.\.)[\w-]/.test(received);
  return failWithLinkProblem(likeliest.checksum === undefined || isShortened ? 'cutOff' : 'changed');
}

const MAX_RUNS = 5_000;

const packedChoicesSchema = objectSchema({
  runs: listSchema(MAX_RUNS, v.tuple([integerSchema(0, MAX_STEP), integerSchema(0, MAX_STEP), textSchema(10_000)])),
  after: textSchema(16),
});

const fingerprintSchema = v.custom<string>((value) => typeof value === 'string' && /^[0-9a-f]{16}$/.test(value));

const listPartSchema = objectSchema({ playlist: plainObjectSchema, index: integerSchema(0, MAX_STEP) });

const listPayloadSchema = objectSchema({
  ...listPartSchema.members,
  position: v.exactOptional(
    objectSchema({ step: integerSchema(0, MAX_STEP), offsetUs: integerSchema(0, MAX_OFFSET_US) }),
  ),
  fingerprint: v.exactOptional(fingerprintSchema),
  view: linkViewSchema,
});

async function parseListLink(received: string, compression: Compression): Promise<Result<PageLink, LinkProblem>> {
  const inflated = await inflatePayload(received, compression);
  if (!inflated.ok) return inflated;
  const payload = v.safeParse(listPayloadSchema, inflated.value);
  if (!payload.success) return failWithLinkProblem('foreign');
  const listed = await readListPart(payload.output);
  if (!listed.ok) return listed;

  const { item } = listed.value;
  const { position = null, fingerprint = '' } = payload.output;
  const common = { fingerprint, view: { ...payload.output.view, ...listed.value.view } };
  if (item.slide === undefined && item.own === undefined)
    return ok({ ...common, kind: 'scene', scene: item.id, variant: item.variant, position });

  const scenario = item.own?.scenario ?? SLIDE_SCENARIO;
  const prepared = toLinkedScenario(await prepareScenario(ok(scenario)));
  if (!prepared.ok) return fail({ kind: 'scenario', message: prepared.error });
  const run = { scenario, position: position ?? { step: 0, offsetUs: 0 }, engine: FIRST_ENGINE_VERSION, branch: null };
  return ok({ ...common, ...run, kind: 'run', isListed: true });
}

async function readListPart({
  playlist,
  index,
}: v.InferOutput<typeof listPartSchema>): Promise<Result<{ item: PlaylistItem; view: LinkViewOptions }, LinkProblem>> {
  // Other links should not wait for it.
  const { validatePlaylist } = await import('../library/validate-playlist.ts');
  const lecture = validatePlaylist(playlist);
  if (!lecture.ok) return fail({ kind: 'scenario', message: lecture.error });

  const item = lecture.value.list[index];
  if (item === undefined) return failWithLinkProblem('foreign');
  return ok({ item, view: { list: formatLecture(lecture.value), item: index } });
}

const payloadSchema = objectSchema({
  scenario: plainObjectSchema,
  choices: v.exactOptional(packedChoicesSchema),
  engine: integerSchema(1, 1_000_000),
  step: integerSchema(0, MAX_STEP),
  offsetUs: v.exactOptional(integerSchema(0, MAX_OFFSET_US)),
  fingerprint: fingerprintSchema,
  branch: v.exactOptional(textSchema(200)),
  view: v.exactOptional(linkViewSchema),
});

async function* parsePayload(json: unknown): AsyncJob<Result<RunLink, LinkProblem>, number> {
  if (json === null) return failWithLinkProblem('foreign');
  const payload = v.safeParse(payloadSchema, json);
  if (!payload.success) return failWithLinkProblem('foreign');
  const { step, offsetUs = 0, engine, fingerprint, branch = null, view = {}, choices } = payload.output;
  const read = toLinkedScenario(await prepareScenario(validateScenario(payload.output.scenario)));
  const restored = read.ok && choices !== undefined ? yield* restoreChoices(read.value, choices) : read;
  if (!restored.ok) return fail({ kind: 'scenario', message: restored.error });
  const { scenario, same } = restored.value;
  const position = { step, offsetUs };
  const differ = same ? {} : { choicesDiffer: true };
  return ok({ kind: 'run', scenario, position, engine, fingerprint, branch, view, ...differ });
}

type LinkedScenario = Result<{ readonly scenario: Scenario; readonly same: boolean }, string>;

function toLinkedScenario(parsed: ParsedScenario): LinkedScenario {
  if (parsed.ok) return ok({ scenario: parsed.value, same: true });
  const [first] = parsed.error;
  const reason = first === undefined ? '' : `: ${formatScenarioProblem(first)}`;
  return fail(`The scenario in this link cannot be opened${reason}`);
}

/** Restores the packed choices by replaying the run, and validates the result like any other scenario. */
function* restoreChoices(
  { scenario }: { readonly scenario: Scenario },
  choices: PackedChoices,
): Job<LinkedScenario, number> {
  const unpacked = yield* unpackChoices(scenario, choices);
  if (!unpacked.ok) return unpacked;
  const read = toLinkedScenario(validateScenario(unpacked.value.scenario));
  return read.ok ? ok({ scenario: read.value.scenario, same: unpacked.value.same }) : read;
}

function readJson(bytes: Uint8Array): unknown {
  let json = '';
  for (let start = 0; start < bytes.length; start += 4096) {
    const chunk = bytes.subarray(start, start + 4096);
    if (chunk.some((byte) => byte > 0x7e)) return null;
    json += String.fromCharCode(...chunk);
  }
  try {
    return JSON.parse(json);
  } catch {
    return null;
  }
}

/** Encodes as base64url (RFC 4648, section 5) without padding, which needs no escaping in a link. */
export function toBase64url(bytes: Uint8Array): string {
  const binary = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Decodes base64url. Rejects other characters, and strings that are not the encoding of any bytes. */
export function fromBase64url(text: string): Result<Uint8Array, 'damaged'> {
  if (/[^\w-]/.test(text) || text.length % 4 === 1) return fail('damaged');

  const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
  const bytes = Uint8Array.from(binary, (character) => character.charCodeAt(0));
  // `atob` ignores the bits after the last byte, which must be zero.
  const lastGroup = bytes.subarray(bytes.length - (bytes.length % 3));
  return text.endsWith(toBase64url(lastGroup)) ? ok(bytes) : fail('damaged');
}
