import type { InstructionArguments } from '#analysis/questions/instructions.ts';
import { at } from '#base/assert.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { membersOf, type ServerId } from '#raft/configuration.ts';
import type { ScriptDriver } from '../driver.ts';
import { InstructionError } from '../instruction-error.ts';
import { Refusal } from '../remarks.ts';

type Link = readonly [from: ServerId, to: ServerId];

function listLinks({ servers }: ScriptDriver): Link[] {
  return servers.flatMap((from) => servers.filter((to) => to !== from).map((to): Link => [from, to]));
}

export function listCutLinks(driver: ScriptDriver): Link[] {
  return listLinks(driver).filter((link) => !driver.isOpen(...link));
}

export function needsRepairs(driver: ScriptDriver): boolean {
  return driver.servers.some((server) => !driver.isRunning(server)) || listCutLinks(driver).length > 0;
}

export function crash(driver: ScriptDriver, { server, mayBeDown }: InstructionArguments['crash']): void {
  if (mayBeDown === true && !driver.run.host(server).up) return;
  if (!driver.run.host(server).paused) driver.requireRunning(server);
  // The timer of a crashed server cannot be unfrozen, so it would never fire after a restart in free play.
  driver.unfreeze(server);
  driver.perform({ do: 'crash', server });
}

export function restart(driver: ScriptDriver, { server, crashesFirst }: InstructionArguments['restart']): void {
  if (driver.run.host(server).up && crashesFirst) crash(driver, { server });
  if (driver.isRunning(server)) throw new Refusal({ key: 'isRunning', server });
  if (driver.run.host(server).paused) {
    driver.perform({ do: 'resume', server });
    return;
  }

  driver.perform({ do: 'restart', server });
  driver.freeze(server);
}

export function pause(driver: ScriptDriver, { server }: InstructionArguments['pause']): void {
  driver.requireRunning(server);
  // The script may end during the pause, when the timer cannot be unfrozen.
  driver.unfreeze(server);
  driver.perform({ do: 'pause', server });
}

export function resume(driver: ScriptDriver, { server }: InstructionArguments['resume']): void {
  const { up, paused } = driver.run.host(server);
  if (!up) throw new Refusal({ key: 'isDown', server }, { key: 'howToRestart', server });
  if (!paused) throw new Refusal({ key: 'notPaused', server });
  restart(driver, { server, crashesFirst: false });
}

export function loseDisk(driver: ScriptDriver, { server }: InstructionArguments['loseDisk']): void {
  driver.unfreeze(server);
  driver.perform({ do: 'wipe', server });
  driver.remarks.push({ key: 'diskLost', server });
}

export function isDiskLost(driver: ScriptDriver, { server }: InstructionArguments['loseDisk']): boolean {
  const { log, currentTerm, votedFor } = driver.state(server);
  return !driver.run.host(server).up && log.lastIndex === 0 && currentTerm === 0 && votedFor === null;
}

/** "A comes back" undoes whichever has happened to it: a crash or a pause, or else a partition. */
export function restartOrHeal(
  driver: ScriptDriver,
  { servers, mayRestart, asMembers }: InstructionArguments['restartOrHeal'],
): void {
  const configuration = findCurrentLeader(driver.run)?.raft.configuration;
  for (const server of servers) {
    const isRemoved = !membersOf(configuration ?? driver.state(server).configuration).includes(server);
    const hasOtherFault = !driver.isRunning(server) || listCutLinks(driver).some((link) => link.includes(server));
    if (isRemoved && (asMembers === true || !hasOtherFault))
      throw new InstructionError({ key: 'wasRemoved', found: at(driver.names, server - 1) });
  }

  const stopped = mayRestart ? servers.filter((server) => !driver.isRunning(server)) : [];
  for (const server of stopped) restart(driver, { server, crashesFirst: false });
  for (const server of servers) driver.requireRunning(server);
  if (stopped.length === servers.length) return;

  const cuts = listCutLinks(driver);
  if (!cuts.every((link) => link.some((server) => servers.includes(server))))
    throw new InstructionError({ key: 'whichConnections' });
  if (cuts.length > 0) heal(driver);
  else if (stopped.length === 0)
    driver.remarks.push(...servers.map((server) => ({ key: 'isRunning' as const, server })));
}

export function heal(driver: ScriptDriver): void {
  driver.perform({ do: 'healAll' });
  for (const [from, to] of listCutLinks(driver)) driver.perform({ do: 'setLink', from, to, change: { lossPpm: 0 } });
}

export function partition(driver: ScriptDriver, { groups }: InstructionArguments['partition']): void {
  const named = groups.flat();
  const omitted = driver.servers.filter((server) => !named.includes(server) && !driver.run.host(server).up);
  const misplaced = driver.servers.filter(
    (server) => !omitted.includes(server) && named.filter((other) => other === server).length !== 1,
  );
  if (misplaced.length > 0)
    throw new InstructionError({
      key: 'badGroups',
      found: misplaced.map((server) => driver.names[server - 1]).join(', '),
    });

  driver.perform({ do: 'partition', groups: [...groups, ...omitted.map((server) => [server])] });
  if (omitted.length > 0) driver.remarks.push({ key: 'inNoGroup', others: omitted });
}

export function isPartitioned(driver: ScriptDriver, { groups }: InstructionArguments['partition']): boolean {
  return listLinks(driver).every(
    ([from, to]) => driver.isOpen(from, to) === groups.some((group) => group.includes(from) && group.includes(to)),
  );
}

function listFarSide(driver: ScriptDriver, { servers, others }: InstructionArguments['isolate']): readonly ServerId[] {
  return others.length > 0 ? others : driver.servers.filter((server) => !servers.includes(server));
}

function listLinksToCut(driver: ScriptDriver, instruction: InstructionArguments['isolate']): Link[] {
  const farSide = listFarSide(driver, instruction);
  const crosses = (link: Link): boolean =>
    link.some((end) => instruction.servers.includes(end)) && link.some((end) => farSide.includes(end));
  return listLinks(driver).filter((link) => crosses(link) && driver.isOpen(...link));
}

/** Unlike `partition`, this keeps the cuts that there are. */
export function isolate(driver: ScriptDriver, instruction: InstructionArguments['isolate']): void {
  const { servers } = instruction;
  const farSide = listFarSide(driver, instruction);
  if (farSide.length === 0 || farSide.some((server) => servers.includes(server)))
    throw new InstructionError({ key: 'itself' });

  const isPartition = servers.length + farSide.length === driver.servers.length && listCutLinks(driver).length === 0;
  if (isPartition) driver.perform({ do: 'partition', groups: [servers, farSide] });
  for (const [from, to] of listLinksToCut(driver, instruction)) driver.perform({ do: 'cut', from, to });
}

export function isIsolated(driver: ScriptDriver, instruction: InstructionArguments['isolate']): boolean {
  return listLinksToCut(driver, instruction).length === 0;
}

function listOneWayLinks({ servers, others }: InstructionArguments['cutOneWay']): Link[] {
  return servers.flatMap((from) => others.map((to): Link => [from, to]));
}

export function cutOneWay(driver: ScriptDriver, instruction: InstructionArguments['cutOneWay']): void {
  const links = listOneWayLinks(instruction);
  if (links.some(([from, to]) => from === to)) throw new InstructionError({ key: 'itself' });
  for (const [from, to] of links) if (driver.isOpen(from, to)) driver.perform({ do: 'cut', from, to });
}

export function isCutOneWay(driver: ScriptDriver, instruction: InstructionArguments['cutOneWay']): boolean {
  return listOneWayLinks(instruction).every((link) => !driver.isOpen(...link));
}
