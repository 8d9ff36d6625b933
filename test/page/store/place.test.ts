import { expect, it } from 'vitest';
import { parseRouteHash } from '#page/store/view/route.ts';

it.each([
  '#%2Fpractise%2Fdrawn-logs',
  '#%252fpractise%252fdrawn-logs',
  '#/practise/drawn\\-logs',
  '#/practise/drawn-logs|here>',
])('finds the route in %s, as chat programs write it', (hash) =>
  expect(parseRouteHash(hash)).toEqual({ place: 'practise', part: 'drawn-logs' }),
);
