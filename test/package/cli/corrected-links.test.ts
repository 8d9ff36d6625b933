import { expect, it } from 'vitest';
import { encodeRunLink } from '#scenario/links/link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { en } from '#texts/en/index.ts';
import { buildMismatchedLinks, withEngine } from '../../scenario/links/mismatched-links.ts';
import { runCliInMemory } from './memory-io.ts';

const links = await buildMismatchedLinks();
const corrected = en.links.differs.correction(5);
const unknown = en.links.differs.unknown(5);

async function listWarnings(hash: string): Promise<string[]> {
  const { errors } = await runCliInMemory(['why', hash], {});
  return [...errors.matchAll(/^warning: (.*)$/gm)].map(([, warning = '']) => warning);
}

it.each([
  ['an older run link', withEngine(links.run, 2), [corrected]],
  ['today’s run link', links.run, [unknown]],
  ['a scene link', links.scene, [corrected]],
  ['a list link', links.ownScene, [corrected]],
  ['the second run of an older comparison', withEngine(links.beside, 2), [corrected]],
  ['the second run of today’s comparison', links.beside, [unknown]],
  ['an older link that matches', withEngine(links.matching, 2), []],
  ['a link without a fingerprint', '#/scene/first-election?s=5', []],
])('checks the fingerprint of %s', async (_, hash, warnings) => {
  expect(await listWarnings(hash)).toEqual(warnings);
});

it('names the correction if the run ends before the link’s moment', async () => {
  const scenario = { raftlight: 1, servers: 3, timers: { frozen: true } } as const;
  const link = { scenario, position: { step: 5, offsetUs: 0 }, fingerprint: '0'.repeat(16), branch: null, view: {} };

  expect(await listWarnings(withEngine(await encodeRunLink(link, deflateCompression), 2))).toContain(corrected);
});

it('names a correction only in the rows of a class whose links are older', async () => {
  const text = `Name,Link\nAda,${withEngine(links.task, 2)}\nBo,${links.task}\n`;
  const { output } = await runCliInMemory(['check', 'class.csv', '--json'], { 'class.csv': text });

  expect(JSON.parse(output)).toMatchObject({ rows: [{ warnings: [corrected] }, { warnings: [unknown] }] });
});
