import { formatConfigurationLabel } from '#engine/cluster/command-text.ts';
import { listServerHosts } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import { majority } from '#raft/configuration.ts';
import { type AnnotationLayout, buildTextAnnotationVariants } from '../marks/annotations.ts';
import { getHostPosition } from './cluster-layout.ts';
import type { ClusterDrawContext } from './hosts.ts';

/** Writes on each side of a partition how many of the voters are running there. A lone server needs no count. */
export function addSideCounts(
  annotations: AnnotationLayout,
  world: World,
  { layout, texts, hidden }: ClusterDrawContext,
): void {
  if (layout.groups.length < 2 || hidden.outcomes || !layout.ring.detail.hasCaptions) return;

  // While the members change, there is no single majority.
  const running = listServerHosts(world)
    .filter(({ up, paused }) => up && !paused)
    .map(({ state }) => state.raft);
  const configuration = running[0]?.configuration;
  if (
    configuration?.old !== null ||
    new Set(running.map((server) => formatConfigurationLabel(server.configuration))).size > 1
  )
    return;

  const { voters } = configuration;
  for (const group of layout.groups) {
    const counted = running.map(({ id }) => id).filter((id) => group.includes(id) && voters.includes(id));
    if (counted.length === 0 || group.length === 1) continue;

    const count = texts.table.counts.all(counted.length, voters.length);
    const forms = buildTextAnnotationVariants(texts.trail.side(count, counted.length >= majority(configuration)), {
      ink: 'text',
    }).slice(1, 3);
    const positions = group.map((id) => getHostPosition(layout, id));
    const getMean = (axis: 'x' | 'y'): number => positions.reduce((sum, point) => sum + point[axis], 0) / group.length;
    const middle = { x: getMean('x'), y: getMean('y') };

    const meaning = { kind: 'partition' } as const;
    if (!forms.some((form) => annotations.addAt(middle, 'side-count', form, meaning)))
      [middle, ...counted].some((owner) =>
        annotations.addClearOf(annotations.taken.cuts, owner, 'side-count', forms, meaning),
      );
  }
}
