import { Button } from '../controls/button.tsx';
import './branches.css';
import '../controls/dialogs.css';
import { useEffect, useRef, useState } from 'react';
import { formatMs } from '../../base/time.ts';
import type { ClusterPlacedAction } from '../../engine/cluster/types.ts';
import { listActionsInRunOrder, type PlannedAction } from '../../run/timeline/edit.ts';
import { toLeftOutLapse } from '../../run/timeline/lapsed-actions.ts';
import type { Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import { useLapsedActions } from '../controls/use-lapsed-actions.ts';
import { editActions, isEditable } from '../store/action-edit.ts';
import { compareWith } from '../store/comparison.ts';
import { useAppState } from '../store/hooks.ts';
import { appStore, currentBranch } from '../store/store.ts';
import { useHostNamer, useText } from '../store/text.ts';
import type { Branch } from '../store/types.ts';

/** Lists the branches, and the actions of the current one. Fills and scrolls its container. */
export function WhatIfsPane() {
  const labels = useText().branches;
  const branches = useAppState((state) => state.branches);
  const currentId = useAppState((state) => state.branchId);
  const current = branches.find(({ id }) => id === currentId);
  // The timeline grows in place while the run plays.
  useAppState((state) => state.revision);
  const [status, setStatus] = useState('');
  return (
    <div className="what-ifs">
      {branches.length === 1 && <p className="window-note">{labels.about}</p>}
      <ul>
        {branches.map((branch) => (
          <BranchRow key={branch.id} branch={branch} />
        ))}
      </ul>
      <p role="status" className="window-note">
        {status}
      </p>
      {current !== undefined && <ActionList branch={current} onEdited={setStatus} />}
    </div>
  );
}

function BranchRow({ branch }: { readonly branch: Branch }) {
  const labels = useText().branches;
  const { id, name, parent, forkStep, timeline } = branch;
  const parentName = useAppState((state) => state.branches.find((other) => other.id === parent)?.name);
  const isShown = useAppState((state) => state.branchId === id);
  const isBeside = useAppState((state) => state.besideId === id);
  const { renameBranch, switchBranch, removeBranch } = appStore.getState();
  return (
    <li className="branch-row">
      <input
        className="text-input"
        aria-label={labels.name(name)}
        value={name}
        onChange={(event) => renameBranch(id, event.target.value)}
        aria-current={isShown ? 'true' : undefined}
      />
      {isShown ? (
        <span>{labels.current}</span>
      ) : (
        <span className="text-buttons">
          <Button
            aria-label={labels.switchToName(name)}
            onClick={(event) => {
              // This button is about to unmount, so move the focus to the input in the same row.
              event.currentTarget.closest('.branch-row')?.querySelector('input')?.focus();
              switchBranch(id);
            }}
          >
            {labels.switchTo}
          </Button>
          <Button
            aria-label={labels.compareName(name)}
            aria-pressed={isBeside}
            onClick={() => compareWith(isBeside ? null : id)}
          >
            {labels.compare}
          </Button>
          <Button
            aria-label={labels.removeName(name)}
            onClick={(event) => {
              event.currentTarget.closest('ul')?.querySelector('input')?.focus();
              removeBranch(id);
            }}
          >
            {labels.remove}
          </Button>
        </span>
      )}
      <small>
        {parentName === undefined ? labels.root(timeline.steps) : labels.fork(parentName, forkStep, timeline.steps)}
      </small>
    </li>
  );
}

/** A run can have thousands of actions; only this many of the last ones are listed. */
const MAX_LISTED_ACTIONS = 200;

interface ActionListProps {
  readonly branch: Branch;
  /** Called with a status message that describes the result of an edit. */
  readonly onEdited: (status: string) => void;
}

/** Lists the actions of a branch. Disabling or removing one creates a new branch. */
function ActionList({ branch, onEdited }: ActionListProps) {
  const text = useText();
  const labels = text.branches;
  const name = useHostNamer();
  const { timeline } = branch;
  const planned = listActionsInRunOrder(timeline);
  const lapses = new Map(useLapsedActions(branch).map((lapse) => [lapse.action, text.lapsedText(lapse, name)]));
  const section = useRef<HTMLElement>(null);
  const wasEdited = useRef(false);
  // Restores the focus if the activated control was removed together with its row.
  useEffect(() => {
    if (wasEdited.current && document.activeElement === document.body) section.current?.focus();
    wasEdited.current = false;
  });
  const run = (target: ClusterPlacedAction, replacement: readonly ClusterPlacedAction[], title: string): void => {
    wasEdited.current = true;
    editActions(new Map([[target, replacement]]), title);
    onEdited(labels.opened(title, currentBranch(appStore.getState()).forkStep, branch.name));
  };
  return (
    <section ref={section} tabIndex={-1} aria-label={labels.actionsIn(branch.name)}>
      <h3>{labels.actionsIn(branch.name)}</h3>
      {planned.length === 0 && <p className="window-note">{labels.noActions}</p>}
      <ol className="window-list">
        {planned.slice(-MAX_LISTED_ACTIONS).map((item, index) => (
          <ActionRow
            // biome-ignore lint/suspicious/noArrayIndexKey: two actions can have the same text; only the index differs.
            key={index}
            item={item}
            description={describeAction(item.placed, text, name)}
            lapse={lapses.get(item.placed.action)}
            branch={branch}
            onRun={(replacement, title) => run(item.placed, replacement, title)}
          />
        ))}
      </ol>
      {branch.leftOut?.slice(0, MAX_LISTED_ACTIONS).map((action, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: as above.
        <p key={index} className="window-note">
          {text.lapsedText(toLeftOutLapse(action), name)}
        </p>
      ))}
    </section>
  );
}

function describeAction({ place, action }: ClusterPlacedAction, text: Messages, name: HostNamer): string {
  const description = text.actionText(action, name);
  const repeat = 'atUs' in place ? place.repeat : undefined;
  return repeat === undefined
    ? description
    : text.branches.repeated(description, formatMs(repeat.everyUs), formatMs(repeat.untilUs));
}

interface RowProps {
  readonly item: PlannedAction;
  readonly description: string;
  /** What the action does here, if that is not what it did in the parent branch. */
  readonly lapse: string | undefined;
  readonly branch: Branch;
  readonly onRun: (replacement: readonly ClusterPlacedAction[], title: string) => void;
}

function ActionRow({ item, description, lapse, branch, onRun }: RowProps) {
  const labels = useText().branches;
  const { placed, step } = item;
  const isOff = placed.off === true;
  const { off: _, ...on } = placed;
  return (
    <li className={isOff ? 'planned-action off' : 'planned-action'}>
      <label>
        <input
          type="checkbox"
          aria-label={labels.isOn(description)}
          checked={!isOff}
          onChange={() =>
            isOff
              ? onRun([on], labels.with(description))
              : onRun([{ ...placed, off: true }], labels.without(description))
          }
        />
        <ActionTime item={item} branch={branch} />
        <span className="planned-action-name">{description}</span>
      </label>
      <span className="text-buttons">
        {step !== null && <Button onClick={() => appStore.getState().seekStep(step)}>{labels.goTo(step)}</Button>}
        {isEditable(placed) && (
          <Button aria-label={labels.leaveOutThis(description)} onClick={() => onRun([], labels.without(description))}>
            {labels.leaveOut}
          </Button>
        )}
      </span>
      {lapse !== undefined && <p className="window-note planned-action-lapse">{lapse}</p>}
    </li>
  );
}

/** Shows the time of an action, or why it has not run. */
function ActionTime({ item, branch }: { readonly item: PlannedAction; readonly branch: Branch }) {
  const labels = useText().branches;
  const { placed, step } = item;
  const { place } = placed;
  if (step !== null) return <time>{labels.at(formatMs(branch.timeline.index.atUs(step)))}</time>;
  if (placed.off === true) return <time>{labels.off}</time>;
  if ('atUs' in place) return <time>{labels.at(formatMs(place.atUs))}</time>;
  return <time>{'when' in place ? labels.waits : labels.toCome}</time>;
}
