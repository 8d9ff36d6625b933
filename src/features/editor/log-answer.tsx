import { listCounted } from '#analysis/tallies/tally.ts';
import { openClickedMark } from '#page/input/pointing.ts';
import './log-answer.css';
import { type KeyboardEvent, type MouseEvent, type ReactNode, useCallback, useEffect, useRef, useState } from 'react';
import type { EntryId } from '#analysis/logs/entry-copies.ts';
import type { EntryVerdict } from '#analysis/logs/entry-verdict.ts';
import { findLatestConfiguration } from '#analysis/preconditions/stall.ts';
import { EndingCards } from '#features/why-not/view/ending-cards.tsx';
import { findEntryFateAt } from '#languages/driver/model/entry-fate.ts';
import type { Ending, EntryEndings, LogTable } from '#languages/driver/model/fate-types.ts';
import { observeMoment } from '#languages/driver/model/observed-moment.ts';
import { describeEntryFate, formatEnding } from '#languages/script/describe/entry-fate.ts';
import {
  describeOutlook,
  describeTableVerdicts,
  describeTableWinners,
  getOutlookHeading,
} from '#languages/script/describe/log-table.ts';
import { buildAskedTable } from '#languages/script/model/asked-table.ts';
import type { PlayedLine } from '#languages/script/model/compile.ts';
import { insertAtCurrentLine } from '#languages/script/page/inserting.ts';
import {
  getRunScript,
  hasUnreadLine,
  isLogAnswerHidden,
  isVerdictPartHidden,
  revealAnswers,
} from '#languages/script/page/log-answer-state.ts';
import { buildVerdictTable } from '#languages/script/picture/verdict-table.ts';
import { Button } from '#page/controls/button.tsx';
import { useJob } from '#page/hooks/use-job.ts';
import { useElementSize } from '#page/hooks/use-size.ts';
import { scrollIntoSight } from '#page/input/scrolling.ts';
import { useLayout } from '#page/layout/use-layout.ts';
import { hasStops } from '#page/store/current-run.ts';
import { useAppState, useCurrentTimeline } from '#page/store/hooks.ts';
import { getScriptLine } from '#page/store/script/script.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import type { AppState } from '#page/store/types.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import { isQuorum } from '#raft/configuration.ts';
import { formatListWithAnd } from '#texts/describe/events/event-context.ts';
import { fillTemplate, fillTemplateUnchecked } from '#texts/template.ts';
import type { HostNamer } from '#texts/types.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { getEditorTexts } from './texts/index.ts';

/** Work that takes longer than this is sliced, and the table appears when it is done. */
const WORK_OPTIONS = { renderSliceMs: 20, isUrgent: true };
const MAX_SCALE = { usual: 1.25, enlarged: 2.6 };

function findPlayedLine(state: AppState): PlayedLine | undefined {
  const line = getScriptLine(state) ?? 0;
  return getRunScript(state)?.lines.findLast((played) => played.line <= line);
}

/** Returns the entry that the current line asks about, in the form of `data-open-entry`. */
function findAskedEntry(state: AppState): string | null {
  const remarks = findPlayedLine(state)?.remarks ?? [];
  const entry = remarks.find((remark) => remark.key === 'fate')?.fate.entry;
  return entry === undefined ? null : `${entry.index} ${entry.term}`;
}

function findOpenEntry(table: LogTable | null, id: string | null): EntryId | null {
  const cells = table?.rows.flatMap((row) => row.cells) ?? [];
  return cells.find(({ index, term, verdict }) => verdict === 'open' && `${index} ${term}` === id) ?? null;
}

function hasVerdict(table: LogTable | null, wanted: EntryVerdict): boolean {
  return table?.rows.some(({ cells }) => cells.some(({ verdict }) => verdict === wanted)) === true;
}

function useHiddenParts() {
  const winners = useAppState((state) => isVerdictPartHidden(state, 'winners'));
  const entries = useAppState((state) => isVerdictPartHidden(state, 'entries'));
  return { winners, entries };
}

function reveal(): void {
  const state = appStore.getState();
  const script = getRunScript(state);
  if (script !== null) revealAnswers(script);
}

interface LogAnswerProps {
  /** The faults and members in words, where the ring is not shown. */
  readonly note: ReactNode;
}

/** The answer to typed logs: who can win, and what becomes of each entry. */
export default function LogAnswer({ note }: LogAnswerProps) {
  const { mistake } = useFeatureTexts(getEditorTexts).scriptEditor.logs;
  if (!useAppState(hasUnreadLine)) return <Table note={note} />;

  return (
    <section className="log-answer">
      <p>{mistake}</p>
    </section>
  );
}

