import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseLink } from '#scenario/links/link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { sampleCases } from '../../level.ts';

/** Parses a URL hash, and returns the link or the reason why it is invalid. */
async function read(hash: string): Promise<unknown> {
  const outcome = await parseLink(hash, deflateCompression);
  return outcome.ok ? outcome.value : outcome.error.kind;
}

const published = JSON.parse(readFileSync('test/golden/links.json', 'utf8')) as readonly { readonly hash: string }[];
const runs = published.map(({ hash }) => hash);
const SCENES = [
  '#/scene/figure-3-8',
  '#/scene/old-term-trap/off?s=12&u=5&l=en&m=stage',
  '#/scene/same-log?list=lecture',
];
const links = [...sampleCases(runs, 6), ...SCENES];

/** Returns the hash as the browser's address bar encodes it. */
const asAddress = (text: string): string => new URL(`https://example.org/${text}`).hash;
const wrapped = (text: string, end: string, width = 72): string =>
  text.replace(new RegExp(`(.{${width}})(?=.)`, 'g'), `$1${end}`);
/** Encodes a link as in a quoted-printable mail, whose lines have at most 76 characters. */
const asMail = (hash: string): string => wrapped(hash.replace(/=/g, '=3D'), '=\n');

const CHANGES: readonly (readonly [how: string, change: (hash: string) => string])[] = [
  ...['.', ',', ';', ':', '!', '?', ')', ']', '}', '>', "'", '"', '…', '...', '**', '_', '/'].map(
    (mark) => [`with ${mark} behind it`, (hash: string) => hash + mark] as const,
  ),
  ...['。', '，', '”', '’', '»', '“', '」', '）', '؟', '।', '）。请看'].map(
    (mark) => [`with ${mark} behind it`, (hash: string) => hash + mark] as const,
  ),
  ['in brackets of a text', (hash) => `${hash}) and then a word.`],
  ['with its address, in angle brackets', (hash) => `<https://example.org/raftlight/${hash}>`],
  ['in quotes', (hash) => `"${hash}"`],
  ['with a space in it', (hash) => `${hash.slice(0, 16)} ${hash.slice(16)}`],
  ['in several lines', (hash) => wrapped(hash, '\r\n', 10)],
  ['in a quoted mail', (hash) => wrapped(hash, '\n> ', 20)],
  ['in a mail that was quoted twice', (hash) => wrapped(hash, '\n> > ', 20)],
  ['in a mail as it is sent', asMail],
  ['in a mail as it is sent, without its line breaks', (hash) => hash.replace(/=/g, '=3D')],
  ['with soft hyphens', (hash) => wrapped(hash, '\u00ad', 9)],
  ['with characters without a width', (hash) => `\u200b${wrapped(hash, '\u200b\u2060', 11)}\ufeff`],
  ['with percent signs', (hash) => hash.replace(/[#/?=&]/g, encodeURIComponent)],
  ['with percent signs, twice', (hash) => encodeURIComponent(encodeURIComponent(hash))],
  ['with entities', (hash) => hash.replace(/&/g, '&amp;').replace(/-/g, '&shy;-').replace(/\//g, '&#x2F;')],
  ['with an entity that was written again', (hash) => hash.replace(/&/g, '&amp;amp;')],
  ['with the names of invisible characters', (hash) => wrapped(hash, '&ZeroWidthSpace;', 30)],
  ['with places where the line may break', (hash) => wrapped(hash, '<wbr>', 30)],
  ['with a second #', (hash) => `#${hash}`],
  ['with the place of a page before it', (hash) => `#comments${hash}`],
  ['with the place of a page behind it', (hash) => `${hash}#more-123`],
  ['with an address of its own behind it', (hash) => `${hash}#/elsewhere`],
  ['with what a tracker adds', (hash) => `${hash}${hash.includes('?') ? '&' : '?'}utm_source=chat&fbclid=IwAR-0_x`],
  ['with what a tracker adds in its own way', (hash) => `${hash}&sa=D&source=editors&ust=1612`],
  ['with a question mark too many', (hash) => `${hash}?utm_source=chat`],
  ['with a part to be marked', (hash) => `${hash}:~:text=leader`],
];

describe('a received link', () => {
  it.each(CHANGES)('%s opens as it was sent', async (_, change) => {
    for (const hash of links) {
      const meant = await read(hash);
      expect(typeof meant, hash).toBe('object');
      const arrived = change(hash);
      expect(await read(arrived), arrived).toEqual(meant);
      if (arrived.startsWith('#')) expect(await read(asAddress(arrived)), asAddress(arrived)).toEqual(meant);
    }
  });

  it('opens with hyphens that were added, or made into dashes', async () => {
    const hash = runs.find((run) => run.includes('--')) ?? '';
    const meant = await read(hash);
    expect(typeof meant).toBe('object');
    expect(await read(hash.replace(/---/g, '—').replace(/--/g, '–'))).toEqual(meant);
    expect(await read(hash.replace(/-/g, '\u2011'))).toEqual(meant);
    for (const run of runs) expect(await read(wrapped(run, '-\n', 60))).toEqual(await read(run));
  });
});

describe('a link that cannot be opened', () => {
  const [run = ''] = runs;

  it('is reported as truncated wherever its end is missing', async () => {
    for (let length = '#/r'.length; length < run.length; length++) {
      expect(await read(run.slice(0, length)), `${length} characters`).toBe('cutOff');
    }
    expect(await read(`${run.slice(0, 40)}…${run.slice(-12)}`)).toBe('cutOff');
    expect(await read(`${run.slice(0, 40)}. And then`)).toBe('cutOff');
    expect(await read('#/scene/')).toBe('cutOff');
  });

  it.each([
    ['one letter less', run.replace(/(.{50})./, '$1'), 'changed'],
    ['all letters small', run.toLowerCase(), 'changed'],
    ['a later version', '#/run/v8.AAAA.00000000', 'newer'],
    ['a later version, with something behind it', '#/run/v12.AAAA.00000000).', 'newer'],
    ['a number that cannot be', '#/scene/figure-3-8?s=-1', 'changed'],
    ['another page', '#/elsewhere/42', 'foreign'],
    ['another page of that name', '#/run/marathon', 'foreign'],
    ['a scene that there is not', '#/scene/figure-9-9.', 'noScene'],
    ['a variant that there is not', '#/scene/old-term-trap/of', 'noScene'],
  ])('reports the reason: %s', async (_, hash, kind) => {
    expect(await read(hash)).toBe(kind);
  });
});

it('an unknown scene gets the closest match as a suggestion', async () => {
  const meant = async (hash: string): Promise<unknown> => {
    const outcome = await parseLink(hash, deflateCompression);
    return outcome.ok || outcome.error.kind !== 'noScene' ? null : outcome.error.meant;
  };
  expect(await meant('#/scene/old-term-trp')).toBe('old-term-trap');
  expect(await meant('#/scene/old-term-trap/of).')).toBe('old-term-trap/off');
  expect(await meant('#/scene/nothing-like-it')).toBeNull();
});

it.each(['', '#', '#/', '#/.', '#)', '#/?utm_source=chat', '#?fbclid=x', '#:~:text=leader'])(
  '%j is the page itself',
  async (hash) => expect(await read(hash)).toEqual({ kind: 'home' }),
);
