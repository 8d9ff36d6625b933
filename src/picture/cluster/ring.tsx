import './cluster.css';
import { useLayoutEffect, useMemo, useState } from 'react';
import type { Drawn } from '../../page/shared/drawn.ts';
import { later } from '../../page/shared/later.ts';
import { appStore } from '../../page/state/hooks.ts';
import { useNames, useText } from '../../page/state/text.ts';
import { hostFigure, type Setting } from '../figure/hosts.ts';
import { selectionAt } from '../gestures/pointing.ts';
import { type ClusterScene, hostOf, sceneOf } from '../layout/cluster-scene.ts';
import type { Size } from '../layout/point.ts';
import { HostNode } from './host-node.tsx';
import type { MovingParts } from './moving-parts.ts';

const Surroundings = later(() => import('./surroundings.tsx'), 'picture');

export function useScene({ world }: Drawn, { width, height }: Size): ClusterScene {
  const addresses = world.hosts.map((host) => host.address).join();
  const { links } = world;
  return useMemo(
    () => sceneOf(addresses.split(',').map(Number), links, { width, height }),
    [addresses, links, width, height],
  );
}

interface Props {
  readonly drawn: Drawn;
  readonly scene: ClusterScene;
  readonly parts: MovingParts;
  /** While a server is dragged, the partition that it would make is shown instead of the present one. */
  readonly isDragging?: boolean;
}

/** The layers of the cluster, from the lowest up. The first picture needs only servers, clients and messages. */
export function Ring({ drawn, scene, parts, isDragging = false }: Props) {
  const text = useText();
  const name = useNames();
  const { spec } = drawn.timeline;
  const setting = useMemo((): Setting => ({ scene, spec, name, text }), [scene, spec, name, text]);
  const [above, setAbove] = useState<SVGGElement | null>(null);
  useLayoutEffect(() => parts.arrange(setting), [parts, setting]);
  const hosts = [...scene.clients, ...scene.order].flatMap((address) => hostOf(drawn.world, scene, address) ?? []);
  const { setHover } = appStore.getState();
  return (
    <g>
      {above && <Surroundings {...{ drawn, setting, parts, above, isDragging }} />}
      <g ref={parts.roads} />
      {hosts
        .filter(({ state }) => state.kind !== 'process')
        .map((host) => (
          <HostNode key={host.address} host={host} setting={setting} draw={hostFigure} parts={parts} />
        ))}
      <g ref={setAbove} />
      <g
        ref={parts.messages}
        onPointerOver={({ pointerType, target }) => setHover(pointerType === 'touch' ? null : selectionAt(target))}
        onPointerOut={() => setHover(null)}
      />
    </g>
  );
}