function Table({ note }: LogAnswerProps) {
  const texts = useFeatureTexts(getEditorTexts);
  const name = useHostNamer();
  const { isEnlarged, hasHeadline } = useLayout();
  const timeline = useCurrentTimeline();
  const step = useAppState(({ cursor }) => cursor.step);
  const isHidden = useAppState(isLogAnswerHidden);
  const hides = useHiddenParts();
  const isQuestionTheHeadline = useAppState(hasStops) && hasHeadline;
  const asked = useAppState(findAskedEntry);
  const [clicked, setClicked] = useState<{ readonly id: string; readonly instead: string | null } | null>(null);
  const [box, room] = useElementSize<HTMLDivElement>();

  const line = useAppState(findPlayedLine);
  const build = useCallback(() => buildAskedTable(timeline, step, line), [timeline, step, line]);
  const table = useJob(build, WORK_OPTIONS);

  const selected = isHidden ? null : findOpenEntry(table, clicked?.instead === asked ? clicked.id : asked);
  const maxScale = isEnlarged ? MAX_SCALE.enlarged : MAX_SCALE.usual;
  const figure = table && buildVerdictTable(table, { timeline, step, name, texts, room, hides, selected, maxScale });

  const select = (event: MouseEvent | KeyboardEvent): void => {
    const id = (event.target as Element).closest('[data-open-entry]')?.getAttribute('data-open-entry');
    if (typeof id !== 'string' || ('key' in event && event.key !== 'Enter' && event.key !== ' ')) return;
    event.preventDefault();
    event.stopPropagation();
    setClicked({ id, instead: asked });
  };

  return (
    <section className="log-answer" aria-label={texts.scriptTexts.logs.title} aria-busy={table === null}>
      {!isQuestionTheHeadline && <Summary table={hides.winners || hides.entries ? null : table} />}
      {note}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll long logs */}
      <div ref={box} className="log-answer-table" tabIndex={0}>
        {figure !== null && (
          <SvgCanvas
            width={figure.width}
            height={figure.height}
            viewBox={`0 0 ${figure.width} ${figure.height}`}
            data-picture="other"
            onClick={(click) => {
              select(click);
              if (!click.defaultPrevented) openClickedMark(click);
            }}
            onKeyDown={select}
          >
            <SvgMarks marks={figure.marks} />
          </SvgCanvas>
        )}
      </div>
      {table !== null && <SpokenTable table={table} />}
      <BelowTable table={table} selected={selected} wasClicked={clicked !== null && clicked.instead === asked} />
    </section>
  );
}

interface BelowTableProps {
  readonly table: LogTable | null;
  readonly selected: EntryId | null;
  readonly wasClicked: boolean;
}

function BelowTable({ table, selected, wasClicked }: BelowTableProps) {
  const texts = useFeatureTexts(getEditorTexts);
  const { isEnlarged } = useLayout();
  const isHidden = useAppState(isLogAnswerHidden);
  const hides = useHiddenParts();
  const isScene = useAppState(hasStops);
  // The answer to a line's question has both endings.
  const isInHeadline = isEnlarged && !wasClicked;

  return (
    <div className="log-answer-below">
      {isHidden && !isScene && (
        <Button variant="secondary" onClick={reveal}>
          {texts.scriptEditor.logs.reveal}
        </Button>
      )}
      {!hides.entries && selected === null && !isEnlarged && <Hint table={table} />}
      {selected !== null && !isInHeadline && (
        <Endings index={selected.index} term={selected.term} scrolls={wasClicked} />
      )}
    </div>
  );
}

/** The header above the table of verdicts. Without a table, it asks the question. */
function Summary({ table }: { readonly table: LogTable | null }) {
  const texts = useFeatureTexts(getEditorTexts);
  const context = { name: useHostNamer(), texts };
  const isUnreachable = useAppState((state) => getRunScript(state)?.reachability?.possible === false);
  if (table === null)
    return (
      <header>
        <h2>{texts.scriptEditor.logs.exercise}</h2>
      </header>
    );

  const [safe = ''] = describeTableVerdicts(table, context);
  const answer = [describeTableWinners(table, context), safe].join(texts.betweenSentences);
  const marks = (['doomed', 'unknown'] as const).filter((verdict) => hasVerdict(table, verdict));
  const details: string[] = marks.map((verdict) => texts.scriptEditor.logs[verdict]);
  if (table.assumesFixedMembers) details.push(texts.scriptTexts.remarks.assumesFixedMembers);
  if (isUnreachable) details.unshift(fillTemplate(texts.scriptEditor.logs.ifReached, { answer }));

  return (
    <header>
      <h2>{isUnreachable ? texts.scriptEditor.logs.unreachable : answer}</h2>
      <p>{details.join(texts.betweenSentences)}</p>
    </header>
  );
}

