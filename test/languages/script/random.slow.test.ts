import { assert, expect, test } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { ClusterAction, World } from '#engine/cluster/types.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { type CompiledScript, compileScript } from '#languages/script/model/compile.ts';
import { LINES } from '#languages/script/model/grammar/lines.ts';
import { membersOf } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import { formatScenario } from '#scenario/format.ts';
import { parseScenario } from '#scenario/parse.ts';
import { PRESETS } from '#scenario/presets.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { findScriptEnd } from '#timeline/source-map.ts';
import { Timeline } from '#timeline/timeline.ts';
import { sampleSeeds, sampleSize } from '../../level.ts';

/** A line, and what must be true in the replayed run if it gets a ✓. */
type Claim = readonly [text: string, holds: (after: World, before: World) => boolean];

const raft = (world: World, id: number): Server => listRaftStates(world)[id - 1] as Server;
const countAnswers = ({ hosts }: World): number =>
  hosts
    .flatMap(({ state }) => (state.kind === 'client' ? state.finished.toArray() : []))
    .filter(({ operation, outcome }) => operation.kind === 'get' && outcome === 'ok').length;

function listClaims(a: number, b: number, value: number): Claim[] {
  const tries = `S${a} tries to`;
  const hasVote = (world: World): boolean => {
    const candidate = raft(world, a);
    return raft(world, b).votedFor === a || ('votesGranted' in candidate && candidate.votesGranted.includes(b));
  };
  const isCopied = (after: World, before: World): boolean => {
    const { lastIndex, lastTerm } = raft(before, a).log;
    return raft(after, b).log.termAt(lastIndex) === lastTerm;
  };

  return [
    [`${tries} win`, (world) => raft(world, a).role === 'leader'],
    [`${tries} win with S${b}`, (world) => raft(world, a).role === 'leader' && hasVote(world)],
    [`S${b} tries to become candidate`, (world) => raft(world, b).votedFor === b && raft(world, b).role !== 'follower'],
    [`S${b} tries to vote for S${a}`, hasVote],
    [
      `${tries} append x=${value}`,
      (after, before) =>
        raft(after, a).log.lastIndex > raft(before, a).log.lastIndex &&
        raft(after, b).log.lastIndex === raft(before, b).log.lastIndex,
    ],
    [`${tries} commit x=${value}`, (after, before) => raft(after, a).commitIndex > raft(before, a).log.lastIndex],
    [`${tries} replicate to S${b}`, isCopied],
    [`${tries} replicate to S${b}, reply delayed`, isCopied],
    [`${tries} replicate to S${b}, delayed`, (after, before) => after.held.length === before.held.length + 1],
    [`S${b} tries to receive the delayed message`, (after, before) => after.held.length === before.held.length - 1],
    [
      `${tries} send a heartbeat to S${b}`,
      (after, before) =>
        raft(after, b).currentTerm === raft(after, a).currentTerm &&
        raft(after, b).log.lastIndex <= raft(before, b).log.lastIndex,
    ],
    [`${tries} step down`, (world) => raft(world, a).role === 'follower'],
    [`${tries} remain leader`, (world) => world.hosts[a - 1]?.up === true && raft(world, a).role === 'leader'],
    [`${tries} request a vote from S${b}`, (world) => raft(world, a).currentTerm > 0],
    [
      `${tries} send its snapshot to S${b}`,
      (after, before) => raft(after, b).log.baseIndex > raft(before, b).log.baseIndex,
    ],
    [`can S${a} commit x=${value}?`, (after, before) => stateHash(after) === stateHash(before)],
    [`${tries} read x`, (after, before) => countAnswers(after) > countAnswers(before)],
    [`${tries} take a snapshot`, (after, before) => raft(after, a).log.baseIndex > raft(before, a).log.baseIndex],
    [`${tries} remove S${b}`, (world) => !raft(world, a).configuration.voters.includes(b)],
    [`${tries} add S${b}`, (world) => raft(world, a).configuration.voters.includes(b)],
    [`S${b} tries to crash`, ({ hosts }) => hosts[b - 1]?.up === false],
    [`S${b} tries to restart`, ({ hosts }) => hosts[b - 1]?.up === true],
    [`S${b} is isolated`, ({ links, hosts }) => links[(a - 1) * hosts.length + b - 1]?.cut === true],
    ['heal', ({ links }) => links.every(({ cut }) => !cut)],
  ];
}

