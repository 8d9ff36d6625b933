import './history-list.css';
import { type AriaRole, type ReactNode, useMemo, useState } from 'react';
import type { Job } from '#base/job.ts';
import { usToMs } from '#base/time.ts';
import { parseAddress } from '#engine/cluster/names.ts';
import type { QueryScalar } from '#scenario/conditions/values.ts';
import { formatScriptLine } from '#texts/describe/phrases.ts';
import { describeMilestone, describeValueChange } from '#texts/describe/value-history.ts';
import type { Texts } from '#texts/texts.ts';
import type { HostNamer } from '#texts/types.ts';
import {
  type EntryCopy,
  type EntryMilestone,
  type ServerField,
  searchEntryHistory,
  searchValueHistory,
} from '#timeline/history/value-history.ts';
import type { ValueChange } from '#timeline/query-scan.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { Button } from '../controls/button.tsx';
import { useJob } from '../hooks/use-job.ts';
import { useAppState, useCurrentTimeline } from '../store/hooks.ts';
import { useTextContext } from '../store/texts.ts';
import { closeDialog } from '../store/view/open-dialog.ts';
import { closeMenu } from '../store/view/open-menu.ts';
import { jumpToStep } from '../store/view/view-actions.ts';
import type { JumpSubject } from '../store/view/view-types.ts';

const CHANGES_PER_PAGE = 3;

interface Props {
  readonly subject: ServerField | EntryCopy;
  /** Shows only the last change, and nothing if there is none. */
  readonly isBrief?: boolean;
  readonly linkRole?: AriaRole;
}

type Found = ValueChange | EntryMilestone;

/** Collects up to `limit` rows in time slices. `found` grows while the search goes on. */
function useHistory(
  subject: Props['subject'],
  limit: number,
): { readonly found: readonly Found[]; readonly isDone: boolean } {
  const timeline = useCurrentTimeline();
  const step = useAppState((state) => state.cursor.step);

  const { found, collect } = useMemo(() => {
    const rows: Found[] = [];
    function* collectRows(): Job<true> {
      rows.length = 0;
      const search =
        'field' in subject ? searchValueHistory(timeline, subject, step) : searchEntryHistory(timeline, subject, step);
      for (const row of search) {
        if (row !== null) rows.push(row);
        if (rows.length >= limit) break;
        yield;
      }
      return true;
    }
    return { found: rows, collect: collectRows };
  }, [timeline, subject, step, limit]);

  return { found, isDone: useJob(collect, { isUrgent: true }) === true };
}

/** Tells how a value or an entry came to be, oldest first. Each row leads to its event. `subject` must be memoized. */
export function HistoryList({ subject, isBrief = false, linkRole }: Props) {
  const { texts, name } = useTextContext();
  const timeline = useCurrentTimeline();
  const [maxChanges, setMaxChanges] = useState(isBrief ? 1 : CHANGES_PER_PAGE);

  const maxRows = 'field' in subject ? maxChanges : Infinity;
  // One more row tells whether there are earlier ones.
  const { found, isDone } = useHistory(subject, isBrief ? maxRows : maxRows + 1);
  const rows = found.slice(0, maxRows).sort((a, b) => a.step - b.step);
  if (rows.length === 0 && (isBrief || (isDone && !('field' in subject)))) return null;

  const labels = texts.markCard;
  const formatValue = (value: QueryScalar): string => {
    const address = typeof value === 'string' ? parseAddress(value) : null;
    return address === null ? String(value ?? texts.common.none) : name(address);
  };
  // A brief history stands in a server's card, whose title names its role, but not the value that has changed.
  const describeValues = ({ before, after }: ValueChange): string => {
    const change = `${formatValue(before)} → ${formatValue(after)}${texts.fullStop}`;
    if (!isBrief) return change;
    return typeof after === 'number' ? `${texts.table.columns.term} ${change}` : '';
  };
  const describe = (row: Found): string => {
    if ('kind' in row) return describeMilestone(row, { timeline, name, texts });
    return 'field' in subject ? describeValueChange(row.step, subject.field, { timeline, name, texts }) : '';
  };

  return (
    <div className="history-list">
      {found.length > maxRows && (
        <Button role={linkRole} onClick={() => setMaxChanges(maxChanges + CHANGES_PER_PAGE)}>
          <b>{labels.earlier}</b>
        </Button>
      )}
      {rows.map((row) => (
        <HistoryLink
          key={'kind' in row ? row.kind : row.step}
          step={row.step}
          role={linkRole}
          subject={'field' in subject ? { variable: subject.field } : null}
        >
          {'before' in row && <strong>{describeValues(row)}</strong>} {describe(row)}
        </HistoryLink>
      ))}
      {!isDone && <p>{labels.searching}</p>}
      {isDone && rows.length === 0 && <p>{labels.unchanged}</p>}
    </div>
  );
}

interface LinkProps {
  readonly step: number;
  readonly role: AriaRole | undefined;
  readonly subject?: JumpSubject | null;
  readonly children: ReactNode;
}

/** Closes the card or the dialog that a history stands in. */
export function leaveHistory(): void {
  closeMenu();
  closeDialog();
}

/** A row of a history, which leads to its event. */
export function HistoryLink({ step, role, subject = null, children }: LinkProps) {
  const { texts, name } = useTextContext();
  const timeline = useCurrentTimeline();
  const follow = (): void => {
    leaveHistory();
    jumpToStep(step, subject);
  };

  return (
    <Button role={role} onClick={follow}>
      <b>{formatRoundedPosition(timeline, step, name, texts)}</b> <span>{children}</span>
    </Button>
  );
}

export function formatRoundedPosition({ index }: Timeline, step: number, name: HostNamer, texts: Texts): string {
  const line = name.script?.findLine(step) ?? null;
  if (line !== null) return formatScriptLine(line, { name, texts });
  return step === 0 ? texts.markCard.start : `${Math.round(usToMs(index.atUs(step)))} ms`;
}
