import { render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { runToCompletionAsync } from '#base/job.ts';
import { InvariantStatus } from '#page/headline/safety-rules.tsx';
import { app } from '../../../../test/page/page.tsx';
import { runTimeline } from '../../../../test/run-timeline.ts';
import { buildRunFromTrace } from '../../src/model/own-raft/recorded-run.ts';
import { en } from '../texts.ts';
import { createSampleTrace } from './samples.ts';
import { checkTraceLines, createTraceSources } from './trace-writer.ts';

it.each([
  ['says that all safety rules hold for a correct Raft', [], 1],
  ['makes no such claim for a Raft that loses entries', ['forgetTailOnRestart'], 0],
] as const)('%s', async (_, broken, claims) => {
  const lines = createSampleTrace([...broken]);
  const cluster = await checkTraceLines(lines);
  const scenario = { raftlight: 1, servers: 3, clients: 0 } as const;
  const sources = await createTraceSources(lines);
  const { spec } = await runToCompletionAsync(buildRunFromTrace(sources, cluster, cluster.place.nth, scenario));

  app().openScenario(scenario, { kind: 'trace', openedMs: 0 }, runTimeline(spec, { steps: 10 }));
  render(<InvariantStatus />);
  expect(screen.queryAllByRole('button', { name: en.narration.holds(19) })).toHaveLength(claims);
});
