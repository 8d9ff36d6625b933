import { listNotRaftReasons } from '#picture/not-raft.ts';
import { getCodeExercise } from '../store/current-run.ts';
import { useAppState } from '../store/hooks.ts';
import { currentTimeline } from '../store/selectors.ts';
import { useTexts } from '../store/texts.ts';

type RaftWarning = { readonly kind: 'ownCode' } | { readonly kind: 'notRaft'; readonly reasons: string };

/** Says why the run is not correct Raft: a rule is broken on purpose, or a value has been edited. Null if it is. */
export function useRaftWarning(): RaftWarning | null {
  const texts = useTexts();
  const { signs } = texts.common;
  const reasons = useAppState((state) =>
    listNotRaftReasons(state.scenario, currentTimeline(state), state.cursor.step, texts).join(signs.name),
  );
  const hasOwnProgram = useAppState((state) => currentTimeline(state).spec.code?.isOwn === true);
  if (reasons === '') return null;

  // A program of one's own may well be Raft. Its verdict says whether it is.
  return hasOwnProgram && reasons === texts.edits.code ? { kind: 'ownCode' } : { kind: 'notRaft', reasons };
}

/** Says beside the title that the run is not standard Raft, and why. */
export function NotRaftWarning() {
  const warning = useRaftWarning();
  const { edits, topbar } = useTexts();
  const isReceived = useAppState((state) => getCodeExercise(state)?.isReceived === true);
  if (warning === null) return null;
  if (warning.kind === 'ownCode')
    return <p className="topbar-own-code">{isReceived ? edits.receivedCode : edits.ownCode}</p>;

  return (
    <p className="topbar-not-raft">
      <strong>{topbar.notRaft}</strong> <span>{warning.reasons}</span>
    </p>
  );
}
