import './history-list.css';
import { useCallback } from 'react';
import type { Work } from '#base/work.ts';
import { type CommandHistory, type CommandSubject, traceCommand } from '#story/commands/history.ts';
import { nameOperation } from '#texts/describe/phrases.ts';
import { describeCommandOutcome, describeCommandRow } from '#texts/describe/story/command-history.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import { fillTemplate } from '#texts/template.ts';
import { useWork } from '../hooks/use-work.ts';
import { getHiddenValues } from '../scene/focus.ts';
import { useAppState, useCurrentTimeline } from '../store/hooks.ts';
import { useTextContext } from '../store/texts.ts';
import { HistoryLink } from './history-list.tsx';

type HistoryState = CommandHistory | 'searching' | 'hidden' | 'notSent';

/** Follows a command up to the cursor, in time slices. `subject` must be memoized. */
export function useCommandHistory(subject: CommandSubject): HistoryState {
  const timeline = useCurrentTimeline();
  const step = useAppState((state) => state.cursor.step);
  const isHidden = useAppState((state) => getHiddenValues(state).outcomes);

  const trace = useCallback(
    function* (): Work<HistoryState> {
      return (yield* traceCommand(timeline, subject, step)) ?? 'notSent';
    },
    [timeline, subject, step],
  );
  const found = useWork(isHidden ? null : trace, { isUrgent: true });
  return isHidden ? 'hidden' : (found ?? 'searching');
}

export function useStoryTextContext(): StoryTextContext {
  return { ...useTextContext(), timeline: useCurrentTimeline() };
}

/** The content of a command's card. */
export default function CommandHistoryList({ subject }: { readonly subject: CommandSubject }) {
  const { commandHistory, markCard } = useTextContext().texts;
  const history = useCommandHistory(subject);
  if (typeof history !== 'string') return <CommandHistoryView history={history} />;

  return (
    <div className="history-list">
      <p>{history === 'searching' ? markCard.searching : commandHistory[history]}</p>
    </div>
  );
}

/** Tells what has become of a command, and then how. Each row leads to its moment. */
export function CommandHistoryView({ history }: { readonly history: CommandHistory }) {
  const context = useStoryTextContext();
  const { commandHistory, betweenSentences } = context.texts;
  const command = nameOperation(history.command.operation);
  return (
    <div className="history-list">
      <p className="history-outcome">
        <strong>{fillTemplate(commandHistory.title, { command })}</strong>{' '}
        <span>{describeCommandOutcome(history, context).join(betweenSentences)}</span>
      </p>
      {history.rows.map((row) => (
        <HistoryLink key={row.step} step={row.step} role="link">
          {describeCommandRow(row, context)}
        </HistoryLink>
      ))}
    </div>
  );
}
