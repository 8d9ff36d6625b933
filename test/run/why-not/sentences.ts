import type { World } from '../../../src/engine/cluster/types.ts';
import type { Server } from '../../../src/raft/server.ts';
import type { Timeline } from '../../../src/run/timeline/timeline.ts';
import {
  afterActing,
  commitsAfter,
  endOf,
  isMajority,
  leadersIn,
  type Moment,
  type Observed,
  observe,
  type Reign,
  serversIn,
  timeouts,
} from './observed.ts';

type Happening = (forUs: number) => { readonly atUs: number; readonly outcome: string } | null;

/** What is true of a moment, and of the 20 election timeouts after it. */
export class Evidence {
  readonly timeline: Timeline;
  readonly answer: string;
  readonly happensAt: Happening;
  readonly now: Moment;
  readonly forUs: number;
  readonly seen: Observed;
  readonly commits: ReturnType<typeof commitsAfter>;
  /** The run that causes speak of: with no further fault or repair, unless the answer says "after them". */
  readonly lasting: Moment;
  readonly ahead: Observed;
  readonly isLossy: boolean;

  constructor(timeline: Timeline, answer: string, happensAt: Happening) {
    this.timeline = timeline;
    this.answer = answer;
    this.happensAt = happensAt;
    this.now = endOf(timeline);
    this.forUs = timeouts(this.now, 20);
    this.seen = observe(this.now, this.forUs);
    this.commits = commitsAfter(this.now, this.forUs);
    const isFlapping = [...this.seen.changes.values()].some(({ size }) => size > 2);
    if (answer.includes('after them')) this.lasting = { ...this.now, world: observe(this.now, 60_000_000).world };
    else this.lasting = isFlapping ? this.now : afterActing(timeline, []);
    this.ahead = observe(this.lasting, this.forUs);
    this.isLossy = this.now.world.links.some(({ lossPpm }) => lossPpm > 0);
  }

  host(id: number): World['hosts'][number] | undefined {
    return this.lasting.world.hosts[id - 1];
  }

  works(id: number): boolean {
    const host = this.host(id);
    return host?.up === true && !host.paused && host.diskSpeed !== 'hangs';
  }

  link(from: number, to: number): World['links'][number] | undefined {
    const { links, hosts } = this.lasting.world;
    return links[(from - 1) * hosts.length + to - 1];
  }

  /** At least at times. */
  reaches(from: number, to: number): boolean {
    const changes = this.ahead.changes.get(`${Math.min(from, to)}–${Math.max(from, to)}`)?.size ?? 0;
    return from !== to && (this.link(from, to)?.cut === false || changes > 2);
  }

  /** As they are when everybody has waited. */
  get servers(): Server[] {
    return serversIn(this.ahead.world);
  }

  near(id: number): number[] {
    const ids = this.servers.map((server) => server.id);
    return ids.filter((one) => this.works(one) && this.reaches(id, one) && this.reaches(one, id));
  }

  /** Nothing is committed any more, once what is under way has ended. */
  get standsStill(): boolean {
    return commitsAfter({ ...this.lasting, world: this.ahead.world }, this.forUs).length === 0;
  }

  /** The times as a leader of this server, up to a time that may be far ahead. */
  reignsOf(id: number, untilUs = 0): Reign[] {
    const forUs = untilUs - this.now.world.nowUs + this.forUs;
    const { reigns } = untilUs === 0 ? this.seen : observe(this.now, forUs);
    return reigns.filter(({ server }) => server.id === id);
  }

  electsBefore(atUs: number): boolean {
    const { nowUs } = this.now.world;
    return observe(this.now, atUs - nowUs).reigns.some(({ fromUs }) => fromUs > nowUs && fromUs < atUs);
  }

  /** "If nobody does anything" is right only if the scenario does nothing either. */
  isGiven(sentence: string, atUs: number): boolean {
    const { actions } = observe(this.now, atUs - this.now.world.nowUs);
    return !sentence.startsWith('If nobody') || actions.every((one) => one.atUs >= atUs);
  }
}

