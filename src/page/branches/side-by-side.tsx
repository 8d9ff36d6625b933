import './branches.css';
import { type KeyboardEvent, useEffect, useMemo, useState } from 'react';
import { formatMs } from '../../base/time.ts';
import { diffWorlds, type WorldDifference } from '../../engine/cluster/differences.ts';
import { formatAddress } from '../../engine/cluster/names.ts';
import type { World } from '../../engine/cluster/types.ts';
import { isClient } from '../../engine/simulation/types.ts';
import { messagesInFlight } from '../../engine/simulation/world.ts';
import { drawLogs, flattenLogsDrawing } from '../../picture/figure/logs.ts';
import { expandBox } from '../../picture/layout/point.ts';
import { OUTER_RADIUS } from '../../picture/layout/ring.ts';
import { SvgCanvas, SvgMarks } from '../../picture/marks/drawing.tsx';
import { entriesOf } from '../../raft/log.ts';
import { findDivergenceStep } from '../../run/timeline/edit.ts';
import { ClusterAnimator } from '../cluster/cluster-animator.ts';
import { ClusterRing, useClusterLayout } from '../cluster/ring.tsx';
import { DifferenceTable } from '../details/inspector-components.tsx';
import { ModalDialog } from '../dialogs/modal-dialog.tsx';
import { ariaRoleProps } from '../gestures/pointing.ts';
import { describeStep } from '../headline/headline-content.ts';
import type { RenderedStep } from '../shared/displayed-step.ts';
import { useElementSize } from '../shared/use-size.ts';
import { useAppState } from '../state/hooks.ts';
import { closeDialog, type DialogRequest } from '../state/open-dialog.ts';
import { appStore, currentBranch } from '../state/store.ts';
import { useHostNamer, useText } from '../state/text.ts';
import type { Branch } from '../state/types.ts';

type SideBySideRequest = Extract<DialogRequest, { readonly kind: 'sideBySide' }>;

/** Dialog that compares two branches at the same virtual time: where they diverge and how their states differ. */
export default function SideBySideDialog({ request }: { readonly request: SideBySideRequest }) {
  const { side } = useText().branches;
  const branches = useAppState((state) => state.branches);
  const current = useAppState(currentBranch);
  const other = branches.find(({ id }) => id === request.other) ?? current;
  const [atUs, setTime] = useState(() => appStore.getState().cursor.atUs);
  const divergenceStep = useMemo(() => findDivergenceStep(current.timeline, other.timeline), [current, other]);
  const stepsAt = [current, other].map(({ timeline }) => timeline.index.stepAt(atUs));
  const [step = 0, otherStep = 0] = stepsAt;
  const differences = useMemo(
    () => diffWorlds(current.timeline.worldAt(step), other.timeline.worldAt(otherStep)),
    [current, other, step, otherStep],
  );
  const differing = useMemo(() => groupDifferences(differences), [differences]);
  const sides = [
    { branch: current, step, twin: other, twinStep: otherStep },
    { branch: other, step: otherStep, twin: current, twinStep: step },
  ];
  const show = (branch: Branch): void => {
    closeDialog();
    appStore.getState().switchBranch(branch.id);
    appStore.getState().seekTime(atUs);
  };
  return (
    <ModalDialog title={side.title} full>
      <TimeControls pair={[current, other]} atUs={atUs} divergenceStep={divergenceStep} onTime={setTime} />
      <div className="sides">
        {sides.map(({ branch, step: at, twin, twinStep }) => (
          <Side
            key={branch.id}
            branch={branch}
            step={at}
            atUs={atUs}
            twin={twin.timeline.worldAt(twinStep)}
            differing={differing}
            onShow={() => show(branch)}
          />
        ))}
      </div>
      <section aria-label={side.differences(differences.length)} className="sides-table">
        <h3>
          <span role="status">{side.differences(differences.length)}</span>
        </h3>
        {differences.length > 0 && <DifferenceTable found={differences} titles={[current.name, other.name]} />}
      </section>
    </ModalDialog>
  );
}

interface TimeControlsProps {
  readonly pair: readonly [Branch, Branch];
  readonly atUs: number;
  readonly divergenceStep: number | null;
  readonly onTime: (atUs: number) => void;
}

