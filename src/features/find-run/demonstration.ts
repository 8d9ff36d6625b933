import { at } from '#base/assert.ts';
import type { Job } from '#base/job.ts';
import type { ScriptTexts } from '#languages/script/texts/types.ts';
import type { Demonstration } from '#scenario/library/demonstrations.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getStops, type Scenario } from '#scenario/types.ts';
import { findStops } from '#timeline/stop-finder.ts';
import { Timeline } from '#timeline/timeline.ts';
import { type ComparedRuns, compareScriptRuns, compareTimedRuns, type Narration } from './describe/compared-runs.ts';
import { explainLines } from './describe/scripted-counterexample.ts';
import { tellCounterexample } from './model/counterexample-stories.ts';
import { compareScriptWithRaft } from './model/played-counterexample.ts';

/** Plays a demonstration with its broken rule and under Raft. */
export function* playDemonstration(
  demonstration: Demonstration,
  texts: ScriptTexts,
  language: string,
): Job<ComparedRuns> {
  if (demonstration.script === null) return playTimed(demonstration.scenario, texts, language);

  const compared = yield* compareScriptWithRaft(demonstration.script);
  const { narration } = compared.own.script;
  const lines = explainLines(compared, texts, (line) => {
    const said = narration.find((each) => each.line === line - 1);
    if (said === undefined) return [];
    return [{ kind: said === narration[0] ? 'cause' : 'harm', text: said.text }];
  });
  return compareScriptRuns(compared, lines, texts);
}

/** How long a timed demonstration is simulated. Both of its stops must come before this time. */
const PLAYED_US = 1_000_000;

function playTimed(scenario: Scenario, texts: ScriptTexts, language: string): ComparedRuns {
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ atUs: PLAYED_US });
  const stops = getStops(scenario);
  const positions = findStops(timeline, stops);
  const narrate = (index: number): Narration => {
    const { text } = at(stops, index);
    return { step: at(positions, index).step, text: text[language] ?? text.en };
  };

  const harm = narrate(1);
  const stories = tellCounterexample({ scenario, step: harm.step });
  return compareTimedRuns(scenario, stories, texts, { mistake: narrate(0), harm });
}
