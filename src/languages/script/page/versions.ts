import { saveCurrentBranch } from '#page/store/branches/branching.ts';
import { findReceivedBranch, getCurrentBranch } from '#page/store/current-run.ts';
import type { Branch, RunDocument } from '#page/store/types.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { Timeline } from '#timeline/timeline.ts';
import { parseSetupLine } from '../model/setup/lines.ts';
import { splitLines } from '../model/source-lines.ts';

/** Each version of a script is a branch without a parent, which has its own scenario. */

/** Earlier versions beyond this many are removed, unless the user has done something with them. */
const MAX_UNUSED_VERSIONS = 2;

/** Returns the snapshot with an edited script. The current version stays as a what-if if it is worth comparing. */
export function withScriptVersion(
  snapshot: RunDocument,
  scenario: Scenario,
  getName: (id: number) => string,
): RunDocument {
  const { source, branches, besideId } = snapshot;
  const current = getCurrentBranch(snapshot);
  const cursor = { step: 0, atUs: 0 };
  const run = { timeline: Timeline.of(scenarioToSpec(scenario)), parent: null, forkStep: 0, cursor };
  const setup = { scenario, source };
  const hasWhatIfs = ({ id }: Branch): boolean => branches.some(({ parent }) => parent === id);

  // A reply says what it has changed in the text that was received.
  const receivedId = findReceivedBranch(snapshot)?.id;

  if (!hasWhatIfs(current) && current.id !== receivedId && !isWorthComparing(snapshot.scenario, scenario)) {
    const revised = { id: current.id, name: current.name, ...run, ...(current.setup && { setup }) };
    return { ...snapshot, scenario, cursor, branches: branches.map((other) => (other === current ? revised : other)) };
  }

  const earlier = saveCurrentBranch(snapshot).map((branch) => ({
    setup: { scenario: snapshot.scenario, source },
    ...branch,
  }));
  const isUnused = (branch: Branch): boolean =>
    branch.name === getName(branch.id) && branch.id !== besideId && branch.id !== receivedId && !hasWhatIfs(branch);
  const outdated = earlier.filter(isUnused).slice(0, -MAX_UNUSED_VERSIONS);
  const kept = earlier.filter((branch) => branch.id === current.id || !outdated.includes(branch));

  const id = Math.max(...branches.map((branch) => branch.id)) + 1;
  return { ...snapshot, scenario, cursor, branchId: id, branches: [...kept, { id, name: getName(id), ...run, setup }] };
}

/**
 * Whether a new version of a script is worth comparing with the old. A script without steps, one that has only been
 * continued, and one about other servers are not.
 */
function isWorthComparing(before: Scenario, after: Scenario): boolean {
  const oldLines = splitLines(before.script?.text ?? '').lines;
  const newLines = splitLines(after.script?.text ?? '').lines;
  const lastPlayed = before.script?.lines.at(-1)?.line ?? 0;
  const played = oldLines.filter(({ line }) => line <= lastPlayed);
  if (played.every(({ text }, index) => text === newLines[index]?.text)) return false;

  const hasSteps = newLines.some((source) => parseSetupLine(source) === null);
  return hasSteps && listNames(before) === listNames(after);
}

function listNames({ servers }: Scenario): string {
  return String(typeof servers === 'object' ? servers.map(({ id, label }) => label ?? id) : servers);
}
