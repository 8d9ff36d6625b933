import { expect, it } from 'vitest';
import { formatAddress } from '#engine/cluster/names.ts';
import { describeStepPreview } from '#features/debugger/event/describe-choices.ts';
import { en } from '../../../english.ts';
import { COVERAGE_STEP_EVENTS } from '../../../every-step.ts';

it('describes the outcome of every step that occurs without a user action', () => {
  const ofItself = ['MessageReceived', 'MessageLost', 'MessageWaits', 'TimerFired', 'WriteCompleted'];
  const steps = COVERAGE_STEP_EVENTS.filter(([first]) => first !== undefined && ofItself.includes(first.fact.type));
  const said = new Set(steps.map((events) => describeStepPreview(events, formatAddress, en)));
  expect(said.size).toBeGreaterThan(60);
  expect([...said].filter((text) => /undefined|null|[{}]/.test(text))).toEqual([]);
});
