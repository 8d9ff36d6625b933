import { Button } from '../shared/button.tsx';
import './branches.css';
import { type SubmitEvent, useEffect, useId, useRef, useState } from 'react';
import { formatMs, usToMs } from '../../base/time.ts';
import type { ClusterPlacedAction } from '../../engine/cluster/types.ts';
import { ariaRoleProps } from '../../picture/gestures/pointing.ts';
import { type BranchMap, type BranchMapLine, layOutBranchMap } from '../../picture/layout/branch-map.ts';
import { SvgCanvas } from '../../picture/marks/drawing.tsx';
import { scheduledActionsFromJson, scheduledActionToJson } from '../../run/scenario/action-json.ts';
import { parseScenario } from '../../run/scenario/parse.ts';
import { formatScenarioProblem } from '../../run/scenario/problem.ts';
import type { ScheduledActionJson } from '../../run/scenario/types.ts';
import { listActionsInRunOrder, type PlannedAction, replaceActionInRun } from '../../run/timeline/edit.ts';
import type { Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import { isRunLong, useOwnTask } from '../shared/paced.ts';
import { useSize } from '../shared/use-size.ts';
import { appStore, useApp } from '../state/hooks.ts';
import { openDialog } from '../state/open-dialog.ts';
import { scenarioOf } from '../state/session.ts';
import { currentBranch } from '../state/store.ts';
import { useNames, useText } from '../state/text.ts';
import type { Branch } from '../state/types.ts';
import { Problems, Window } from '../windows/window.tsx';

/** The tree of what-ifs as a map over time, and what was done in the branch on show. */
export default function BranchesWindow() {
  const words = useText().branches;
  const branches = useApp((state) => state.branches);
  const shown = useApp((state) => state.branchId);
  const current = branches.find(({ id }) => id === shown);
  const [told, setTold] = useState('');
  const isListed = useOwnTask(isRunLong());
  return (
    <Window title={words.title} wide>
      <p className="window-note">{words.about}</p>
      <BranchLines branches={branches} shown={shown} />
      <p role="status" className="window-note">
        {told}
      </p>
      {current !== undefined && isListed && <DeedList branch={current} onEdited={setTold} />}
    </Window>
  );
}

function BranchRow({ branch }: { readonly branch: Branch }) {
  const words = useText().branches;
  const { id, name, parent, forkStep, timeline } = branch;
  const parentName = useApp((state) => state.branches.find((other) => other.id === parent)?.name);
  const isShown = useApp((state) => state.branchId === id);
  const { renameBranch, switchBranch, removeBranch } = appStore.getState();
  return (
    <div className="branch-row">
      <input
        className="text-input"
        aria-label={words.name(name)}
        value={name}
        onChange={(event) => renameBranch(id, event.target.value)}
        aria-current={isShown ? 'true' : undefined}
      />
      {isShown ? (
        <span>{words.current}</span>
      ) : (
        <span className="text-buttons">
          <Button
            aria-label={words.switchToName(name)}
            onClick={(event) => {
              // The button is about to go: the focus stays in its row.
              event.currentTarget.closest('.branch-row')?.querySelector('input')?.focus();
              switchBranch(id);
            }}
          >
            {words.switchTo}
          </Button>
          <Button aria-label={words.compareName(name)} onClick={() => openDialog({ kind: 'sideBySide', other: id })}>
            {words.compare}
          </Button>
          <Button
            aria-label={words.removeName(name)}
            onClick={(event) => {
              event.currentTarget.closest('ul')?.querySelector('input')?.focus();
              removeBranch(id);
            }}
          >
            {words.remove}
          </Button>
        </span>
      )}
      <small>
        {parentName === undefined ? words.root(timeline.steps) : words.fork(parentName, forkStep, timeline.steps)}
      </small>
    </div>
  );
}

/** In CSS pixels. Names and ways stand one under the other where the map is narrow. */
const ROW_HEIGHT = 58;
const TALL_ROW_HEIGHT = 124;
const NARROW = 160;

/** Branches as the lines of a transit map: what was done is a station, and a broken safety rule a red bar. */
function BranchLines({ branches, shown }: { readonly branches: readonly Branch[]; readonly shown: number }) {
  const words = useText().branches;
  const [box, size] = useSize<HTMLDivElement>();
  const rowHeight = size.width < NARROW ? TALL_ROW_HEIGHT : ROW_HEIGHT;
  const map = layOutBranchMap(branches.map(spanOf), size.width, rowHeight);
  const rows = map.lines.flatMap((line) =>
    branches.filter(({ id }) => id === line.id).map((branch) => ({ id: branch.id, line, branch })),
  );
  return (
    <div className="branch-map">
      <ul>
        {rows.map(({ id, branch }) => (
          <li key={id} style={{ height: rowHeight }}>
            <BranchRow branch={branch} />
          </li>
        ))}
      </ul>
      <div ref={box} style={{ height: map.height }}>
        <SvgCanvas width={size.width} height={map.height} {...ariaRoleProps('img', words.map(branches.length))}>
          {rows.map(({ id, line, branch }) => (
            <Line key={id} map={map} line={line} branch={branch} isShown={id === shown} />
          ))}
        </SvgCanvas>
      </div>
    </div>
  );
}

function spanOf({ id, parent, forkStep, timeline }: Branch) {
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
  // Thousands of commands fall on the same few hundred pixels.
  const placesOf = (things: readonly { readonly step: number }[]): number[] => {
    const own = things.filter(({ step }) => parent === null || step > forkStep);
    return [...new Set(own.map(({ step }) => Math.round(map.xOf(timeline.index.atUs(step)))))];
  };
  return (
    <g className={isShown ? 'branch-line shown' : 'branch-line'}>
      <path d={line.path} />
      {placesOf(timeline.appliedActions).map((x) => (
        <circle key={x} cx={x} cy={y} r={4} />
      ))}
      {placesOf(timeline.violations).map((x) => (
        <rect key={x} className="branch-broken" x={x - 2} y={y - 9} width={4} height={18} />
      ))}
      {isShown && <circle className="branch-end" cx={line.endX} cy={y} r={6} />}
    </g>
  );
}

/** A run can have thousands of actions; the list holds the last ones. */
const MOST_DEEDS = 200;

interface Props {
  readonly branch: Branch;
  /** Tells in a sentence what came of an edit. */
  readonly onEdited: (told: string) => void;
}

/** Everything that was done in a run, each to be turned off, changed, moved or left out: which opens a branch. */
function DeedList({ branch, onEdited }: Props) {
  const text = useText();
  const words = text.branches;
  const name = useNames();
  const { timeline } = branch;
  const planned = listActionsInRunOrder(timeline);
  const section = useRef<HTMLElement>(null);
  // What was pressed may be gone with its row.
  useEffect(() => {
    if (document.activeElement === document.body) section.current?.focus();
  });
  const run = (target: ClusterPlacedAction, by: readonly ClusterPlacedAction[], title: string): void => {
    const { timeline: next, sharedStep } = replaceActionInRun(timeline, target, by);
    appStore.getState().openBranch(next, sharedStep, title);
    onEdited(words.opened(currentBranch(appStore.getState()).name, sharedStep, branch.name));
  };
  return (
    <section ref={section} tabIndex={-1} aria-label={words.deeds(branch.name)}>
      <h3>{words.deeds(branch.name)}</h3>
      {planned.length === 0 && <p className="window-note">{words.noDeeds}</p>}
      <ol className="window-list">
        {planned.slice(-MOST_DEEDS).map((item, place) => (
          <DeedRow
            // biome-ignore lint/suspicious/noArrayIndexKey: two deeds may read the same; their places tell them apart.
            key={place}
            item={item}
            deed={deedText(item.placed, text, name)}
            branch={branch}
            onRun={(by, title) => run(item.placed, by, title)}
          />
        ))}
      </ol>
    </section>
  );
}

function deedText({ place, action }: ClusterPlacedAction, text: Messages, name: HostNamer): string {
  const deed = text.actionText(action, name);
  const repeat = 'atUs' in place ? place.repeat : undefined;
  return repeat === undefined ? deed : text.branches.repeated(deed, formatMs(repeat.everyUs), formatMs(repeat.untilUs));
}

interface RowProps {
  readonly item: PlannedAction;
  readonly deed: string;
  readonly branch: Branch;
  readonly onRun: (by: readonly ClusterPlacedAction[], title: string) => void;
}

function DeedRow({ item, deed, branch, onRun }: RowProps) {
  const words = useText().branches;
  const [isEditing, setEditing] = useState(false);
  const { placed, step } = item;
  const isOff = placed.off === true;
  const { off: _, ...on } = placed;
  return (
    <li className={isOff ? 'deed off' : 'deed'}>
      <label>
        <input
          type="checkbox"
          aria-label={words.isOn(deed)}
          checked={!isOff}
          onChange={() =>
            isOff ? onRun([on], words.with(deed)) : onRun([{ ...placed, off: true }], words.without(deed))
          }
        />
        <DeedTime item={item} branch={branch} />
        <span className="deed-name">{deed}</span>
      </label>
      <span className="text-buttons">
        {step !== null && <Button onClick={() => appStore.getState().seekStep(step)}>{words.goTo(step)}</Button>}
        <Button aria-expanded={isEditing} aria-label={words.editThis(deed)} onClick={() => setEditing(!isEditing)}>
          {words.edit}
        </Button>
        {placed.action.do !== 'join' && (
          <Button aria-label={words.leaveOutThis(deed)} onClick={() => onRun([], words.without(deed))}>
            {words.leaveOut}
          </Button>
        )}
      </span>
      {isEditing && (
        <DeedEditor
          placed={placed}
          branch={branch}
          onApply={(by) => {
            setEditing(false);
            onRun(by, words.changed(deed));
          }}
        />
      )}
    </li>
  );
}

/** When it was done, or why it was not. */
function DeedTime({ item, branch }: { readonly item: PlannedAction; readonly branch: Branch }) {
  const words = useText().branches;
  const { placed, step } = item;
  const { place } = placed;
  if (step !== null) return <time>{words.at(formatMs(branch.timeline.index.atUs(step)))}</time>;
  if (placed.off === true) return <time>{words.off}</time>;
  if ('atUs' in place) return <time>{words.at(formatMs(place.atUs))}</time>;
  return <time>{'when' in place ? words.waits : words.toCome}</time>;
}

interface EditorProps {
  readonly placed: ClusterPlacedAction;
  readonly branch: Branch;
  readonly onApply: (by: readonly ClusterPlacedAction[]) => void;
}

/** An action as it would stand in a scenario file: whatever can be written there can be done here. */
function DeedEditor({ placed, branch, onApply }: EditorProps) {
  const words = useText().branches;
  const id = useId();
  const [written, setWritten] = useState(() => textOf(scheduledActionToJson(placed)));
  const [problems, setProblems] = useState<readonly string[]>([]);
  const atUs = useApp((state) => state.cursor.atUs);
  const apply = (event: SubmitEvent): void => {
    event.preventDefault();
    const read = readDeed(written, placed, branch, words.notJson);
    if ('problems' in read) setProblems(read.problems);
    else onApply(read.by);
  };
  const moveHere = (): void => {
    const { afterStep: _, when: __, at: ___, ...rest } = scheduledActionToJson(placed);
    setWritten(textOf({ at: usToMs(atUs), ...rest }));
  };
  return (
    <form className="deed-editor" onSubmit={apply}>
      <label htmlFor={id}>{words.written}</label>
      <textarea
        id={id}
        rows={2}
        className="share-link share-code"
        spellCheck={false}
        value={written}
        onChange={(event) => setWritten(event.target.value)}
        aria-invalid={problems.length > 0}
      />
      <Problems problems={problems} />
      <span className="text-buttons">
        <Button onClick={moveHere}>{words.moveHere}</Button>
        <button type="submit">{words.apply}</button>
      </span>
    </form>
  );
}

function textOf(json: ScheduledActionJson): string {
  return JSON.stringify(json, null, 1).replace(/\n\s*/g, ' ');
}

type ReadDeed = { readonly by: readonly ClusterPlacedAction[] } | { readonly problems: readonly string[] };

/** The action must be sound among all the others, as in a file. */
function readDeed(written: string, placed: ClusterPlacedAction, branch: Branch, notJson: string): ReadDeed {
  let json: unknown;
  try {
    json = JSON.parse(written);
  } catch {
    json = null;
  }
  if (typeof json !== 'object' || json === null || Array.isArray(json)) return { problems: [notJson] };
  const { scenario } = appStore.getState();
  const place = branch.timeline.spec.actions.indexOf(placed);
  const actions = (scenarioOf(scenario, branch.timeline).actions ?? []).with(place, json as ScheduledActionJson);
  const parsed = parseScenario({ ...scenario, actions });
  if (!parsed.ok) return { problems: parsed.error.map(formatScenarioProblem) };
  const accepted = parsed.value.actions?.[place];
  return accepted === undefined ? { problems: [notJson] } : { by: scheduledActionsFromJson(accepted) };
}