function Hint({ table }: { readonly table: LogTable | null }) {
  const { chooseEntry } = useFeatureTexts(getEditorTexts).scriptEditor.logs;
  return hasVerdict(table, 'open') && <p>{chooseEntry}</p>;
}

function SpokenTable({ table }: { readonly table: LogTable }) {
  const hides = useHiddenParts();
  const texts = useFeatureTexts(getEditorTexts);
  const name = useHostNamer();
  const { logs } = texts.scriptTexts;

  const describeCell = (cell: LogTable['rows'][number]['cells'][number]): string => {
    const entry = fillTemplate(logs.cell, { index: cell.index, term: cell.term });
    return hides.entries ? entry : `${entry}: ${logs.cellVerdicts[cell.verdict]}`;
  };

  return (
    <div className="visually-hidden">
      <table>
        <tbody>
          {table.rows.map((row) => (
            <tr key={row.server}>
              <th scope="row">{name(row.server)}</th>
              {!hides.winners && <td>{`${getOutlookHeading(table, { texts })} ${describeOutlook(row, { texts })}`}</td>}
              {!hides.winners && (
                <td>{`${logs.votesFrom} ${listCounted(row.tally).map(name).join(texts.betweenNames)}`}</td>
              )}
              {row.cells.map((cell) => (
                <td key={cell.index}>{describeCell(cell)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Lists the commands that the endings make up. */
function listNewCommands({ kept, lost }: EntryEndings, name: HostNamer, script: string): string[] {
  const findCommands = (text: string): string[] => text.replaceAll(/ *= */g, '=').match(/\bx=\d+/g) ?? [];
  const lines = [kept, lost].flatMap((ending) => formatEnding(ending ?? [], name));
  const written = findCommands(script);
  return [...new Set(findCommands(lines.join('\n')))].filter((command) => !written.includes(command));
}

/**
 * Shows how the chosen entry can end. On a small screen the endings are below the fold, so they scroll into view once
 * the user has chosen an entry.
 */
function Endings({ index, term, scrolls }: EntryId & { readonly scrolls: boolean }) {
  const texts = useFeatureTexts(getEditorTexts);
  const name = useHostNamer();
  const timeline = useCurrentTimeline();
  const step = useAppState(({ cursor }) => cursor.step);
  const hasEditor = useAppState(({ scriptDraft }) => scriptDraft !== null);
  const scriptText = useAppState(({ scenario }) => scenario.script?.text ?? '');

  const find = useCallback(() => {
    const moment = observeMoment(timeline, step);
    return findEntryFateAt(moment, { index, term }, moment.violations.length > 0);
  }, [timeline, step, index, term]);
  const fate = useJob(find, WORK_OPTIONS);
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (scrolls && fate !== null) scrollIntoSight(element.current);
  }, [scrolls, fate]);
  if (fate === null || !('endings' in fate)) return <p>{texts.whyAnswers.fate.trying}</p>;

  const add = (ending: Ending): void => insertAtCurrentLine(formatEnding(ending, name).join('\n'));

  const { majorityIsNotEnough, newCommands } = texts.scriptEditor.logs;
  const sentences = describeEntryFate(fate, { name, texts }).slice(0, 1);
  const configuration = findLatestConfiguration(new ClusterView(timeline.spec, timeline.worldAt(step)));
  if (configuration !== null && isQuorum(configuration, fate.entry.holders)) sentences.push(majorityIsNotEnough);
  const commands = listNewCommands(fate.endings, name, scriptText);

  return (
    <div ref={element} role="status">
      <p>{sentences.join(texts.betweenSentences)}</p>
      <EndingCards
        endings={fate.endings}
        action={hasEditor ? { label: texts.scriptEditor.logs.addLines, run: add } : null}
      />
      {commands.length > 0 && (
        <p>
          {fillTemplateUnchecked(newCommands, { commands: formatListWithAnd(commands, texts), count: commands.length })}
        </p>
      )}
    </div>
  );
}
