import { readdirSync, readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import { SCENES } from 'virtual:scenes';
import { hash64 } from '#base/hash.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { toBase64url } from '#scenario/links/link.ts';
import { GOLDEN_LINK_SOURCES } from '../../golden/links.ts';

/** An input to open: a URL hash or the bytes of a file. */
export type FuzzInput = { readonly how: string } & ({ readonly link: string } | { readonly file: Uint8Array });

const read = (path: string): string => readFileSync(path, 'utf8');

const FILES = readdirSync('src/scenes')
  .filter((name) => name.endsWith('.json'))
  .map((name) => read(`src/scenes/${name}`));
const LINKS = [
  ...(JSON.parse(read('test/golden/links.json')) as readonly { readonly hash: string }[]).map(({ hash }) => hash),
  ...SCENES.map(({ id, variants = [] }, index) => `#/scene/${[id, ...variants.slice(0, 1)].join('/')}?s=${index}&l=en`),
];
/** Small scenarios, which are quick to simulate. */
const SCENARIOS: readonly string[] = [...GOLDEN_LINK_SOURCES.map(({ scenario }) => JSON.stringify(scenario)), ...FILES];

/** Returns the `nth` mutated link or file. The result depends only on `nth`. */
export function createMutatedInput(nth: number): FuzzInput {
  const dice = new RandomStream(nth);
  const { kind, make } = dice.pick(KINDS);
  const made = make(dice);
  return typeof made === 'string' ? { how: `${kind} ${nth}`, link: made } : { how: `${kind} ${nth}`, file: made };
}

const KINDS: readonly { readonly kind: string; readonly make: (dice: RandomStream) => string | Uint8Array }[] = [
  { kind: 'the text of a link', make: (dice) => mutateText(dice, dice.pick(LINKS), LINKS) },
  { kind: 'what a link holds', make: (dice) => packLink(dice, createPayload(dice)) },
  { kind: 'the text of a file', make: (dice) => encodeFile(dice, mutateText(dice, dice.pick(SCENARIOS), SCENARIOS)) },
  {
    kind: 'what a file holds',
    make: (dice) => encodeFile(dice, JSON.stringify(mutateValue(dice, scenarioFrom(dice)))),
  },
];

function mutateText(dice: RandomStream, text: string, others: readonly string[]): string {
  let changed = text;
  for (let times = dice.between(1, 3); times > 0; times--) {
    const from = dice.between(0, changed.length);
    const to = Math.min(changed.length, from + dice.between(0, dice.chance(80) ? 12 : 2_000));
    const before = changed.slice(0, from);
    const part = changed.slice(from, to);
    const after = changed.slice(to);
    changed = dice.pick<() => string>([
      () => before,
      () => before + after,
      () => before + part + part + after,
      () => before + part.repeat(dice.between(2, 50)) + after,
      () => before + noise(dice) + after,
      () => before + dice.pick(others).slice(from),
      () => before + encodeURIComponent(part.replace(/[\ud800-\udfff]/g, '')) + after,
      () => before + part.replace(/./gs, (character) => `&#${character.charCodeAt(0)};`) + after,
      () => before + part.toUpperCase() + after,
    ])();
  }
  return changed;
}

const SPECIAL_CHARACTERS = [
  '"',
  '{',
  '}',
  '[',
  ']',
  ',',
  ':',
  '\\',
  '%',
  '%2',
  '#',
  '.',
  '=\n',
  '\n> ',
  '\u0000',
  '\u200b',
  '\ud800',
];
const SPECIAL_TOKENS = [
  'null',
  '1e999',
  '-0',
  '__proto__',
  'constructor',
  '“',
  '。',
  '😀',
  '<wbr>',
  '//',
  '/*',
  '&amp;',
];

function noise(dice: RandomStream): string {
  return Array.from({ length: dice.between(1, 4) }, () => dice.pick([...SPECIAL_CHARACTERS, ...SPECIAL_TOKENS])).join(
    '',
  );
}

type Node = { [name: string]: unknown };

function scenarioFrom(dice: RandomStream): Node {
  return JSON.parse(dice.pick(SCENARIOS)) as Node;
}

const EXTREMES: readonly unknown[] = [
  ...[0, 1, 2, 9, -1, 0.001, 0.5, 1_000, 1_000_000_000, 1e300, 4_294_967_295],
  ...['', 'S1', 'S9', 'C9', 'S1>S2#1', 'leader', 'set x 3', 'get x', 'x'.repeat(3_000)],
  ...[null, true, false, [], {}, [0.001, 0.001], [0, 1_000_000_000], 'sessions', 'S1.up && any(down)'],
];

/** Replaces, removes or duplicates some members of a value, or copies them from another scenario. */
function mutateValue(dice: RandomStream, value: Node): Node {
  for (let times = dice.pick([1, 1, 1, 2, 4]); times > 0; times--) {
    const members = listMembers(value);
    const { parent, name } = dice.pick(members);
    const old = parent[name];
    const donor = dice.pick(listMembers(scenarioFrom(dice)));
    const alike = EXTREMES.filter((other) => typeof other === (old === undefined ? 'number' : typeof old));
    const set = (key: string, part: unknown): void => {
      parent[key] = structuredClone(part);
    };
    dice.pick([
      () => set(name, dice.pick(EXTREMES)),
      // Values of the same type, which are more likely to pass validation.
      () => set(name, dice.pick(alike)),
      () => set(name, dice.pick(alike)),
      () => set(name, dice.pick(alike)),
      () => set(name, donor.parent[donor.name]),
      () => set(donor.name, donor.parent[donor.name]),
      () => (Array.isArray(parent) ? parent.splice(Number(name), 1) : Reflect.deleteProperty(parent, name)),
      () => Array.isArray(old) && set(name, Array.from({ length: dice.between(2, 90) }, (): unknown => old).flat()),
    ])();
  }
  return value;
}

/** Lists every member of every nested object and array. */
function listMembers(value: Node): { readonly parent: Node; readonly name: string }[] {
  const members = Object.keys(value).map((name) => ({ parent: value, name }));
  for (const member of Object.values(value)) {
    if (typeof member === 'object' && member !== null) members.push(...listMembers(member as Node));
  }
  return members.length > 0 ? members : [{ parent: value, name: 'raftlight' }];
}

function createPayload(dice: RandomStream): Node {
  const { library: _, variants: __, ...scenario } = scenarioFrom(dice);
  const far = dice.chance(90) ? 900 : 1_000_000_000;
  const payload: Node = { scenario, engine: 1, step: dice.between(0, far), fingerprint: '0123456789abcdef' };
  if (dice.chance(20)) {
    const ranks = Array.from({ length: dice.between(1, 60) }, () => 'AAAABBCDEFGx_'.charAt(dice.between(0, 12))).join(
      '',
    );
    payload['choices'] = { runs: [[0, dice.between(0, 200), ranks]], after: '00000000' };
  }
  return dice.chance(90) ? mutateValue(dice, payload) : payload;
}

/** Packs any payload into a link with a valid checksum. */
function packLink(dice: RandomStream, payload: Node): string {
  const packed = toBase64url(deflateRawSync(JSON.stringify(payload)));
  const version = (payload['choices'] === undefined) === dice.chance(98) ? 1 : 2;
  return `#/run/v${version}.${packed}.${hash64(packed).slice(0, 8)}`;
}

/** Encodes the text in one of the ways that editors save files. */
function encodeFile(dice: RandomStream, text: string): Uint8Array {
  return dice.pick<() => Uint8Array>([
    () => Buffer.from(text),
    () => Buffer.from(text),
    () => Buffer.from(`\ufeff${text}`, 'utf16le'),
    () => Buffer.from(`\ufeff${text.replace(/\n/g, '\r\n')}`),
    () => Buffer.from(text, 'latin1'),
    () => Buffer.from(text, 'utf16le').subarray(dice.between(0, 1)),
  ])();
}