/** The servers and the numbers that a sentence names. Times are in microseconds. */
interface Named {
  readonly sentence: string;
  readonly id: number;
  readonly others: readonly number[];
  readonly numbers: readonly number[];
  readonly us: number;
}

type Check = (is: Evidence, named: Named) => boolean;

const each =
  (holds: (is: Evidence, id: number) => boolean): Check =>
  (is, { id, others }) =>
    [id, ...others].every((one) => holds(is, one));
const leadsNow = (is: Evidence, id: number) => leadersIn(is.now.world).some((leader) => leader.id === id);
const isFollowed = ({ server, followers }: Reign) => isMajority(server, followers);
const hasMajority = (is: Evidence, one: Server) => is.works(one.id) && isMajority(one, [one.id, ...is.near(one.id)]);
const pairsIn = ({ id, others }: Named): string[] =>
  [id, ...others].flatMap((one, place, all) => (place % 2 === 0 ? [`${one}–${all[place + 1]}`] : []));
const happens =
  (outcome: string): Check =>
  (is, { us, sentence }) => {
    const found = is.happensAt(us - is.now.world.nowUs);
    return found?.atUs === us && found.outcome === outcome && is.isGiven(sentence, us);
  };

/** An end that comes soon has to be told, unless the scenario brings it. */
function isEndTold(is: Evidence, { untilUs, isEndedByAction, server }: Reign): boolean {
  return (
    untilUs > is.now.world.nowUs + is.forUs || isEndedByAction || is.answer.includes(`S${server.id} stops leading`)
  );
}

function hasNewerLog(is: Evidence, id: number, than: number): boolean {
  const [one, other] = [is.servers[id - 1]?.log, is.servers[than - 1]?.log];
  return (
    one !== undefined && other !== undefined && (one.lastTerm - other.lastTerm || one.lastIndex - other.lastIndex) > 0
  );
}

function deposes(is: Evidence, id: number, isApart: (leader: Server) => boolean): boolean {
  return is.ahead.reigns.filter(({ server, deposedBy }) => deposedBy.includes(id) && isApart(server)).length >= 2;
}

const isOutside = (id: number) => (leader: Server) => !JSON.stringify(leader.configuration).includes(String(id));

/** In percent, between all servers that run, or on one connection. */
function lossesIn(is: Evidence, pair?: string): number[] {
  const running = is.servers.map(({ id }) => id).filter((id) => is.host(id)?.up === true && !is.host(id)?.paused);
  const ids = pair?.split('–').map(Number) ?? running;
  return ids.flatMap((from) => ids.flatMap((to) => (from === to ? [] : [(is.link(from, to)?.lossPpm ?? 0) / 10_000])));
}

function flaps(is: Evidence, named: Named): boolean {
  const flapping = [...is.ahead.changes].filter(([, times]) => times.size > 2);
  const isEvery = flapping.every(([, times]) =>
    [...times].every((atUs, nth, all) => nth === 0 || atUs - (all[nth - 1] ?? 0) === named.us),
  );
  const names = flapping.map(([pair]) => pair).sort();
  const areNamed = named.id === 0 ? names.length === named.numbers[0] : names.join() === pairsIn(named).join();
  return areNamed && (named.us === 0 || isEvery);
}

/** Loss is to blame only if leaders change or answer less than they would without it. */
function isLossToBlame(is: Evidence): boolean {
  const { spec, world } = is.lasting;
  const sound = observe(
    { spec, world: { ...world, links: world.links.map((link) => ({ ...link, lossPpm: 0 })) } },
    is.forUs,
  );
  const longest = ({ reigns }: Observed) =>
    Math.max(0, ...reigns.filter(isFollowed).map(({ followers }) => followers.length));
  return (
    /removed|does not hear|cuts and restores|cannot win|too slow|often fail/.test(is.answer) ||
    longest(sound) > longest(is.ahead)
  );
}

