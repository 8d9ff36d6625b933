import { fillTemplate, fillTemplateUnchecked } from '#texts/template.ts';
import type { PreVoteComparison } from './model/results.ts';
import { type ExperimentError, formatSettingValue, type SettingValue } from './model/settings.ts';
import {
  type ElectionTimeoutAdvice,
  type ElectionTimeoutCost,
  MAX_ACCEPTABLE_LEADERLESS_SECONDS,
  MODERATE_SLOWDOWN_FACTOR,
  SEVERE_SLOWDOWN_FACTOR,
} from './model/timeout-advice.ts';
import type { ExperimentTexts } from './texts/index.ts';

/** Describes why an experiment cannot be run, and how to fix it. */
export function describeExperimentError(
  problem: ExperimentError,
  { experiments: { problems } }: ExperimentTexts,
): string {
  if (problem.kind === 'scenario') return problem.message;
  const text = fillTemplateUnchecked(problems[problem.kind], problem as never);
  if (problem.kind !== 'unknownSetting' || problem.meant === null) return text;
  return `${text} ${fillTemplate(problems.meant, { meant: problem.meant })}`;
}

/** Describes the recommended timeouts and the reasons for them. */
export function describeTimeoutAdvice(
  { recommended, cliffs }: ElectionTimeoutAdvice,
  texts: ExperimentTexts,
): readonly string[] {
  const { experiments: messages } = texts;
  if (recommended === null) return [messages.noRecommendation, messages.checkNetwork];

  const { timeoutMs: low, longestMs: high, heartbeatMs, secondsIfSlowest } = recommended;
  // Round the heartbeat interval to a value that people would configure.
  const heartbeat = heartbeatMs < 10 ? heartbeatMs : Math.floor(heartbeatMs);

  const cliff = cliffs.at(-1);
  const noneWorks = secondsIfSlowest > MAX_ACCEPTABLE_LEADERLESS_SECONDS;
  const why = [fillTemplate(noneWorks ? messages.noneWorks : messages.because, { factor: SEVERE_SLOWDOWN_FACTOR })];
  if (!noneWorks && cliff !== undefined)
    why.push(fillTemplate(messages.cliff, { low: cliff.tooShortMs, factor: cliff.slowdown }));

  return [
    fillTemplate(messages.recommended, { low, high, heartbeat }),
    why.join(texts.betweenSentences),
    describeTimeoutCost(recommended, texts),
    fillTemplate(messages.pauses, { low }),
  ];
}

/** Describes how long the cluster has no leader with this timeout. */
export function describeTimeoutCost(timeout: ElectionTimeoutCost, texts: ExperimentTexts): string {
  return fillTemplate(texts.experiments.costs, {
    low: timeout.timeoutMs,
    high: timeout.longestMs,
    planned: formatLongDuration(timeout.seconds, texts),
    ifSlower: formatLongDuration(timeout.secondsIfSlower, texts),
    ifSlowest: formatLongDuration(timeout.secondsIfSlowest, texts),
    slower: MODERATE_SLOWDOWN_FACTOR,
    slowest: SEVERE_SLOWDOWN_FACTOR,
  });
}

const SECONDS_PER_UNIT = { days: 86_400, hours: 3600, minutes: 60 } as const;

/** Formats a duration in a suitable unit, such as `25 s` or `6.2 days`. */
export function formatLongDuration(seconds: number, { experiments: { durations } }: ExperimentTexts): string {
  const unit = (['days', 'hours', 'minutes'] as const).find((name) => seconds >= 2 * SECONDS_PER_UNIT[name]);
  const count = unit === undefined ? seconds : seconds / SECONDS_PER_UNIT[unit];
  return fillTemplate(durations[unit ?? 'seconds'], {
    count: count < 10 ? Number(count.toPrecision(2)) : Math.round(count),
  });
}

/** Describes how many leader losses PreVote prevents. */
export function describePreVoteComparison(
  { runs, without, with: withIt }: PreVoteComparison,
  { experiments: messages }: ExperimentTexts,
): readonly string[] {
  const percent = Math.floor((100 * (without - withIt)) / Math.max(1, without));
  const counts = {
    runs: runs.toLocaleString('en'),
    off: without.toLocaleString('en'),
    on: withIt.toLocaleString('en'),
  };
  return [
    percent > 0 ? fillTemplate(messages.preVoteSaves, { percent }) : messages.preVoteSavesNone,
    fillTemplate(messages.preVoteCounts, counts),
  ];
}

/** Returns a setting's display name. Raft switches keep their name from scenario files. */
export function getSettingLabel(name: string, { experiments: { settings, connection } }: ExperimentTexts): string {
  const [from, to] = name.split('-');
  if (from !== undefined && to !== undefined) return fillTemplate(connection, { from, to });
  return Object.hasOwn(settings, name) ? settings[name as keyof typeof settings] : name;
}

/** Formats a setting's value as the label of its curve. */
export function formatCurveLabel(setting: string, value: SettingValue, texts: ExperimentTexts): string {
  const { planned, slower } = texts.experiments;
  if (setting === 'slowdown')
    return value === 1 ? planned : fillTemplate(slower, { factor: formatSettingValue(value) });
  return formatSettingValue(value).replace('..', '–');
}

/** Returns the caption in front of the curve labels, or undefined if the labels explain themselves. */
export function formatLegendCaption(setting: string, texts: ExperimentTexts): string | undefined {
  return setting === 'slowdown' ? undefined : `${getSettingLabel(setting, texts)}:`;
}