/** Sets the virtual time of both branches: step to an event of either, jump to the divergence, or use the slider. */
function TimeControls({ pair, atUs, divergenceStep, onTime }: TimeControlsProps) {
  const { side } = useText().branches;
  const endUs = Math.max(...pair.map(({ timeline }) => timeline.endUs));
  const next = Math.min(...pair.map(({ timeline }) => findAdjacentEventTime(timeline, atUs, 1)));
  const previous = Math.max(...pair.map(({ timeline }) => findAdjacentEventTime(timeline, atUs, -1)));
  const divergenceUs = divergenceStep === null ? null : getDivergenceTime(pair, divergenceStep);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'ArrowRight' && next < Infinity) onTime(next);
    else if (event.key === 'ArrowLeft') onTime(Math.max(0, previous));
    else return;
    event.preventDefault();
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles arrow keys from its buttons and slider
    <div className="sides-clock" onKeyDown={onKeyDown}>
      <button
        type="button"
        className="button"
        disabled={divergenceUs === null}
        onClick={() => onTime(divergenceUs ?? 0)}
      >
        {divergenceUs === null || divergenceStep === null
          ? side.together
          : side.part(divergenceStep, formatMs(divergenceUs))}
      </button>
      <button type="button" className="button" aria-label={side.previous} onClick={() => onTime(Math.max(0, previous))}>
        ←
      </button>
      <button
        type="button"
        className="button"
        aria-label={side.next}
        onClick={() => onTime(next === Infinity ? atUs : next)}
      >
        →
      </button>
      <input
        type="range"
        aria-label={side.time}
        aria-valuetext={`${formatMs(atUs)} ms`}
        min={0}
        max={endUs}
        value={atUs}
        onChange={(event) => onTime(Number(event.target.value))}
      />
      <span>{formatMs(atUs)} ms</span>
    </div>
  );
}

/** Returns the time of the nearest event after or before `atUs`, or Infinity if there is no later event. */
function findAdjacentEventTime({ index }: Branch['timeline'], atUs: number, direction: 1 | -1): number {
  if (direction === -1) return index.atUs(index.stepAt(atUs - 1));
  const step = index.stepAt(atUs) + 1;
  return step <= index.steps ? index.atUs(step) : Infinity;
}

function getDivergenceTime(pair: readonly [Branch, Branch], divergenceStep: number): number {
  return Math.min(
    ...pair.map(({ timeline: { index } }) => (divergenceStep <= index.steps ? index.atUs(divergenceStep) : Infinity)),
  );
}

interface Props {
  readonly branch: Branch;
  readonly step: number;
  readonly atUs: number;
  /** The world of the other branch, so that both sides are drawn at the same scale. */
  readonly twin: World;
  readonly differing: GroupedDifferences;
  readonly onShow: () => void;
}

/** Shows one branch's event, cluster ring and logs at the given time, and highlights differences from the other. */
function Side({ branch, step, atUs, twin, differing, onShow }: Props) {
  const text = useText();
  const labels = text.branches.side;
  const name = useHostNamer();
  const { timeline } = branch;
  const world = timeline.worldAt(step);
  const hasEnded = step === timeline.steps && atUs > timeline.endUs;
  return (
    <section className="side" aria-label={branch.name}>
      <div className="text-buttons">
        <h3>{branch.name}</h3>
        <span className="insp-note">{labels.moment(step, formatMs(timeline.index.atUs(step)))}</span>
        {hasEnded && <span className="insp-note">{labels.ended}</span>}
        <button type="button" aria-label={labels.goThereName(branch.name)} onClick={onShow}>
          {labels.goThere}
        </button>
      </div>
      <p className="side-event">{describeStep({ timeline, step }, text, name)}</p>
      <SideRing drawn={{ timeline, step, world }} atUs={atUs} differing={differing} />
      <SideLogs drawn={{ timeline, step, world }} twin={twin} differing={differing} />
    </section>
  );
}

