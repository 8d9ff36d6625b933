import { useEffect, useMemo, useRef, useState } from 'react';
import { downloadFile } from '#page/api/sharing.ts';
import { useFeatureTexts } from '#page/api/state.ts';
import { Button, SelectField, TextField } from '#page/api/ui.ts';
import { fillTemplate } from '#texts/template.ts';
import { describeLineRuleError } from '../describe/custom-format.ts';
import {
  compileLogLineRule,
  DEFAULT_LOG_TIME_UNIT,
  type LogLineMeaning,
  type LogLineRule,
  type LogLineRuleSource,
  pickDistinctSampleLines,
  REQUIRED_PLACEHOLDERS_BY_MEANING,
  serializeCustomLogFormat,
  suggestLogLineRule,
} from '../model/formats/custom-format.ts';
import { matchLogLineRule } from '../model/formats/custom-log-parser.ts';
import { LOG_PATTERN_PLACEHOLDERS, type LogPatternPlaceholder } from '../model/formats/line-pattern.ts';
import { type LogTimeUnit, US_PER_LOG_TIME_UNIT } from '../model/read/time.ts';
import { readFirstLines } from '../state/analyze-logs.ts';
import { getLastCustomLogFormat, reanalyzeLogsWithFormat } from '../state/opened-logs.ts';
import { getDiagnoseTexts } from '../texts/index.ts';

const MAX_SAMPLE_LINES = 100;

/** Lets the user define what the lines of an unrecognised log mean, and analyses the logs with that format. */
export function LogFormatEditor(props: {
  readonly files: readonly File[];
  /** Whether a report already exists, to which the user may want to return. */
  readonly hasReport: boolean;
}) {
  const { files, hasReport } = props;
  const messages = useFeatureTexts(getDiagnoseTexts).logFormat.form;
  const lines = useFirstLines(files);
  const [known, setKnown] = useState<readonly LogLineRule[]>(() => getLastCustomLogFormat()?.lines ?? []);
  const [timeUnit, setUnit] = useState<LogTimeUnit>(() => getLastCustomLogFormat()?.timeUnit ?? DEFAULT_LOG_TIME_UNIT);
  const [draft, setDraft] = useState<LogLineRuleSource | null>(null);

  const unmatched = useMemo(
    () =>
      pickDistinctSampleLines(
        lines.filter((line) => matchLogLineRule(line, { lines: known }) === null),
        MAX_SAMPLE_LINES,
      ),
    [lines, known],
  );
  const current = draft === null ? null : compileLogLineRule(draft);
  const all = current?.ok === true ? [...known, current.value] : known;
  const isTimed = all.some(({ pattern }) => pattern.parts.has('time'));

  return (
    <section className="pane place-box describe" aria-label={messages.open}>
      <p>{messages.about}</p>
      <ul className="describe-lines" aria-label={messages.lines}>
        {unmatched.map((line) => (
          <li key={line}>
            <Button onClick={() => setDraft(suggestLogLineRule(line))}>{line}</Button>
          </li>
        ))}
      </ul>
      {draft !== null && <LineRuleForm draft={draft} lines={lines} onChange={setDraft} />}
      {isTimed && (
        <SelectField
          label={messages.unit}
          value={timeUnit}
          options={toOptions(Object.keys(US_PER_LOG_TIME_UNIT) as LogTimeUnit[], messages.units)}
          onChange={(unit) => setUnit(unit as LogTimeUnit)}
        />
      )}
      <RuleList known={known} onChange={setKnown} />
      <p className="place-row">
        {current?.ok === true && (
          <Button
            variant="secondary"
            onClick={() => {
              setKnown(all);
              setDraft(null);
            }}
          >
            {messages.add}
          </Button>
        )}
        {(all.length > 0 || hasReport) && (
          <Button variant="secondary" onClick={() => reanalyzeLogsWithFormat({ timeUnit, lines: all })}>
            {messages.read}
          </Button>
        )}
        {all.length > 0 && (
          <Button
            variant="secondary"
            onClick={() =>
              downloadFile(
                'log-format.json',
                serializeCustomLogFormat(timeUnit, all.map(toRuleSource)),
                'application/json',
              )
            }
          >
            {messages.save}
          </Button>
        )}
      </p>
    </section>
  );
}

