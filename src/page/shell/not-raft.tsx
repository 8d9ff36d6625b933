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
  if (reasons === '') return null;
  return (
    <p className="topbar-not-raft">
      <strong>{texts.topbar.notRaft}</strong> <span>{reasons}</span>
    </p>
  );
}
