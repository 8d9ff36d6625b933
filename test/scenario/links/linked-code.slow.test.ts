import { expect, it } from 'vitest';
import { hash64 } from '#base/hash.ts';
import { LISTING_1 } from '#languages/code/model/packing/listing-1.ts';
import { LISTING_2_EDITS } from '#languages/code/model/packing/listing-2.ts';
import { LISTING_3_ROWS } from '#languages/code/model/packing/listing-3.ts';
import { packCode, unpackCode } from '#languages/code/model/packing/packed-code.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import {
  appendLinkOriginal,
  appendLinkScreen,
  encodeListLink,
  encodeRunLink,
  parseLink,
} from '#scenario/links/link.ts';
import { createScenarioPatch } from '#scenario/links/link-screen.ts';
import type { Scenario } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { EDITABLE_FLAGS } from '../../languages/code/paths/random-inputs.ts';
import { editCode, listSmallEdits, RAFT_CODE } from '../../languages/code/programs.ts';

const PLAIN = defaultScenario;
const EDITED = { ...PLAIN, code: editCode({ 'vote.persist': '# 不保存\npass' }) };
const MOMENT = { position: { step: 3, offsetUs: 0 }, fingerprint: '0123456789abcdef', view: {} };
const encode = (scenario: Scenario) => encodeRunLink({ ...MOMENT, scenario, branch: null }, deflateCompression);

it('never changes a frozen listing', () => {
  expect(hash64(LISTING_1)).toBe('2977296c5028a65e');
  expect(hash64(LISTING_2_EDITS.join('\n'))).toBe('711f48a9de5919be');
  expect(hash64(JSON.stringify([...LISTING_3_ROWS]))).toBe('9466ee78586c1941');
});

it.each([1, 2])('restores the former countVote from listing %i', (listing) => {
  const unpacked = unpackCode([listing, 'p']);
  const rows = unpacked.ok ? unpacked.value.split('\n') : [];

  expect(rows.filter((row) => row === '  if voter in answered:')).toHaveLength(2);
});

it('has frozen today’s listing under every combination of switches', () => {
  for (let bits = 0; bits < 32; bits++) {
    const switches = Object.fromEntries(
      [...EDITABLE_FLAGS, 'snapshots'].map((name, bit) => [name, ((bits >> bit) & 1) === 1]),
    );
    expect(packCode(editCode({}, switches))).toHaveLength(2);
  }
});

it.each([[''], [RAFT_CODE.trim()], [RAFT_CODE.replaceAll('\n', '\r\n')], [`${'#\n'.repeat(2000)}${RAFT_CODE}`]])(
  'restores any text exactly (%#)',
  (text) => {
    expect(unpackCode(packCode(text))).toEqual({ ok: true, value: text });
  },
);

it.each([
  [[5, ''], 'newer'],
  [[1, '', 9999], 'foreign'],
  [[1, '', {}], 'foreign'],
])('refuses %j', (packed, error) => {
  expect(unpackCode(packed)).toEqual({ ok: false, error });
});

it('adds at most 200 characters for a changed line', async () => {
  const longest = editCode({
    'send.request': 'send(peer, AppendEntries(currentTerm, me, prevLogIndex, prevLogTerm, entries, log.lastIndex))',
  });
  const links = await Promise.all(
    [longest, ...listSmallEdits().map(({ text }) => text)].map((code) => encode({ ...PLAIN, code })),
  );
  const added = Math.max(...links.map(({ length }) => length)) - (await encode(PLAIN)).length;
  expect(added).toBeLessThanOrEqual(200);
});

const patch = createScenarioPatch(PLAIN, EDITED);
const original = { run: patch, forkStep: 0, cursor: { step: 0, atUs: 0 }, fingerprint: '' };
const beside = { patch, names: ['a', 'b'] as [string, string], step: 0, fingerprint: '', isCurrent: true };
const list = [{ id: 'own-1', variant: null, own: { minutes: 1, scenario: EDITED } }];

it.each([
  ['the run', () => encode(EDITED), { scenario: { code: EDITED.code } }],
  [
    'a playlist',
    () => encodeListLink({ ...MOMENT, list, index: 0 }, deflateCompression),
    { scenario: { code: EDITED.code } },
  ],
  ['the original', async () => appendLinkOriginal(await encode(PLAIN), original, deflateCompression), { original }],
  [
    'a compared run',
    async () => appendLinkScreen(await encode(PLAIN), { beside }, deflateCompression),
    { screen: { beside } },
  ],
])('keeps code in %s, briefly', async (_, create, value) => {
  const link = await create();
  expect(link).toMatch(/^#\/\w+\/v7\..{1,800}$/);
  expect(await parseLink(link, deflateCompression)).toMatchObject({ value });
});

it('names the line of invalid code', async () => {
  const parsed = await parseLink(await encode({ ...PLAIN, code: 'on start():\n  go()' }), deflateCompression);
  expect(JSON.stringify(parsed)).toContain('line 2, column 3');
});
