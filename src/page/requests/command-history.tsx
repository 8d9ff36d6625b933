import '../cards/history-list.css';
import { useCallback, useState } from 'react';
import type { Job } from '#base/job.ts';
import type { Address } from '#engine/simulation/types.ts';
import { findServingStep, listDecidingRows } from '#story/commands/deciding-rows.ts';
import { type CommandHistory, type CommandRow, type CommandSubject, traceCommand } from '#story/commands/history.ts';
import { findRequestOutcome } from '#story/commands/outcome.ts';
import { nameOperation } from '#texts/describe/phrases.ts';
import { describeCommandOutcome, describeCommandRow } from '#texts/describe/story/command-history.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import { describeRequest } from '#texts/describe/story/requests.ts';
import { fillTemplate } from '#texts/template.ts';
import { HistoryLink, leaveHistory } from '../cards/history-list.tsx';
import { Button } from '../controls/button.tsx';
import { useJob } from '../hooks/use-job.ts';
import { openPane } from '../layout/panes.ts';
import { useLayout } from '../layout/use-layout.ts';
import { getHiddenValues } from '../scene/focus.ts';
import { openShare } from '../sharing/open-share.ts';
import { writeNotesAtSteps } from '../sharing/share-draft.ts';
import { useAppState, useCurrentTimeline } from '../store/hooks.ts';
import { useFeatureTexts, useTextContext } from '../store/texts.ts';
import { jumpToStep } from '../store/view/view-actions.ts';
import { getRequestTexts } from './texts/index.ts';

/** A command's history and the few of its rows that decided its outcome. */
interface ExplainedHistory extends CommandHistory {
  readonly decidingRows: readonly CommandRow[];
}

type HistoryState = ExplainedHistory | 'searching' | 'hidden' | 'notSent';

/** Follows a command up to the cursor, in time slices. `subject` must be memoized. */
export function useCommandHistory(subject: CommandSubject): HistoryState {
  const timeline = useCurrentTimeline();
  const step = useAppState((state) => state.cursor.step);
  const isHidden = useAppState((state) => getHiddenValues(state).outcomes);

  const trace = useCallback(
    function* (): Job<HistoryState> {
      const history = yield* traceCommand(timeline, subject, step);
      if (history === null) return 'notSent';
      return { ...history, decidingRows: yield* listDecidingRows(timeline, history) };
    },
    [timeline, subject, step],
  );
  const found = useJob(isHidden ? null : trace, { isUrgent: true });
  return isHidden ? 'hidden' : (found ?? 'searching');
}

export function useStoryTextContext(): StoryTextContext {
  return { ...useTextContext(), timeline: useCurrentTimeline() };
}

/** The content of a command's card. */
export default function CommandHistoryList({ subject }: { readonly subject: CommandSubject }) {
  const { requestCard, markCard } = useFeatureTexts(getRequestTexts);
  const history = useCommandHistory(subject);
  if (typeof history !== 'string') return <CommandHistoryView history={history} />;

  return (
    <div className="history-list">
      <p>{history === 'searching' ? markCard.searching : requestCard[history]}</p>
    </div>
  );
}

/** Says what the client was told, what has become of the command, and which setting allows any harm. */
function describeOutcome(history: ExplainedHistory, context: StoryTextContext): string {
  const { outcome } = history;
  const { timeline, texts } = context;
  const [belief, fact] = describeRequest(outcome, context);
  const sentences = [belief];

  const hasRead = outcome.fact.kind === 'read';
  const hasFailed = outcome.fact.kind === 'committed' && outcome.fact.failure !== null;
  if (hasRead || hasFailed || outcome.harm !== null) sentences.push(fact);
  if (!hasRead) sentences.push(...describeCommandOutcome(history, context));

  const staleRead = timeline.staleReads.find(({ step }) => step === outcome.finished?.finishedStep);
  if (staleRead?.allowedBy !== undefined) sentences.push(texts.allowances[staleRead.allowedBy]);
  return sentences.join(texts.betweenSentences);
}

/** Makes each deciding row a note of the link. The last one ends with the outcome. */
function shareDecidingRows({ decidingRows, outcome }: ExplainedHistory, context: StoryTextContext): void {
  const notes = decidingRows.map((row) => {
    const sentences = [describeCommandRow(row, context)];
    const isLast = row === decidingRows.at(-1);
    // The outcome must be true at the note's own moment.
    const outcomeThen = isLast ? findRequestOutcome(context.timeline, outcome.sentStep, row.step) : null;
    if (outcomeThen !== null) sentences.push(...describeRequest(outcomeThen, context));
    return { step: row.step, text: sentences.join(context.texts.betweenSentences) };
  });

  leaveHistory();
  writeNotesAtSteps(notes);
  openShare();
}

function showServingLine(step: number, client: Address): void {
  leaveHistory();
  jumpToStep(step, { receiver: client });
  openPane('code');
}

/** Tells what has become of a command, and then the steps that decided it. Each leads to its moment. */
export function CommandHistoryView({ history }: { readonly history: ExplainedHistory }) {
  const context = useStoryTextContext();
  const { commandHistory, requestCard } = useFeatureTexts(getRequestTexts);
  const { shell } = useLayout();
  const [showsAll, setShowsAll] = useState(false);

  const { rows, decidingRows } = history;
  const allRows = [...decidingRows.filter((row) => !rows.includes(row)), ...rows];
  const servingStep = findServingStep(history);
  const command = nameOperation(history.command.operation);
  return (
    <div className="history-list">
      <p className="history-outcome">
        <strong>{fillTemplate(commandHistory.title, { command })}</strong>{' '}
        <span>{describeOutcome(history, context)}</span>
      </p>
      {(showsAll ? allRows : decidingRows).map((row) => (
        <HistoryLink key={row.step} step={row.step} role="link">
          {row.decision === undefined ? (
            describeCommandRow(row, context)
          ) : (
            <strong>▼ {describeCommandRow(row, context)}</strong>
          )}
        </HistoryLink>
      ))}
      <div className="history-actions">
        {servingStep !== undefined && shell !== 'embed' && (
          <Button variant="quiet" onClick={() => showServingLine(servingStep, history.command.client)}>
            {requestCard.code}
          </Button>
        )}
        {shell === 'app' && decidingRows.length > 0 && (
          <Button variant="quiet" onClick={() => shareDecidingRows(history, context)}>
            {fillTemplate(requestCard.share, { count: decidingRows.length })}
          </Button>
        )}
        {allRows.length > decidingRows.length && (
          <Button variant="quiet" aria-pressed={showsAll} onClick={() => setShowsAll(!showsAll)}>
            {fillTemplate(requestCard.allSteps, { count: allRows.length })}
          </Button>
        )}
      </div>
    </div>
  );
}
