import type { OpenScriptResult } from '#page/script/reader-port.ts';
import type { Navigation } from '#page/store/navigation.ts';
import { chooseScriptLine, showScriptDraft } from '#page/store/script/script.ts';
import { appStore, isEmbedded } from '#page/store/store.ts';
import type { ScenarioOrigin } from '#page/store/types.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { normalizeScriptText } from '../model/source-lines.ts';
import { getDraft, prepareDraft } from './script-drafts.ts';

/** Opens a script in the editor, at the last line that is played. */
export async function openScript(
  written: string,
  source: ScenarioOrigin,
  navigation: Navigation,
): Promise<OpenScriptResult> {
  const { language } = appStore.getState();
  const text = normalizeScriptText(written);
  // A file or a link with only a script means plain Raft, whatever code the current run has.
  await prepareDraft(text, undefined, {});
  const { script, scenario, problems } = getDraft(text, language, {});

  // A frame has no editor to show mistakes in, and a file with another ending may be a server's log.
  const mayBeOtherFile = source.kind === 'file' && !/\.raft$/i.test(source.name);
  if (problems.length > 0 && (mayBeOtherFile || isEmbedded(appStore.getState())))
    return { kind: 'problem', message: problems.map(formatScenarioProblem).join('\n') };
  if (!navigation.open(scenario, source)) return { kind: 'superseded' };

  const last = script?.lines.at(-1);
  showScriptDraft(text);
  // The caret starts at the line that stops the script.
  const mistake = last?.status === 'refused' ? undefined : problems[0]?.line;
  chooseScriptLine(mistake ?? last?.line ?? text.split('\n').length);
  appStore.getState().openAt(last?.lastStep ?? 0, 0);
  return { kind: 'fine' };
}
