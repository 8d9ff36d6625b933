import { memo, useLayoutEffect, useMemo } from 'react';
import { createPortal } from 'react-dom';
import type { Drawn } from '../../page/shared/drawn.ts';
import { useApp } from '../../page/state/hooks.ts';
import { atFaultIn, processFigure, surroundingsOf } from '../figure/cluster.ts';
import { type Connection, type Network, networkOf } from '../figure/connections.ts';
import type { Setting } from '../figure/hosts.ts';
import { useThing } from '../gestures/pointing.ts';
import { Marks } from '../marks/drawing.tsx';
import { GaugeNode, HostNode } from './host-node.tsx';
import type { MovingParts } from './moving-parts.ts';

interface Props {
  readonly drawn: Drawn;
  readonly setting: Setting;
  readonly parts: MovingParts;
  /** The layer over servers and roads. */
  readonly above: SVGGElement;
  readonly isDragging: boolean;
}

/** What comes after the first picture: connections, cuts, notes, and the processes of small protocols. */
export default function Surroundings({ drawn, setting, parts, above, isDragging }: Props) {
  const { world, timeline, step } = drawn;
  const network = useMemo(() => networkOf(world.links, setting), [world.links, setting]);
  const selected = useApp(({ selection }) => (selection?.kind === 'server' ? selection.id : null));
  // While the run plays, traces would flicker.
  const events = useApp((state) => state.playing) ? [] : timeline.eventsOf(step);
  const { lines, notes } = surroundingsOf(world, network, setting, { atFault: atFaultIn(drawn), events, selected });
  useLayoutEffect(() => parts.arrange(setting, notes.taken));
  const processes = world.hosts.filter(({ state }) => state.kind === 'process');
  return (
    <>
      {!isDragging && <NetworkNode network={network} />}
      <g pointerEvents="none">
        <Marks marks={lines} />
        {notes.gauges.map((gauge) => (
          <GaugeNode key={gauge.mark.d} gauge={gauge} parts={parts} />
        ))}
      </g>
      {createPortal(
        <>
          {processes.map((host) => (
            <HostNode key={host.address} host={host} setting={setting} draw={processFigure} parts={parts} />
          ))}
          <Marks marks={notes.marks} />
        </>,
        above,
      )}
    </>
  );
}

/** A cut between groups stands for many connections, so a click on it opens the menu of the whole cluster. */
const NetworkNode = memo(function NetworkNode({ network }: { readonly network: Network }) {
  return (
    <g>
      <Marks marks={network.partition} />
      {[...network.connections]
        .sort((a, b) => a.marks.length - b.marks.length)
        .map((connection) => (
          <ConnectionNode key={`${connection.from} ${connection.to}`} {...connection} />
        ))}
      <Marks marks={network.cuts.map(({ points }) => ({ kind: 'line', points, className: 'cut-hit' }))} />
    </g>
  );
});

/** A connection cannot be seen until it is cut, pointed at, or selected. */
function ConnectionNode({ from, to, label, path, marks }: Connection) {
  const thing = useThing({ thing: { kind: 'link', from, to }, label, classes: ['link'] });
  return (
    <g {...thing} data-link={`${from} ${to}`}>
      <path className="link-line" d={path} />
      <Marks marks={marks} />
      <path className="link-hit" d={path} />
    </g>
  );
}
