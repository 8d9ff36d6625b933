import { expect, it } from 'vitest';
import { FACT_FIELDS } from '#engine/cluster/fact-fields.ts';
import { openRun } from '#package/index.ts';
import { traceEventToJson } from '#scenario/json/trace-json.ts';
import { COVERAGE_STEP_EVENTS } from '../every-step.ts';
import { editCode } from '../languages/code/programs.ts';
import { loadScene, SimulatedScene } from '../scenes/support.ts';

it('writes every kind of event', async () => {
  const ofSmallProtocol = new SimulatedScene(await loadScene('bully', null), 2500).all();
  const records = [...COVERAGE_STEP_EVENTS.flat(), ...ofSmallProtocol].map(traceEventToJson);
  expect(new Set(records.map(({ type }) => type))).toEqual(new Set(Object.keys(FACT_FIELDS)));
});

it('writes the line and the message of code that fails', async () => {
  const source = 'votes = [log.at(7)]';
  const run = await openRun({ raftlight: 1, servers: 3, code: editCode({ 'election.votes': source }) });
  run.play();

  const failed = run.events(1).find(({ type }) => type === 'CodeFailed');
  expect(failed).toMatchObject({ source, failure: { message: expect.stringContaining('7') as string } });
});
