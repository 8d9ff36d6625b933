import { useState } from 'react';
import { Button } from '../../../page/shared/button.tsx';
import { useText } from '../../../page/state/text.ts';
import type { LogReport } from '../model/conclusions/report.ts';
import type { LinePlace } from '../model/recording.ts';
import { placeKey, type QuotedLines } from '../state/incident.ts';

interface Props<T> {
  readonly things: readonly T[];
  /** So many are shown at first. */
  readonly first: number;
  readonly wordsOf: (thing: T) => readonly [label: string, text: string];
  readonly chosen?: unknown;
  readonly onChoose: (thing: T) => void;
}

/** More than this nobody reads in one go, and the page would take long to show it. */
const PAGE = 200;

/** Sentences of the report, each of which leads to its moment. */
export function Findings<T>({ things, first, wordsOf, chosen, onChoose }: Props<T>) {
  const { logsWindow } = useText();
  const [count, setCount] = useState(first);
  const rows = things.slice(0, count).map((thing, key) => ({ thing, key, words: wordsOf(thing) }));
  return (
    <>
      <ol>
        {rows.map(({ thing, key, words: [label, text] }) => (
          <li key={key}>
            <Button aria-current={thing === chosen} onClick={() => onChoose(thing)}>
              <b>{label}</b> <span>{text}</span>
            </Button>
          </li>
        ))}
      </ol>
      {things.length > count && (
        <Button className="place-link" onClick={() => setCount(count + PAGE)}>
          {logsWindow.more(things.length - count)}
        </Button>
      )}
    </>
  );
}

/** The lines of the logs that a claim rests on. `quoted` is null until they are looked up, and where names are hidden. */
export function Lines(props: {
  readonly report: LogReport;
  readonly lines: readonly LinePlace[];
  readonly quoted: QuotedLines | null;
}) {
  const { report, lines, quoted } = props;
  const { logsWindow } = useText();
  return (
    <>
      <h2>{logsWindow.lines(lines.length, new Set(lines.map(({ file }) => file)).size)}</h2>
      <pre>
        {lines
          .map((line) => `${report.files[line.file]?.name}:${line.line} ${quoted?.get(placeKey(line)) ?? ''}`)
          .join('\n\n')}
      </pre>
    </>
  );
}
