import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import { at } from '#base/assert.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import { membersOf } from '#raft/configuration.ts';
import type { Switches, SwitchName } from '#raft/switches.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { formatLine } from '../writing/format-instructions.ts';
import { writeStartingLogs } from '../writing/from-run.ts';
import { formatRuleLines, listNonDefaultSwitches } from '../writing/rule-lines.ts';

/** A script that is being written: its beginning, and typed instructions with a line each. */
export interface Outline {
  /** Either a setup, or the text of a script that the instructions continue. */
  readonly opening: Setup | string;
  readonly names: readonly string[];
  readonly instructions: readonly PlannedInstruction[];
}

export interface Setup {
  /** The other servers join later. */
  readonly memberCount: number;
  readonly switches: Switches;
  /** The switches to write. Only those that differ from their defaults. */
  readonly switchNames: readonly SwitchName[];
  readonly broken: readonly string[];
  readonly rules: NonNullable<Scenario['rules']>;
  /** The edited code under which the script runs. It is no part of the text. */
  readonly code: string | undefined;
  /** The lines for the starting logs, the leader and the committed index. */
  readonly state: readonly string[];
}

/** A script turns these off. */
const SESSION_SWITCHES: readonly SwitchName[] = ['sessions', 'sessionLimit', 'sessionTimeoutMs', 'clientRetries'];

/** Returns the setup that comes closest to how a scenario starts. */
export function deriveSetup(scenario: Scenario, start: World, names: readonly string[]): Setup {
  const { raft, broken, configuration } = scenarioToSpec(scenario);
  // A script has one way to read, where a scenario can choose it for each request.
  const lastRead = scenario.actions?.flatMap((action) => (action.do === 'submit' ? (action.read ?? []) : [])).at(-1);
  const switches = { ...raft, reads: lastRead ?? raft.reads };
  const initial = listRaftStates(start).flatMap((server) => membersOf(server.configuration));
  const memberCount = Math.max(...configuration, ...initial);

  return {
    memberCount,
    switches,
    switchNames: listNonDefaultSwitches(switches).filter((name) => !SESSION_SWITCHES.includes(name)),
    broken,
    rules: scenario.rules ?? {},
    code: scenario.code,
    state: formatStartingState(start, names.slice(0, memberCount)),
  };
}

function formatStartingState(start: World, members: readonly string[]): string[] {
  const servers = listRaftStates(start).slice(0, members.length);
  const lines = writeStartingLogs(start, members)?.trimEnd().split('\n') ?? [];

  const leaders = servers.filter(({ role }) => role === 'leader');
  const [leader] = leaders.sort((a, b) => b.currentTerm - a.currentTerm);
  if (leader !== undefined) lines.push(`leader: ${at(members, leader.id - 1)} in term ${leader.currentTerm}`);

  const committed = Math.max(...servers.map(({ commitIndex }) => commitIndex));
  if (committed > 0) lines.push(`committed: ${committed}`);
  return lines;
}

export function getOutlineCode({ opening }: Outline): string | undefined {
  return typeof opening === 'string' ? undefined : opening.code;
}

export function formatOpening({ opening, names }: Omit<Outline, 'instructions'>): string[] {
  if (typeof opening === 'string') return opening.split('\n');

  const { memberCount, switches, switchNames, broken, rules, state } = opening;
  const members = names.slice(0, memberCount);
  const hasStandardNames = members.every((name, position) => name === `S${position + 1}`);
  const servers = `servers: ${hasStandardNames ? memberCount : members.join(' ')}`;
  const ruleLines = Object.values(formatRuleLines(switches, switchNames, broken, rules)).flat();
  return [servers, ...ruleLines, ...state];
}

export function formatOutline(outline: Outline): string {
  const name = (server: number): string => outline.names[server - 1] ?? `S${server}`;
  return [
    ...formatOpening(outline),
    ...outline.instructions.map((instruction) => formatLine([instruction], name)),
  ].join('\n');
}
