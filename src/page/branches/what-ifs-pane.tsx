import { Button } from '../shared/button.tsx';
import './branches.css';
import '../dialogs/dialogs.css';
import { type SubmitEvent, useEffect, useId, useRef, useState } from 'react';
import { formatMs, usToMs } from '../../base/time.ts';
import type { ClusterPlacedAction } from '../../engine/cluster/types.ts';
import { type BranchMap, type BranchMapLine, layOutBranchMap } from '../../picture/layout/branch-map.ts';
import { SvgCanvas } from '../../picture/marks/drawing.tsx';
import { scheduledActionsFromJson, scheduledActionToJson } from '../../run/scenario/action-json.ts';
import { parseScenario } from '../../run/scenario/parse.ts';
import { formatScenarioProblem } from '../../run/scenario/problem.ts';
import type { ScheduledActionJson } from '../../run/scenario/types.ts';
import { listActionsInRunOrder, type PlannedAction } from '../../run/timeline/edit.ts';
import { toLeftOutLapse } from '../../run/timeline/lapsed-actions.ts';
import type { Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import { ValidationErrorList } from '../dialogs/modal-dialog.tsx';
import { ariaRoleProps } from '../gestures/pointing.ts';
import { useLapsedActions } from '../shared/use-lapsed-actions.ts';
import { useElementSize } from '../shared/use-size.ts';
import { editActions, isEditable } from '../state/action-edit.ts';
import { compareWith } from '../state/comparison.ts';
import { useAppState } from '../state/hooks.ts';
import { toScenarioWithActions } from '../state/scenario-actions.ts';
import { appStore, currentBranch } from '../state/store.ts';
import { useHostNamer, useText } from '../state/text.ts';
import type { Branch } from '../state/types.ts';

/** Shows the branch tree on a time axis and lists the actions of the current branch. Fills and scrolls its container. */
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
      <BranchLines branches={branches} shown={currentId} />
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
    <div className="branch-row">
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
    </div>
  );
}

/** In CSS pixels: a line for the name, and one for the buttons, which are taller on a touch screen. */
const ROW_HEIGHT = matchMedia('(pointer: coarse)').matches ? 92 : 56;

/** Draws the branches like a transit map: each action is a dot, and each invariant violation a red bar. */
function BranchLines({ branches, shown: currentId }: { readonly branches: readonly Branch[]; readonly shown: number }) {
  const labels = useText().branches;
  const [box, size] = useElementSize<HTMLDivElement>();
  const map = layOutBranchMap(branches.map(toBranchSpan), size.width, ROW_HEIGHT);
  const rows = map.lines.flatMap((line) =>
    branches.filter(({ id }) => id === line.id).map((branch) => ({ id: branch.id, line, branch })),
  );
  return (
    <div className="branch-map">
      <ul>
        {rows.map(({ id, branch }) => (
          <li key={id} style={{ height: ROW_HEIGHT }}>
            <BranchRow branch={branch} />
          </li>
        ))}
      </ul>
      <div ref={box} style={{ height: map.height }}>
        <SvgCanvas width={size.width} height={map.height} {...ariaRoleProps('img', labels.map(branches.length))}>
          {rows.map(({ id, line, branch }) => (
            <Line key={id} map={map} line={line} branch={branch} isShown={id === currentId} />
          ))}
        </SvgCanvas>
      </div>
    </div>
  );
}

function toBranchSpan({ id, parent, forkStep, timeline }: Branch) {
  const forkUs = parent === null ? 0 : timeline.index.atUs(Math.min(forkStep, timeline.steps));
  return { id, parent, forkUs, endUs: timeline.endUs };
}

interface LineProps {
  readonly map: BranchMap;
  readonly line: BranchMapLine;
  readonly branch: Branch;
  readonly isShown: boolean;
}

function Line({ map, line, branch, isShown }: LineProps) {
  const { timeline, forkStep, parent } = branch;
  const y = line.y;
  // Deduplicates by pixel, because thousands of commands can map to a few hundred x positions.
  const distinctXPositions = (items: readonly { readonly step: number }[]): number[] => {
    const own = items.filter(({ step }) => parent === null || step > forkStep);
    return [...new Set(own.map(({ step }) => Math.round(map.xOf(timeline.index.atUs(step)))))];
  };
  return (
    <g className={isShown ? 'branch-line shown' : 'branch-line'}>
      <path d={line.path} />
      {distinctXPositions(timeline.appliedActions).map((x) => (
        <circle key={x} cx={x} cy={y} r={4} />
      ))}
      {distinctXPositions(timeline.violations).map((x) => (
        <rect key={x} className="branch-broken" x={x - 2} y={y - 9} width={4} height={18} />
      ))}
      {isShown && <circle className="branch-end" cx={line.endX} cy={y} r={6} />}
    </g>
  );
}

/** A run can have thousands of actions; only this many of the last ones are listed. */
const MAX_LISTED_ACTIONS = 200;

