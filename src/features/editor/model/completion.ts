import { castExample, castServers } from '#languages/script/model/example-cast.ts';
import { LINES } from '#languages/script/model/grammar/lines.ts';
import { parseSetupLine, SETUP_LINES } from '#languages/script/model/setup/lines.ts';
import { NARRATION_LINES } from '#languages/script/model/source-lines.ts';
import { listQuestions, listServerLines, type ScriptMoment } from '#languages/script/model/writing/next-lines.ts';
import { SWITCH_NAMES, SWITCHES } from '#raft/switches.ts';
import { PRESETS } from '#scenario/presets.ts';

interface LineExamples {
  readonly kind: keyof typeof SETUP_LINES | keyof typeof LINES | keyof typeof NARRATION_LINES;
  readonly examples: readonly string[];
}

/** Lists the examples of each kind of line, with a script's own servers in them. `first` takes the place of A. */
export function listLineExamples(names: readonly string[], first = ''): LineExamples[] {
  const cast = castServers(first, names);
  return Object.entries({ ...SETUP_LINES, ...LINES, ...NARRATION_LINES }).map(([kind, { examples }]) => ({
    kind: kind as LineExamples['kind'],
    examples: examples.map((example) => castExample(example, cast)),
  }));
}

function listSettings(): string[] {
  const switches = SWITCH_NAMES.flatMap((name): string[] => {
    const described = SWITCHES[name];
    if (described.kind === 'choice') return described.options.map((option) => `${name}=${option}`);
    return described.kind === 'flag' ? [name] : [];
  });
  return [...switches, ...PRESETS.map(({ id }) => id)].map((setting) => `with: ${setting}`);
}

/** Lists whole lines that begin with what was typed, first those that fit the script before them. */
export function listCompletions(typed: string, before: ScriptMoment): string[] {
  const { writtenNames, isInSetup } = before;
  const lines = [
    ...writtenNames.flatMap((_, index) => listServerLines(before, index + 1)),
    ...listQuestions(before),
    ...writtenNames.flatMap((first) => listLineExamples(writtenNames, first).flatMap(({ examples }) => examples)),
    ...listSettings(),
  ];

  const start = typed.toLowerCase();
  // A finished line has a verdict below it, which the list would cover. A space brings the longer lines back.
  if (lines.some((line) => line.toLowerCase() === start)) return [];
  // The terms of a log cannot be guessed.
  if (typed.includes(':') && parseSetupLine({ text: typed, line: 1, column: 1 })?.kind === 'log') return [];

  return [...new Set(lines)].filter(
    (line) =>
      line.toLowerCase().startsWith(start) &&
      (isInSetup || parseSetupLine({ text: line, line: 1, column: 1 }) === null),
  );
}
