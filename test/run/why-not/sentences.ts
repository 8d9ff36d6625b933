import type { World } from '../../../src/engine/cluster/types.ts';
import type { Server } from '../../../src/raft/server.ts';
import type { Timeline } from '../../../src/run/timeline/timeline.ts';
import {
  electionTimeoutsToUs,
  getMomentAfterActions,
  getMomentAtStep,
  isMajorityOfVoters,
  listRaftServerStates,
  listRunningLeaders,
  type ObservedLeaderPeriod,
  type ObservedRunContinuation,
  observeRunContinuation,
  probeForNewCommits,
  type RunMoment,
} from './observed.ts';

type OutcomeFinder = (forUs: number) => { readonly atUs: number; readonly outcome: string } | null;

/** The observed facts about a moment and the 20 election timeouts after it, against which an answer is checked. */
export class AnswerGroundTruth {
  readonly timeline: Timeline;
  readonly answer: string;
  readonly happensAt: OutcomeFinder;
  readonly now: RunMoment;
  readonly forUs: number;
  readonly seen: ObservedRunContinuation;
  readonly commits: ReturnType<typeof probeForNewCommits>;
  /**
   * The moment that the stated causes refer to: without further faults or repairs, unless the answer says "after them".
   */
  readonly lasting: RunMoment;
  readonly ahead: ObservedRunContinuation;
  readonly isLossy: boolean;

  constructor(timeline: Timeline, answer: string, happensAt: OutcomeFinder) {
    this.timeline = timeline;
    this.answer = answer;
    this.happensAt = happensAt;
    this.now = getMomentAtStep(timeline);
    this.forUs = electionTimeoutsToUs(this.now, 20);
    this.seen = observeRunContinuation(this.now, this.forUs);
    this.commits = probeForNewCommits(this.now, this.forUs);
    const isFlapping = [...this.seen.changes.values()].some(({ size }) => size > 2);
    if (answer.includes('after them'))
      this.lasting = { ...this.now, world: observeRunContinuation(this.now, 60_000_000).world };
    else this.lasting = isFlapping ? this.now : getMomentAfterActions(timeline, []);
    this.ahead = observeRunContinuation(this.lasting, this.forUs);
    this.isLossy = this.now.world.links.some(({ lossPpm }) => lossPpm > 0);
  }

  host(id: number): World['hosts'][number] | undefined {
    return this.lasting.world.hosts[id - 1];
  }

  isOperational(id: number): boolean {
    const host = this.host(id);
    return host?.up === true && !host.paused && host.diskSpeed !== 'hangs';
  }

  link(from: number, to: number): World['links'][number] | undefined {
    const { links, hosts } = this.lasting.world;
    return links[(from - 1) * hosts.length + to - 1];
  }

  /** Whether the link works at least some of the time. */
  reaches(from: number, to: number): boolean {
    const changes = this.ahead.changes.get(`${Math.min(from, to)}–${Math.max(from, to)}`)?.size ?? 0;
    return from !== to && (this.link(from, to)?.cut === false || changes > 2);
  }

  /** The server states at the end of the observation period. */
  get servers(): Server[] {
    return listRaftServerStates(this.ahead.world);
  }

  listReachablePeers(id: number): number[] {
    const ids = this.servers.map((server) => server.id);
    return ids.filter((peer) => this.isOperational(peer) && this.reaches(id, peer) && this.reaches(peer, id));
  }

  /** Whether nothing more is committed once the work in progress has finished. */
  get isStalled(): boolean {
    return probeForNewCommits({ ...this.lasting, world: this.ahead.world }, this.forUs).length === 0;
  }

  /** Returns this server's periods as leader. `untilUs` extends the observation to a time that may be far ahead. */
  listLeaderPeriods(id: number, untilUs = 0): ObservedLeaderPeriod[] {
    const forUs = untilUs - this.now.world.nowUs + this.forUs;
    const { leaderPeriods } = untilUs === 0 ? this.seen : observeRunContinuation(this.now, forUs);
    return leaderPeriods.filter(({ server }) => server.id === id);
  }

