import { createWeakCache, weakMemoize } from '#base/memoize.ts';
import { parseAddress } from '#engine/cluster/names.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { getHostLabel, isSmallProtocol, type Scenario } from '#scenario/types.ts';
import { findScriptLine, getScriptLineText, isWithinScript } from '#timeline/source-map.ts';
import type { HostNamer, ScriptLocator } from './types.ts';

/** Names the hosts of a scenario by their labels, or else by their ids. */
export function createHostNamer(scenario: Scenario): HostNamer {
  return Object.assign((address: number) => getHostLabel(scenario, address), {
    isSmallProtocol: isSmallProtocol(scenario),
  });
}

/** Texts are cached by the identity of their namer, so equal namers must be one object. */
export const getHostNamer = weakMemoize(createHostNamer);

const scriptNamers = createWeakCache<ClusterSpec, HostNamer>();

/** Returns the namer for a moment of a run. While the run follows a script, that one speaks the script's language. */
export function getNamerAt(scenario: Scenario, spec: ClusterSpec, step: number): HostNamer {
  if (!isWithinScript(spec, step)) return getHostNamer(scenario);

  return scriptNamers(spec, [scenario], () => {
    const script: ScriptLocator = {
      isBesideCode: spec.code !== undefined,
      findLine: (located) => findScriptLine(spec, located),
      getText: (line) => getScriptLineText(spec, line),
    };
    return Object.assign(createHostNamer(scenario), { script });
  });
}

/** Rules and conditions see a server as its ID, such as `S3`. Returns its label, and any other value unchanged. */
export function relabelHost(value: string, name: HostNamer): string {
  const address = parseAddress(value);
  return address === null ? value : name(address);
}
