import type { ClusterAction } from '../../engine/cluster/types.ts';
import { majorityOf, type ServerId } from '../../raft/configuration.ts';
import { type CommitPoint, isCoveredByCommitPoint } from '../../run/timeline/commitments.ts';
import { filterUnmetConditions, type WhyNotCondition } from '../../run/why-not/condition.ts';
import type { PredictedOutcome, WhyNotForecast } from '../../run/why-not/forecast.ts';
import type { InstabilityCause } from '../../run/why-not/instability-causes.ts';
import type { ServerPair } from '../../run/why-not/run-observation.ts';
import type { LeadershipStatus, StallCause, VoterUnavailableReason } from '../../run/why-not/stall.ts';
import type { WhyNotAnswer } from '../../run/why-not/why-not.ts';
import { fill, fillAny } from '../text.ts';
import { actionText } from './actions.ts';
import { listText, namesText, type Scene } from './scene.ts';
import { claimText, questionText } from './why-not.ts';
import { ms, rangeText, written } from './written.ts';

type Speaker = Pick<Scene, 'name' | 'texts'>;

const STOPPED: readonly VoterUnavailableReason[] = ['crashed', 'frozen', 'neverStarted', 'hanging', 'emptied'];

/** What was found out about a question, and who leads at the moment that it is about. */
export interface Finding extends WhyNotAnswer {
  readonly outlook: Pick<WhyNotForecast, 'waiting' | 'causes' | 'lasting' | 'isPrevented'>;
  readonly leader: ServerId | null;
  /** What is committed at that moment, whether a server knows it or not. */
  readonly committed: CommitPoint | null;
}

/** The whole answer: what has not happened, why, and what comes of it. A leader that no majority follows is not enough. */
export function answerText(finding: Finding, scene: Speaker): string {
  const { question, happened, outlook } = finding;
  const { waiting, causes, lasting, isPrevented } = outlook;
  if (happened && question.kind !== 'anyLeader') return questionText(question, true, scene);
  const why = causes.map((cause) => causeText(cause, scene));
  const said = headOf(finding, scene);
  if (isPrevented) said.push(scene.texts.whyNotTexts.futures.prevented);
  if (waiting === null) said.push(...(why.length === 0 ? [lastingText(lasting, scene)] : why));
  else if (waiting.leads === 'now') said.push(...leaderTexts(waiting, finding, scene), ...why, endText(waiting, scene));
  else said.push(...why, ...futureTexts(waiting, finding, scene));
  return said.filter((sentence) => sentence !== '').join(scene.texts.betweenSentences);
}

function headOf(finding: Finding, scene: Speaker): string[] {
  const { question, happened, conditions, leader, outlook } = finding;
  const { leadsAlone, leadsAloneNow, leadsBriefly, committedUnknown } = scene.texts.whyNotTexts;
  const { waiting, isPrevented } = outlook;
  if (happened) {
    const isHopeless = waiting === null && !isPrevented;
    if (waiting?.leads === 'now' || (waiting === null && isPrevented)) return [];
    // A leader that a removed server is about to depose may still get its answers until then.
    const isDeposed = waiting?.leads === undefined && outlook.causes.some(({ key }) => key === 'removed');
    return [
      fill(isHopeless ? leadsAlone : isDeposed ? leadsBriefly : leadsAloneNow, { server: scene.name(leader ?? 0) }),
    ];
  }
  if (isUnknownCommit(finding)) return [fillAny(committedUnknown, written(question, scene.name))];
  const stopped = conditions.find(({ claim, holds }) => claim.key === 'running' && !holds);
  const isTold = question.kind === 'lead' && waiting !== null && stopped !== undefined;
  return [questionText(question, false, scene), ...(isTold ? [claimText(stopped.claim, false, scene)] : [])];
}

function isUnknownCommit({ question, committed }: Finding): boolean {
  return question.kind === 'commit' && isCoveredByCommitPoint(committed, question.index, question.term);
}

/** The server that leads and is followed, and what that means for one that does not lead. */
function leaderTexts(waiting: PredictedOutcome, { question, conditions }: Finding, scene: Speaker): string[] {
  const { futures } = scene.texts.whyNotTexts;
  const leader = scene.name(waiting.server ?? 0);
  const isHeld = question.kind === 'lead' && waiting.isHeard === true && conditions.slice(0, 2).every((c) => c.holds);
  return [
    fill(futures.leads, { server: leader }),
    isHeld ? fill(futures.hearsLeader, { leader, server: scene.name(question.server) }) : '',
  ];
}

