import { expect, it } from 'vitest';
import { NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { listMessageFields } from '#page/cards/message-fields.ts';
import { en } from '#texts/en/index.ts';

it('gives a reply the term of its entry, and none if the read has bypassed the log', () => {
  const reply = { type: 'ClientResponse', request: 1, status: 'ok', result: { ok: true, value: 7 }, index: 3 } as const;
  const findTerm = (term: number) =>
    listMessageFields({ ...reply, term }, en, formatAddress, NOTHING_HIDDEN).find(([field]) => field === 'term');
  expect([findTerm(2), findTerm(0)]).toEqual([['term', '2'], undefined]);
});
