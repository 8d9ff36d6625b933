import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { canonicalJson, type Json } from '#base/canonical.ts';
import { hash64 } from '#base/hash.ts';
import { sha1Low32Bits } from '#base/sha1.ts';

/** A reference implementation of 64-bit FNV-1a over UTF-8 bytes, following its specification. */
function fnv1a(text: string): string {
  let hash = 0xcbf29ce484222325n;
  for (const byte of new TextEncoder().encode(text))
    hash = ((hash ^ BigInt(byte)) * 0x100000001b3n) & 0xffffffffffffffffn;
  return hash.toString(16).padStart(16, '0');
}

/** Returns an equal value with the keys of every object reordered. */
function shuffled(value: Json): Json {
  if (value === null || typeof value !== 'object') return value;
  if (Array.isArray(value)) return (value as readonly Json[]).map(shuffled);
  const members = Object.entries(value).map(([key, member]) => [key, shuffled(member ?? null)]);
  return Object.fromEntries(members.reverse()) as Json;
}

describe('hash64', () => {
  test('returns the published values', () => {
    // From the test vectors of FNV's reference implementation.
    expect(hash64('')).toBe('cbf29ce484222325');
    expect(hash64('a')).toBe('af63dc4c8601ec8c');
    expect(hash64('b')).toBe('af63df4c8601f1a5');
    expect(hash64('fo')).toBe('08985907b541d342');
    expect(hash64('foobar')).toBe('85944171f73967e8');
  });

  test('hashes the UTF-8 encoding of characters of one to four bytes', async () => {
    for (const text of ['é', '←', '𝄞', 'x←3 é𝄞', '\u007f\u0080\u07ff\u0800\uffff\u{10000}\u{10ffff}']) {
      expect(hash64(text)).toBe(fnv1a(text));
    }
    await fc.assert(
      fc.property(fc.string({ unit: 'grapheme', maxLength: 80 }), (text) => {
        expect(hash64(text)).toBe(fnv1a(text));
      }),
      { seed: 64, numRuns: 500 },
    );
  });
});

test('sha1End matches the end of the SHA-1 digest for any length and characters', () => {
  const texts = [
    '',
    'FOO',
    'abc',
    '文件 é 🙂',
    'half \ud83d',
    ...[54, 55, 56, 63, 64, 200].map((length) => 'x'.repeat(length)),
  ];
  const known = texts.map((text) => createHash('sha1').update(text).digest().readUInt32BE(16));
  expect(texts.map(sha1Low32Bits)).toEqual(known);
});

describe('canonical', () => {
  test('writes keys in code-unit order, without whitespace, and omits undefined', () => {
    expect(canonicalJson({ b: 1, a: [true, null, 'x"'], Z: { y: 1, x: undefined }, 10: 0, 9: 0 })).toBe(
      '{"10":0,"9":0,"Z":{"y":1},"a":[true,null,"x\\""],"b":1}',
    );
    expect([canonicalJson(null), canonicalJson(-1), canonicalJson('←'), canonicalJson([]), canonicalJson({})]).toEqual([
      'null',
      '-1',
      '"←"',
      '[]',
      '{}',
    ]);
  });

  test('does not depend on key insertion order, and can be parsed back', async () => {
    await fc.assert(
      fc.property(fc.jsonValue({ maxDepth: 4 }), (value) => {
        const plain = JSON.parse(JSON.stringify(value)) as Json;
        expect(canonicalJson(shuffled(plain))).toBe(canonicalJson(plain));
        expect(JSON.parse(canonicalJson(plain))).toEqual(plain);
      }),
      { seed: 17, numRuns: 500 },
    );
  });
});
