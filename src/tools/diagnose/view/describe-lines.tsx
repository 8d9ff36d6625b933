import { useEffect, useMemo, useRef, useState } from 'react';
import { Button } from '../../../page/shared/button.tsx';
import { useText } from '../../../page/state/text.ts';
import { SelectField, TextField } from '../../../page/windows/fields.tsx';
import { downloadFile } from '../../../page/windows/save-file.ts';
import { fillTemplate } from '../../../texts/text.ts';
import {
  DEFAULT_UNIT,
  type DescribedLine,
  describedLine,
  differentLines,
  logFormatText,
  MEANINGS,
  type Meaning,
  suggestedLine,
  type WrittenLine,
} from '../model/formats/described-format.ts';
import { knownLine } from '../model/formats/described-log.ts';
import { LINE_PARTS, type LinePart } from '../model/formats/line-pattern.ts';
import { TIME_UNITS, type TimeUnit } from '../model/read/time.ts';
import { lineProblemText } from '../say/described-format.ts';
import { firstLines } from '../state/incident.ts';
import { lastDescription, readDescribed } from '../state/opened-logs.ts';

/** More lines to choose from nobody reads. */
const MOST_SHOWN = 100;

/** Lets a person say what the lines of unknown logs mean, and reads the logs with that. */
export function DescribeLines(props: {
  readonly files: readonly File[];
  /** Whether there is already a report, to which the person may want to go back. */
  readonly hasReport: boolean;
}) {
  const { files, hasReport } = props;
  const words = useText().logFormat.form;
  const lines = useFirstLines(files);
  const [known, setKnown] = useState<readonly DescribedLine[]>(() => lastDescription()?.lines ?? []);
  const [timeUnit, setUnit] = useState<TimeUnit>(() => lastDescription()?.timeUnit ?? DEFAULT_UNIT);
  const [draft, setDraft] = useState<WrittenLine | null>(null);
  const left = useMemo(
    () =>
      differentLines(
        lines.filter((line) => knownLine(line, { lines: known }) === null),
        MOST_SHOWN,
      ),
    [lines, known],
  );
  const current = draft === null ? null : describedLine(draft);
  const all = current?.ok === true ? [...known, current.value] : known;
  const isTimed = all.some(({ pattern }) => pattern.parts.has('time'));
  return (
    <section className="describe" aria-label={words.open}>
      <p>{words.about}</p>
      <ul className="describe-lines" aria-label={words.lines}>
        {left.map((line) => (
          <li key={line}>
            <Button onClick={() => setDraft(suggestedLine(line))}>{line}</Button>
          </li>
        ))}
      </ul>
      {draft !== null && <LineForm draft={draft} lines={lines} onChange={setDraft} />}
      {isTimed && (
        <SelectField
          label={words.unit}
          value={timeUnit}
          options={optionsOf(Object.keys(TIME_UNITS) as TimeUnit[], words.units)}
          onChange={(unit) => setUnit(unit as TimeUnit)}
        />
      )}
      <KnownLines known={known} onChange={setKnown} />
      <p className="place-row">
        {current?.ok === true && (
          <Button
            className="button"
            onClick={() => {
              setKnown(all);
              setDraft(null);
            }}
          >
            {words.add}
          </Button>
        )}
        {(all.length > 0 || hasReport) && (
          <Button className="button" onClick={() => readDescribed({ timeUnit, lines: all })}>
            {words.read}
          </Button>
        )}
        {all.length > 0 && (
          <Button
            className="button"
            onClick={() =>
              downloadFile('log-format.json', logFormatText(timeUnit, all.map(written)), 'application/json')
            }
          >
            {words.save}
          </Button>
        )}
      </p>
    </section>
  );
}

/** One sample line: its parts are marked by selecting them, or typed. */
function LineForm(props: {
  readonly draft: WrittenLine;
  readonly lines: readonly string[];
  readonly onChange: (draft: WrittenLine) => void;
}) {
  const { draft, lines, onChange } = props;
  const text = useText();
  const words = text.logFormat.form;
  const input = useRef<HTMLInputElement>(null);
  const mark = (part: LinePart): void => {
    const field = input.current;
    if (field === null) return;
    onChange({ ...draft, line: marked(draft.line, field.selectionStart ?? 0, field.selectionEnd ?? 0, part) });
    field.focus();
  };
  return (
    <>
      <TextField
        ref={input}
        label={words.line}
        value={draft.line}
        spellCheck={false}
        onChange={(line) => onChange({ ...draft, line })}
      />
      <fieldset className="place-row">
        <legend>{words.mark}</legend>
        {LINE_PARTS.map((part) => (
          <Button key={part} className="button" onClick={() => mark(part)}>
            {words.parts[part]}
          </Button>
        ))}
      </fieldset>
      <SelectField
        label={words.means}
        value={draft.means}
        options={optionsOf(Object.keys(MEANINGS) as Meaning[], words.meanings)}
        onChange={(means) => onChange({ ...draft, means: means as Meaning })}
      />
      <Fit draft={draft} lines={lines} />
    </>
  );
}

/** How many lines fit, or why none can. */
function Fit({ draft, lines }: { readonly draft: WrittenLine; readonly lines: readonly string[] }) {
  const text = useText();
  const read = describedLine(draft);
  if (!read.ok) return <p role="status">{lineProblemText(read.error, text)}</p>;
  const count = lines.filter((line) => knownLine(line, { lines: [read.value] }) !== null).length;
  return <p role="status">{fillTemplate(text.logFormat.form.fits, { count, lines: lines.length })}</p>;
}

function KnownLines(props: {
  readonly known: readonly DescribedLine[];
  readonly onChange: (known: readonly DescribedLine[]) => void;
}) {
  const { known, onChange } = props;
  const words = useText().logFormat.form;
  if (known.length === 0) return null;
  return (
    <ul className="describe-known" aria-label={words.known}>
      {known.map((line) => (
        <li key={`${line.means} ${line.pattern.text}`}>
          <code>{line.pattern.text}</code> {words.meanings[line.means]}{' '}
          <Button
            className="button"
            aria-label={`${words.remove} ${line.pattern.text}`}
            onClick={() => onChange(known.filter((other) => other !== line))}
          >
            {words.remove}
          </Button>
        </li>
      ))}
    </ul>
  );
}

function useFirstLines(files: readonly File[]): readonly string[] {
  const [lines, setLines] = useState<readonly string[]>([]);
  useEffect(() => {
    let isWanted = true;
    void firstLines(files).then((found) => {
      if (isWanted) setLines(found);
    });
    return () => {
      isWanted = false;
    };
  }, [files]);
  return lines;
}

/** A double click also selects the blank after a word, which is no part of it. */
function marked(line: string, start: number, end: number, part: LinePart): string {
  const selected = line.slice(start, end);
  const from = start + selected.length - selected.trimStart().length;
  const to = Math.max(from, start + selected.trimEnd().length);
  return `${line.slice(0, from)}{${part}}${line.slice(to)}`;
}

function written({ pattern, means }: DescribedLine): WrittenLine {
  return { line: pattern.text, means };
}

function optionsOf<Value extends string>(values: readonly Value[], labels: { readonly [Name in Value]: string }) {
  return values.map((value) => ({ value, label: labels[value] }));
}
