import { expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { compileIfValid } from '#languages/script/model/transcription/transcribe.ts';
import { flattenLogsDrawing } from '#picture/logs/logs.ts';
import { createRingLayer } from '#picture/moment-layers.ts';
import { drawSpaceTimeDiagram } from '#picture/space-time/diagram.ts';
import { createSpaceTimeGeometry } from '#picture/space-time/layout.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import type { Scenario } from '#scenario/types.ts';
import { deriveMomentView } from '#story/moment/moment-view.ts';
import { listMessageTransits } from '#timeline/history/message-transits.ts';
import { flatten } from './figure-inputs.ts';
import { drawTable } from './logs/draw-table.ts';
import { createFigureInputAt } from './moments.ts';

const COMMIT_GOES_BACK = `5 servers
break: commitGoesBack
S1 becomes leader
S1 commits x=1
S1 commits x=2
S1 sends a heartbeat to S2
partition S1 S2 | S3 S4 S5
S3 becomes leader
the partition heals
S3 sends a heartbeat to S2`;

it.each([true, false])('marks a commitIndex that goes back, and no entry (with its column: %s)', (commitIndex) => {
  const scenario = runToCompletion(compileIfValid(COMMIT_GOES_BACK))?.scenario as Scenario;
  const input = createFigureInputAt(scenario, 5000);
  const step = input.timeline.violations[0]?.step ?? 0;
  const { drawing, layers } = drawTable({ ...input, step }, { columns: { commitIndex } });

  const classNames = flatten(flattenLogsDrawing(drawing)).map(({ className }) => className);
  expect(classNames).toContain('broken-value');
  expect(classNames).not.toContain('broken-cell');
  expect(layers.violatedIndex).toBeUndefined();
});

it('leaves full strength only to the messages of the current event', () => {
  const input = createFigureInputAt(defaultScenario, 500);
  // The first vote is on its way, and so are the other requests.
  const step = 2;
  const atUs = input.timeline.index.atUs(step);
  const inFlight = messagesInFlight(input.timeline.worldAt(step));
  const listStrong = (nowUs: number) => {
    const layer = createRingLayer(deriveMomentView({ ...input, step, atUs: nowUs, topic: { kind: 'event' } }));
    return inFlight.filter((envelope) => layer?.isAside(envelope) === false).map(({ message }) => message.type);
  };

  expect(listStrong(atUs)).toEqual(['RequestVoteResponse']);
  expect(listStrong(atUs + 1)).toHaveLength(4);
});

it('fades the messages that do not concern a followed server', () => {
  const input = createFigureInputAt(defaultScenario, 500);
  const frame = createSpaceTimeGeometry({ width: 900, height: 500 }, [101, 1, 2, 3, 4, 5], {
    fromUs: 0,
    spanUs: 500_000,
  });
  const passages = listMessageTransits(input.timeline, 0, input.step);
  const countLines = (followedServers: readonly number[], shown: typeof passages): number => {
    const range = { fromStep: 0, toStep: input.step, passages: shown };
    return flatten(drawSpaceTimeDiagram({ ...input, followedServers }, frame, range).marks)
      .flatMap((mark) => (mark.kind === 'path' && mark.key?.endsWith('faint') === false ? [mark.d] : []))
      .join('').length;
  };

  const own = passages.filter(({ envelope }) => envelope.from === 4 || envelope.to === 4);
  expect(countLines([4], passages)).toBe(countLines([], own));
  expect(countLines([4], passages)).toBeLessThan(countLines([], passages) / 2);
});
