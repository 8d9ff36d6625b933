import { expect, test } from 'vitest';
import { EMPTY_STATE_MACHINE, type StateMachine } from '#engine/cluster/machine.ts';
import { createSessionRules } from '#engine/cluster/sessions.ts';
import { ReferenceMachines } from '#engine/safety/facts/replay.ts';
import type { Command } from '#raft/command.ts';
import { applyCommands } from '../cluster/apply-command.ts';
import { createTestSpec } from './spec.ts';

const { raft } = createTestSpec();
const rules = createSessionRules(raft);
const set = (value: number): Command => ({ kind: 'client', operation: { kind: 'set', key: 'x', value } });

function after(...values: readonly number[]): StateMachine {
  return applyCommands(values.map(set), rules).machine;
}

test('the state after unknown entries is unknown until it is observed', () => {
  const machines = new ReferenceMachines(rules);
  machines.apply(set(1));
  machines.skip();
  machines.skip();
  machines.setKnown(3, after(1, 2, 3));
  expect(machines.at(0)).toEqual(EMPTY_STATE_MACHINE);
  expect(machines.at(1)).toEqual(after(1));
  expect(machines.at(2)).toBeNull();
  machines.apply(set(4));
  expect(machines.at(4)).toEqual(after(1, 2, 3, 4));
  machines.setKnown(2, after(1, 2));
  expect(machines.at(2)).toEqual(after(1, 2));
  machines.skip();
  machines.apply(set(6));
  expect(machines.at(6)).toBeNull();
});
