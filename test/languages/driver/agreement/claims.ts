import { openClusterRun } from '#engine/cluster/cluster.ts';
import { getRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import { type ClusterAction, ELECTION_TIMER } from '#engine/cluster/types.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { WhyNotForecast } from '#features/why-not/model/forecast.ts';
import type { Remark } from '#languages/driver/model/remarks.ts';
import { compileScript, type PlayedLine } from '#languages/script/model/compile.ts';
import type { Server } from '#raft/server.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { Cluster, type Moment } from './cluster.ts';
import { formatScript, type RandomScript } from './scripts.ts';

/** Asks every kind of question at the end of a script, and lets the engine judge each answer. */

export interface Findings {
  /** The kind of question, and what the engine did instead. */
  readonly disagreements: { readonly kind: string; readonly detail: string }[];
  /** The kind of question, and its answer. */
  readonly answers: { readonly kind: string; readonly answer: string }[];
}

const SEEDS = [1, 2, 3];
/** A forecast can miss a rare order of timeouts, as the manual says. These seeds tell whether an exception is rare. */
const MORE_SEEDS = Array.from({ length: 100 }, (_, index) => 4 + index);
/** For one forecast. `agreement.slow.test.ts` bounds how many forecasts may have any exception. */
const MAX_RARE_EXCEPTIONS = 5;
/** A free run lasts this many of the longest election timeout. */
const FREE_TIMEOUTS = 14;

interface Inquiry extends Findings {
  readonly moment: Moment;
  readonly servers: readonly Server[];
  readonly dice: RandomStream;
  /** Returns the verdict on one more line, or null if that is an error. */
  readonly ask: (line: string) => PlayedLine | null;
}

/** The line that follows keeps the script from leaving the cluster to itself. */
export const LAST_LINE = 'who is leader?';

export function judgeScript(script: RandomScript, seed: number): Findings {
  const findings: Findings = { disagreements: [], answers: [] };
  const compiled = compileScript(formatScript(script, [LAST_LINE, LAST_LINE]));
  const world = compiled.ok ? compiled.value.lines.at(-2)?.world : undefined;
  if (!compiled.ok || world === undefined || compiled.value.lines.at(-1)?.status === 'refused') return findings;

  const ask = (line: string): PlayedLine | null => {
    const longer = compileScript(formatScript(script, [line, LAST_LINE]));
    return longer.ok ? (longer.value.lines[script.steps.length] ?? null) : null;
  };
  const moment = { spec: scenarioToSpec(compiled.value.scenario), world };

  for (const [stream, judge] of JUDGES.entries())
    judge({ ...findings, moment, servers: listRaftStates(world), dice: new RandomStream(seed, stream), ask });
  return findings;
}

function listNamed(remarks: readonly Remark[], ...keys: string[]): number[] {
  return remarks.flatMap((remark) => (keys.includes(remark.key) && 'others' in remark ? (remark.others ?? []) : []));
}

function has(remarks: readonly Remark[], ...keys: string[]): boolean {
  return remarks.some(({ key }) => keys.includes(key));
}

function judgeWinners({ moment, servers, dice, ask, disagreements, answers }: Inquiry): void {
  const remarks = ask('who can win?')?.remarks ?? [];
  const table = ask('which entries are safe?')?.remarks.find((remark) => remark.key === 'safeEntries')?.table;
  const asked = dice.pick(servers).id;

  for (const { id } of servers) {
    const expectSame = (kind: string, said: boolean, engine: boolean): void => {
      answers.push({ kind, answer: said ? 'yes' : 'no' });
      if (said !== engine) disagreements.push({ kind, detail: `S${id}: said ${said}` });
    };
    const winsNow = new Cluster(moment, 1).elects(id);
    const winsLater = new Cluster(moment, 1).repair().elects(id);

    expectSame('who can win', listNamed(remarks, 'canWin', 'canWinInSilence').includes(id), winsNow);
    if (id === asked) expectSame('can A win', ask(`can S${id} win?`)?.answer === 'yes', winsNow);
    if (has(remarks, 'canWinLater', 'nobodyCanWinLater'))
      expectSame('win with all back', listNamed(remarks, 'canWinLater').includes(id), winsLater);
    if (listNamed(remarks, 'canWinInSilence').includes(id))
      expectSame('win only in silence', true, !new Cluster(moment, 1).elects(id, true));

    const row = table?.rows.find(({ server }) => server === id);
    if (row === undefined) continue;
    // Under Raft the table is about a new term, so a candidate's old votes are left aside.
    const fresh = new Cluster(moment, 1).repair();
    if (moment.spec.broken.length === 0) {
      fresh.drop(() => true);
      if (fresh.server(id).role === 'candidate') fresh.act({ do: 'fireTimer', server: id, timer: ELECTION_TIMER });
    }
    expectSame('table of winners', row.canWin, fresh.elects(id));
  }
}

function judgeTrials({ servers, dice, ask, disagreements, answers }: Inquiry): void {
  const server = `S${dice.pick(servers).id}`;
  const other = `S${dice.pick(servers).id}`;
  const verb = dice.pick(['commit y=1', `replicate to ${other}`, 'step down', 'read x', 'become candidate']);
  const answer = ask(`can ${server} ${verb}?`)?.answer;
  if (answer === undefined) return;

  answers.push({ kind: 'can', answer: String(answer) });
  const isPlayed = ask(`${server} tries to ${verb}`)?.status === 'done';
  if (answer !== (isPlayed ? 'yes' : 'no')) disagreements.push({ kind: 'can', detail: `${server} ${verb}: ${answer}` });
}

interface Entry {
  readonly index: number;
  readonly term: number;
}

/** The last two entries of each log, and those that only a delayed message carries. */
function listEntries({ moment, servers }: Inquiry): Entry[] {
  const logs = servers.map(({ log }) => log);
  for (const { message } of moment.world.held)
    if (message.type === 'AppendEntriesRequest') logs.push(message.entries.log);

  const entries = new Map<string, Entry>();
  for (const log of logs) {
    for (let index = Math.max(log.baseIndex + 1, log.lastIndex - 1); index <= log.lastIndex; index++)
      entries.set(`${index} ${log.termAt(index)}`, { index, term: log.termAt(index) ?? 0 });
  }
  return [...entries.values()];
}

/** Returns the term of the entry that this step has committed at an index, or undefined. */
function findCommittedTerm(before: Server, after: Server, index: number): number | undefined {
  if (before.commitIndex >= index || after.commitIndex < index) return undefined;
  return after.log.termAt(index) ?? (after.role === 'leader' ? before.log.termAt(index) : undefined);
}

/** The same for the script's own run. */
function findPastCommit({ spec, world }: Moment, index: number): number | undefined {
  const run = openClusterRun(spec);
  while (run.step < world.step && run.advance()) {
    const before = getRaftState(run.record.before);
    const after = getRaftState(run.record.after);
    const term = before === null || after === null ? undefined : findCommittedTerm(before, after, index);
    if (term !== undefined) return term;
  }
  return undefined;
}

function judgeForecasts(inquiry: Inquiry): void {
  const { moment, servers, dice, ask, disagreements, answers } = inquiry;
  const { id, role } = dice.pick(servers);
  const entries = listEntries(inquiry);
  const questions: [text: string, happens: (before: Server, after: Server, isByMessage?: boolean) => boolean][] = [
    [
      `will S${id} time out?`,
      (before, after, isByMessage) => after.id === id && isByMessage !== true && startsElection(before, after),
    ],
  ];
  if (role === 'leader')
    questions.push([`will S${id} step down?`, (_, after) => after.id === id && after.role !== role]);
  else questions.push([`will S${id} become leader?`, (_, after) => after.id === id && after.role === 'leader']);

  if (entries.length > 0) {
    const { index, term } = dice.pick(entries);
    const name = `entry ${index} of term ${term}`;
    const holds = ({ log }: Server): boolean => log.termAt(index) === term;
    // A snapshot hides which entry a server has.
    if (moment.spec.raft.snapshotEntries === 0 && servers.every(({ log }) => log.baseIndex === 0))
      questions.push([
        `will S${id} commit ${name}?`,
        (_, after) => after.id === id && after.commitIndex >= index && holds(after),
      ]);
  }

  const observe = (seed: number) => {
    const cluster = new Cluster(moment, seed).startTimers().releaseDelayed();
    const seen = new Set(questions.filter(([, happens]) => servers.some((server) => happens(server, server))));
    cluster.listen((before, after) => {
      // An election that a handover starts is no timeout.
      const isByMessage = cluster.run.record.envelope !== null;
      for (const question of questions) if (question[1](before, after, isByMessage)) seen.add(question);
    });
    cluster.runFor(FREE_TIMEOUTS * cluster.timeoutUs);
    return seen;
  };
  const observed = SEEDS.map(observe);

  for (const question of questions) {
    const answer = ask(question[0])?.answer;
    if (answer === undefined) continue;
    answers.push({ kind: 'will', answer: String(answer) });

    const count = observed.filter((seen) => seen.has(question)).length;
    const agrees = answer === 'yes' ? count === SEEDS.length : answer !== 'no' || count === 0;
    if (agrees && answer !== null) continue;

    const exceptions = MORE_SEEDS.filter((seed) => observe(seed).has(question) !== (answer === 'yes')).length;
    if (answer !== null && exceptions <= MAX_RARE_EXCEPTIONS) answers.push({ kind: 'will', answer: 'rare exception' });
    else
      disagreements.push({ kind: 'will', detail: `${question[0]} ${answer}, but in ${count} of ${SEEDS.length} runs` });
  }
}

function startsElection(before: Server, after: Server): boolean {
  if (after.role === 'pre-candidate')
    return (
      before.role !== after.role ||
      before.preVotesGranted.length > after.preVotesGranted.length ||
      isRestartedPreVote(before, after)
    );
  return after.votedFor === after.id && after.currentTerm > before.currentTerm && before.role !== 'pre-candidate';
}

/** Only a new round replaces both lists of answers. */
function isRestartedPreVote(before: Server, after: Server): boolean {
  if (before.role !== 'pre-candidate' || after.role !== 'pre-candidate') return false;
  return before.preVotesGranted !== after.preVotesGranted && before.preVotesRefused !== after.preVotesRefused;
}

/** The forecast of *why* is about the run's own seed, but whether there will be a leader must not depend on it. */
function judgeWhy({ moment, dice, disagreements, answers }: Inquiry): void {
  if (!dice.chance(20) || moment.spec.broken.length > 0) return;

  const forecast = new WhyNotForecast(moment.spec, moment.world, { kind: 'anyLeader' });
  while (!forecast.isKnown) forecast.work.next();
  const leader = forecast.waiting?.server;
  answers.push({ kind: 'why', answer: leader === undefined ? 'no' : 'yes' });

  const outcomes = SEEDS.map((seed) => {
    const cluster = new Cluster(moment, seed).startTimers();
    let hasLeader = cluster.listLeaders().length > 0;
    let commits = false;
    cluster.listen((before, after) => {
      hasLeader ||= after.role === 'leader';
      commits ||= after.role === 'leader' && after.commitIndex > before.commitIndex;
    });
    cluster.runFor(FREE_TIMEOUTS * cluster.timeoutUs);

    commits = false;
    for (const id of cluster.listLeaders()) cluster.submit(id, 1);
    cluster.runFor(cluster.timeoutUs);
    return { hasLeader, commits };
  });
  const agrees =
    leader === undefined ? !outcomes.some(({ commits }) => commits) : outcomes.every(({ hasLeader }) => hasLeader);
  if (!agrees) disagreements.push({ kind: 'why', detail: `forecast leader ${leader}` });
}

function judgeSettling({ moment, ask, disagreements, answers }: Inquiry): void {
  const line = ask('time passes');
  if (line === null) return;
  const kind = 'time passes';
  if (line.status !== 'done') {
    disagreements.push({ kind, detail: 'refused' });
    return;
  }

  const { remarks } = line;
  const isQualified = has(remarks, 'disrupts', 'unsettled', 'wouldBeDeposed', 'wouldLead');
  answers.push({ kind, answer: isQualified ? 'depends' : 'yes' });
  if (isQualified) return;

  const said = new Cluster({ ...moment, world: line.world }, 1);
  for (const seed of SEEDS) {
    const free = new Cluster(moment, seed).startTimers();
    free.runFor(FREE_TIMEOUTS * free.timeoutUs);

    const differences = listDifferences(said, free, remarks);
    if (differences.length === 0) continue;
    disagreements.push({ kind, detail: differences.join(', ') });
    return;
  }
}

/** Lists where a free run has ended otherwise than `time passes`, although the verdict does not allow for that. */
function listDifferences(said: Cluster, free: Cluster, remarks: readonly Remark[]): string[] {
  const alternatives = listNamed(remarks, 'couldHaveWon');
  const leaders = free.listLeaders();
  const isPossible = (id: number): boolean => said.listLeaders().includes(id) || alternatives.includes(id);
  const hasOtherLeader = !has(remarks, 'wouldChangeAgain') && !leaders.every(isPossible);
  if (leaders.length !== said.listLeaders().length || hasOtherLeader) return [`leaders ${leaders.join()}`];
  if (has(remarks, 'skipsRequests')) return [];

  const leftOut = listNamed(remarks, 'skipsElections', 'keepsAskingPreVotes');
  const differences: string[] = [];
  for (const id of free.ids) {
    if (listNamed(remarks, 'wouldDiffer').includes(id)) continue;

    const expected = said.server(id);
    const { currentTerm, log, commitIndex } = free.server(id);
    // Which term an election ends in depends on the seed, and so do the logs if another server can win.
    if (!has(remarks, 'wins') && !leftOut.includes(id) && currentTerm !== expected.currentTerm)
      differences.push(`S${id} in term ${currentTerm}`);
    if (alternatives.length > 0) continue;
    if (log.lastIndex !== expected.log.lastIndex) differences.push(`S${id} has ${log.lastIndex} entries`);
    // After a `set`, an entry can be from a term that the winner may or may not reach.
    if (has(remarks, 'wins') && expected.log.lastTerm > expected.currentTerm) continue;
    if (commitIndex !== expected.commitIndex) differences.push(`S${id} commits ${commitIndex}`);
  }
  return differences;
}

/** Continues with faults that favour these servers, and then lets the cluster recover and commit. */
function continueAtRandom(cluster: Cluster, favourites: readonly number[], changesMembers: boolean): void {
  const { dice, ids } = cluster;
  cluster.startTimers();
  if (dice.chance(50)) cluster.repair();

  for (let count = 0; count < 20; count++) {
    const server = dice.pick(ids);
    const favourite = dice.pick(favourites);
    const far = ids.filter((id) => id !== favourite && dice.chance(favourites.includes(id) ? 15 : 50));
    const change = { kind: dice.pick(['addServer', 'removeServer'] as const), server } as const;
    const leader = dice.pick([...cluster.listLeaders(), favourite]);

    if (dice.chance(15)) cluster.releaseDelayed();
    if (dice.chance(30)) cluster.submit(leader, count);
    const action = dice.weighted<ClusterAction>([
      [5, { do: 'fireTimer', server: favourite, timer: ELECTION_TIMER }],
      [1, { do: 'crash', server: dice.pick([server, leader]) }],
      [2, { do: 'restart', server }],
      [3, { do: 'partition', groups: [ids.filter((id) => !far.includes(id)), far] }],
      [1, { do: 'healAll' }],
      [changesMembers ? 4 : 0, { do: 'tell', address: leader, order: { type: 'ChangeConfiguration', change } }],
    ]);
    cluster.act(action);
    cluster.runFor(dice.pick([3, 5, 10, 20, 160]) * 1000);
  }

  cluster
    .repair()
    .startTimers()
    .runFor(2 * cluster.timeoutUs);
  for (const leader of cluster.listLeaders()) cluster.submit(leader, 99);
  cluster.runFor(cluster.timeoutUs / 2);
}

function judgeFates(inquiry: Inquiry): void {
  const { moment, servers, dice, ask, disagreements, answers } = inquiry;
  const entries = listEntries(inquiry);

  for (const { index, term } of entries.filter(() => dice.chance(200 / entries.length))) {
    const name = `entry ${index} of term ${term}`;
    const [fate, twin] =
      ask(`is ${name} safe?`)?.remarks.flatMap((each) => (each.key === 'fate' ? each.fate : [])) ?? [];
    // The judge knows an entry by its index and term, which two entries can share after a `set`.
    if (fate === undefined || twin !== undefined) continue;
    answers.push({ kind: 'fate', answer: fate.verdict });
    if (fate.verdict === 'open' || fate.verdict === 'unknown') continue;

    const isSafe = fate.verdict === 'safe';
    const rivals = servers.filter(({ id }) => fate.entry.holders.includes(id) !== isSafe);
    const favourites = (rivals.length > 0 ? rivals : servers).map(({ id }) => id);
    const assumesFixedMembers = 'assumption' in fate && fate.assumption !== null;

    const isRefuted = SEEDS.some((seed) => {
      const cluster = new Cluster(moment, seed + index);
      let isContradicted = false;
      cluster.listen((before, after) => {
        const committed = findCommittedTerm(before, after, index);
        if (committed !== undefined && (committed === term) !== isSafe) isContradicted = true;
      });
      continueAtRandom(cluster, favourites, !assumesFixedMembers);
      return isContradicted;
    });
    const past = findPastCommit(moment, index);
    const isRefutedAlready = past !== undefined && (past === term) !== isSafe && fate.verdict !== 'lost';
    if (isRefuted || isRefutedAlready) disagreements.push({ kind: 'fate', detail: `${name} is not ${fate.verdict}` });
  }
}

const JUDGES = [judgeWinners, judgeTrials, judgeForecasts, judgeWhy, judgeSettling, judgeFates];
