import { listNotRaftReasons } from '#picture/not-raft.ts';
import { useAppState } from '../store/hooks.ts';
import { currentTimeline } from '../store/store.ts';
import { useText } from '../store/texts.ts';

/** Warns beside the title that the run is not correct Raft: a rule is broken on purpose, or a value has been edited. */
export function NotRaftWarning() {
  const text = useText();
  const { signs } = text.common;
  const reasons = useAppState((state) =>
    listNotRaftReasons(state.scenario, currentTimeline(state), state.cursor.step, text).join(signs.name),
  );
  if (reasons === '') return null;
  return (
    <p className="topbar-not-raft">
      <strong>{text.topbar.notRaft}</strong> <span>{reasons}</span>
    </p>
  );
}
