import { runToCompletion } from '#base/job.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { formatCounterexample } from '#features/find-run/describe/counterexample-transcript.ts';
import { tellCounterexample } from '#features/find-run/model/counterexample-stories.ts';
import { judgeRules, type RuleVerdict } from '#features/find-run/model/rule-verdict.ts';
import { tryStoredScripts } from '#features/find-run/model/stored-scripts.ts';
import { encodeRunLink, parseLink } from '#scenario/links/link.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import type { RuleSources } from '#story/custom-rules.ts';
import { en } from '#texts/en/index.ts';
import { Timeline } from '#timeline/timeline.ts';

type Counterexample = Extract<RuleVerdict, { step: number }>;

export function findCounterexample(
  rules: RuleSources,
  { seed, triesStoredScripts }: { seed: number; triesStoredScripts: boolean },
): Counterexample {
  const known = triesStoredScripts ? runToCompletion(tryStoredScripts(rules)) : null;
  const { verdict } = runToCompletion(judgeRules(rules, { seed, known }));
  if (!('step' in verdict)) throw new Error(`No counterexample for ${JSON.stringify(rules)}`);
  return verdict;
}

/** Returns the counterexample as the command line prints it. */
export function tell(found: Counterexample): string {
  const context = { name: formatAddress, texts: en, rules: found.scenario.rules };
  return formatCounterexample(tellCounterexample(found), context).join('\n');
}

function play(scenario: Scenario, steps: number): Timeline {
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps });
  return timeline;
}

/** Replays a counterexample from its link, and under Raft's own rules for 200 more events. */
export async function replayCounterexample(found: Counterexample) {
  const { scenario, step } = found;
  const fingerprint = stateHash(play(scenario, step).worldAt(step));
  const position = { step, offsetUs: 0 };
  const hash = await encodeRunLink({ scenario, position, fingerprint, branch: null, view: {} }, deflateCompression);
  const link = await parseLink(hash, deflateCompression);
  if (!link.ok || link.value.kind !== 'run') throw new Error(`Unreadable link: ${hash}`);
  const replayed = play(link.value.scenario, step);
  const isViolated = replayed.violations.some((violation) => violation.step === step);
  const { rules: _, ...underRaft } = link.value.scenario;
  return {
    failsFromLink: stateHash(replayed.worldAt(step)) === fingerprint && (found.kind === 'stuck' || isViolated),
    isHarmlessUnderRaft: play(underRaft, step + 200).violations.length === 0,
  };
}
