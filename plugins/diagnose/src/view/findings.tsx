import { useState } from 'react';
import { useFeatureTexts } from '#page/api/state.ts';
import { Button } from '#page/api/ui.ts';
import type { ClusterLogReport } from '../model/conclusions/report.ts';
import type { LogLineLocation } from '../model/recording.ts';
import { getLineLocationKey, type LogLineTextByLocation } from '../state/analyze-logs.ts';
import { getDiagnoseTexts } from '../texts/index.ts';

interface Props<T> {
  readonly items: readonly T[];
  /** The number of items shown initially. */
  readonly initialCount: number;
  readonly describe: (item: T) => readonly [label: string, text: string, note?: string | false];
  readonly chosen?: unknown;
  readonly onChoose: (item: T) => void;
}

/** The number of items that "show more" adds. Rendering more at once would be slow. */
const PAGE_SIZE = 200;

/** A paged list of findings, each of which is a button that jumps to its time. */
export function FindingList<T>({ items, initialCount, describe, chosen, onChoose }: Props<T>) {
  const { logsWindow } = useFeatureTexts(getDiagnoseTexts);
  const [count, setCount] = useState(initialCount);
  const rows = items.slice(0, count).map((item, key) => ({ thing: item, key, words: describe(item) }));

  return (
    <>
      <ol>
        {rows.map(({ thing: item, key, words: [label, text, note] }) => (
          <li key={key}>
            <Button aria-current={item === chosen} onClick={() => onChoose(item)}>
              <b>{label}</b>{' '}
              <span>
                {text} {note && <i>{note}</i>}
              </span>
            </Button>
          </li>
        ))}
      </ol>
      {items.length > count && (
        <Button variant="quiet" onClick={() => setCount(count + PAGE_SIZE)}>
          {logsWindow.more(items.length - count)}
        </Button>
      )}
    </>
  );
}

/**
 * Shows the log lines that support a finding. `quoted` is null while their text is loading, and when names are hidden.
 */
export function EvidenceLines(props: {
  readonly report: ClusterLogReport;
  readonly lines: readonly LogLineLocation[];
  readonly quoted: LogLineTextByLocation | null;
}) {
  const { report, lines, quoted } = props;
  const { logsWindow } = useFeatureTexts(getDiagnoseTexts);
  return (
    <>
      <h2>{logsWindow.lines(lines.length, new Set(lines.map(({ file }) => file)).size)}</h2>
      <pre>
        {lines
          .map((line) => `${report.files[line.file]?.name}:${line.line} ${quoted?.get(getLineLocationKey(line)) ?? ''}`)
          .join('\n\n')}
      </pre>
    </>
  );
}