  electsBefore(atUs: number): boolean {
    const { nowUs } = this.now.world;
    return observeRunContinuation(this.now, atUs - nowUs).leaderPeriods.some(
      ({ fromUs }) => fromUs > nowUs && fromUs < atUs,
    );
  }

  /** A sentence starting with "If nobody" is correct only if the scenario has no actions before `atUs` either. */
  isPremiseTrue(sentence: string, atUs: number): boolean {
    const { actions } = observeRunContinuation(this.now, atUs - this.now.world.nowUs);
    return !sentence.startsWith('If nobody') || actions.every((action) => action.atUs >= atUs);
  }
}

/** The servers and numbers mentioned in a sentence. Times are in microseconds. */
interface SentenceFacts {
  readonly sentence: string;
  readonly id: number;
  readonly others: readonly number[];
  readonly numbers: readonly number[];
  readonly us: number;
}

type SentenceCheck = (truth: AnswerGroundTruth, named: SentenceFacts) => boolean;

const forAllNamedServers =
  (holds: (truth: AnswerGroundTruth, id: number) => boolean): SentenceCheck =>
  (truth, { id, others }) =>
    [id, ...others].every((server) => holds(truth, server));
const leadsNow = (truth: AnswerGroundTruth, id: number) =>
  listRunningLeaders(truth.now.world).some((leader) => leader.id === id);
const isFollowed = ({ server, followers }: ObservedLeaderPeriod) => isMajorityOfVoters(server, followers);
const hasMajority = (truth: AnswerGroundTruth, server: Server) =>
  truth.isOperational(server.id) && isMajorityOfVoters(server, [server.id, ...truth.listReachablePeers(server.id)]);
const listNamedLinks = ({ id, others }: SentenceFacts): string[] =>
  [id, ...others].flatMap((server, place, all) => (place % 2 === 0 ? [`${server}–${all[place + 1]}`] : []));
const happens =
  (outcome: string): SentenceCheck =>
  (truth, { us, sentence }) => {
    const found = truth.happensAt(us - truth.now.world.nowUs);
    return found?.atUs === us && found.outcome === outcome && truth.isPremiseTrue(sentence, us);
  };

/** If a leadership ends soon, the answer must say so, unless a scenario action ends it. */
function isEndMentioned(truth: AnswerGroundTruth, { untilUs, isEndedByAction, server }: ObservedLeaderPeriod): boolean {
  return (
    untilUs > truth.now.world.nowUs + truth.forUs ||
    isEndedByAction ||
    truth.answer.includes(`S${server.id} stops leading`)
  );
}

function hasNewerLog(truth: AnswerGroundTruth, id: number, than: number): boolean {
  const a = truth.servers[id - 1]?.log;
  const b = truth.servers[than - 1]?.log;
  return a !== undefined && b !== undefined && (a.lastTerm - b.lastTerm || a.lastIndex - b.lastIndex) > 0;
}

function deposes(truth: AnswerGroundTruth, id: number, isApart: (leader: Server) => boolean): boolean {
  return (
    truth.ahead.leaderPeriods.filter(({ server, deposedBy }) => deposedBy.includes(id) && isApart(server)).length >= 2
  );
}

const isOutside = (id: number) => (leader: Server) => !JSON.stringify(leader.configuration).includes(String(id));

const listJointHalves = (truth: AnswerGroundTruth) =>
  truth.servers.flatMap(({ configuration: { old, voters } }) => (old === null ? [] : [{ old, voters }]));

/** Returns the loss rates in percent on one link, or on all links between running servers. */
function listLossPercents(truth: AnswerGroundTruth, pair?: string): number[] {
  const running = truth.servers
    .map(({ id }) => id)
    .filter((id) => truth.host(id)?.up === true && !truth.host(id)?.paused);
  const ids = pair?.split('–').map(Number) ?? running;
  return ids.flatMap((from) =>
    ids.flatMap((to) => (from === to ? [] : [(truth.link(from, to)?.lossPpm ?? 0) / 10_000])),
  );
}

