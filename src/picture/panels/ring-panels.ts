import { listIdleClients } from '#engine/cluster/hosts.ts';
import { parseAddressOrThrow } from '#engine/cluster/names.ts';
import type { TranslatedTextJson } from '#scenario/types.ts';
import { buildClusterFigure } from '../cluster/cluster-figure.ts';
import { layOutCluster } from '../cluster/cluster-layout.ts';
import { buildHostFigure } from '../cluster/hosts.ts';
import type { Size } from '../layout/point.ts';
import type { Figure } from '../marks/mark.ts';
import { createRingLayer } from '../moment-layers.ts';
import type { PanelRenderer, ReachedPanel } from './types.ts';

const MIN_SIZE: Size = { width: 200, height: 140 };
const LOW_SIZE: Size = { width: 360, height: 320 };
const TALL_SIZE: Size = { width: 270, height: 360 };
/** The maximum ratio of a ring's height to its width. A taller ring would only move its servers apart. */
const MAX_HEIGHT_PER_WIDTH = 1.25;

export function createRingPanels(
  panels: readonly ReachedPanel[],
  localize: (text: TranslatedTextJson) => string,
): PanelRenderer {
  const lastWorld = panels.at(-1)?.world;
  const idleClients = lastWorld === undefined ? [] : listIdleClients(lastWorld);

  const draw = ({ json, input, view, world }: ReachedPanel, { width, height }: Size): Figure => {
    const size = { width, height: Math.min(height, width * MAX_HEIGHT_PER_WIDTH) };
    const majorities = (json.focus?.majorities ?? []).map(({ servers, label }) => ({
      servers: servers.map(parseAddressOrThrow),
      label: localize(label),
    }));
    const layer = createRingLayer(view);
    // That a client still waits can be what a caption says.
    const options = {
      layer: layer && { ...layer, asideClients: [] },
      majorities,
      idleClients,
      omitsConfigurations: true,
    };

    const addresses = world.hosts.map(({ address }) => address);
    const context = { ...input, spec: input.timeline.spec, layout: layOutCluster(addresses, world.links, size) };
    const shownHosts = world.hosts.filter(({ address }) => !idleClients.includes(address));
    const description = shownHosts.map((host) => buildHostFigure(host, context).label).join('; ');
    return { ...buildClusterFigure(input, size, options), description };
  };
  return { minSize: MIN_SIZE, preferredSizes: [LOW_SIZE, TALL_SIZE], draw };
}
