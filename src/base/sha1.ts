import { at } from './assert.ts';

const rotateLeft = (word: number, by: number): number => (word << by) | (word >>> (32 - by));

const ROUNDS = [
  { constant: 0x5a827999, mix: (b: number, c: number, d: number) => (b & c) | (~b & d) },
  { constant: 0x6ed9eba1, mix: (b: number, c: number, d: number) => b ^ c ^ d },
  { constant: 0x8f1bbcdc, mix: (b: number, c: number, d: number) => (b & c) | (b & d) | (c & d) },
  { constant: 0xca62c1d6, mix: (b: number, c: number, d: number) => b ^ c ^ d },
] as const;

/**
 * Returns the last 32 bits of the SHA-1 (FIPS 180-4) of a string. The browser's implementation is asynchronous, so a
 * run cannot use it.
 */
export function sha1Low32Bits(text: string): number {
  const bytes = [...encodeUtf8(text), 0x80];
  const bits = 8 * (bytes.length - 1);
  while (bytes.length % 64 !== 56) bytes.push(0);
  for (let shift = 56; shift >= 0; shift -= 8) bytes.push(shift >= 32 ? 0 : (bits >>> shift) & 0xff);
  let hash: readonly number[] = [0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0];
  for (let start = 0; start < bytes.length; start += 64) {
    const digest = compressBlock(messageSchedule(bytes.slice(start, start + 64)), hash);
    hash = hash.map((word, index) => (word + at(digest, index)) | 0);
  }
  return at(hash, 4) >>> 0;
}

/** Not every JavaScript engine has TextEncoder. As in TextEncoder, a lone surrogate is encoded as U+FFFD. */
function encodeUtf8(text: string): readonly number[] {
  const escaped = encodeURIComponent(text.replace(/\p{Surrogate}/gu, '\ufffd'));
  return (escaped.match(/%..|./g) ?? []).map((byte) =>
    byte.length === 1 ? byte.charCodeAt(0) : Number.parseInt(byte.slice(1), 16),
  );
}

function messageSchedule(block: readonly number[]): readonly number[] {
  const words = Array.from({ length: 16 }, (_, word) =>
    block.slice(4 * word, 4 * word + 4).reduce((sum, byte) => (sum << 8) | byte, 0),
  );
  const before = (back: number): number => at(words, words.length - back);
  while (words.length < 80) words.push(rotateLeft(before(3) ^ before(8) ^ before(14) ^ before(16), 1));
  return words;
}

function compressBlock(words: readonly number[], hash: readonly number[]): readonly number[] {
  let [a = 0, b = 0, c = 0, d = 0, e = 0] = hash;
  words.forEach((word, index) => {
    const { constant, mix } = ROUNDS[Math.floor(index / 20)] ?? ROUNDS[0];
    const sum = (rotateLeft(a, 5) + mix(b, c, d) + e + constant + word) | 0;
    [a, b, c, d, e] = [sum, a, rotateLeft(b, 30), c, d];
  });
  return [a, b, c, d, e];
}
