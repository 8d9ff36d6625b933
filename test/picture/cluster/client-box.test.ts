import { expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { layOutCluster } from '#picture/cluster/cluster-layout.ts';
import { buildHostFigure } from '#picture/cluster/hosts.ts';
import { clientBox } from '#picture/cluster/ring.ts';
import { expandBox, isBoxInside, ORIGIN } from '#picture/layout/point.ts';
import { en } from '#texts/en/index.ts';
import { texts as zhHans } from '#texts/zh-Hans/index.ts';
import { readLink } from '../../story/link-runs.ts';
import { listTextBoxes } from '../figure-inputs.ts';
import { createFigureInputAt } from '../moments.ts';

it.each([
  ['English', en],
  ['Chinese', zhHans],
])('a client’s box has room around “unknown” in %s', (_, texts) => {
  const input = createFigureInputAt(readLink('do=cut-off-leader@600ms,set-x-2@620ms,heal@1400ms'), 1600);
  const { hosts, links } = input.timeline.worldAt(input.step);
  const addresses = hosts.map(({ address }) => address);
  const layout = layOutCluster(addresses, links, { width: 520, height: 320 }, true);
  const context = { ...input, texts, layout, spec: input.timeline.spec, showsClientState: true };

  const words = listTextBoxes(buildHostFigure(at(hosts, hosts.length - 1), context).marks);
  expect(words.map(({ text }) => text)).toEqual(['C1', texts.requests.told.unknown]);
  expect(words.filter((box) => !isBoxInside(expandBox(box, 3), clientBox(ORIGIN, layout.ring)))).toEqual([]);
});
