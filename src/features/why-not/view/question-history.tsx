import { useMemo } from 'react';
import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import type { World } from '#engine/cluster/types.ts';
import { CommandHistoryView, useCommandHistory } from '#page/requests/command-history.tsx';
import { useAppState, useWorldAtCursor } from '#page/store/hooks.ts';
import type { CommandSubject } from '#story/commands/history.ts';
import { listCalls } from '#story/commands/outcome.ts';

/** The history of the command that a question is about, if it is about one. */
export function QuestionHistory({ question }: { readonly question: WhyNotQuestion }) {
  const { world } = useWorldAtCursor();
  const isPlaying = useAppState((state) => state.playing);
  const sentStep = question.kind === 'answer' ? findSentStep(world, question) : undefined;
  const subject = useMemo(() => {
    if (question.kind === 'commit') return question;
    return sentStep === undefined ? null : { sentStep };
  }, [question, sentStep]);

  return subject !== null && !isPlaying && <SubjectHistory subject={subject} />;
}

/** Shows nothing for an entry that no client has sent. `subject` must be memoized. */
export function SubjectHistory({ subject }: { readonly subject: CommandSubject }) {
  const history = useCommandHistory(subject);
  return typeof history !== 'string' && <CommandHistoryView history={history} />;
}

function findSentStep(
  world: World,
  { client, request }: Extract<WhyNotQuestion, { kind: 'answer' }>,
): number | undefined {
  return listCalls(world).find((call) => call.client === client && call.request === request)?.sentStep;
}
