import { stripMarkdownFence } from '#scenario/parse.ts';
import type { ScenarioProblem } from '#scenario/problem.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { describeRepeatedCommand, describeViolationDetails } from '#texts/describe/violations.ts';
import { getNamerAt } from '#texts/host-namer.ts';
import { fillTemplate } from '#texts/template.ts';
import type { HostNamer } from '#texts/types.ts';
import { findScriptLine } from '#timeline/source-map.ts';
import { Timeline } from '#timeline/timeline.ts';
import type { ScriptDraft } from '../model/draft.ts';
import type { ScriptProblem } from '../model/problems.ts';
import { stripVerdict } from '../model/source-lines.ts';
import type { ScriptTexts } from '../texts/types.ts';
import { type DescribedScript, describeScript, describeScriptProblems, VERDICT_MARKS } from './script.ts';

/** A draft with its verdicts and mistakes in words. */
export interface DescribedDraft extends Pick<ScriptDraft, 'scenario' | 'corrections' | 'missingSetup'> {
  /** Null if nothing comes before the first mistake. */
  readonly script: DescribedScript | null;
  readonly problems: readonly ScenarioProblem[];
  /** The place in the manual that a line's mistake or note cites, by the number of the line. */
  readonly manualPaths: ReadonlyMap<number, string>;
}

const MANUAL_PATHS: Partial<Record<ScriptProblem['key'], string>> = {
  noTime: 'scenario-format/#when',
  howToRetry: 'script-language/#retries-and-sessions',
  noSessions: 'script-language/#retries-and-sessions',
};

export function describeDraft(draft: ScriptDraft, texts: ScriptTexts): DescribedDraft {
  const script = draft.script === null ? null : describeScript(draft.script, texts);

  const manualPaths = new Map<number, string>();
  for (const { key, line } of [...draft.problems, ...(draft.script?.notes ?? [])]) {
    const path = MANUAL_PATHS[key];
    if (path !== undefined) manualPaths.set(line, path);
  }

  return { ...draft, script, manualPaths, problems: describeScriptProblems(draft.problems, texts) };
}

/** Describes the first violation or repeated command in each line of a script's run, by the number of the line. */
export function describeLineViolations(
  { spec, violations, repeatedCommands }: Pick<Timeline, 'spec' | 'violations' | 'repeatedCommands'>,
  name: HostNamer,
  texts: ScriptTexts,
): Map<number, string> {
  const byLine = new Map<number, string>();
  for (const violation of violations) {
    const line = findScriptLine(spec, violation.step);
    if (line === null || byLine.has(line)) continue;

    const sentences = [describeViolationDetails(violation, name, texts)];
    if (violation.allowedBy !== undefined) sentences.push(texts.allowances[violation.allowedBy]);
    byLine.set(line, sentences.join(texts.betweenSentences));
  }
  for (const repeat of repeatedCommands) {
    const line = findScriptLine(spec, repeat.step);
    if (line !== null && !byLine.has(line)) byLine.set(line, describeRepeatedCommand(repeat, name, texts));
  }
  return byLine;
}

/**
 * Writes a script as a Markdown code block, with its verdict and any violation behind each line. The block can be read
 * as a script again, and its verdicts are then replaced.
 */
export function formatScriptAsMarkdown({ script, scenario }: DescribedDraft, texts: ScriptTexts): string {
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: script?.compiled.world.step ?? 0 });
  const violations = describeLineViolations(timeline, getNamerAt(scenario, timeline.spec, 0), texts);

  const written = stripMarkdownFence(scenario.script?.text ?? '').split('\n');
  const narrated = script?.compiled.narration.map(({ line }) => line) ?? [];
  const isText = (line: string, index: number): boolean => /^\s*(?:#|\/\/)/.test(line) || narrated.includes(index + 1);
  const lines = written.map((line, index) => (isText(line, index) ? line : stripVerdict(line)));
  const played = script?.lines ?? [];
  const width = Math.max(0, ...played.map(({ line }) => lines[line - 1]?.length ?? 0));

  for (const { line, status, verdict } of played) {
    const violation = violations.get(line);
    const parts = [VERDICT_MARKS[status], verdict];
    if (violation !== undefined) parts.push(fillTemplate(texts.scriptTexts.violation, { violation }));
    lines[line - 1] = `${lines[line - 1]?.padEnd(width)}  ${parts.filter((part) => part !== '').join(' ')}`;
  }

  const fence = '```';
  return [`${fence}text`, lines.join('\n').trim(), fence].join('\n');
}
