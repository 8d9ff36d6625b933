import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import type { ClusterSpec, ServerProgram } from '#engine/cluster/types.ts';
import { CUSTOM_RULE_NAMES, type CustomRuleName } from '#engine/custom-rules/definitions.ts';
import type { ReadMode } from '#raft/command.ts';
import {
  applyPatch,
  type Block,
  isChangedLine,
  type Line,
  listPatchedIds,
  nestLines,
  parseLines,
} from './language/lines.ts';
import type { CodeProblem } from './language/problems.ts';
import { type Assignment, listExpressions } from './language/syntax.ts';
import { chooseReadSwitches } from './read-use.ts';
import { givesOrOrdersSnapshot, hasSnapshotHandler, type SnapshotSources } from './snapshot-use.ts';
import { BUG_PATCHES, BUG_PATCHES_WITH_SNAPSHOTS, BUG_PLACES } from './source/bugs.ts';
import { CUSTOM_RULE_LINES } from './source/custom-rules.ts';
import { RAFT_SOURCE } from './source/raft.ts';
import { READ_BUG_PATCHES, READ_SWITCHES, type ReadSwitch } from './source/reads.ts';
import { SNAPSHOT_PATCHES_BY_SWITCH } from './source/snapshots.ts';
import { LISTED_SWITCHES, type ListedSwitch, SWITCH_PATCHES } from './source/switches.ts';

/** The program that the servers of a run follow. */
export interface Listing {
  readonly lines: readonly Line[];
  /** The declarations, handlers and functions, in reading order. */
  readonly blocks: readonly Block[];
  readonly handlers: ReadonlyMap<string, Block>;
  readonly functions: ReadonlyMap<string, Block>;
  /** The declarations of variables, in reading order. */
  readonly variables: readonly DeclaredVariable[];
  readonly persistentNames: readonly string[];
  /** Whether it calls `hasRecentContact()`, so that a server must record when it hears from others. */
  readonly readsContact: boolean;
  readonly hasSnapshots: boolean;
  /** Never true of edited code. */
  readonly hasPipelining: boolean;
  /** The patches for reads that it has. Edited code has none. */
  readonly readSwitches: readonly ReadSwitch[];
  readonly unwrittenBugs: readonly UnwrittenBug[];
}

type DeclaredVariable = Assignment & { readonly line: Line };

/** Edited code that is ready to run. */
export interface Program extends ServerProgram {
  /** Its lines. Those of an edit are a diff against Raft's. */
  readonly listing: Listing;
  readonly warnings: readonly CodeProblem[];
  /** Called for each line that runs, to measure coverage. It must not affect the run. */
  readonly onLine?: (line: Line) => void;
}

/** A broken rule that the listing does not show as a diff. */
export interface UnwrittenBug {
  readonly name: BrokenRuleName;
  /** The IDs of the lines that it makes untrue. Empty if it lies outside the listing. */
  readonly places: readonly string[];
}

export type ListingSwitches = { readonly [Name in ListedSwitch]?: boolean } & {
  readonly snapshotEntries?: number;
  readonly reads?: ReadMode;
};
type ListingRules = Pick<ClusterSpec, 'broken' | 'rules' | 'code'> & SnapshotSources;

const cache = new Map<string, Listing>();

/** Returns the listing for these switches, with a diff for each broken or custom rule that has one, or for edited code. */
export function getListing(switches: ListingSwitches, run: ListingRules = { broken: [] }): Listing {
  const { broken, rules, code } = run;
  if (code !== undefined) return (code as Program).listing;

  const hasSnapshots = switches.snapshots ?? ((switches.snapshotEntries ?? 0) > 0 || givesOrOrdersSnapshot(run));
  const flags: ListingSwitches = { ...switches, snapshots: hasSnapshots, ...chooseReadSwitches(switches, run.actions) };
  const enabled = LISTED_SWITCHES.filter((name) => flags[name] === true);
  const custom = CUSTOM_RULE_NAMES.filter((name) => rules?.[name] !== undefined);
  const key = [...enabled, ...broken, ...custom].join();

  const listing = cache.get(key) ?? buildListing(enabled, [...new Set(broken)], custom);
  cache.set(key, listing);
  return listing;
}

