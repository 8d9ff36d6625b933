import { deflateRawSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { hash64 } from '#base/hash.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { canonicalScenario } from '#scenario/format.ts';
import {
  encodeRunLink,
  fromBase64url,
  isLinkTooLong,
  parseLink,
  type RunLink,
  toBase64url,
} from '#scenario/links/link.ts';
import { formatSceneLink, type SceneLink } from '#scenario/links/scene-link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { sampleSize } from '../../level.ts';
import { anyScenario } from '../arbitrary.ts';

const moment: Omit<RunLink, 'kind' | 'engine'> = {
  scenario: defaultScenario,
  position: { step: 120, offsetUs: 350 },
  fingerprint: '0123456789abcdef',
  branch: 'what if S1 crashes — später',
  view: { panels: ['ring', 'logs'], language: 'en', mode: 'presentation' },
};

/** Wraps any payload in a link with a valid checksum. */
function linkWithPayload(payload: string | Uint8Array): string {
  const packed = toBase64url(deflateRawSync(payload));
  return `#/run/v1.${packed}.${hash64(packed).slice(0, 8)}`;
}

async function kindOf(hash: string): Promise<string> {
  const outcome = await parseLink(hash, deflateCompression);
  if (outcome.ok) return 'ok';
  expect(outcome.error.message).toMatch(/^[A-Z].*[^ ]$/);
  return outcome.error.kind;
}

describe('base64url', () => {
  it('round-trips every sequence of bytes', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 80 }), (bytes) => {
        const text = toBase64url(bytes);
        expect(text).toBe(Buffer.from(bytes).toString('base64url'));
        expect(fromBase64url(text)).toEqual({ ok: true, value: bytes });
      }),
      { seed: 1 },
    );
  });

  it.each(['A', 'AB', 'a+b=', 'ä'])('refuses %s', (text) => {
    expect(fromBase64url(text).ok).toBe(false);
  });
});

