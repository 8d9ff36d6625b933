import { listNotRaftReasons } from '../../picture/figure/not-raft.ts';
import { useAppState } from '../state/hooks.ts';
import { currentTimeline } from '../state/store.ts';
import { useText } from '../state/text.ts';

/** Stands beside the title as long as a rule is broken on purpose, and from the moment on when a value was set by hand. */
export default function NotRaftWarning() {
  const text = useText();
  const { signs } = text.common;
  const reasons = useAppState((state) =>
    listNotRaftReasons(state.scenario, currentTimeline(state), state.cursor.step, text).join(signs.name),
  );
  if (reasons === '') return null;
  return (
    <p className="topbar-not-raft">
      <strong>{text.topbar.notRaft}</strong> {reasons}
    </p>
  );
}
