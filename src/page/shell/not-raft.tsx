import { listNotRaftReasons } from '#picture/not-raft.ts';
import { useAppState } from '../store/hooks.ts';
import { currentTimeline } from '../store/store.ts';
import { useTexts } from '../store/texts.ts';

/** Warns beside the title that the run is not correct Raft: a rule is broken on purpose, or a value has been edited. */
export function NotRaftWarning() {
  const texts = useTexts();
  const { signs } = texts.common;
  const reasons = useAppState((state) =>
    listNotRaftReasons(state.scenario, currentTimeline(state), state.cursor.step, texts).join(signs.name),
  );
  const hasOwnProgram = useAppState((state) => currentTimeline(state).spec.code?.isOwn === true);
  if (reasons === '') return null;

  // A program of one's own may well be Raft. Its verdict says whether it is.
  if (hasOwnProgram && reasons === texts.edits.code) return <p className="topbar-own-code">{texts.edits.ownCode}</p>;

  return (
    <p className="topbar-not-raft">
      <strong>{texts.topbar.notRaft}</strong> <span>{reasons}</span>
    </p>
  );
}
