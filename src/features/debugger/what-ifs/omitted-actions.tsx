import { usToMs } from '#base/time.ts';
import type { ClusterPlacedAction } from '#engine/cluster/types.ts';
import { useShowMoreList } from '#page/controls/inspector/inspector-components.tsx';
import { editActions } from '#page/store/branches/action-edit.ts';
import { getCurrentBranch } from '#page/store/current-run.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useTextContext } from '#page/store/texts.ts';
import { describeLapsedAction, describePlacedAction } from '#texts/describe/actions.ts';
import { listActionsInRunOrder } from '#timeline/editing/edit.ts';
import { toLeftOutLapse } from '#timeline/editing/lapsed-actions.ts';
import { findSteeringCommand, startsUserAction } from '#timeline/steering.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { canTellFuture } from '../story/story-window.ts';

/** The actions that have no place in the story: switched off, not reached, or left out by other settings. */
export function OmittedActions({ run }: { readonly run: Timeline }) {
  const { texts, name } = useTextContext();
  const labels = texts.branches;
  const { leftOut = [] } = useAppState(getCurrentBranch);
  const showsFuture = useAppState(canTellFuture);

  const omitted = listActionsInRunOrder(run).filter(
    ({ placed, step }) =>
      step === null && startsUserAction(run.spec, placed.action) && (showsFuture || placed.off === true),
  );
  const [shown, more] = useShowMoreList(omitted);
  if (omitted.length + leftOut.length === 0) return null;

  const toggle = (placed: ClusterPlacedAction, description: string): void => {
    const isOff = placed.off === true;
    const toggled = ({ off: _, ...on }: ClusterPlacedAction): ClusterPlacedAction =>
      isOff ? on : { ...on, off: true };
    const actions = findSteeringCommand(run.spec, placed.action)?.actions ?? [placed];
    editActions(new Map(actions.map((own) => [own, [toggled(own)]])), labels[isOff ? 'with' : 'without'](description));
  };
  const describeTime = ({ place }: ClusterPlacedAction): string => {
    if ('atUs' in place) return labels.at(String(usToMs(place.atUs)));
    return 'when' in place ? labels.waits : labels.after(place.afterStep);
  };

  return (
    <section className="story-omitted" aria-label={labels.notDone}>
      <h3>{labels.notDone}</h3>
      {shown.map(({ placed }) => {
        const description = describePlacedAction(placed, name, texts);
        return (
          <label key={run.spec.actions.indexOf(placed)} className="check">
            <input type="checkbox" checked={placed.off !== true} onChange={() => toggle(placed, description)} />
            {description} <small>{describeTime(placed)}</small>
          </label>
        );
      })}
      {more}
      {leftOut.length > 0 && (
        <p>
          {leftOut
            .map((action) => describeLapsedAction(toLeftOutLapse(action), name, texts))
            .join(texts.betweenSentences)}
        </p>
      )}
    </section>
  );
}
