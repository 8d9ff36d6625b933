import { expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { runToCompletion } from '#base/job.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { describeLapsedAction } from '#texts/describe/actions.ts';
import { en } from '#texts/en/index.ts';
import { moveActionTo, replaceActionsInRun } from '#timeline/editing/edit.ts';
import { findLapsedActions } from '#timeline/editing/lapsed-actions.ts';
import { Timeline } from '#timeline/timeline.ts';
import { ANY, patternOf } from '../../text-patterns.ts';

/** The third message from S1 to S2 carries the command. Without the command, it is the next heartbeat. */
const original = Timeline.of(
  scenarioToSpec({
    ...defaultScenario,
    actions: [
      { at: 215, do: 'submit', client: 'C1', server: 'S1', command: 'set x 7' },
      { at: 233, do: 'drop', message: 'S1>S2#3' },
    ],
  }),
);
original.extendTo({ atUs: 500_000 });
const command = at(original.spec.actions, 0);

function describeLapses(replacement: typeof original.spec.actions): string[] {
  const { timeline, sharedStep } = replaceActionsInRun(original, new Map([[command, replacement]]));
  timeline.extendTo({ atUs: 500_000 });
  return runToCompletion(findLapsedActions(original, timeline, sharedStep)).map((lapse) =>
    describeLapsedAction(lapse, (id) => `S${id}`, en),
  );
}

it('lists nothing while each action does what it did', () => {
  expect(describeLapses([moveActionTo(command, 216_000)])).toEqual([]);
});

it('lists an action whose message has become another kind', () => {
  expect(describeLapses([])).toEqual([
    expect.stringMatching(
      patternOf(en.pins.otherMessage(`{any}${en.nouns.AppendEntriesRequest}{any}`, `{any}${en.nouns.heartbeat}{any}`), {
        any: /.*/,
      }),
    ),
  ]);
});

it('lists an action whose message has already arrived', () => {
  expect(describeLapses([moveActionTo(command, 190_000)])).toEqual([
    expect.stringMatching(patternOf(en.pins.ignored(ANY, ANY))),
  ]);
});