const hostOf = ({ hosts }: World, id: number) => hosts[id - 1] as World['hosts'][number];
const isRunning = (world: World, id: number): boolean => hostOf(world, id).up && !hostOf(world, id).paused;
const isConnected = (world: World, a: number, b: number): boolean =>
  isRunning(world, b) && world.links[(a - 1) * world.hosts.length + b - 1]?.cut === false;

/** Every leader's followers are in its term and, if servers follow Raft, have its log and its commit index. */
function isSettled(world: World, before: World, followsRaft: boolean): boolean {
  const leaders = listRaftStates(world).filter(({ id, role }) => role === 'leader' && isRunning(world, id));
  const isFollowed = ({ id, configuration, currentTerm, log, commitIndex }: Server): boolean =>
    membersOf(configuration).every((other) => {
      if (other === id || !isConnected(world, id, other)) return true;
      const follower = raft(world, other);
      const hasLog =
        follower.log.termAt(log.lastIndex) === log.termAt(log.lastIndex) && follower.commitIndex >= commitIndex;
      return follower.currentTerm === currentTerm && (hasLog || !followsRaft);
    });

  const servers = listRaftStates(world).filter(({ log }) => log.lastIndex > 0);
  const isWhole = world.links.every(({ cut }) => !cut) && listRaftStates(world).every(({ id }) => isRunning(world, id));
  const mustHaveLeader = isWhole && followsRaft && servers.length > 0;
  return (
    leaders.every(isFollowed) && world.held.length === before.held.length && (leaders.length > 0 || !mustHaveLeader)
  );
}

function listOperatorClaims(a: number, b: number, spare: number, followsRaft: boolean): Claim[] {
  const tries = `S${a} tries to`;
  return [
    ['time passes', (after, before) => isSettled(after, before, followsRaft)],
    [`S${b} tries to pause`, (after, before) => hostOf(after, b).paused && isRunning(before, b)],
    [
      `S${b} tries to resume`,
      (after, before) =>
        isRunning(after, b) && hostOf(before, b).paused && raft(after, b).role === raft(before, b).role,
    ],
    [
      `${tries} hand over to S${b}`,
      (after, before) =>
        raft(before, a).role === 'leader' &&
        raft(after, a).role === 'follower' &&
        raft(after, b).role === 'leader' &&
        raft(after, b).log.lastIndex >= raft(before, a).log.lastIndex,
    ],
    [`${tries} add S${spare} as a learner`, (world) => raft(world, a).configuration.learners.includes(spare)],
    [
      `${tries} promote S${spare}`,
      (after, before) =>
        raft(before, a).configuration.learners.includes(spare) && raft(after, a).configuration.voters.includes(spare),
    ],
  ];
}

function listClaimsOutsideRaft(a: number, b: number, value: number): Claim[] {
  const holds = new Map(listClaims(a, b, value));
  const forced = [
    `S${b} tries to vote for S${a}`,
    `S${a} tries to replicate to S${b}`,
    `S${a} tries to commit x=${value}`,
  ];
  return [
    ...forced.map((text): Claim => [`${text} anyway`, holds.get(text) as Claim[1]]),
    [
      `S${a} tries to time out; S${b} tries to vote for S${a} anyway`,
      holds.get(`S${b} tries to vote for S${a}`) as Claim[1],
    ],
    [
      `S${a} tries to time out; S${b} tries to refuse S${a} anyway`,
      (world) => raft(world, b).votedFor !== a || raft(world, b).currentTerm !== raft(world, a).currentTerm,
    ],
    [
      `S${b} loses its disk`,
      (world) => !hostOf(world, b).up && raft(world, b).log.lastIndex + raft(world, b).currentTerm === 0,
    ],
  ];
}

/** Every eighth line elects the server that acts in the next ones. */
function pickClaims(dice: RandomStream, ids: readonly number[], leavesRaft: boolean, followsRaft: boolean): Claim[] {
  const claims: Claim[] = [];
  let actor = 1;
  for (let index = 0; index < 40; index++) {
    if (index % 8 === 0) actor = dice.pick(ids);
    const other = dice.pick(ids.filter((id) => id !== actor));
    let choices = listClaims(actor, other, index);
    if (index % 8 > 0 && dice.chance(25)) choices = listOperatorClaims(actor, other, ids.length + 1, followsRaft);
    if (index % 8 > 0 && leavesRaft && dice.chance(25)) choices = listClaimsOutsideRaft(actor, other, index);
    claims.push(dice.pick(index % 8 === 0 ? choices.slice(0, 1) : choices));
  }
  return claims;
}

