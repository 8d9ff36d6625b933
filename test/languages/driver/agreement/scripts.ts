import { BROKEN_RULE_NAMES, getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { FLAG_NAMES } from '#raft/switches.ts';
import { PRESETS } from '#scenario/presets.ts';

/** Draws random scripts under random settings. */

export interface RandomScript {
  readonly serverCount: number;
  /** Presets and switches, as `with:` takes them. */
  readonly settings: readonly string[];
  readonly broken: readonly string[];
  readonly logs: readonly string[];
  readonly steps: readonly string[];
}

const STALLING_RULES = BROKEN_RULE_NAMES.filter((name) => getBrokenRule(name).falls === undefined);
/** These decide most about elections, so they are on more often. */
const ELECTION_FLAGS = ['preVote', 'stickiness', 'checkQuorum', 'noOpOnElection'];
/** Scripts turn sessions and client retries off. */
const OTHER_SETTINGS = [
  ['membership=single', 'membership=joint'],
  ['reads=readIndex', 'reads=lease', 'reads=local'],
  ['maxEntriesPerAppend=1'],
  ['catchUpRounds=3'],
  ['maxInFlight=1'],
  ['clockDriftPercent=10'],
  ['snapshotEntries=1', 'snapshotEntries=2'],
  ['snapshotFactor=1'],
  ['snapshotChunk=1'],
];

export function formatScript({ serverCount, settings, broken, logs, steps }: RandomScript, more: readonly string[]) {
  const lines = [`servers: ${serverCount}`];
  if (settings.length > 0) lines.push(`with: ${settings.join(', ')}`);
  if (broken.length > 0) lines.push(`break: ${broken.join(', ')}`);
  return [...lines, ...logs, ...steps, ...more].join('\n');
}

function drawSettings(dice: RandomStream): string[] {
  if (dice.chance(25)) return [dice.pick(PRESETS).id];

  const flags = FLAG_NAMES.filter((name) => dice.chance(ELECTION_FLAGS.includes(name) ? 35 : 15));
  return [...flags, ...OTHER_SETTINGS.filter(() => dice.chance(15)).map((choices) => dice.pick(choices))];
}

/** Each log is a prefix of one history, and may end with an entry from a term of its own. */
function generateLogs(dice: RandomStream, serverCount: number): string[] {
  return Array.from({ length: serverCount }, (_, index) => {
    const terms = [1, 1, 2].slice(0, dice.between(1, 3));
    if (dice.chance(40)) terms.push(3 + index);
    return `S${index + 1}: ${terms.join(' ')}`;
  });
}

const REQUEST_FATES = [', delayed', ', lost', ', duplicated'];
const REPLY_FATES = [', reply delayed', ', reply lost', ', reply duplicated'];
const CLIENT_FATES = [", client's reply lost", ", client's reply delayed", ", client's reply duplicated"];

/** Many of these are impossible at their moment, and so are left out. */
function drawAssignment(dice: RandomStream, other: string): string {
  const number = dice.between(0, 3);
  return dice.pick([
    `votedFor = ${dice.pick(['none', other])}`,
    `leaderId = ${dice.pick(['none', other])}`,
    `${dice.pick(['currentTerm', 'commitIndex', 'lastApplied'])} = ${number}`,
    `${dice.pick(['matchIndex', 'nextIndex'])}[${other}] = ${number}`,
    `role = ${dice.pick(['follower', 'candidate', 'leader'])}`,
    `votes = ${other}`,
    `log[${dice.between(1, 2)}] = ${dice.pick(['none', 'z=1', `z=2 of term ${number + 1}`])}`,
  ]);
}

/** Leaders mostly do the work of a leader, so that scripts get somewhere. */
function drawStep(dice: RandomStream, world: World, value: number, changesMembers: boolean): string {
  const servers = listRaftStates(world);
  const leaders = servers.filter(({ role }) => role === 'leader');
  const acts = leaders.length > 0 && dice.chance(55);
  const { id } = dice.pick(acts ? leaders : servers);
  const server = `S${id}`;
  const other = `S${dice.pick(servers.filter((each) => each.id !== id)).id}`;

  const fate = dice.pick(['', '', '', ...REQUEST_FATES, ...REPLY_FATES]);

  if (acts) {
    const voters = servers.filter((each) => each.id === id || dice.chance(60)).map((each) => `S${each.id}`);
    const newcomer = `S${world.hosts.length > 6 ? 6 : servers.length + 1}`;
    const verb = dice.weighted([
      [5, `append x=${value}`],
      [2, `commit x=${value}${dice.pick(['', '', ...CLIENT_FATES])}`],
      [2, `commit x=${value} with ${other}`],
      [5, `replicate to ${other}${fate}`],
      [2, `send a heartbeat${dice.pick(['', fate])}`],
      [1, `send its snapshot to ${other}${fate}`],
      [1, 'take a snapshot'],
      [1, `hand over to ${other}${dice.pick(['', ...REQUEST_FATES])}`],
      [changesMembers ? 4 : 0, `remove ${dice.pick([other, other, server])}`],
      [changesMembers ? 2 : 0, `add ${dice.pick([other, newcomer])}`],
      [changesMembers ? 3 : 0, `change the members to ${voters.join(' ')} ${dice.pick(['', newcomer])}`],
      [2, 'crash'],
    ]);
    return `${server} tries to ${verb}`;
  }

  return dice.weighted([
    [leaders.length > 0 ? 5 : 25, `${server} tries to win`],
    [4, `${server} tries to win with ${other}`],
    [4, `${server} tries to time out`],
    [1, `${server} tries to become candidate`],
    [3, `${server} tries to vote for ${other}${dice.pick(['', '', ...REPLY_FATES])}`],
    [3, `${server} tries to request ${dice.pick(['votes', 'pre-votes'])} from ${other}${fate}`],
    [1, `${server} tries to time out anyway`],
    [1, `${server} tries to install the snapshot anyway`],
    [2, `set ${server}.${drawAssignment(dice, other)}`],
    [3, `${server} cannot reach ${other}`],
    [2, `${server} tries to crash`],
    [3, `${server} tries to restart`],
    [1, `${server} tries to pause`],
    [2, `${server} tries to resume`],
    [2, `${server} tries to receive the delayed message${dice.pick(['', ', reply delayed'])}`],
    [dice.chance(30) ? 1 : 0, `${server} loses its disk`],
    [2, `${server} is isolated`],
    [2, `${server} is cut off from ${other}`],
    [2, 'heal'],
    [2, 'time passes'],
  ]);
}

/** Draws a script whose end is asked about. Under an unsafe rule, no answer about the future is promised. */
export function drawScript(seed: number): RandomScript {
  const dice = new RandomStream(seed, 96);
  const serverCount = dice.pick([3, 3, 4, 5, 5]);
  const changesMembers = dice.chance(25);
  const setup = {
    serverCount,
    settings: drawSettings(dice),
    broken: dice.chance(20) ? [dice.pick(STALLING_RULES)] : [],
    logs: dice.chance(20) ? generateLogs(dice, serverCount) : [],
    steps: [],
  };
  return addSteps(setup, dice.between(2, 14), (world, value) => drawStep(dice, world, value, changesMembers));
}

/** Draws a script whose verdicts give many reasons: it has reads and questions, and any rule may be broken. */
export function drawScriptWithReasons(seed: number): RandomScript {
  const dice = new RandomStream(seed, 95);
  const serverCount = dice.pick([2, 3, 3, 3, 4, 5]);
  const changesMembers = dice.chance(35);
  const settings = drawSettings(dice).filter((setting) => !setting.startsWith('reads='));
  const setup = {
    serverCount,
    settings: [...settings, `reads=${dice.pick(['log', 'local', 'readIndex', 'readIndex', 'lease', 'lease'])}`],
    broken: dice.chance(35) ? [dice.pick(BROKEN_RULE_NAMES)] : [],
    logs: dice.chance(10) ? generateLogs(dice, serverCount) : [],
    steps: dice.chance(60) ? ['S1 tries to win', 'S1 tries to commit x=0'] : [],
  };

  return addSteps(setup, dice.between(5, 14), (world, value) =>
    dice.chance(55) ? drawStep(dice, world, value, changesMembers) : drawStepWithReason(dice, world, value),
  );
}

function drawStepWithReason(dice: RandomStream, world: World, value: number): string {
  const servers = listRaftStates(world);
  const leaders = servers.filter(({ role }) => role === 'leader');
  const server = `S${dice.pick(servers).id}`;
  const other = `S${dice.pick(servers).id}`;
  const leader = `S${dice.pick(leaders.length > 0 ? leaders : servers).id}`;
  const labels = servers.flatMap(({ log }) => log.toArray()).map(({ command }) => formatCommandLabel(command));
  const entry = dice.pick([`x=${dice.between(0, value)}`, ...labels.filter((label) => label.startsWith('x='))]);

  return dice.weighted([
    [8, `${dice.pick([server, leader])} tries to read x`],
    [3, `${server} tries to win with ${other}`],
    [2, `${leader} is ${dice.pick(['isolated', `cut off from ${other}`])}`],
    [2, `${leader} tries to commit x=${value} with ${other}`],
    [
      2,
      `${leader} tries to commit ${dice.pick([entry, `only ${entry}`, 'the change', 'a no-op', `x=${value} anyway`])}`,
    ],
    [2, `${dice.pick([server, leader])} tries to take a snapshot`],
    [2, `${leader} tries to ${dice.pick(['send its snapshot', `replicate only ${entry}`])} to ${other}`],
    [1, `${leader} tries to hand over to ${other}, delayed`],
    [
      1,
      `${leader} tries to ${dice.pick(['step down', `add S${servers.length + 1} as a learner`, `promote ${other}`])}`,
    ],
    [1, `${server} tries to ${dice.pick(['refuse', 'vote for'])} ${other}${dice.pick(['', ' anyway'])}`],
    [2, `can ${entry} be lost?`],
    [2, dice.pick([`is ${entry} committed?`, `who has ${entry}?`, `does ${server} have ${entry}?`, 'who can win?'])],
    [
      1,
      `what is ${server}'s ${dice.pick(['role', 'term', 'log', 'commit index', 'votedFor', 'matchIndex', 'lastApplied'])}?`,
    ],
  ]);
}

function addSteps(setup: RandomScript, count: number, draw: (world: World, value: number) => string): RandomScript {
  const steps = [...setup.steps];
  const script = { ...setup, steps };

  let compiled = compileScript(formatScript(script, []));
  for (let value = 1; value <= count && compiled.ok; value++) {
    const step = draw(compiled.value.world, value);
    const longer = compileScript(formatScript(script, [step]));
    // A step that is unclear at this point is left out.
    if (!longer.ok || longer.value.lines.at(-1)?.status === 'refused') continue;
    steps.push(step);
    compiled = longer;
  }
  return script;
}

/** Removes lines and settings for as long as `stillFails` holds. */
export function shrink(script: RandomScript, stillFails: (smaller: RandomScript) => boolean): RandomScript {
  const smaller: RandomScript[] = script.logs.length > 0 ? [{ ...script, logs: [] }] : [];
  for (const part of ['steps', 'settings', 'broken'] as const)
    for (const index of script[part].keys()) smaller.push({ ...script, [part]: script[part].toSpliced(index, 1) });

  const found = smaller.find(stillFails);
  return found === undefined ? script : shrink(found, stillFails);
}