/** The cluster ring of one branch, with a circle around each host that differs from the other branch. */
function SideRing({ drawn, atUs, differing }: Pick<Props, 'atUs' | 'differing'> & { readonly drawn: RenderedStep }) {
  const { world } = drawn;
  const text = useText();
  const names = useHostNamer();
  const [box, size] = useElementSize<HTMLDivElement>();
  const scene = useClusterLayout(drawn, size);
  const [parts] = useState(() => new ClusterAnimator());
  const isShown = size.width > 0;
  useEffect(() => {
    if (!isShown) return;
    parts.show({ world, displayUs: atUs }, differing.messages);
  }, [parts, isShown, world, atUs, differing]);
  const messages = messagesInFlight(world).filter(({ from, to }) => !isClient(from) && !isClient(to));
  const descriptions = world.hosts.flatMap(({ address, up, state }) => {
    if (state.kind !== 'server') return [];
    const role = up ? text.common.roles[state.raft.role] : text.common.down;
    const differs = differing.hosts.has(formatAddress(address));
    return [text.branches.side.server(names(address), role, text.cluster.term(state.raft.currentTerm), differs)];
  });
  return (
    <div
      ref={box}
      className="side-ring"
      {...ariaRoleProps('img', text.branches.side.ring(descriptions, messages.length))}
    >
      {isShown && (
        <div inert>
          <SvgCanvas {...size}>
            <ClusterRing drawn={drawn} scene={scene} parts={parts} />
            {[...scene.places]
              .filter(([address]) => differing.hosts.has(formatAddress(address)))
              .map(([address, { x, y }]) => (
                <circle key={address} className="differs" cx={x} cy={y} r={OUTER_RADIUS * scene.ring.scale} />
              ))}
          </SvgCanvas>
        </div>
      )}
    </div>
  );
}

interface LogsProps extends Pick<Props, 'twin' | 'differing'> {
  readonly drawn: RenderedStep;
}

const ROW_HEIGHT = 44;
const HEADER_AND_FOOTER_HEIGHT = 54;
/** Maximum number of entries at the end of a log that are described to screen readers. */
const MAX_ANNOUNCED_ENTRIES = 40;

/** The logs of one branch. Cells that differ from the other branch, or are missing there, are outlined. */
function SideLogs({ drawn, twin, differing }: LogsProps) {
  const text = useText();
  const names = useHostNamer();
  const [box, { width }] = useElementSize<HTMLDivElement>();
  const height =
    HEADER_AND_FOOTER_HEIGHT + drawn.world.hosts.filter(({ address }) => !isClient(address)).length * ROW_HEIGHT;
  const picture = drawLogs({ ...drawn, twins: [twin], name: names, text }, { width, height });
  const { rows } = picture;
  const descriptions = rows.map(({ address, member: { raft } }) => {
    const first = Math.max(raft.log.baseIndex, raft.log.lastIndex - MAX_ANNOUNCED_ENTRIES) + 1;
    const terms = entriesOf(raft.log.range(first, MAX_ANNOUNCED_ENTRIES)).map(({ term }) => term);
    const indexes = differing.cells
      .filter(({ where }) => where === formatAddress(address))
      .map(({ written }) => written);
    const before = first > raft.log.baseIndex + 1 ? '… ' : '';
    return text.branches.side.log(names(address), before + terms.join(' '), [...new Set(indexes)]);
  });
  const marked = rows.flatMap(({ address, cells }) =>
    cells.filter(({ index }) =>
      differing.cells.some(
        ({ where, first, last }) => where === formatAddress(address) && first <= index && index <= last,
      ),
    ),
  );
  return (
    <div
      ref={box}
      className="side-logs"
      style={{ height }}
      {...ariaRoleProps('img', descriptions.join(text.common.signs.saying))}
    >
      {width > 0 && (
        <SvgCanvas width={width} height={height}>
          <SvgMarks marks={flattenLogsDrawing(picture)} />
          {marked.map((cell) => (
            <rect
              key={`${cell.x} ${cell.y}`}
              className={cell.term === 0 ? 'differs missing' : 'differs'}
              {...expandBox(cell, 1.5)}
              rx={6}
            />
          ))}
        </SvgCanvas>
      )}
    </div>
  );
}

/** The differences between two worlds, grouped into hosts, log cells and messages. */
interface GroupedDifferences {
  readonly hosts: ReadonlySet<string>;
  /** Differing log entries of a server, in memory or on disk. `written` is an index or range: `5`, `21..16980`. */
  readonly cells: readonly { where: string; written: string; first: number; last: number }[];
  /** Names of the differing messages, such as `S1>S2#5`. */
  readonly messages: ReadonlySet<string>;
}

function groupDifferences(differences: readonly WorldDifference[]): GroupedDifferences {
  const hosts = new Set<string>();
  const cells: GroupedDifferences['cells'][number][] = [];
  const messages = new Set<string>();
  for (const { where, path } of differences) {
    const [, written, first, last = first] = /log\[((\d+)(?:\.\.(\d+))?)\]$/.exec(path) ?? [];
    const message = /^messages\[(.+)\]$/.exec(path)?.[1];
    if (where !== 'network') hosts.add(where);
    if (written !== undefined) cells.push({ where, written, first: Number(first), last: Number(last) });
    if (message !== undefined) messages.add(message);
  }
  return { hosts, cells, messages };
}