describe('run links', () => {
  it('round-trip everything', async () => {
    await fc.assert(
      fc.property(anyScenario, fc.nat(1_000_000), async (scenario, step) => {
        const hash = await encodeRunLink({ ...moment, scenario, position: { step, offsetUs: 0 } }, deflateCompression);
        expect(hash).toMatch(/^#\/run\/v7\.[A-Za-z0-9_-]+\.[0-9a-f]{8}$/);
        const expected = { ...moment, kind: 'run', engine: 4, position: { step, offsetUs: 0 } };
        expect(await parseLink(hash, deflateCompression)).toEqual({
          ok: true,
          value: { ...expected, scenario: canonicalScenario(scenario) },
        });
      }),
      { seed: 4, numRuns: sampleSize(30, 100) },
    );
  });

  it('are short for the first page', async () => {
    expect(isLinkTooLong(`https://example.org/raftlight/${await encodeRunLink(moment, deflateCompression)}`)).toBe(
      false,
    );
    expect(isLinkTooLong('x'.repeat(2001))).toBe(true);
  });

  it('detect every single change', async () => {
    const hash = await encodeRunLink(moment, deflateCompression);
    for (let place = '#/run/v1.'.length; place < hash.length; place++) {
      const other = hash[place] === 'A' ? 'B' : 'A';
      const changed = hash.slice(0, place) + other + hash.slice(place + 1);
      expect(await kindOf(changed)).toMatch(/changed|cutOff/);
      expect(await kindOf(hash.slice(0, place))).toBe('cutOff');
    }
  });

  it('never throw on any input', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), async (noise) => {
        for (const hash of [
          noise,
          `#${noise}`,
          `#/run/${noise}`,
          `#/run/v1.${noise}`,
          `#/scene/${noise}`,
          linkWithPayload(noise),
        ]) {
          expect(typeof (await parseLink(hash, deflateCompression)).ok).toBe('boolean');
        }
      }),
      { seed: 5, numRuns: sampleSize(50, 200) },
    );
    await fc.assert(
      fc.property(fc.uint8Array(), async (bytes) => {
        const packed = toBase64url(bytes);
        expect(await kindOf(`#/run/v1.${packed}.${hash64(packed).slice(0, 8)}`)).not.toBe('ok');
      }),
      { seed: 6, numRuns: sampleSize(50, 200) },
    );
  });

  it.each([
    ['#/elsewhere', 'foreign'],
    ['#x', 'foreign'],
    ['#/run/', 'cutOff'],
    ['#/run/v8.AAAA.00000000', 'newer'],
    ['#/run/v0.AAAA.00000000', 'foreign'],
    ['#/run/v1.AAAA.00000000', 'changed'],
    ['#/run/v1.AAAA', 'cutOff'],
    [`#/run/v1.${'A'.repeat(1_000_000)}.00000000`, 'tooLarge'],
    [linkWithPayload('A'.repeat(50_000_000)), 'tooLarge'],
    [linkWithPayload('{}'), 'foreign'],
    [linkWithPayload('[]'), 'foreign'],
    [linkWithPayload('{"scenario":'), 'foreign'],
    [linkWithPayload(new Uint8Array([200, 201])), 'foreign'],
    [linkWithPayload('{"engine":1,"fingerprint":"0123456789abcdef","scenario":{},"step":1e999}'), 'foreign'],
    [linkWithPayload('{"engine":1,"fingerprint":"0123456789abcdef","scenario":{},"step":1}'), 'scenario'],
    [linkWithPayload('{"engine":1,"fingerprint":"0123456789abcdef","scenario":{"raftlight":2},"step":1}'), 'scenario'],
    [
      linkWithPayload(
        '{"engine":1,"fingerprint":"0123456789abcdef","scenario":{"raftlight":1,"servers":3,"__proto__":{"seed":1}},"step":1}',
      ),
      'scenario',
    ],
    [
      linkWithPayload(
        '{"engine":1,"fingerprint":"0123456789abcdef","scenario":{"raftlight":1,"servers":3},"step":1,"__proto__":{}}',
      ),
      'foreign',
    ],
    [
      linkWithPayload(
        `{"engine":1,"fingerprint":"0123456789abcdef","scenario":{"raftlight":1,"servers":3,"view":${'['.repeat(400_000)}},"step":1}`,
      ),
      'foreign',
    ],
  ])('%.80s is %s', async (hash, expected) => {
    expect(await kindOf(hash)).toBe(expected);
    expect(({} as { seed?: number }).seed).toBeUndefined();
  });

  it('an empty hash is the home route', async () => {
    for (const hash of ['', '#', '#/'])
      expect(await parseLink(hash, deflateCompression)).toEqual({ ok: true, value: { kind: 'home' } });
  });
});

describe('scene links', () => {
  const scene: SceneLink = { kind: 'scene', scene: 'figure-8', variant: null, position: null, view: {} };

  it.each<[SceneLink, string]>([
    [scene, '#/scene/figure-8'],
    [{ ...scene, variant: 'off' }, '#/scene/figure-8/off'],
    [{ ...scene, position: { step: 12, offsetUs: 0 } }, '#/scene/figure-8?s=12'],
    [
      { ...scene, variant: 'off', position: { step: 12, offsetUs: 5 }, view: { language: 'de', mode: 'presentation' } },
      '#/scene/figure-8/off?s=12&u=5&l=de&m=stage',
    ],
    [{ ...scene, position: { step: 12, offsetUs: 0 }, fingerprint: '0123abcd' }, '#/scene/figure-8?s=12&h=0123abcd'],
    [{ ...scene, view: { panels: ['ring', 'a b'] } }, '#/scene/figure-8?p=ring,a%20b'],
    [{ ...scene, view: { mode: 'embed', theme: 'dark' } }, '#/scene/figure-8?m=embed&t=dark'],
  ])('%j is %s', async (link, hash) => {
    expect(formatSceneLink(link)).toBe(hash);
    expect(await parseLink(hash, deflateCompression)).toEqual({ ok: true, value: link });
  });

  it.each([
    ['#/scene/', 'cutOff'],
    ['#/scene/../x', 'foreign'],
    ['#/scene/no-such-scene', 'noScene'],
    ['#/scene/figure-8?s=-1', 'changed'],
    ['#/scene/figure-8?s=1&h=12', 'changed'],
    ['#/scene/figure-8?s=99999999999', 'changed'],
  ])('%s is %s', async (hash, expected) => {
    expect(await kindOf(hash)).toBe(expected);
  });
});