function endText({ server, untilUs }: PredictedOutcome, { name, texts }: Speaker): string {
  if (untilUs === undefined) return '';
  return fill(texts.whyNotTexts.futures.leadsUntil, { server: name(server ?? 0), time: ms(untilUs) });
}

/** What comes by itself, and when. */
function futureTexts(waiting: PredictedOutcome, finding: Finding, scene: Speaker): string[] {
  const { question } = finding;
  const { futures } = scene.texts.whyNotTexts;
  const given = waiting.isPlanned ? futures.planned : futures.unplanned;
  const values = { given, server: scene.name(waiting.server ?? 0), time: ms(waiting.atUs) };
  switch (question.kind) {
    case 'commit':
    case 'store':
    case 'apply':
      return [fill(futures[isUnknownCommit(finding) ? 'commitKnown' : question.kind], values)];
    case 'answer':
      return [fill(futures[waiting.outcome ?? 'ok'], { ...values, client: scene.name(question.client) })];
    default:
      return [
        fill(waiting.leads === 'later' ? futures.followedLater : futures.leader, values),
        waiting.comesAfterOthers === true ? futures.othersBefore : '',
        endText(waiting, scene),
      ];
  }
}

/** The first thing that is missing, and what it comes down to. */
function lastingText(lasting: readonly WhyNotCondition[], scene: Speaker): string {
  const [first] = lasting;
  if (first === undefined) return '';
  let last = first;
  for (
    let inner = filterUnmetConditions(last.parts)[0];
    inner !== undefined;
    inner = filterUnmetConditions(inner.parts)[0]
  )
    last = inner;
  const said = [first, ...(last === first ? [] : [last])];
  return said.map(({ claim, holds }) => claimText(claim, holds, scene)).join(scene.texts.betweenSentences);
}

/** Who leads, and whether that is of any use. */
export function leadershipText({ leaders, candidates, cause }: LeadershipStatus, scene: Speaker): string {
  const { whyNotTexts: words, narration, betweenSentences } = scene.texts;
  const said = leaders.map(({ server, term, answers, state }) =>
    fill(words.leaders[state], { server: scene.name(server), term, answers: namesText(answers, scene) }),
  );
  if (leaders.length === 0) said.push(words.notHappened.anyLeader);
  // Whom the leaders reach has been said.
  if (cause !== null && (leaders.length === 0 || cause.key === 'tooFewRun')) said.push(causeText(cause, scene));
  else if (candidates.length > 0) said.push(narration.candidates(candidates.map(scene.name)));
  return said.join(betweenSentences);
}

function causeText(cause: InstabilityCause, scene: Speaker): string {
  const { causes } = scene.texts.whyNotTexts;
  const names = (ids: readonly ServerId[]): string => namesText(ids, scene);
  switch (cause.key) {
    case 'tooFewRun': {
      const { length } = cause.voters;
      const states = STOPPED.filter((state) => cause[state].length > 0);
      return [
        fill(causes.tooFewRun, { needed: majorityOf(length), all: length }),
        ...states.map((state) => fill(causes[state], { names: names(cause[state]), count: cause[state].length })),
      ].join(scene.texts.betweenSentences);
    }
    case 'split': {
      const said = cause.reach.flatMap(({ server: id, others, unheard }) => {
        const values = { server: scene.name(id), others: names(others), unheard: names(unheard) };
        const oneWay = unheard.length === 0 ? [] : [fill(causes.reachesOneWay, { ...values, count: unheard.length })];
        if (others.length > 0) return [fill(causes.reaches, values), ...oneWay];
        return oneWay.length > 0 ? oneWay : [fill(causes.reachesNobody, values)];
      });
      return [causes.split, ...said].join(scene.texts.betweenSentences);
    }
    case 'outdated': {
      const { able, newer } = cause;
      const values = { able: names(able), count: able.length, newer: names(newer), others: newer.length };
      return fill(causes.outdated, values);
    }
    case 'heldBack': {
      const { leader, hears, answers } = cause;
      const values = { leader: scene.name(leader), hears: names(hears), count: hears.length, answers: names(answers) };
      return answers.length === 0 ? fill(causes.heldBackAlone, values) : fill(causes.heldBack, values);
    }
    case 'leaderHangs':
      return fill(causes.leaderHangs, { leader: scene.name(cause.leader) });
    case 'timersStopped':
    case 'fastClocks':
      return fill(causes[cause.key], { names: names(cause.servers), count: cause.servers.length });
    default:
      return troubleText(cause, scene);
  }
}

const PPM_PER_PERCENT = 10_000;
/** Of more connections only the number is told. */
const NAMED_CONNECTIONS = 6;

