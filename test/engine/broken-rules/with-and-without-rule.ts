import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import type { ClusterOptions, TestCluster } from '../../raft/test-cluster.ts';

/** Runs the same test scenario twice: with the rule broken, and with it intact. */
export function runWithAndWithoutRule(
  name: BrokenRuleName,
  play: (cast: ClusterOptions) => TestCluster,
): { broken: TestCluster; kept: TestCluster } {
  return { broken: play({ brokenRules: { [name]: true } }), kept: play({}) };
}