function flaps(truth: AnswerGroundTruth, named: SentenceFacts): boolean {
  const flapping = [...truth.ahead.changes].filter(([, times]) => times.size > 2);
  const isEvery = flapping.every(([, times]) =>
    [...times].every((atUs, nth, all) => nth === 0 || atUs - (all[nth - 1] ?? 0) === named.us),
  );
  const names = flapping.map(([pair]) => pair).sort();
  const areNamed = named.id === 0 ? names.length === named.numbers[0] : names.join() === listNamedLinks(named).join();
  return areNamed && (named.us === 0 || isEvery);
}

/** Message loss is to blame only if leaders last longer or get more responses without it. */
function isLossToBlame(truth: AnswerGroundTruth): boolean {
  const { spec, world } = truth.lasting;
  const lossless = observeRunContinuation(
    { spec, world: { ...world, links: world.links.map((link) => ({ ...link, lossPpm: 0 })) } },
    truth.forUs,
  );
  const longest = ({ leaderPeriods }: ObservedRunContinuation) =>
    Math.max(0, ...leaderPeriods.filter(isFollowed).map(({ followers }) => followers.length));
  return (
    /removed|does not hear|cuts and restores|cannot win|too slow|often fail/.test(truth.answer) ||
    longest(lossless) > longest(truth.ahead)
  );
}

