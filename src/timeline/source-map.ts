import { lowerBound } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import { canonicalJson, type Json } from '#base/canonical.ts';
import { hash64 } from '#base/hash.ts';
import { weakMemoize } from '#base/memoize.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { AttachedScript, ClusterAction, ClusterEnvelope, ClusterSpec, World } from '#engine/cluster/types.ts';
import { ELECTION_TIMER, isDecideOrder, isEditOrder } from '#engine/cluster/types.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import type { MessageRef } from '#engine/simulation/types.ts';
import { formatMessageName } from '#engine/simulation/world.ts';
import { findSteeringCommand } from './steering.ts';

/** Maps the steps of a run to the lines of its script. It needs only `timeline.spec`, and neither parser nor driver. */

type LineEnd = Pick<AttachedScript['lines'][number], 'line' | 'lastStep'>;

const CHECKSUM_DIGITS = 4;

/** Every step of a script is an action, so step n is action n - 1. */
export function addChecksums(spec: ClusterSpec, lines: readonly LineEnd[]): AttachedScript['lines'] {
  const { servers, configuration, raft, broken, initial, rules = {} } = spec;
  let hash = canonicalJson([servers, configuration, raft, broken, initial, Object.keys(rules)] as unknown as Json);
  let firstAction = 0;

  return lines.map(({ line, lastStep }) => {
    hash = hash64(hash + canonicalJson(spec.actions.slice(firstAction, lastStep) as unknown as Json));
    firstAction = lastStep;
    return { line, lastStep, checksum: hash.slice(-CHECKSUM_DIGITS) };
  });
}

/** Lists the lines that a run follows. A what-if keeps those before its first change. Empty without a script. */
export const listScriptLines = weakMemoize((spec: ClusterSpec): AttachedScript['lines'] => {
  if (spec.script === undefined) return [];

  const { lines } = spec.script;
  const changed = addChecksums(spec, lines).findIndex(({ checksum }, index) => checksum !== at(lines, index).checksum);
  return changed < 0 ? lines : lines.slice(0, changed);
});

/** Returns the number of the line that a step belongs to, or null. */
export function findScriptLine(spec: ClusterSpec, step: number): number | null {
  const lines = listScriptLines(spec);
  const index = lowerBound(0, lines.length, (position) => at(lines, position).lastStep < step);
  return step === 0 ? null : (lines[index]?.line ?? null);
}

const SCAFFOLDING: readonly ClusterAction['do'][] = ['drop', 'shorten', 'release', 'freezeTimer', 'unfreezeTimer'];

/** Whether the driver takes such an action only to keep something from happening. */
export function isScaffoldingAction(action: ClusterAction): boolean {
  return SCAFFOLDING.includes(action.do);
}

/** Whether a step only serves to keep anything from happening that the script does not say. */
export function isScriptScaffolding(spec: ClusterSpec, step: number): boolean {
  const action = spec.actions[step - 1]?.action;
  if (action === undefined || findScriptLine(spec, step) === null) return false;
  // The line of an `anyway` says what the server does. The order that makes it do so is no event of its own.
  if (action.do === 'tell') return isDecideOrder(action.order);
  if (action.do === 'hold') return isLostInSameLine(spec, step, action.message);
  return isScaffoldingAction(action) && spec.script?.losses.includes(step) === false;
}

/** A line that loses a snapshot holds it first, and drops it at its end. */
function isLostInSameLine(spec: ClusterSpec, step: number, message: MessageRef): boolean {
  const losses = spec.script?.losses ?? [];
  return losses.some((lossStep) => {
    const action = spec.actions[lossStep - 1]?.action;
    if (action?.do !== 'drop' || !isSameMessage(action.message, message)) return false;
    return findScriptLine(spec, lossStep) === findScriptLine(spec, step);
  });
}

/** Whether an `anyway` or a `set` has overruled Raft by this step. */
export function hasOverruledRaft(spec: ClusterSpec, step: number): boolean {
  const scripted = spec.actions.slice(0, Math.min(step, findLastScriptedStep(spec)));
  return scripted.some(
    ({ action }) => action.do === 'tell' && (isDecideOrder(action.order) || isEditOrder(action.order)),
  );
}

/** The actions by which a script delivers the messages, and fires the timers, that its lines need. */
const DELIVERIES: readonly ClusterAction['do'][] = ['takeMessage', 'takeTimer', 'takeWrite', 'fireTimer', 'deliver'];

/** Whether the action of a step is the driver's own device, which the user has not asked for. */
export function isDriverDevice(spec: ClusterSpec, step: number, action: ClusterAction): boolean {
  if (findSteeringCommand(spec, action) !== undefined) return true;
  if (findScriptLine(spec, step) === null) return false;
  return DELIVERIES.includes(action.do) || isScriptScaffolding(spec, step);
}

/** Returns the last step that follows the script. Zero without a script. */
export function findLastScriptedStep(spec: ClusterSpec): number {
  return listScriptLines(spec).at(-1)?.lastStep ?? 0;
}

/** Returns a line as its author wrote it, without a comment. */
export function getScriptLineText({ script }: ClusterSpec, line: number): string {
  const written = script?.text.split('\n', line)[line - 1] ?? '';
  return written.replace(/\s(?:#|\/\/)\s.*/, '').trim();
}

const getDeliveredMessages = weakMemoize((spec: ClusterSpec): ReadonlySet<string> => {
  const names = new Set<string>();
  for (const { action } of spec.actions) if ('message' in action) names.add(formatMessageName(action.message, String));
  return names;
});

/**
 * Whether a vote request is in flight only because a line could still answer it: its election is over, and no line does.
 * A request of a crashed candidate that nobody has answered yet still matters.
 */
export function isLeftoverVoteRequest(spec: ClusterSpec, world: World, envelope: ClusterEnvelope): boolean {
  const { from, message } = envelope;
  if (message.type !== 'RequestVoteRequest' || !isWithinScript(spec, world.step)) return false;
  if (getDeliveredMessages(spec).has(formatMessageName(envelope, String))) return false;

  const servers = listRaftStates(world);
  const isOpen = servers.some(({ id, role }) => id === from && role === 'candidate');
  return !isOpen && servers.some(({ id, currentTerm }) => id !== from && currentTerm >= message.term);
}

/** Whether a script controls the timers at this step. A what-if that keeps them frozen has to show that. */
export function isWithinScript(spec: ClusterSpec, step: number): boolean {
  return findScriptLine(spec, Math.max(step, 1)) !== null;
}

/** Returns the last step of a run that is exactly its script, and null for any other run. */
export function findScriptEnd(spec: ClusterSpec): number | null {
  const lines = listScriptLines(spec);
  const lastStep = lines.at(-1)?.lastStep ?? 0;
  return lines.length === spec.script?.lines.length && lastStep === spec.actions.length ? lastStep : null;
}

/** Returns the actions that restart the election timers which a script has frozen, for a what-if that leaves it. */
export function listScriptReleases(spec: ClusterSpec, { step, hosts }: World): ClusterAction[] {
  if (findScriptLine(spec, step) === null) return [];
  return hosts
    .filter(({ up, frozen }) => up && frozen[ELECTION_TIMER] === true)
    .map(({ address }) => ({ do: 'unfreezeTimer', server: address, timer: ELECTION_TIMER }));
}

/** Returns the first line of a stored script that this version compiles to other actions or not at all, or null. */
export function findFirstOutdatedLine(stored: AttachedScript, compiled: AttachedScript | undefined): number | null {
  return stored.lines.find(({ checksum }, index) => checksum !== compiled?.lines[index]?.checksum)?.line ?? null;
}
