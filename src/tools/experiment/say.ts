import { fill, fillAny } from '../../texts/text.ts';
import type { Texts } from '../../texts/texts.ts';
import { MARGIN, type Recommendation } from './model/results.ts';
import { type ExperimentProblem, type SettingValue, valueText } from './model/settings.ts';

/** Why an experiment cannot be played, and what to do about it. */
export function experimentProblemText(problem: ExperimentProblem, { experiments: { problems } }: Texts): string {
  if (problem.kind === 'scenario') return problem.message;
  const text = fillAny(problems[problem.kind], problem as never);
  if (problem.kind !== 'unknownSetting' || problem.meant === null) return text;
  return `${text} ${fill(problems.meant, { meant: problem.meant })}`;
}

/** Which timeouts to choose, and why. */
export function recommendationText(advice: Recommendation, { experiments: words }: Texts): readonly string[] {
  const { timeoutMs: low, longestMs: high, heartbeatMs, seconds } = advice;
  // Nobody sets a thousandth of a millisecond.
  const heartbeat = heartbeatMs < 10 ? heartbeatMs : Math.floor(heartbeatMs);
  return [
    fill(words.recommended, { low, high, heartbeat }),
    fill(words.because, { factor: MARGIN }),
    fill(words.recommendedYear, { seconds: Number(seconds.toPrecision(2)) }),
    fill(words.pauses, { low }),
  ];
}

/** What people call a setting; a switch of Raft is called as in scenario files. */
export function settingText(name: string, { experiments: { settings, connection } }: Texts): string {
  const [from, to] = name.split('-');
  if (from !== undefined && to !== undefined) return fill(connection, { from, to });
  return Object.hasOwn(settings, name) ? settings[name as keyof typeof settings] : name;
}

/** A value beside its curve. */
export function curveText(setting: string, value: SettingValue, texts: Texts): string {
  const { planned, slower } = texts.experiments;
  if (setting === 'slowdown') return value === 1 ? planned : fill(slower, { factor: valueText(value) });
  return valueText(value).replace('..', '–');
}

/** What stands before the values of all curves. Nothing where the values say it themselves. */
export function legendText(setting: string, texts: Texts): string | undefined {
  return setting === 'slowdown' ? undefined : `${settingText(setting, texts)}:`;
}
