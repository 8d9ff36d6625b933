import { fillTemplate, fillTemplateUnchecked } from '../../texts/text.ts';
import type { TextTemplates } from '../../texts/texts.ts';
import { type Advice, SLOWER, SLOWEST, type Timeout } from './model/advice.ts';
import type { Saved } from './model/results.ts';
import { type ExperimentProblem, type SettingValue, valueText } from './model/settings.ts';

/** Why an experiment cannot be played, and what to do about it. */
export function experimentProblemText(
  problem: ExperimentProblem,
  { experiments: { problems } }: TextTemplates,
): string {
  if (problem.kind === 'scenario') return problem.message;
  const text = fillTemplateUnchecked(problems[problem.kind], problem as never);
  if (problem.kind !== 'unknownSetting' || problem.meant === null) return text;
  return `${text} ${fillTemplate(problems.meant, { meant: problem.meant })}`;
}

/** Whoever is without a leader for longer in a year would not say that the cluster works. */
const BEARABLE_SECONDS = 3600;

/** Which timeouts to choose, and why. */
export function adviceText({ recommended, cliffs }: Advice, texts: TextTemplates): readonly string[] {
  const { experiments: words } = texts;
  const { timeoutMs: low, longestMs: high, heartbeatMs, secondsIfSlowest } = recommended;
  // Nobody sets a thousandth of a millisecond.
  const heartbeat = heartbeatMs < 10 ? heartbeatMs : Math.floor(heartbeatMs);
  const cliff = cliffs.at(-1);
  const why =
    secondsIfSlowest > BEARABLE_SECONDS
      ? [fillTemplate(words.noneWorks, { factor: SLOWEST })]
      : [
          fillTemplate(words.because, { factor: SLOWEST }),
          ...(cliff === undefined
            ? []
            : [fillTemplate(words.cliff, { low: cliff.tooShortMs, factor: cliff.slowdown })]),
        ];
  return [
    fillTemplate(words.recommended, { low, high, heartbeat }),
    why.join(texts.betweenSentences),
    costText(recommended, texts),
    fillTemplate(words.pauses, { low }),
  ];
}

/** For how long nobody leads with this timeout. */
export function costText(timeout: Timeout, texts: TextTemplates): string {
  return fillTemplate(texts.experiments.costs, {
    low: timeout.timeoutMs,
    high: timeout.longestMs,
    planned: durationText(timeout.seconds, texts),
    ifSlower: durationText(timeout.secondsIfSlower, texts),
    ifSlowest: durationText(timeout.secondsIfSlowest, texts),
    slower: SLOWER,
    slowest: SLOWEST,
  });
}

const SECONDS_IN = { days: 86_400, hours: 3600, minutes: 60 } as const;

/** `25 s`, `6.2 days`. */
export function durationText(seconds: number, { experiments: { durations } }: TextTemplates): string {
  const unit = (['days', 'hours', 'minutes'] as const).find((name) => seconds >= 2 * SECONDS_IN[name]);
  const count = unit === undefined ? seconds : seconds / SECONDS_IN[unit];
  return fillTemplate(durations[unit ?? 'seconds'], {
    count: count < 10 ? Number(count.toPrecision(2)) : Math.round(count),
  });
}

/** The answer to the question what PreVote is good for. */
export function savedText(
  { runs, without, with: withIt }: Saved,
  { experiments: words }: TextTemplates,
): readonly string[] {
  const percent = Math.floor((100 * (without - withIt)) / Math.max(1, without));
  const counts = {
    runs: runs.toLocaleString('en'),
    off: without.toLocaleString('en'),
    on: withIt.toLocaleString('en'),
  };
  return [
    percent > 0 ? fillTemplate(words.preVoteSaves, { percent }) : words.preVoteSavesNone,
    fillTemplate(words.preVoteCounts, counts),
  ];
}

/** What people call a setting; a switch of Raft is called as in scenario files. */
export function settingText(name: string, { experiments: { settings, connection } }: TextTemplates): string {
  const [from, to] = name.split('-');
  if (from !== undefined && to !== undefined) return fillTemplate(connection, { from, to });
  return Object.hasOwn(settings, name) ? settings[name as keyof typeof settings] : name;
}

/** A value beside its curve. */
export function curveText(setting: string, value: SettingValue, texts: TextTemplates): string {
  const { planned, slower } = texts.experiments;
  if (setting === 'slowdown') return value === 1 ? planned : fillTemplate(slower, { factor: valueText(value) });
  return valueText(value).replace('..', '–');
}

/** What stands before the values of all curves. Nothing where the values say it themselves. */
export function legendText(setting: string, texts: TextTemplates): string | undefined {
  return setting === 'slowdown' ? undefined : `${settingText(setting, texts)}:`;
}