interface ActionListProps {
  readonly branch: Branch;
  /** Called with a status message that describes the result of an edit. */
  readonly onEdited: (status: string) => void;
}

/** Lists the actions of a branch. Disabling, editing, moving or removing one creates a new branch. */
function ActionList({ branch, onEdited }: ActionListProps) {
  const text = useText();
  const labels = text.branches;
  const name = useHostNamer();
  const { timeline } = branch;
  const planned = listActionsInRunOrder(timeline);
  const lapses = new Map(useLapsedActions(branch).map((one) => [one.action, text.lapsedText(one, name)]));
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
    <section ref={section} tabIndex={-1} aria-label={labels.deeds(branch.name)}>
      <h3>{labels.deeds(branch.name)}</h3>
      {planned.length === 0 && <p className="window-note">{labels.noDeeds}</p>}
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
  const [isEditing, setEditing] = useState(false);
  const { placed, step } = item;
  const isOff = placed.off === true;
  const { off: _, ...on } = placed;
  return (
    <li className={isOff ? 'deed off' : 'deed'}>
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
        <span className="deed-name">{description}</span>
      </label>
      <span className="text-buttons">
        {step !== null && <Button onClick={() => appStore.getState().seekStep(step)}>{labels.goTo(step)}</Button>}
        <Button
          aria-expanded={isEditing}
          aria-label={labels.editThis(description)}
          onClick={() => setEditing(!isEditing)}
        >
          {labels.edit}
        </Button>
        {isEditable(placed) && (
          <Button aria-label={labels.leaveOutThis(description)} onClick={() => onRun([], labels.without(description))}>
            {labels.leaveOut}
          </Button>
        )}
      </span>
      {lapse !== undefined && <p className="window-note deed-lapse">{lapse}</p>}
      {isEditing && (
        <ActionEditor
          placed={placed}
          branch={branch}
          onApply={(replacement) => {
            setEditing(false);
            onRun(replacement, labels.changed(description));
          }}
        />
      )}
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

interface EditorProps {
  readonly placed: ClusterPlacedAction;
  readonly branch: Branch;
  readonly onApply: (replacement: readonly ClusterPlacedAction[]) => void;
}

/** Edits an action as JSON, in the format of a scenario file. */
function ActionEditor({ placed, branch, onApply }: EditorProps) {
  const labels = useText().branches;
  const id = useId();
  const [draft, setDraft] = useState(() => formatActionJson(scheduledActionToJson(placed)));
  const [problems, setProblems] = useState<readonly string[]>([]);
  const atUs = useAppState((state) => state.cursor.atUs);
  const apply = (event: SubmitEvent): void => {
    event.preventDefault();
    const result = parseEditedAction(draft, placed, branch, labels.notJson);
    if ('problems' in result) setProblems(result.problems);
    else onApply(result.replacement);
  };
  const moveHere = (): void => {
    const { afterStep: _, when: __, at: ___, ...rest } = scheduledActionToJson(placed);
    setDraft(formatActionJson({ at: usToMs(atUs), ...rest }));
  };
  return (
    <form className="deed-editor" onSubmit={apply}>
      <label htmlFor={id}>{labels.written}</label>
      <textarea
        id={id}
        rows={2}
        className="share-link share-code"
        spellCheck={false}
        value={draft}
        onChange={(event) => setDraft(event.target.value)}
        aria-invalid={problems.length > 0}
      />
      <ValidationErrorList problems={problems} />
      <span className="text-buttons">
        <Button onClick={moveHere}>{labels.moveHere}</Button>
        <button type="submit">{labels.apply}</button>
      </span>
    </form>
  );
}

function formatActionJson(json: ScheduledActionJson): string {
  return JSON.stringify(json, null, 1).replace(/\n\s*/g, ' ');
}

type ParsedAction = { readonly replacement: readonly ClusterPlacedAction[] } | { readonly problems: readonly string[] };

/** Parses the edited JSON and validates it as part of the whole scenario, like a scenario file. */
function parseEditedAction(draft: string, placed: ClusterPlacedAction, branch: Branch, notJson: string): ParsedAction {
  let json: unknown;
  try {
    json = JSON.parse(draft);
  } catch {
    json = null;
  }
  if (typeof json !== 'object' || json === null || Array.isArray(json)) return { problems: [notJson] };
  const { scenario } = appStore.getState();
  const index = branch.timeline.spec.actions.indexOf(placed);
  const actions = (toScenarioWithActions(scenario, branch.timeline).actions ?? []).with(
    index,
    json as ScheduledActionJson,
  );
  const parsed = parseScenario({ ...scenario, actions });
  if (!parsed.ok) return { problems: parsed.error.map(formatScenarioProblem) };
  const accepted = parsed.value.actions?.[index];
  return accepted === undefined ? { problems: [notJson] } : { replacement: scheduledActionsFromJson(accepted) };
}
