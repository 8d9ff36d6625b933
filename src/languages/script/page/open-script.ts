import { fail, ok, type Result } from '#base/result.ts';
import { createTimeline, type ToolRun } from '#page/store/new-place.ts';
import { clampCursorToRun } from '#page/store/playback/playhead.ts';
import type { AppState, ScenarioOrigin } from '#page/store/types.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { normalizeScriptText } from '../model/source-lines.ts';
import { getDraft, prepareDraft } from './script-drafts.ts';

/** Returns a script's run with its text in the editor, at the last line that is played. */
export async function readScript(
  written: string,
  source: ScenarioOrigin,
  { language, linkOptions }: Pick<AppState, 'language' | 'linkOptions'>,
): Promise<Result<ToolRun, string>> {
  const text = normalizeScriptText(written);
  // A file or a link with only a script means plain Raft, whatever code the current run has.
  await prepareDraft(text, undefined, {});
  const { script, scenario, problems } = getDraft(text, language, {});

  // An embed has no editor to show mistakes in, and a file with another ending may be a server's log.
  const mayBeOtherFile = source.kind === 'file' && !/\.raft$/i.test(source.name);
  const isEmbed = linkOptions.mode === 'embed';
  if (problems.length > 0 && (mayBeOtherFile || isEmbed)) return fail(problems.map(formatScenarioProblem).join('\n'));

  const last = script?.lines.at(-1);
  // The caret starts at the line that stops the script.
  const mistake = last?.status === 'refused' ? undefined : problems[0]?.line;
  const chosenLine = { line: mistake ?? last?.line ?? text.split('\n').length };

  const timeline = createTimeline(scenario);
  const step = last?.lastStep ?? 0;
  timeline.extendTo({ steps: step });
  const cursor = clampCursorToRun(timeline, { step, atUs: 0 });
  return ok({ scenario, source, timeline, fields: { scriptDraft: isEmbed ? null : text, chosenLine, cursor } });
}