/** Removes the claims that cannot be forced, which are errors. */
function compileClaims(setup: readonly string[], claims: Claim[], ending: readonly string[]): CompiledScript {
  for (;;) {
    const compiled = compileScript([...setup, ...claims.map(([text]) => text), ...ending].join('\n'));
    if (compiled.ok) return compiled.value;

    const [problem] = compiled.error;
    assert(problem !== undefined);
    expect(problem.key).toMatch(/^(?:cannotForce|alreadyAnswered)/);
    claims.splice(problem.line - setup.length - 1, 1);
  }
}

test.each(sampleSeeds([1, 2, 3, 4, 5, 6], 300))('random script %i does what its verdicts say', (seed) => {
  const dice = new RandomStream(seed);
  const ids = dice.pick([
    [1, 2, 3],
    [1, 2, 3, 4, 5],
  ]);
  const broken = dice.pick(['', '', '', 'commitOldTerm', 'voteTwice', 'neverRollBack', 'preVoteIgnoresLog']);
  const leavesRaft = seed % 3 === 0;
  const followsRaft = broken === '' && !leavesRaft;
  const spare = ids.length + 1;
  const claims = pickClaims(dice, ids, leavesRaft, followsRaft);

  const setup = [
    `servers: ${ids.length}`,
    `with: ${PRESETS[seed % PRESETS.length]?.id}, commitBeforeChange`,
    `break: ${broken}`,
  ];
  const compiled = compileClaims(setup, claims, ['heal', 'who can win?', `can S1 add S${spare} as a learner?`]);
  const saved = parseScenario(formatScenario(compiled.scenario));
  assert(saved.ok);
  const timeline = Timeline.of(scenarioToSpec(saved.value));
  const { world, lines } = compiled;
  timeline.extendTo({ steps: world.step });
  expect(findScriptEnd(timeline.spec)).toBe(world.step);
  expect(stateHash(timeline.worldAt(world.step))).toBe(stateHash(world));

  const worldAfter = (index: number): World => timeline.worldAt(lines[index]?.lastStep ?? 0);
  for (const [index, [text, holds]] of claims.entries())
    if (['done', 'answered'].includes(lines[index]?.status ?? ''))
      expect(holds(worldAfter(index), worldAfter(index - 1)), text).toBe(true);
  for (const index of claims.keys())
    expect(worldAfter(index).hosts.flatMap(({ state }) => ('forced' in state && state.forced) || [])).toEqual([]);
  expect(lines.find(({ status }) => status === 'refused')?.text).toBeUndefined();
  if (!followsRaft) return;

  // Crashing all servers shows that no timer has stayed frozen.
  const repairs = ids.flatMap((server): ClusterAction[] => [
    { do: 'crash', server },
    { do: 'restart', server },
  ]);
  const free = timeline.branch(
    world.step,
    repairs.map((action) => ({ place: { afterStep: world.step }, action })),
  );
  free.extendTo({ steps: world.step + repairs.length });
  while (findCurrentLeader(free.worldAt(free.steps)) === null && free.steps < world.step + 5000)
    assert(free.extendTo({ maxSteps: 10 }) > 0);
  expect(findCurrentLeader(free.worldAt(free.steps))).not.toBeNull();
  expect(world.hosts.flatMap(({ frozen }) => frozen)).not.toContain(true);
  expect(free.violations).toEqual([]);
});

test('mangled lines never crash the parser', () => {
  const dice = new RandomStream(1);
  const examples = [...Object.values(LINES).flatMap((line) => line.examples), 'A: 1 2', 'leader: A', 'with: etcd'];
  const words = [...examples.join(' ').split(' '), '\n', '\0', '__proto__', '```', '😀', '', ':', '-1'];
  for (let round = 0; round < sampleSize(100, 2500); round++) {
    const line = dice.pick(examples).replace(/\S+/g, (word) => (dice.chance(25) ? dice.pick(words) : word));
    const compiled = compileScript(`servers: A B C\n${dice.pick(['', 'A wins'])}\n${line}`);
    expect(compiled.ok ? parseScenario(compiled.value.scenario).ok : compiled.error.length > 0, line).toBe(true);
  }
});