/** Edits the rule for one sample line. Placeholders are typed, or inserted in place of the selected text. */
function LineRuleForm(props: {
  readonly draft: LogLineRuleSource;
  readonly lines: readonly string[];
  readonly onChange: (draft: LogLineRuleSource) => void;
}) {
  const { draft, lines, onChange } = props;
  const texts = useFeatureTexts(getDiagnoseTexts);
  const messages = texts.logFormat.form;
  const input = useRef<HTMLInputElement>(null);

  const mark = (part: LogPatternPlaceholder): void => {
    const field = input.current;
    if (field === null) return;
    onChange({
      ...draft,
      line: insertPlaceholder(draft.line, field.selectionStart ?? 0, field.selectionEnd ?? 0, part),
    });
    field.focus();
  };

  return (
    <>
      <TextField
        ref={input}
        label={messages.line}
        value={draft.line}
        spellCheck={false}
        onChange={(line) => onChange({ ...draft, line })}
      />
      <fieldset className="place-row">
        <legend>{messages.mark}</legend>
        {LOG_PATTERN_PLACEHOLDERS.map((part) => (
          <Button key={part} variant="secondary" onClick={() => mark(part)}>
            {messages.parts[part]}
          </Button>
        ))}
      </fieldset>
      <SelectField
        label={messages.means}
        value={draft.means}
        options={toOptions(Object.keys(REQUIRED_PLACEHOLDERS_BY_MEANING) as LogLineMeaning[], messages.meanings)}
        onChange={(means) => onChange({ ...draft, means: means as LogLineMeaning })}
      />
      <MatchCount draft={draft} lines={lines} />
    </>
  );
}

/** Shows how many lines match the rule, or why the rule is invalid. */
function MatchCount({ draft, lines }: { readonly draft: LogLineRuleSource; readonly lines: readonly string[] }) {
  const texts = useFeatureTexts(getDiagnoseTexts);
  const read = compileLogLineRule(draft);
  if (!read.ok) return <p role="status">{describeLineRuleError(read.error, texts)}</p>;
  const count = lines.filter((line) => matchLogLineRule(line, { lines: [read.value] }) !== null).length;
  return <p role="status">{fillTemplate(texts.logFormat.form.fits, { count, lines: lines.length })}</p>;
}

function RuleList(props: {
  readonly known: readonly LogLineRule[];
  readonly onChange: (known: readonly LogLineRule[]) => void;
}) {
  const { known, onChange } = props;
  const messages = useFeatureTexts(getDiagnoseTexts).logFormat.form;
  if (known.length === 0) return null;

  return (
    <ul className="describe-known" aria-label={messages.known}>
      {known.map((line) => (
        <li key={`${line.means} ${line.pattern.text}`}>
          <code>{line.pattern.text}</code> {messages.meanings[line.means]}{' '}
          <Button
            variant="secondary"
            aria-label={`${messages.remove} ${line.pattern.text}`}
            onClick={() => onChange(known.filter((other) => other !== line))}
          >
            {messages.remove}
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
    void readFirstLines(files).then((found) => {
      if (isWanted) setLines(found);
    });
    return () => {
      isWanted = false;
    };
  }, [files]);
  return lines;
}

/** Replaces the selection with a placeholder, excluding surrounding spaces that a double click also selects. */
function insertPlaceholder(line: string, start: number, end: number, part: LogPatternPlaceholder): string {
  const selected = line.slice(start, end);
  const from = start + selected.length - selected.trimStart().length;
  const to = Math.max(from, start + selected.trimEnd().length);
  return `${line.slice(0, from)}{${part}}${line.slice(to)}`;
}

function toRuleSource({ pattern, means }: LogLineRule): LogLineRuleSource {
  return { line: pattern.text, means };
}

function toOptions<Value extends string>(values: readonly Value[], labels: { readonly [Name in Value]: string }) {
  return values.map((value) => ({ value, label: labels[value] }));
}
