import { groupBy } from '#base/arrays.ts';
import { createDistinctnessCheck } from '../evidence/evidence.ts';
import type { LogFileFormat, LoggedServerIdentity, ParsedClusterLogs } from '../recording.ts';
import { ServerClusterIndex } from '../safety/clusters.ts';

export interface SeparatedClusters {
  /** The logs without those of the other clusters. */
  readonly main: ParsedClusterLogs;
  readonly otherClusters: readonly (readonly LoggedServerIdentity[])[];
}

/** Servers whose logs mention each other. */
interface Component {
  readonly servers: readonly LoggedServerIdentity[];
  readonly formats: ReadonlySet<LogFileFormat>;
  /** Whether a line names a second server or the members, so that these are known to be a cluster. */
  readonly isCluster: boolean;
  readonly observationCount: number;
}

/**
 * The log formats whose clusters are separated here. Traces and custom formats say themselves where another cluster
 * begins.
 */
const PRODUCT_FORMATS: readonly LogFileFormat[] = ['etcd', 'hashicorp', 'kafka'];

/** Separates the cluster with the most lines from those whose servers it never mentions, and which never mention its own. */
export function separateClusters(recording: ParsedClusterLogs): SeparatedClusters {
  const [largest, ...rest] = findComponents(recording).sort((a, b) => b.observationCount - a.observationCount);
  const areDistinct = createDistinctnessCheck(recording.servers);

  // One log may know a server by its ID, and another by its address, so that they only seem unrelated.
  const isSeparate = (main: Component, other: Component): boolean =>
    [...other.formats].every((format) => !main.formats.has(format)) ||
    (main.isCluster &&
      other.isCluster &&
      main.servers.every(({ key }) => other.servers.every((server) => areDistinct(key, server.key))));

  const otherClusters = rest.filter((other) => largest && isSeparate(largest, other)).map(({ servers }) => servers);
  if (otherClusters.length === 0) return { main: recording, otherClusters };

  const leftOut = new Set(otherClusters.flat().map(({ key }) => key));
  const servers = recording.servers.filter(({ key }) => !leftOut.has(key));
  const observations = recording.observations.filter(({ server }) => !leftOut.has(server));
  // The formats and the precision of the other files must not affect any estimate.
  const usedFiles = new Set(observations.map(({ file }) => file));
  const files = recording.files.map((file, index) =>
    usedFiles.has(index) ? file : { ...file, format: null, isCoarse: false, isMixed: false },
  );
  return { main: { files, servers, observations }, otherClusters };
}

/** Returns the components that have a log of a product. */
function findComponents(recording: ParsedClusterLogs): Component[] {
  const index = new ServerClusterIndex(recording);

  return groupBy(recording.servers, ({ key }) => index.getComponent(key)).flatMap((servers) => {
    const id = index.getComponent(servers[0].key);
    const own = recording.observations.filter(({ server }) => index.getComponent(server) === id);
    const formats = new Set(own.map(({ file }) => recording.files[file]?.format ?? null));
    const products = new Set(PRODUCT_FORMATS.filter((format) => formats.has(format)));
    if (products.size === 0) return [];

    const isCluster = servers.length > 1 || own.some(({ fact }) => fact.type === 'configuration');
    return { servers, formats: products, isCluster, observationCount: own.length };
  });
}
