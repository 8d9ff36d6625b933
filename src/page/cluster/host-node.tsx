import { memo } from 'react';
import { isServerHost } from '#engine/cluster/hosts.ts';
import type { ClusterHost } from '#engine/cluster/types.ts';
import { getHostPosition } from '#picture/cluster/cluster-layout.ts';
import type { ClusterDrawContext, HostFigure, TimeGauge } from '#picture/cluster/hosts.ts';
import { clientBox, OUTER_RADIUS, SERVER_RADIUS } from '#picture/cluster/ring.ts';
import { expandBox, ORIGIN } from '#picture/layout/point.ts';
import type { MarkRole } from '#picture/marks/meaning.ts';
import { meaningProps, SvgMarks } from '#picture/svg/drawing.tsx';
import { useCausalConeClassName } from '../hooks/cones.ts';
import { useSelectableProps } from '../input/pointing.ts';
import { getPredictedLeader } from '../scene/bet.ts';
import type { StopFocus } from '../scene/focus.ts';
import { getTopic, narrator } from '../scene/narration.ts';
import { useAppState } from '../store/hooks.ts';
import type { ClusterAnimator } from './cluster-animator.ts';
import { useRoleChangeMotion } from './role-motion.ts';

interface Props {
  readonly host: ClusterHost;
  readonly context: ClusterDrawContext;
  readonly draw: (host: ClusterHost, context: ClusterDrawContext) => HostFigure;
  readonly parts: ClusterAnimator;
  readonly focus: StopFocus | null;
}

/** Renders a server, process or client as a button, with selection, hover and focus highlights. */
export const HostNode = memo(function HostNode({ host, context, draw, parts, focus }: Props) {
  const { address } = host;
  const { ring, order } = context.layout;
  const { label, disc, marks, timer } = draw(host, context);
  const kind = disc === null ? 'client' : 'server';
  const node = useRoleChangeMotion(disc);
  const isAside = useAppState(
    (state) =>
      !state.playing && narrator.peek()?.getRingLayer(state, getTopic(state))?.asideServers.includes(address) === true,
  );
  const isDimmed =
    kind === 'server' && focus !== null && (focus.servers.length > 0 ? !focus.servers.includes(address) : isAside);

  const currentBet = useAppState((state) => state.bet);
  const isFavourite = useAppState((state) => getPredictedLeader(state, currentBet) === address);
  const isTabStop = useAppState(
    ({ selection }) =>
      address === (selection?.kind === 'server' && order.includes(selection.id) ? selection.id : order[0]),
  );

  const classes = [`${kind}-node`, useCausalConeClassName(address), isFavourite && 'marked', isDimmed && 'dimmed'];
  const selectableProps = useSelectableProps({ item: { kind, id: address }, label, classes, isTabStop });
  const haloMeaning = getHaloMeaning(selectableProps['aria-pressed'] === true, isDimmed);
  const { x, y } = getHostPosition(context.layout, address);

  return (
    <g data-host={address}>
      <g ref={node} {...selectableProps} {...{ [`data-${kind}`]: address }} transform={`translate(${x} ${y})`}>
        {disc === null ? (
          <rect className="halo" {...expandBox(clientBox(ORIGIN, ring), 5)} rx={10} />
        ) : (
          <circle
            className="halo"
            {...meaningProps(haloMeaning)}
            r={((isServerHost(host) ? OUTER_RADIUS : SERVER_RADIUS) + 4) * ring.scale}
          />
        )}
        {timer && <SvgMarks marks={timer.track} />}
        {timer && <GaugeNode gauge={timer} parts={parts} />}
        <SvgMarks marks={marks} />
      </g>
    </g>
  );
});

function getHaloMeaning(isSelected: boolean, isDimmed: boolean): MarkRole {
  if (isSelected) return { kind: 'selected' };
  return isDimmed ? { kind: 'faded' } : 'decoration';
}

export function GaugeNode({ gauge, parts }: { readonly gauge: TimeGauge; readonly parts: ClusterAnimator }) {
  return (
    <g ref={(element: SVGGElement) => parts.trackGauge(element, gauge)}>
      <SvgMarks marks={[gauge.mark]} />
    </g>
  );
}
