import { at } from '../../base/assert.ts';
import type { Work } from '../../base/work.ts';
import { type Demonstration, listNarratedLines } from '../../run/scenario/demonstrations.ts';
import { scenarioToSpec } from '../../run/scenario/spec.ts';
import { getStops, type Scenario } from '../../run/scenario/types.ts';
import { type CounterexampleStories, tellCounterexample } from '../../run/story/counterexample-stories.ts';
import { getFirstStep, type StoryRow } from '../../run/story/rows.ts';
import type { StoryItem } from '../../run/story/story.ts';
import { findStops } from '../../run/timeline/stop-finder.ts';
import { Timeline } from '../../run/timeline/timeline.ts';
import { type ComparedScript, compareScriptWithRaft } from '../../run/transcription/played-counterexample.ts';
import { type ExplainedCounterexample, explainScript } from '../../texts/describe/story/scripted-counterexample.ts';
import { describeStoryItem, type StoryItemText } from '../../texts/describe/story/story.ts';
import { getHostNamer } from '../../texts/host-namer.ts';
import type { TextTemplates } from '../../texts/texts.ts';

/** A demonstration as the engine has played it, with its broken rule and under Raft. */
export type PlayedDemonstration =
  | { readonly kind: 'script'; readonly compared: ComparedScript; readonly explained: ExplainedCounterexample }
  | {
      readonly kind: 'timed';
      readonly scenario: Scenario;
      readonly stories: CounterexampleStories;
      readonly describe: (item: StoryItem) => StoryItemText;
    };

export function* playDemonstration(demonstration: Demonstration, texts: TextTemplates): Work<PlayedDemonstration> {
  if (demonstration.script === null) return playTimed(demonstration.scenario, texts);

  const lines = listNarratedLines(demonstration.script);
  const compared = yield* compareScriptWithRaft(lines.map(({ text }) => text).join('\n'));
  const causeIndex = lines.findIndex(({ said }) => said !== null);

  const explained = explainScript(compared, texts, (line) => {
    const { said } = at(lines, line - 1);
    if (said === null) return [];

    const kind = line - 1 === causeIndex ? 'cause' : 'harm';
    return [{ kind, text: said }];
  });
  return { kind: 'script', compared, explained };
}

/** How long a timed demonstration is simulated. Both of its stops must come before this time. */
const PLAYED_US = 1_000_000;

function playTimed(scenario: Scenario, texts: TextTemplates): PlayedDemonstration {
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ atUs: PLAYED_US });
  const stops = findStops(timeline, getStops(scenario));
  const told = tellCounterexample({ scenario, step: at(stops, 1).step });

  // The author's two sentences take the place of the notes on every deviation and violation.
  const describe = (item: StoryItem): StoryItemText => {
    const story = told.own.items.includes(item) ? told.own : (told.raft ?? told.own);
    const { sentence } = describeStoryItem(item, { timeline: story.timeline, name: getHostNamer(scenario), texts });
    return { sentence, notes: [] };
  };

  const rows = told.own.items.filter((item) => item.kind !== 'fold' && item.kind !== 'quiet');
  const deciding = told.deciding && { ...told.deciding, row: findRowOfStep(rows, at(stops, 0).step) };
  return { kind: 'timed', scenario, stories: { ...told, deciding }, describe };
}

/** Returns the row that has this step, or else the last one that begins before it. */
function findRowOfStep(rows: readonly StoryRow[], step: number): StoryRow {
  const own = rows.find(({ steps }) => steps.some((each) => each.step === step));
  return own ?? rows.findLast((row) => getFirstStep(row).step <= step) ?? at(rows, 0);
}
