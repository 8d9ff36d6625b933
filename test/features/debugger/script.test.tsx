import { act, render, screen } from '@testing-library/react';
import { assert, beforeEach, expect, it } from 'vitest';
import Inspector from '#features/debugger/inspector/inspector.tsx';
import { answerWhyNotAt } from '#features/why-not/model/why-not.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { runToBreakpointHit } from '#page/commands/stepping.ts';
import { describeSituation } from '#page/headline/situation.ts';
import { createBreakpoint } from '#page/store/breakpoints/breakpoints.ts';
import { createConditionTrigger } from '#page/store/breakpoints/condition-trigger.ts';
import { getQueryServers } from '#page/store/breakpoints/query-servers.ts';
import { getCurrentNamer } from '#page/store/texts.ts';
import { showEveryEvent } from '#page/store/view/view-actions.ts';
import { getScriptScale } from '#picture/space-time/time-scale.ts';
import { parseCondition } from '#scenario/conditions/compile.ts';
import { findScriptLine, isScriptScaffolding } from '#timeline/source-map.ts';
import { en } from '../../english.ts';
import { app, seekStep, timeline } from '../../page/page.tsx';
import { ANY, startingWith } from '../../text-patterns.ts';

const STALE =
  'servers: A B C\nwith: reads=local\nA wins\nA commits x=1\nA is isolated\nB wins\nB commits x=2\nA reads x';
const lastStep = () => timeline().spec.actions.length;

beforeEach(() => {
  const compiled = compileScript(STALE);
  assert(compiled.ok);
  act(() => app().openScenario(compiled.value.scenario, { kind: 'custom' }));
  act(() => showEveryEvent(false));
});

function listStepsBack(): number[] {
  seekStep(lastStep());
  const visited = [];
  while (app().cursor.step > 0) {
    act(() => app().stepBack());
    visited.push(app().cursor.step);
  }
  return visited;
}

it('does not say that servers wait for their timers', () => {
  seekStep(1);
  const { sentence } = describeSituation(
    { timeline: timeline(), step: 1 },
    { texts: en, name: getCurrentNamer(app()) },
  );
  expect(sentence).toBe(en.leadership.none);
});

it('steps over scaffolding, unless every event is on', () => {
  const isScaffolding = (step: number) => isScriptScaffolding(timeline().spec, step);
  expect(listStepsBack().filter(isScaffolding)).toEqual([]);
  act(() => showEveryEvent(true));
  expect(listStepsBack()).toHaveLength(lastStep());
});

it('shows the last real event of a line, and steps no further than the script', () => {
  seekStep(lastStep());
  render(<Inspector />);
  expect(screen.getByText(startingWith(en.workbench.lineEvent(8, ANY)))).toBeDefined();
  expect(document.body).not.toHaveTextContent(/timer/);

  act(() => app().stepForward());
  expect(app().cursor.step).toBe(lastStep());
  expect(app().notice?.text).toBe(en.shell.scriptEnds);
});

it('breaks on a condition in the script’s names, and then stops at its end', () => {
  const parsed = parseCondition('B.commitIndex > A.commitIndex', getQueryServers(timeline(), getCurrentNamer(app())));
  assert('query' in parsed);
  act(() => app().setBreakpoints([createBreakpoint(createConditionTrigger(parsed.query))]));

  act(() => runToBreakpointHit(1));
  expect(findScriptLine(timeline().spec, app().cursor.step)).toBe(7);
  act(() => runToBreakpointHit(1));
  expect(app().cursor.step).toBe(lastStep());
  expect(app().notice?.text).toBe(en.dialogs.breakpoints.noneInScript);
});

it('says that a later read has not been sent yet', () => {
  seekStep(lastStep());
  const { conditions } = answerWhyNotAt(timeline(), 20, { kind: 'answer', client: 101, request: 3 });
  expect(conditions.map(({ claim }) => claim.key)).toEqual(['requested']);
});

it('gives the waits for a timer no more room on the time axis than a message', () => {
  seekStep(lastStep());
  const { toAxis, toTime, lineStarts = [] } = getScriptScale(timeline());
  expect(lineStarts.map(({ line }) => line)).toEqual([3, 4, 5, 6, 7, 8]);
  expect(toAxis(timeline().endUs)).toBeLessThan(timeline().endUs / 10);
  for (const { atUs } of lineStarts) expect(toTime(toAxis(atUs))).toBeCloseTo(atUs);
});
