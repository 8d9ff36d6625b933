import { clamp } from '#base/clamp.ts';
import { findRaftState } from '#engine/cluster/hosts.ts';
import { parseAddressOrThrow } from '#engine/cluster/names.ts';
import type { MomentView } from '#story/moment/moment-view.ts';
import { describeDecision } from '#texts/describe/events/decision-labels.ts';
import type { TextContext } from '#texts/types.ts';
import { captionAt, verticalLine } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { estimateTextWidth } from '../layout/text-metrics.ts';
import { NOTE_TEXT } from '../marks/tags.ts';
import { isInRanges, type OutlinedRange } from './cell-outlines.ts';
import type { LogComparison } from './log-comparison.ts';
import { getLogCellBox } from './log-grid.ts';
import { CAPTION_INSET } from './table-note.ts';
import type { TableLayers } from './table-types.ts';

/** The entries on which an answer rests, and the note that stands at them. */

export function listOutlinedRanges({ emphasis }: MomentView): OutlinedRange[] {
  return (emphasis.ranges ?? []).map(({ server, first, last }) => ({
    address: parseAddressOrThrow(server),
    first,
    last,
  }));
}

/** Returns undefined unless the moment is an answer that outlines or compares entries. */
export function createEvidencePredicate(
  view: MomentView,
  comparison: LogComparison | undefined,
): TableLayers['isEvidence'] {
  const { topic, isMoving, emphasis, majorities, trail } = view;
  const ranges = listOutlinedRanges(view);
  if (topic.kind !== 'answer' || isMoving || (ranges.length === 0 && comparison === undefined)) return undefined;

  const compared = comparison === undefined ? [] : [comparison.own, comparison.theirs];
  const marked = [
    ...ranges,
    ...compared.map(({ address, index }) => ({ address, first: index, last: index })),
    ...trail.erased.map(({ address, fromIndex, entries }) => ({
      address,
      first: fromIndex,
      last: fromIndex + entries.length - 1,
    })),
  ];
  const columns = [...(emphasis.entries ?? []), ...majorities.tallies.flatMap(({ subject }) => subject ?? [])];
  const comparesLastEntries = comparison !== undefined && majorities.tallies.some(({ of }) => of === 'votes');

  return ({ id, role, log }, index) => {
    if (isInRanges(marked, id, index) || columns.some((column) => column.index === index)) return true;
    if (comparesLastEntries && index === log.lastIndex) return true;
    // Outlined entries are read against the leader's.
    return role === 'leader' && ranges.some(({ first, last }) => first <= index && index <= last);
  };
}

/** Returns the run of outlined entries that the subject's server has appended or applied. Its note then stands there. */
export function findSubjectRange(view: MomentView): OutlinedRange | undefined {
  const { host, namedFact } = view.subject ?? {};
  if (namedFact?.type !== 'Applied' && namedFact?.type !== 'EntriesAppended') return undefined;
  return listOutlinedRanges(view).find(({ address, first, last }) => address === host && first < last);
}

/** Returns the second of two outlined prefixes that end at the index in focus, if they are equal by Log Matching. */
function findMatchingPrefix(view: MomentView): OutlinedRange | undefined {
  const { timeline, step, emphasis } = view;
  const index = emphasis.entries?.[0]?.index ?? 0;
  const prefixes = listOutlinedRanges(view).filter(({ first, last }) => first === 1 && last === index);
  if (index < 2 || prefixes.length !== 2 || timeline.violations.some((violation) => violation.step <= step))
    return undefined;

  const [upper, lower] = prefixes.map(({ address }) =>
    findRaftState(timeline.worldAt(step), address)?.log.entryAt(index),
  );
  return upper !== undefined && upper.term === lower?.term ? prefixes[1] : undefined;
}

export function createRangeNote(view: MomentView, context: TextContext): TableLayers['drawRangeNote'] {
  const { name, texts } = context;
  const own = findSubjectRange(view);
  const outcome = own && describeDecision(view, context).outcome;
  if (own !== undefined && outcome !== undefined)
    return attachNoteTo(own, name(own.address) + texts.common.signs.colon + outcome);

  const prefix = findMatchingPrefix(view);
  return prefix && attachNoteTo(prefix, texts.decisionLabels.samePrefix(prefix.last));
}

/**
 * Returns a function that draws a range's note, with a line from the outline's right edge down to it, in the gap
 * between two columns.
 */
function attachNoteTo({ address, last }: OutlinedRange, note: string): TableLayers['drawRangeNote'] {
  return (grid, y) => {
    const cell = getLogCellBox(grid, address - 1, last);
    const x = cell.x + cell.width + 2;
    const size = estimateTextWidth(note, FontSize.label) < x ? FontSize.label : FontSize.caption;
    const right = clamp(x - CAPTION_INSET, estimateTextWidth(note, size), grid.width);
    return [
      verticalLine(x, cell.y + cell.height / 2, y + size / 2, { stroke: 'accent', thickness: 1.5 }),
      captionAt(right, y + 2, note, { ...NOTE_TEXT, size, anchor: 'end', className: 'range-note' }),
    ];
  };
}
