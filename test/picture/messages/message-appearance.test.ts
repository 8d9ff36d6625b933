import { expect, it } from 'vitest';
import type { ClientResponse } from '#engine/cluster/types.ts';
import { getMessageAppearance } from '#picture/messages/message-appearance.ts';

const RESPONSES: readonly [answer: string, response: ClientResponse][] = [
  ['yes', { type: 'ClientResponse', request: 1, status: 'ok', result: { ok: true, value: 3 }, index: 1, term: 1 }],
  ['elsewhere', { type: 'ClientResponse', request: 1, status: 'redirect', leaderHint: 2 }],
  ['no', { type: 'ClientResponse', request: 1, status: 'refused' }],
  ['no', { type: 'ClientResponse', request: 1, status: 'transferring' }],
  ['unknown', { type: 'ClientResponse', request: 1, status: 'unknown' }],
];

it.each(RESPONSES)('the response to a client shows the answer: %s', (answer, response) => {
  expect(getMessageAppearance(response)).toMatchObject({ kind: 'client', reply: true, answer });
});
