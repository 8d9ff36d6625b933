import type { RunStop } from '#analysis/questions/answer.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import { splitLines } from '#languages/script/model/source-lines.ts';
import { createInitialDocument } from '#page/store/new-place.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { Scenario } from '#scenario/types.ts';
import { getTexts } from '#texts/index.ts';
import { getEditedScenario } from './open-scene.ts';

/** The stops of a script's lines are derived from its text. Typing into one edits its `say:` or its `note:` lines. */

export type NarrationKind = 'say' | 'note';

/** Returns the `say:` or the `note:` lines that make up a stop. `stops` are all stops of the script's lines. */
function findNarration(text: string, stops: readonly RunStop[], stop: RunStop, kind: NarrationKind) {
  const { narration } = splitLines(text);
  const { line = 0 } = stop;
  const previousLine = stops[stops.indexOf(stop) - 1]?.line ?? 0;
  // Notes at the very end go to the last stop.
  const lastLine = kind === 'note' && stop === stops.at(-1) ? Infinity : line;
  const found = narration.filter((each) => each.kind === kind && each.line > previousLine && each.line <= lastLine);
  return kind === 'say' ? found.slice(-1) : found;
}

export function readNarration(text: string, stops: readonly RunStop[], stop: RunStop, kind: NarrationKind): string {
  return findNarration(text, stops, stop, kind)
    .map((each) => each.text)
    .join('\n');
}

/** Returns the script with other words at a stop. A `say:` is one line, and a note may have several. */
export function withNarration(
  text: string,
  stops: readonly RunStop[],
  stop: RunStop,
  kind: NarrationKind,
  typed: string,
): string {
  const replaced = findNarration(text, stops, stop, kind).map(({ line }) => line);
  const parts = kind === 'say' ? [typed.replace(/\s*\n\s*/g, ' ')] : typed.split('\n');
  const written = parts.filter((part) => part.trim() !== '').map((part) => `${kind}: ${part.trim()}`);
  const position = replaced[0] ?? stop.line ?? 1;

  return text
    .split('\n')
    .flatMap((raw, index) => [
      ...(index + 1 === position ? written : []),
      ...(replaced.includes(index + 1) ? [] : [raw]),
    ])
    .join('\n');
}

/** Writes a title into a script, as the comment that it begins with. */
export function withScriptTitle(text: string, title: string, firstStepLine: number): string {
  const { firstComment } = splitLines(text);
  const hasTitle = firstComment !== null && firstComment.line < firstStepLine;
  const lines = text.split('\n');
  return (hasTitle ? lines.with(firstComment.line - 1, `# ${title}`) : [`# ${title}`, ...lines]).join('\n');
}

/**
 * Replaces the open script's text by one that has the same run. Returns false, and changes nothing, if it has another.
 * Typing into one `field` is one undo step.
 */
export function rewriteScript(text: string, field: string, members: Pick<Scenario, 'title'> = {}): boolean {
  const state = appStore.getState();
  const { script } = scriptRuntimePort.get().compileScript(text, state.scenario);
  const listSteps = (attached: Scenario['script']) =>
    attached?.lines.map(({ lastStep, checksum }) => [lastStep, checksum]);
  if (script === undefined || !isDeepEqual(listSteps(script), listSteps(state.scenario.script))) return false;

  // The run names its lines by number, and those have changed.
  const scenario = { ...getEditedScenario(state), ...members, script };
  const fresh = createInitialDocument(scenario, state.source, getTexts(state.language).shell);
  const timeline = currentTimeline({ ...state, ...fresh });
  timeline.extendTo({ steps: state.cursor.step + 1 });

  // The other branches stay with the text that they have come from.
  const { source, branchId } = state;
  const branches = state.branches.map((branch) =>
    branch.id === branchId
      ? { ...branch, timeline, ...(state.branches.length > 1 && { setup: { scenario: fresh.scenario, source } }) }
      : { setup: { scenario: state.scenario, source }, ...branch },
  );
  state.reviseRun(
    (_, { cursor, notes, sharedMoment }) => ({ ...fresh, branches, branchId, cursor, notes, sharedMoment }),
    { group: field },
  );
  return true;
}
