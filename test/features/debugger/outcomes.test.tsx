import { expect, it } from 'vitest';
import { describeOutcome } from '#page/commands/edit-commands.ts';
import { en } from '#texts/en/index.ts';

it.each([
  ['configurationChangeRule', false],
  ['oneChangeAtATimeRule', true],
  ['commitBeforeChangeRule', true],
] as const)('says that %s refuses a change when its outcome is %s', (rule, outcome) => {
  expect({
    refused: describeOutcome(rule, outcome, en),
    allowed: describeOutcome(rule, !outcome, en),
  }).toMatchSnapshot();
});
