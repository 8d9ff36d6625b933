import { useEffect, useState } from 'react';
import type { WorldDifference } from '../../engine/cluster/differences.ts';
import { formatAddress } from '../../engine/cluster/names.ts';
import type { World } from '../../engine/cluster/types.ts';
import { isClient } from '../../engine/simulation/types.ts';
import { messagesInFlight } from '../../engine/simulation/world.ts';
import { drawLogs, flattenLogsDrawing } from '../../picture/figure/logs.ts';
import { expandBox } from '../../picture/layout/point.ts';
import { SvgCanvas, SvgMarks } from '../../picture/marks/drawing.tsx';
import { entriesOf } from '../../raft/log.ts';
import { ClusterAnimator } from '../cluster/cluster-animator.ts';
import { getClusterZoom } from '../cluster/cluster-view.tsx';
import { ClusterRing, useClusterLayout } from '../cluster/ring.tsx';
import type { RenderedStep } from '../controls/displayed-step.ts';
import { ariaRoleProps } from '../controls/pointing.ts';
import { useElementSize } from '../controls/use-size.ts';
import { isCommitmentHidden } from '../scene/focus.ts';
import { subscribeFrame } from '../store/frame.ts';
import { useAppState } from '../store/hooks.ts';
import { useHostNamer, useText } from '../store/text.ts';

/** The ring of the run beside the current one. It moves with the shared clock, but takes no input. */
export function BesideRing({ drawn }: { readonly drawn: RenderedStep }) {
  const { world } = drawn;
  const text = useText();
  const names = useHostNamer();
  const [box, size] = useElementSize<HTMLDivElement>();
  const zoom = getClusterZoom(size);
  const scene = useClusterLayout(drawn, { width: size.width / zoom, height: size.height / zoom });
  const [parts] = useState(() => new ClusterAnimator());
  const isShown = size.width > 0;
  useEffect(
    () => (isShown ? subscribeFrame(({ displayUs }) => parts.show({ world, displayUs })) : undefined),
    [parts, isShown, world],
  );
  const messages = messagesInFlight(world).filter(({ from, to }) => !isClient(from) && !isClient(to));
  const servers = world.hosts.flatMap(({ address, up, state }) => {
    if (state.kind !== 'server') return [];
    const role = up ? text.common.roles[state.raft.role] : text.common.down;
    return [[names(address), role, text.cluster.term(state.raft.currentTerm)].join(text.common.signs.part)];
  });
  return (
    <div
      ref={box}
      className="cluster-view"
      {...ariaRoleProps('img', text.branches.side.ring(servers, messages.length))}
    >
      {isShown && (
        <div inert>
          <SvgCanvas className="beside-drawing" {...size} viewBox={`0 0 ${scene.ring.width} ${scene.ring.height}`}>
            <ClusterRing drawn={drawn} scene={scene} parts={parts} />
          </SvgCanvas>
        </div>
      )}
    </div>
  );
}

interface TableProps {
  /** Shown where the table is not directly below its ring. */
  readonly title: string;
  readonly drawn: RenderedStep;
  /** The world of the other run, so that both tables are drawn at the same scale. */
  readonly twin: World;
  readonly differences: readonly WorldDifference[];
}

/** Maximum number of entries at the end of a log that are described to screen readers. */
const MAX_ANNOUNCED_ENTRIES = 40;

/** The server table of one run. Cells that differ from the other run, or are missing there, are outlined. */
export function SideTable({ title, drawn, twin, differences }: TableProps) {
  const text = useText();
  const name = useHostNamer();
  const [box, size] = useElementSize<HTMLDivElement>();
  const hidesCommitment = useAppState(isCommitmentHidden);
  const broken = drawn.timeline.violations.filter(({ step }) => step === drawn.step);
  const zoom = Math.max(1, Math.min(1.4, size.width / 620, size.height / 220));
  const inner = { width: size.width / zoom, height: size.height / zoom };
  const options = { ...drawn, twins: [twin], name, text, broken, omitsKey: true, isCommitmentHidden: hidesCommitment };
  const picture = drawLogs(options, inner);
  const ranges = listDifferingRanges(differences);
  const rangesOf = (address: number) => ranges.filter(({ where }) => where === formatAddress(address));
  const descriptions = picture.rows.map(({ address, member: { raft } }) => {
    const first = Math.max(raft.log.baseIndex, raft.log.lastIndex - MAX_ANNOUNCED_ENTRIES) + 1;
    const terms = entriesOf(raft.log.range(first, MAX_ANNOUNCED_ENTRIES)).map(({ term }) => term);
    const before = first > raft.log.baseIndex + 1 ? '… ' : '';
    const indexes = new Set(rangesOf(address).map(({ written }) => written));
    return text.branches.side.log(name(address), before + terms.join(' '), [...indexes]);
  });
  const marked = picture.rows.flatMap(({ address, cells }) =>
    cells.filter(({ index }) => rangesOf(address).some(({ first, last }) => first <= index && index <= last)),
  );
  return (
    <div
      ref={box}
      className="side-table"
      data-name={title}
      {...ariaRoleProps('img', descriptions.join(text.common.signs.saying))}
    >
      {size.width > 0 && size.height > 0 && (
        <SvgCanvas {...size} viewBox={`0 0 ${inner.width} ${inner.height}`}>
          <SvgMarks marks={flattenLogsDrawing(picture)} />
          {marked.map((cell) => (
            <rect key={`${cell.x} ${cell.y}`} className="differs" {...expandBox(cell, 0.5)} rx={4} />
          ))}
        </SvgCanvas>
      )}
    </div>
  );
}

/** Returns the differing log entries, in memory or on disk. `written` is an index or a range: `5`, `21..16980`. */
function listDifferingRanges(differences: readonly WorldDifference[]) {
  return differences.flatMap(({ where, path }) => {
    const [, written, first, last = first] = /log\[((\d+)(?:\.\.(\d+))?)\]$/.exec(path) ?? [];
    return written === undefined ? [] : [{ where, written, first: Number(first), last: Number(last) }];
  });
}
