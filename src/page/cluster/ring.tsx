import './cluster.css';
import { useLayoutEffect, useMemo, useState } from 'react';
import { listIdleClients } from '#engine/cluster/hosts.ts';
import {
  type ClusterLayout,
  findHostByAddress,
  layOutCluster,
  simplifyForScene,
} from '#picture/cluster/cluster-layout.ts';
import { buildHostFigure, type ClusterDrawContext } from '#picture/cluster/hosts.ts';
import type { Size } from '#picture/layout/point.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { listFormerMembers } from '#timeline/removed-servers.ts';
import type { RenderedStep } from '../hooks/displayed-step.ts';
import { findSelectionForElement } from '../input/pointing.ts';
import { lazyComponent } from '../loading/lazy-component.ts';
import { showsRequestRows } from '../logs/table-layers.ts';
import { getHiddenValues, type StopFocus } from '../scene/focus.ts';
import { isQuestionAhead } from '../scene/quiz.ts';
import { getSceneSurvey } from '../scene/survey.ts';
import { useAppState, useAppStateShallow } from '../store/hooks.ts';
import { appStore } from '../store/store.ts';
import { useHostNamer, useTexts } from '../store/texts.ts';
import type { ClusterAnimator } from './cluster-animator.ts';
import ClusterAnnotations from './cluster-annotations.tsx';
import { HostNode } from './host-node.tsx';
import { useRegroupingMotion } from './ring-motion.ts';

const ProtocolAnnotations = lazyComponent(() => import('./protocol-annotations.tsx'));

const BEFORE_QUESTION = ['majority'] as const;

export function useClusterLayout({ world, timeline }: RenderedStep, { width, height }: Size): ClusterLayout {
  const addresses = world.hosts.map((host) => host.address).join();
  const { links } = world;
  // The table of a small protocol does not have what its messages carry.
  const hasTable = !isSmallProtocol(timeline.spec);
  // A client that has no part in a scene appears once the user makes it act.
  const idleClients = useAppStateShallow((state) =>
    getSceneSurvey(state)?.idleClients.filter((client) => listIdleClients(world).includes(client)),
  );

  return useMemo(() => {
    const layout = layOutCluster(addresses.split(',').map(Number), links, { width, height }, hasTable);
    return idleClients !== undefined && hasTable ? simplifyForScene(layout, idleClients) : layout;
  }, [addresses, links, width, height, hasTable, idleClients]);
}

interface Props {
  readonly drawn: RenderedStep;
  readonly layout: ClusterLayout;
  readonly parts: ClusterAnimator;
  /** While a server is dragged, the partition preview replaces the current partition. */
  readonly isDragging?: boolean;
  /** What the current stop is about. Everything else is dimmed. */
  readonly focus?: StopFocus | null;
}

/** Renders the cluster's layers, bottom to top. */
export function ClusterRing({ drawn, layout, parts, isDragging = false, focus = null }: Props) {
  const texts = useTexts();
  const name = useHostNamer();
  const { spec } = drawn.timeline;
  const hidden = useAppState(getHiddenValues);
  const removedKey = listFormerMembers(drawn.world).join();
  const removed = useMemo(() => (removedKey === '' ? [] : removedKey.split(',').map(Number)), [removedKey]);
  const showsClientState = useAppState(showsRequestRows);
  // A scene may be about to ask which side can go on.
  const omits = useAppState(isQuestionAhead) ? BEFORE_QUESTION : undefined;
  const context = useMemo(
    (): ClusterDrawContext => ({ layout, spec, name, texts, hidden, removed, showsClientState, omits }),
    [layout, spec, name, texts, hidden, removed, showsClientState, omits],
  );

  const ring = useRegroupingMotion(layout, isDragging);
  const [above, setAbove] = useState<SVGGElement | null>(null);
  useLayoutEffect(() => parts.setLayout(context), [parts, context]);

  const hosts = [...layout.order, ...layout.clients].flatMap(
    (address) => findHostByAddress(drawn.world, layout, address) ?? [],
  );
  const { setHover } = appStore.getState();
  const Annotations = isSmallProtocol(context.spec) ? ProtocolAnnotations : ClusterAnnotations;

  return (
    <g ref={ring}>
      <g data-at-seats>{above && <Annotations {...{ drawn, context, parts, above, isDragging, focus }} />}</g>
      <g ref={parts.roads} data-at-seats />
      {hosts
        .filter(({ state }) => state.kind !== 'process')
        .map((host) => (
          <HostNode
            key={host.address}
            host={host}
            context={context}
            draw={buildHostFigure}
            parts={parts}
            focus={focus}
          />
        ))}
      <g ref={setAbove} />
      <g ref={parts.names.ref} data-at-seats aria-hidden />
      <g
        ref={parts.messages}
        data-at-seats
        onPointerOver={({ pointerType, target }) =>
          setHover(pointerType === 'touch' ? null : findSelectionForElement(target))
        }
        onPointerOut={() => setHover(null)}
      />
    </g>
  );
}
