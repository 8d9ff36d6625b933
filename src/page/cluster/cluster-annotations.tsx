import { memo, useLayoutEffect, useMemo } from 'react';
import { createPortal } from 'react-dom';
import { isDeepEqual } from '#base/deep-equal.ts';
import { buildClusterAnnotations, type ClusterOverlay, listViolatingServers } from '#picture/cluster/cluster.ts';
import { buildNetworkFigure, type LinkFigure, type NetworkFigure } from '#picture/cluster/connections.ts';
import type { buildHostFigure, ClusterDrawContext } from '#picture/cluster/hosts.ts';
import { SvgMarks } from '#picture/svg/drawing.tsx';
import type { RenderedStep } from '../hooks/displayed-step.ts';
import { useSelectableProps } from '../input/pointing.ts';
import { showsVotersAsSeats } from '../logs/table-layers.ts';
import type { StopFocus } from '../scene/focus.ts';
import { getTopic, narrator } from '../scene/narration.ts';
import { useAppState } from '../store/hooks.ts';
import { isPictureMoving } from '../store/playback/drawn-moment.ts';
import { useSceneTextLocalizer } from '../store/texts.ts';
import type { ClusterAnimator } from './cluster-animator.ts';
import { GaugeNode, HostNode } from './host-node.tsx';

interface Props {
  readonly drawn: RenderedStep;
  readonly context: ClusterDrawContext;
  readonly parts: ClusterAnimator;
  /** The layer above the servers and the message trails. */
  readonly above: SVGGElement;
  readonly isDragging: boolean;
  readonly focus: StopFocus | null;
  readonly addMarks?: ClusterOverlay;
  readonly drawProcess?: typeof buildHostFigure;
}

/** The lazily loaded layers of the cluster: links, cuts, annotations and small protocol processes. */
export default function ClusterAnnotations({
  drawn,
  context,
  parts,
  above,
  isDragging,
  focus,
  addMarks,
  drawProcess,
}: Props) {
  const { world, timeline, step } = drawn;
  const network = useMemo(() => buildNetworkFigure(world.links, context), [world.links, context]);
  const selected = useAppState(({ selection }) => (selection?.kind === 'server' ? selection.id : null));
  const layer = useAppState((state) => narrator.peek()?.getRingLayer(state, getTopic(state)));
  const atUs = useAppState((state) => (isPictureMoving(state) ? undefined : state.cursor.atUs));
  const localize = useSceneTextLocalizer();

  const { lines, annotations } = buildClusterAnnotations(world, network, context, {
    timeline,
    step,
    atUs,
    addMarks,
    drawProcess,
    violators: listViolatingServers(drawn),
    layer,
    selected,
    omitsConfigurations: useAppState(showsVotersAsSeats),
    majorities: focus?.majorities.map(({ servers, label }) => ({ servers, label: localize(label) })) ?? [],
  });
  useLayoutEffect(() => parts.setLayout(context, annotations.taken, layer, focus));

  const processes = world.hosts.filter(({ state }) => state.kind === 'process');
  return (
    <>
      {!isDragging && <NetworkNode network={network} />}
      <g pointerEvents="none">
        <SvgMarks marks={lines} />
        {annotations.gauges.map((gauge) => (
          <GaugeNode key={gauge.mark.d} gauge={gauge} parts={parts} />
        ))}
      </g>
      {createPortal(
        <>
          {drawProcess &&
            processes.map((host) => (
              <HostNode
                key={host.address}
                host={host}
                context={context}
                draw={drawProcess}
                parts={parts}
                focus={focus}
              />
            ))}
          <g data-at-seats>
            <SvgMarks marks={annotations.marks} />
          </g>
        </>,
        above,
      )}
    </>
  );
}

/** A shore represents many links, so clicking it opens the cluster's menu. */
const NetworkNode = memo(function NetworkNode({ network }: { readonly network: NetworkFigure }) {
  return (
    <g className="network">
      <SvgMarks marks={[...network.ground, ...network.shores]} />
      {[...network.connections]
        .sort((a, b) => a.marks.length - b.marks.length)
        .map((connection) => (
          <ConnectionNode key={`${connection.from} ${connection.to}`} {...connection} />
        ))}
      <SvgMarks
        marks={network.shores.map(({ d }) => ({ kind: 'path', d, className: 'cut-hit', meaning: 'decoration' }))}
      />
    </g>
  );
}, isDeepEqual);

/** A link is invisible unless it is cut, hovered over or selected. */
function ConnectionNode({ from, to, label, path, marks }: LinkFigure) {
  const selectableProps = useSelectableProps({ item: { kind: 'link', from, to }, label, classes: ['link'] });
  return (
    <g {...selectableProps} data-link={`${from} ${to}`}>
      <path className="link-line" d={path} />
      <SvgMarks marks={marks} />
      <path className="link-hit" d={path} />
    </g>
  );
}