/** A pattern for every sentence that an answer about the leader can contain, and the check for whether it is true. */
const SENTENCE_CHECKS: readonly (readonly [RegExp, SentenceCheck])[] = [
  [/^No server leads\./, (truth) => listRunningLeaders(truth.now.world).length === 0],
  [/but it can commit nothing/, (truth, { id }) => leadsNow(truth, id) && truth.commits.length === 0],
  [
    /no majority answers it at the moment/,
    (truth, { id }) => {
      const soonUs = electionTimeoutsToUs(truth.now, 1);
      if (!leadsNow(truth, id)) return false;
      if (!truth.isLossy)
        return !truth.commits.some(({ server, atUs }) => server === id && atUs < truth.now.world.nowUs + soonUs);
      // Sending a command would change which messages are lost, so count responses instead. Two of them may already
      // have been in flight.
      const { server, followers = [] } =
        observeRunContinuation(truth.now, soonUs).leaderPeriods.find((period) => period.server.id === id) ?? {};
      const often = followers.filter(
        (follower) => follower === id || followers.filter((other) => other === follower).length > 2,
      );
      return server !== undefined && !isMajorityOfVoters(server, often);
    },
  ],
  [
    /does not stay the leader/,
    (truth, { id }) =>
      leadsNow(truth, id) && truth.seen.leaderPeriods.some(({ fromUs }) => fromUs > truth.now.world.nowUs),
  ],
  [
    /leads, and a majority follows/,
    (truth, { id }) => {
      const [period] = truth.listLeaderPeriods(id);
      if (period === undefined || !leadsNow(truth, id) || !isFollowed(period) || !isEndMentioned(truth, period))
        return false;
      return period.untilUs < Infinity || truth.commits.some(({ server }) => server === id);
    },
  ],
  [
    /becomes the leader at/,
    (truth, { id, us, sentence }) =>
      truth.isPremiseTrue(sentence, us) &&
      truth.electsBefore(us) === truth.answer.includes('elected before that') &&
      truth
        .listLeaderPeriods(id, us)
        .some((period) => period.fromUs === us && isFollowed(period) && isEndMentioned(truth, period)),
  ],
  [
    /a majority answers S\d at/,
    (truth, { id, us, sentence }) =>
      truth.isPremiseTrue(sentence, us) &&
      observeRunContinuation(truth.now, us - truth.now.world.nowUs).leaderPeriods.some(
        (period) => period.server.id === id && isFollowed(period),
      ),
  ],
  [/^Leaders are elected before that/, (truth) => /becomes the leader at|a majority answers S/.test(truth.answer)],
  [/stops leading at/, (truth, { id, us }) => truth.listLeaderPeriods(id, us).some(({ untilUs }) => untilUs === us)],
  [/the entry is committed at|finds it out at/, happens('committed')],
  [/gets the answer at/, happens('ok')],
  [/had no effect/, happens('failed')],
  [/stops waiting at/, happens('unknown')],
  [/^Actions that the scenario plans/, (truth) => observeRunContinuation(truth.now, 60_000_000).actions.length > 0],
  [/^What follows is true after them/, () => true],

  [
    /^There is no majority/,
    (truth, { numbers: [needed = 0, all = 0] }) =>
      truth.isStalled &&
      needed === Math.floor(all / 2) + 1 &&
      truth.servers
        .flatMap(({ configuration: { voters, old } }) => [voters, old ?? voters])
        .some((half) => half.length === all && half.filter((id) => truth.isOperational(id)).length < needed),
  ],
  [
    /^The configuration is joint, so/,
    (truth, { id, others }) =>
      listJointHalves(truth).some(({ old, voters }) => [...old, ...voters].join() === [id, ...others].join()),
  ],
  [
    /half has no majority/,
    (truth, { sentence, id, others, numbers: [needed = 0] }) => {
      const half = [id, ...others];
      const key = sentence.includes('old half') ? 'old' : 'voters';
      return (
        truth.isStalled &&
        needed === Math.floor(half.length / 2) + 1 &&
        half.filter((voter) => truth.isOperational(voter)).length < needed &&
        listJointHalves(truth).some((halves) => halves[key].join() === half.join())
      );
    },
  ],
  [
    /^With all servers running there would be no majority/,
    (truth) =>
      !truth.servers.some((server) => {
        const peers = truth.servers
          .map(({ id }) => id)
          .filter((id) => truth.reaches(server.id, id) && truth.reaches(id, server.id));
        return !isOutside(server.id)(server) && isMajorityOfVoters(server, [server.id, ...peers]);
      }),
  ],
  [/(has|have) crashed|never started/, forAllNamedServers((truth, id) => truth.host(id)?.up === false)],
  [/(is|are) frozen/, forAllNamedServers((truth, id) => truth.host(id)?.paused === true)],
  [
    /^The disks? of .* hangs?,/,
    (truth, named) =>
      forAllNamedServers((_, id) => truth.host(id)?.diskSpeed === 'hangs')(truth, named) && truth.isStalled,
  ],
  [/^As long as its heartbeats arrive/, (truth) => truth.isStalled],
  [
    /^No server gets answers from a majority/,
    (truth) =>
      truth.isStalled && !truth.servers.some((server) => !isOutside(server.id)(server) && hasMajority(truth, server)),
  ],
  [/gets (answers only|no answer)/, (truth, { id, others }) => others.join() === truth.listReachablePeers(id).join()],
  [
    /but does not hear (it|them)\./,
    (truth, { id, others }) => others.every((peer) => truth.reaches(id, peer) && !truth.reaches(peer, id)),
  ],
  [
    /^Only .* a newer log/,
    (truth, { id, others }) =>
      truth.isStalled &&
      truth.servers.some((server) => server.id === id && hasMajority(truth, server)) &&
      others.some((peer) => hasNewerLog(truth, peer, id)),
  ],
  [/^So .* not vote for/, (truth, { id, others }) => others.some((peer) => hasNewerLog(truth, id, peer))],
  [
    /leads, but (only|no answer)/,
    (truth, { id }) =>
      truth.isStalled &&
      listRunningLeaders(truth.ahead.world).some((leader) => leader.id === id && !hasMajority(truth, leader)),
  ],
  [
    /^Its heartbeats still reach/,
    forAllNamedServers((truth, id) =>
      listRunningLeaders(truth.ahead.world).some((leader) => truth.reaches(leader.id, id)),
    ),
  ],
  [/^No election begins/, (truth) => truth.ahead.leaderPeriods.length === 0 && truth.isStalled],

  [
    /was removed from the cluster/,
    (truth, { id, us }) => {
      const orders = truth.timeline.appliedActions.filter(({ action }) =>
        JSON.stringify(action).includes(`"removeServer","server":${id}`),
      );
      const isThen = us === 0 || orders.some(({ step }) => truth.timeline.index.atUs(step) === us);
      return isThen && deposes(truth, id, isOutside(id));
    },
  ],
  [/^It gets no heartbeats/, (truth) => truth.answer.includes('was removed')],
  [
    /does not hear .* keeps starting elections/,
    (truth, { id, others }) =>
      deposes(truth, id, (leader) => others.includes(leader.id) && !truth.reaches(leader.id, id)),
  ],
  [/^The scenario cuts and restores/, flaps],
  [
    /^Elections often fail/,
    (truth, named) =>
      named.id === 0 ||
      listNamedLinks(named).every((pair) => {
        const [a = 0, b = 0] = pair.split('–').map(Number);
        return !truth.reaches(a, b) || !truth.reaches(b, a);
      }),
  ],
  [/^Commands are committed while/, (truth) => probeForNewCommits(truth.lasting, truth.forUs).length > 0],
  [
    /^The network loses/,
    (truth, named) => {
      const { sentence, numbers, id } = named;
      const [percent] = numbers;
      const percents =
        id === 0 ? listLossPercents(truth) : listNamedLinks(named).flatMap((pair) => listLossPercents(truth, pair));
      const isEven = sentence.includes('up to') || numbers.length > 1 || percents.every((value) => value === percent);
      return isEven && Math.max(...percents) === percent && isLossToBlame(truth);
    },
  ],
  [
    /crashes or freezes servers again/,
    (truth) => truth.ahead.actions.filter(({ action }) => action.do !== 'tell').length > 1,
  ],
  [
    /cannot win, because no majority/,
    (truth, { id }) => truth.servers.some((server) => server.id === id && !hasMajority(truth, server)),
  ],
  [
    /^But it keeps starting elections/,
    (truth) =>
      truth.servers.some(
        ({ id, currentTerm }) =>
          currentTerm > (listRaftServerStates(truth.lasting.world)[id - 1]?.currentTerm ?? 0) + 2,
      ),
  ],
  [
    /^The network is too slow/,
    (truth, { us }) =>
      truth.lasting.world.links.some(({ highUs }) => highUs === us) && 4 * us >= truth.now.spec.electionTimeout.lowUs,
  ],
  [
    /^The disks? of .* too slow/,
    (truth, { id, others, us }) =>
      4 * us >= truth.now.spec.electionTimeout.lowUs &&
      [id, ...others].some((server) =>
        JSON.stringify(truth.host(server)?.diskSpeed ?? truth.now.spec.writeLatency[server - 1]).includes(
          `"highUs":${us}`,
        ),
      ),
  ],
];

/**
 * Returns the false sentences of an answer. In answers about an entry or a client, sentences about individual
 * conditions are skipped; `npm run more -- why-not` checks those.
 */
export function findFalseSentences(answer: string, evidence: AnswerGroundTruth, isAllJudged: boolean): string[] {
  return answer.split(/(?<=\.) /).filter((sentence) => {
    const [id = 0, ...others] = [...sentence.matchAll(/S(\d+)/g)].map(([, digits]) => Number(digits));
    const numbers = [...sentence.matchAll(/(?<= )[\d.]+(?= )/g)].map(([digits]) => Number(digits));
    const us = Math.round(Number(/([\d.]+) ms/.exec(sentence)?.[1] ?? 0) * 1000);
    const [, holds] = SENTENCE_CHECKS.find(([words]) => words.test(sentence)) ?? [];
    return holds === undefined ? isAllJudged : !holds(evidence, { sentence, id, others, numbers, us });
  });
}
