import { expect, it } from 'vitest';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterAction } from '#engine/cluster/types.ts';
import { nameChanges } from '#texts/describe/action-groups.ts';
import { en } from '#texts/en/index.ts';
import type { Texts } from '#texts/texts.ts';
import { texts as zhHans } from '#texts/zh-Hans/index.ts';

const each = (what: 'crash' | 'restart', ...servers: number[]): ClusterAction[] =>
  servers.map((server) => ({ do: what, server }));
const cut = (from: number, to: number): ClusterAction => ({ do: 'cut', from, to });

/** Each list of actions has an instant of its own. */
function nameAll(texts: Texts, ...instants: ClusterAction[][]): string[] {
  const items = instants.flatMap((actions, atUs) =>
    actions.map((action) => ({ action, atUs, findMessage: () => undefined })),
  );
  return nameChanges(items, { texts, name: formatAddress, serverCount: 3 }).map(({ text }) => text);
}

it('gives a power failure one name', () => {
  const actions = [...each('crash', 1, 2, 3), ...each('restart', 1, 2, 3)];
  expect(nameAll(en, actions)).toEqual(['crash and restart all servers']);
  expect(nameAll(zhHans, actions)).toEqual(['使所有服务器崩溃并重启']);
});

it('names the same fault on several servers once, unless time passes between them', () => {
  expect(nameAll(en, [...each('crash', 1, 2), ...each('restart', 1)])).toEqual(['crash S1 and S2', 'restart S1']);
  expect(nameAll(en, each('crash', 1), each('crash', 2))).toEqual(['crash S1', 'crash S2']);
});

it('names the directions of cuts', () => {
  expect(nameAll(en, [cut(1, 2), cut(2, 1)], [cut(1, 2), cut(1, 3)], [cut(1, 2), cut(3, 1)])).toEqual([
    'cut S1 ↔ S2',
    'cut S1 → S2 and S3',
    'cut S1 → S2',
    'cut S3 → S1',
  ]);
});