/** What shows only as the run goes on. */
function troubleText(cause: Exclude<InstabilityCause, StallCause | { key: 'fastClocks' }>, scene: Speaker): string {
  const { name, texts } = scene;
  const { causes } = texts.whyNotTexts;
  switch (cause.key) {
    case 'removed': {
      const { server, sinceUs } = cause;
      return fill(sinceUs === null ? causes.removed : causes.removedAt, {
        server: name(server),
        time: ms(sinceUs ?? 0),
      });
    }
    case 'deaf':
      return fill(causes.deaf, { server: name(cause.server), leaders: namesText(cause.leaders, scene) });
    case 'flapping': {
      const values = { connections: connectionsText(cause.pairs, scene), every: ms(cause.everyUs ?? 0) };
      const said = fill(cause.everyUs === null ? causes.flapping : causes.flappingEvery, values);
      return cause.commits
        ? said + texts.betweenSentences + fill(causes.whileWhole, { count: cause.pairs.length })
        : said;
    }
    case 'cuts':
      return fill(causes.cuts, { connections: connectionsText(cause.pairs, scene), count: cause.pairs.length });
    case 'loss': {
      const percent = `${cause.lossPpm / PPM_PER_PERCENT} %`;
      const share = cause.isEven ? percent : fill(causes.upTo, { share: percent });
      if (cause.pairs === null) return fill(causes.loss, { share });
      return fill(causes.lossOn, { share, connections: connectionsText(cause.pairs, scene) });
    }
    case 'broken': {
      const labels = listText(
        cause.rules.map((rule) => `“${texts.brokenRules[rule]}”`),
        texts,
      );
      return labels === '' ? causes.broken : fill(causes.brokenRules, { labels });
    }
    case 'slowDisks': {
      const { servers } = cause;
      return fill(causes.slowDisks, {
        ...written(cause, name),
        names: namesText(servers, scene),
        count: servers.length,
      });
    }
    case 'evenTimeouts':
      return fill(causes.evenTimeouts, { range: rangeText(cause) });
    default:
      return fillAny(causes[cause.key], written(cause, name));
  }
}

function connectionsText(pairs: readonly ServerPair[], { name, texts }: Speaker): string {
  const { causes } = texts.whyNotTexts;
  if (pairs.length > NAMED_CONNECTIONS) return fill(causes.manyConnections, { count: pairs.length });
  const named = pairs.map(([one, other]) => ({ one: name(one), other: name(other) }));
  const [first] = named;
  if (first !== undefined && named.length === 1) return fill(causes.oneConnection, first);
  const all = named.map((pair) => fill(causes.pair, pair));
  return fill(causes.connections, { pairs: listText(all, texts) });
}

/** What a repair is called on its button. Both directions of a connection are one thing to mend. */
export function repairText(actions: readonly ClusterAction[], scene: Speaker): string {
  const said = actions.flatMap((action, place) => {
    const [before, after] = [actions[place - 1], actions[place + 1]];
    if (isBack(action, before)) return [];
    return isBack(action, after) ? [connectionText(action, scene)] : [oneText(action, scene)];
  });
  return [...new Set(said)].join(scene.texts.betweenNames);
}

function isBack(one: ClusterAction, other: ClusterAction | undefined): boolean {
  return one.do === 'heal' && other?.do === 'heal' && one.from === other.to && one.to === other.from;
}

function connectionText(action: ClusterAction, { name, texts }: Speaker): string {
  if (action.do !== 'heal') return '';
  return fill(texts.whyNotTexts.repairs.healBoth, { from: name(action.from), to: name(action.to) });
}

function oneText(action: ClusterAction, { name, texts }: Speaker): string {
  const { repairs } = texts.whyNotTexts;
  switch (action.do) {
    case 'restart':
    case 'resume':
    case 'unfreezeTimer':
    case 'setDisk':
    case 'crash':
      return fill(repairs[action.do], { server: name(action.server) });
    case 'setSwitches': {
      const which = 'preVote' in action.switches ? 'PreVote' : 'CheckQuorum';
      return fill(repairs.setSwitches, { server: name(action.server), name: which });
    }
    case 'setLink':
      return repairs.setLink;
    case 'heal':
      return fill(repairs.heal, { from: name(action.from), to: name(action.to) });
    case 'tell': {
      const { order } = action;
      if ('operation' in order) return repairs.command;
      const isRemoval = order.type === 'ChangeConfiguration' && order.change.kind === 'removeServer';
      if (isRemoval) return fill(repairs.removeServer, { server: name(order.change.server) });
      return actionText(action, name, texts);
    }
    default:
      return actionText(action, name, texts);
  }
}