function buildListing(
  switches: readonly ListedSwitch[],
  broken: readonly BrokenRuleName[],
  custom: readonly CustomRuleName[],
): Listing {
  let lines = parseLines(RAFT_SOURCE);
  for (const name of switches) {
    const patches: string[] = [SWITCH_PATCHES[name]];
    if (name === 'snapshots') patches.push(...switches.map((other) => SNAPSHOT_PATCHES_BY_SWITCH[other] ?? ''));

    // What a switch replaces was not wrong, so it is dropped instead of struck out.
    const patched = applyPatch(lines, patches.join(''), { kind: 'switch', name });
    lines = patched.filter(({ removedBy }) => removedBy === undefined);
  }

  const unwrittenBugs = broken.flatMap((name) => findUnwrittenBug(name, lines, broken, custom) ?? []);
  for (const name of broken) {
    const isWritten = !unwrittenBugs.some((bug) => bug.name === name);
    if (isWritten) lines = applyPatch(lines, getBugPatch(name, lines) ?? '', { kind: 'bug', name });
  }

  for (const name of custom) lines = lines.flatMap((line) => applyCustomRule(line, name));
  return assembleListing(lines, unwrittenBugs);
}

function getBugPatch(name: BrokenRuleName, lines: readonly Line[]): string | undefined {
  const variant = hasSnapshotHandler(lines) ? BUG_PATCHES_WITH_SNAPSHOTS[name] : undefined;
  return variant ?? BUG_PATCHES[name] ?? READ_BUG_PATCHES[name];
}

/** Returns null if the rule's patch can be applied: its lines exist, and no other rule touches them. */
function findUnwrittenBug(
  name: BrokenRuleName,
  lines: readonly Line[],
  broken: readonly BrokenRuleName[],
  custom: readonly CustomRuleName[],
): UnwrittenBug | null {
  const exists = (id: string): boolean => lines.some((line) => line.id === id);
  const patch = getBugPatch(name, lines);
  if (patch === undefined) return { name, places: (BUG_PLACES[name] ?? []).filter(exists) };

  const places = listPatchedIds(patch);
  if (!places.every(exists)) return { name, places: [] };

  const touchedByOthers = [
    ...broken.filter((other) => other !== name).flatMap((other) => listPatchedIds(getBugPatch(other, lines) ?? '')),
    ...custom.flatMap((rule) => Object.keys(CUSTOM_RULE_LINES[rule])),
  ];
  return places.some((id) => touchedByOthers.includes(id)) ? { name, places } : null;
}

function applyCustomRule(line: Line, name: CustomRuleName): Line[] {
  const code = CUSTOM_RULE_LINES[name][line.id];
  if (code === undefined) return [line];

  const change = { kind: 'custom', name } as const;
  return [
    { ...line, removedBy: change },
    { ...line, code, addedBy: change },
  ];
}

export function assembleListing(lines: readonly Line[], unwrittenBugs: readonly UnwrittenBug[] = []): Listing {
  const blocks = nestLines(lines);
  const handlers = new Map<string, Block>();
  const functions = new Map<string, Block>();

  for (const block of blocks) {
    const { statement, removedBy } = block;
    if (removedBy !== undefined) continue;
    if (statement.kind === 'handler') handlers.set(statement.name, block);
    if (statement.kind === 'function') functions.set(statement.name, block);
  }

  const kept = lines.filter(({ removedBy }) => removedBy === undefined);
  const variables: DeclaredVariable[] = [];
  const persistentNames: string[] = [];

  for (const line of kept) {
    const { statement } = line;
    if (statement.kind !== 'declaration' || statement.variable === undefined) continue;
    variables.push({ ...statement.variable, line });
    if (statement.section === 'persistent') persistentNames.push(statement.variable.name);
  }

  const expressions = kept.flatMap(({ statement }) => listExpressions(statement));
  const readsContact = expressions.some((each) => each.kind === 'call' && each.name === 'hasRecentContact');
  const hasSnapshots = hasSnapshotHandler(kept);
  const hasSwitch = (name: ListedSwitch): boolean =>
    kept.some(({ addedBy }) => addedBy?.kind === 'switch' && addedBy.name === name);
  return {
    lines,
    blocks,
    handlers,
    functions,
    variables,
    persistentNames,
    readsContact,
    hasSnapshots,
    hasPipelining: hasSwitch('pipelining'),
    readSwitches: READ_SWITCHES.filter(hasSwitch),
    unwrittenBugs,
  };
}

/** Lists the lines that differ from Raft's as plain text, such as `− RequestVote: persist()`. */
export function formatChangedLines(listing: Listing): string[] {
  return listing.lines
    .filter(isChangedLine)
    .map(
      ({ id, code, removedBy }) => `${removedBy === undefined ? '+' : '−'} ${getFunctionName(listing, id)}: ${code}`,
    );
}

/** Returns the name of the handler or function that a line stands in, or of the constant that it defines. */
export function getFunctionName({ lines }: Listing, id: string): string {
  const position = lines.findIndex((line) => line.id === id);
  const header = lines.findLast(({ depth }, index) => index <= position && depth === 0);
  const constant = header?.statement.kind === 'declaration' ? header.statement.variable : undefined;
  return constant?.name ?? header?.code.split(/\W+/)[1] ?? '';
}
