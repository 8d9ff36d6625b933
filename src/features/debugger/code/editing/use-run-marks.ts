import { useMemo } from 'react';
import { isChangedLine } from '#languages/code/model/language/lines.ts';
import type { HandlerPath } from '#languages/code/model/paths/path.ts';
import { useAppStateShallow } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { describeCodeProblem } from '#texts/describe/edits.ts';
import { listFaults } from '../../event/event-faults.ts';
import { listShownVisits, type ShownVisit } from '../../model/code-path.ts';
import { placeLines } from '../../model/text-edits.ts';
import { getDebuggerTexts } from '../../texts/index.ts';
import { getMark, hasOutcome } from '../code-block.tsx';
import { canRun } from '../code-line.tsx';
import { formatVisit, type ValueContext } from '../format-values.ts';
import { listBreakpointLineIds } from '../line-breakpoints.ts';
import { useDeviation } from '../use-deviation.ts';
import { usePathValues } from '../use-path-values.ts';
import { useTracedEvent } from '../use-traced-event.ts';
import type { RowMarks } from './run-marks.ts';

type Attributes = Record<string, string>;

interface MarkedRun {
  readonly marks: readonly RowMarks[];
  /** The row that the event is mainly about. */
  readonly keyRow: number | undefined;
  /** What goes wrong in the event, if it has no line to stand at. */
  readonly unplacedFault: string | undefined;
}

function formatValues(shown: ShownVisit, values: ValueContext): string {
  const { visit, round } = shown;
  const { common, listing } = values.texts;
  const parts = [formatVisit(visit, round, values)];

  if (hasOutcome(shown, values)) parts.push(round === undefined ? common.no : common.yes);
  for (const detail of visit.details) if (detail.kind === 'sent') parts.push(listing.sentTo(values.name(detail.to)));
  return parts.join('  ').trim();
}

/** Returns the attributes of the lines that ran, by ID. A function that ran several times shows its last call. */
function markPaths(
  paths: readonly HandlerPath[],
  getValues: (path: HandlerPath) => ValueContext,
  breakpointIds: ReadonlySet<string>,
): Map<string, Attributes> {
  const marks = new Map<string, Attributes>();
  for (const id of paths.flatMap(({ visitedIds }) => [...visitedIds])) marks.set(id, { 'data-mark': 'ran' });

  for (const path of paths) {
    const values = getValues(path);
    for (const shown of listShownVisits(path.visit, values.keyStack, breakpointIds))
      marks.set(shown.visit.block.id, {
        'data-mark': getMark(shown.visit, values),
        'data-values': formatValues(shown, values),
      });
  }
  return marks;
}

function markRows(
  lines: ReturnType<typeof placeLines>,
  ran: ReadonlyMap<string, Attributes>,
  breakpointIds: ReadonlySet<string>,
): RowMarks[] {
  return lines.map((line) => {
    const { id, depth, code, firstRow, lastRow } = line;
    if (line.removedBy !== undefined)
      return { row: lastRow, below: { kind: 'removed', text: '  '.repeat(depth) + code } };

    const attributes = { ...ran.get(id) };
    if (isChangedLine(line)) attributes['data-changed'] = '';
    if (breakpointIds.has(id)) attributes['data-breakpoint'] = '';

    // In `if done: return`, the row's breakpoint is the condition's.
    const canBreak = canRun(line) && line.origin?.isInline !== true;
    return { row: firstRow, attributes, lineId: canBreak ? id : undefined };
  });
}

/** Returns what the editor shows of the current event. `text` is null while the editor's text is not the one that runs. */
export function useRunMarks(text: string | null): MarkedRun {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { timeline, step, paths, isPlaying } = useTracedEvent();
  const getValues = usePathValues({ timeline, step }, paths);
  const deviation = useDeviation({ timeline, step });
  const breakpointIds = new Set(useAppStateShallow(listBreakpointLineIds));
  const lines = useMemo(() => (text === null ? [] : placeLines(timeline.spec, text)), [timeline.spec, text]);

  const ran = markPaths(paths, getValues, breakpointIds);
  const marks = markRows(lines, ran, breakpointIds);
  if (isPlaying || text === null) return { marks, keyRow: undefined, unplacedFault: undefined };

  const faults = listFaults(timeline, step, texts, name).slice(0, 1);
  if (deviation !== null) faults.unshift(deviation.sentence);
  const crash = timeline
    .eventsOf(step)
    .map(({ fact }) => fact)
    .find((fact) => fact.type === 'CodeFailed');
  if (crash !== undefined) faults.unshift(describeCodeProblem(crash.failure, texts));

  const keyIds = [
    deviation?.lineId,
    ...paths.map((path) => getValues(path).keyStack.at(-1)?.block.id),
    [...breakpointIds].find((id) => ran.has(id)),
    paths[0]?.visit.block.id,
  ];
  const keyId = keyIds.find((id) => id !== undefined);
  const keyRow = crash?.line ?? lines.findLast(({ id }) => id === keyId)?.lastRow;
  if (keyRow === undefined) return { marks, keyRow, unplacedFault: faults[0] };

  if (faults.length > 0) marks.push({ row: keyRow, attributes: { 'data-fault': '' } });
  for (const fault of faults) marks.push({ row: keyRow, below: { kind: 'fault', text: fault } });
  return { marks, keyRow, unplacedFault: undefined };
}
