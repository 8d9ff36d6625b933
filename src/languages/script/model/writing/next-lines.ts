import type { Job } from '#base/job.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { getRaftState, listRaftStates, listServerHosts } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import { playLines } from '#languages/driver/model/play.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { CompiledScript } from '../compile.ts';
import { parseLine, readEachLine } from '../parse.ts';

/** Proposes lines that could follow a script. */

const MAX_POSSIBLE_LINES = 6;

/** A script as it stands after one of its lines. */
export interface ScriptMoment extends Pick<CompiledScript, 'scenario' | 'world' | 'names' | 'writtenNames'> {
  /** Whether no instruction has been played, so that a setup line can follow. */
  readonly isInSetup: boolean;
}

export function getMomentAfterLine(script: CompiledScript, line: number): ScriptMoment {
  const { scenario, names, writtenNames, lines, initialWorld } = script;
  const last = lines.findLast((played) => played.line <= line);
  return { scenario, names, writtenNames, world: last?.world ?? initialWorld, isInSetup: last === undefined };
}

function listRunningServers(world: World): Server[] {
  return listServerHosts(world).flatMap((host) => (host.up ? (getRaftState(host) ?? []) : []));
}

function suggestCommand({ scenario }: Pick<CompiledScript, 'scenario'>): string {
  const used = new Set(scenario.script?.text.match(/\bx=\d+/g));
  let value = 1;
  while (used.has(`x=${value}`)) value++;
  return `x=${value}`;
}

function nameLastEntry({ log }: Server): string {
  const command = log.entryAt(log.lastIndex)?.command;
  const isAssignment = command?.kind === 'client' && command.operation.kind === 'set';
  return isAssignment ? formatCommandLabel(command) : `entry ${log.lastIndex}`;
}

/** Lists the usual instructions of a server in its role. Raft may refuse them. */
function listMainInstructions(script: ScriptMoment, id: ServerId): string[] {
  const { writtenNames: names, world } = script;
  const name = names[id - 1];
  const running = listRunningServers(world);
  const server = running.find((other) => other.id === id);
  if (server === undefined) return [`${name} restarts`];
  if (world.hosts[id - 1]?.paused === true) return [`${name} resumes`];

  if (server.role !== 'leader') {
    const candidates = running.filter((other) => other.role === 'candidate' && other.id !== id);
    return [`${name} becomes leader`, ...candidates.map((other) => `${name} votes for ${names[other.id - 1]}`)];
  }

  const { lastIndex } = server.log;
  const behind = running.filter(({ log }) => log.termAt(lastIndex) !== server.log.termAt(lastIndex));
  const instructions = [`${name} appends ${suggestCommand(script)}`];
  if (server.commitIndex < lastIndex) instructions.push(`${name} commits ${nameLastEntry(server)}`);
  return [...instructions, `${name} crashes`, ...behind.map((other) => `${name} replicates to ${names[other.id - 1]}`)];
}

export function listServerLines(script: ScriptMoment, id: ServerId): string[] {
  const name = script.writtenNames[id - 1];
  if (name === undefined) return [];

  const main = listMainInstructions(script, id);
  const server = listRunningServers(script.world).find((other) => other.id === id);
  if (server === undefined || script.world.hosts[id - 1]?.paused === true) return [...main, `can ${name} win?`];

  const byRole =
    server.role === 'leader'
      ? [`${name} sends a heartbeat`, `${name} reads x`]
      : [`${name} crashes`, `${name} becomes candidate`, `can ${name} win?`];
  return [...main, ...byRole, `${name} is isolated`];
}

export function listQuestions({ world }: ScriptMoment): string[] {
  const entries = new Set(
    listRaftStates(world)
      .filter(({ log }) => log.lastIndex > 0)
      .map(nameLastEntry),
  );
  return [
    'who can win?',
    'which entries are safe?',
    ...[...entries].flatMap((entry) => [`can ${entry} be lost?`, `is ${entry} committed?`]),
  ];
}

/** Returns a few lines that have been tried after the script, and that Raft allows. */
export function* listPossibleLines(script: ScriptMoment): Job<string[]> {
  const { scenario, world, names, writtenNames } = script;
  const leaders = listRunningServers(world).filter(({ role }) => role === 'leader');
  const crashed = listServerHosts(world).filter(({ up }) => !up);
  const servers = new Set([
    ...leaders.map(({ id }) => id),
    ...[...crashed, ...listServerHosts(world)].map(({ address }) => address),
  ]);
  const candidates = [...servers].flatMap((id) => listMainInstructions(script, id));
  if (world.links.some(({ cut }) => cut)) candidates.unshift('heal');

  const start = { spec: scenarioToSpec(scenario), world, names };
  const sources = candidates.map((text) => ({ line: 1, column: 1, text }));
  const parsed = readEachLine(sources, [], (source) => parseLine(source, writtenNames));

  const possible: string[] = [];
  for (const { text, clauses } of parsed) {
    yield;
    const played = yield* playLines(start, [clauses]);
    if (played.verdicts[0]?.status === 'done') possible.push(text);
    if (possible.length === MAX_POSSIBLE_LINES) return possible;
  }
  return [...possible, 'who can win?'];
}