/** Every sentence that an answer about the leader may have, and when it is true. */
const CLAIMS: readonly (readonly [RegExp, Check])[] = [
  [/^No server leads\./, (is) => leadersIn(is.now.world).length === 0],
  [/but it can commit nothing/, (is, { id }) => leadsNow(is, id) && is.commits.length === 0],
  [
    /no majority answers it at the moment/,
    (is, { id }) => {
      const soonUs = timeouts(is.now, 1);
      if (!leadsNow(is, id)) return false;
      if (!is.isLossy)
        return !is.commits.some(({ server, atUs }) => server === id && atUs < is.now.world.nowUs + soonUs);
      // A command would change which messages are lost. So answers are counted, of which two may have been on their way.
      const { server, followers = [] } = observe(is.now, soonUs).reigns.find((one) => one.server.id === id) ?? {};
      const often = followers.filter((one) => one === id || followers.filter((other) => other === one).length > 2);
      return server !== undefined && !isMajority(server, often);
    },
  ],
  [
    /does not stay the leader/,
    (is, { id }) => leadsNow(is, id) && is.seen.reigns.some(({ fromUs }) => fromUs > is.now.world.nowUs),
  ],
  [
    /leads, and a majority follows/,
    (is, { id }) => {
      const [reign] = is.reignsOf(id);
      if (reign === undefined || !leadsNow(is, id) || !isFollowed(reign) || !isEndTold(is, reign)) return false;
      return reign.untilUs < Infinity || is.commits.some(({ server }) => server === id);
    },
  ],
  [
    /becomes the leader at/,
    (is, { id, us, sentence }) =>
      is.isGiven(sentence, us) &&
      is.electsBefore(us) === is.answer.includes('elected before that') &&
      is.reignsOf(id, us).some((reign) => reign.fromUs === us && isFollowed(reign) && isEndTold(is, reign)),
  ],
  [
    /a majority answers S\d at/,
    (is, { id, us, sentence }) =>
      is.isGiven(sentence, us) &&
      observe(is.now, us - is.now.world.nowUs).reigns.some((one) => one.server.id === id && isFollowed(one)),
  ],
  [/^Leaders are elected before that/, (is) => /becomes the leader at|a majority answers S/.test(is.answer)],
  [/stops leading at/, (is, { id, us }) => is.reignsOf(id, us).some(({ untilUs }) => untilUs === us)],
  [/the entry is committed at|finds it out at/, happens('committed')],
  [/gets the answer at/, happens('ok')],
  [/had no effect/, happens('failed')],
  [/stops waiting at/, happens('unknown')],
  [/^Actions that the scenario plans/, (is) => observe(is.now, 60_000_000).actions.length > 0],
  [/^What follows is true after them/, () => true],

  [
    /^There is no majority/,
    (is, { numbers: [needed = 0, all = 0] }) =>
      is.standsStill &&
      needed === Math.floor(all / 2) + 1 &&
      is.servers
        .flatMap(({ configuration: { voters, old } }) => [voters, old ?? voters])
        .some((half) => half.length === all && half.filter((id) => is.works(id)).length < needed),
  ],
  [/(has|have) crashed|never started/, each((is, id) => is.host(id)?.up === false)],
  [/(is|are) frozen/, each((is, id) => is.host(id)?.paused === true)],
  [
    /^The disks? of .* hangs?,/,
    (is, named) => each((_, id) => is.host(id)?.diskSpeed === 'hangs')(is, named) && is.standsStill,
  ],
  [/^As long as its heartbeats arrive/, (is) => is.standsStill],
  [
    /^No server gets answers from a majority/,
    (is) => is.standsStill && !is.servers.some((one) => !isOutside(one.id)(one) && hasMajority(is, one)),
  ],
  [/gets (answers only|no answer)/, (is, { id, others }) => others.join() === is.near(id).join()],
  [
    /but does not hear (it|them)\./,
    (is, { id, others }) => others.every((one) => is.reaches(id, one) && !is.reaches(one, id)),
  ],
  [
    /^Only .* a newer log/,
    (is, { id, others }) =>
      is.standsStill &&
      is.servers.some((one) => one.id === id && hasMajority(is, one)) &&
      others.some((one) => hasNewerLog(is, one, id)),
  ],
  [/^So .* not vote for/, (is, { id, others }) => others.some((one) => hasNewerLog(is, id, one))],
  [
    /leads, but (only|no answer)/,
    (is, { id }) => is.standsStill && leadersIn(is.ahead.world).some((one) => one.id === id && !hasMajority(is, one)),
  ],
  [
    /^Its heartbeats still reach/,
    each((is, id) => leadersIn(is.ahead.world).some((leader) => is.reaches(leader.id, id))),
  ],
  [/^No election begins/, (is) => is.ahead.reigns.length === 0 && is.standsStill],

  [
    /was removed from the cluster/,
    (is, { id, us }) => {
      const orders = is.timeline.appliedActions.filter(({ action }) =>
        JSON.stringify(action).includes(`"removeServer","server":${id}`),
      );
      const isThen = us === 0 || orders.some(({ step }) => is.timeline.index.atUs(step) === us);
      return isThen && deposes(is, id, isOutside(id));
    },
  ],
  [/^It gets no heartbeats/, (is) => is.answer.includes('was removed')],
  [
    /does not hear .* keeps starting elections/,
    (is, { id, others }) => deposes(is, id, (leader) => others.includes(leader.id) && !is.reaches(leader.id, id)),
  ],
  [/^The scenario cuts and restores/, flaps],
  [
    /^Elections often fail/,
    (is, named) =>
      named.id === 0 ||
      pairsIn(named).every((pair) => {
        const [one = 0, other = 0] = pair.split('–').map(Number);
        return !is.reaches(one, other) || !is.reaches(other, one);
      }),
  ],
  [/^Commands are committed while/, (is) => commitsAfter(is.lasting, is.forUs).length > 0],
  [
    /^The network loses/,
    (is, named) => {
      const { sentence, numbers, id } = named;
      const [percent] = numbers;
      const told = id === 0 ? lossesIn(is) : pairsIn(named).flatMap((pair) => lossesIn(is, pair));
      const isEven = sentence.includes('up to') || numbers.length > 1 || told.every((one) => one === percent);
      return isEven && Math.max(...told) === percent && isLossToBlame(is);
    },
  ],
  [
    /crashes or freezes servers again/,
    (is) => is.ahead.actions.filter(({ action }) => action.do !== 'tell').length > 1,
  ],
  [/cannot win, because no majority/, (is, { id }) => is.servers.some((one) => one.id === id && !hasMajority(is, one))],
  [
    /^But it keeps starting elections/,
    (is) =>
      is.servers.some(
        ({ id, currentTerm }) => currentTerm > (serversIn(is.lasting.world)[id - 1]?.currentTerm ?? 0) + 2,
      ),
  ],
  [
    /^The network is too slow/,
    (is, { us }) =>
      is.lasting.world.links.some(({ highUs }) => highUs === us) && 4 * us >= is.now.spec.electionTimeout.lowUs,
  ],
  [
    /^The disks? of .* too slow/,
    (is, { id, others, us }) =>
      4 * us >= is.now.spec.electionTimeout.lowUs &&
      [id, ...others].some((one) =>
        JSON.stringify(is.host(one)?.diskSpeed ?? is.now.spec.writeLatency[one - 1]).includes(`"highUs":${us}`),
      ),
  ],
];

/** Of an answer about an entry or a client, sentences about single conditions are left to `npm run more -- why-not`. */
export function falseSentencesOf(answer: string, evidence: Evidence, isAllJudged: boolean): string[] {
  return answer.split(/(?<=\.) /).filter((sentence) => {
    const [id = 0, ...others] = [...sentence.matchAll(/S(\d+)/g)].map(([, one]) => Number(one));
    const numbers = [...sentence.matchAll(/(?<= )[\d.]+(?= )/g)].map(([one]) => Number(one));
    const us = Math.round(Number(/([\d.]+) ms/.exec(sentence)?.[1] ?? 0) * 1000);
    const [, holds] = CLAIMS.find(([words]) => words.test(sentence)) ?? [];
    return holds === undefined ? isAllJudged : !holds(evidence, { sentence, id, others, numbers, us });
  });
}
