import type { ClusterAction } from '../../engine/cluster/types.ts';
import { majorityOf, type ServerId } from '../../raft/configuration.ts';
import { type Condition, missingOf } from '../../run/why-not/condition.ts';
import type { Outlook } from '../../run/why-not/outlook.ts';
import type { LeadershipNow, StandstillCause, Stopped } from '../../run/why-not/standstill.ts';
import type { WhyNot } from '../../run/why-not/why-not.ts';
import { fill } from '../text.ts';
import { actionText } from './actions.ts';
import { namesText, type Scene } from './scene.ts';
import { claimText, questionText } from './why-not.ts';
import { ms } from './written.ts';

type Speaker = Pick<Scene, 'name' | 'texts'>;

const STOPPED: readonly Stopped[] = ['crashed', 'frozen', 'neverStarted', 'hanging'];

/** What was found out about a question, and who leads at the moment that it is about. */
export interface Finding extends WhyNot {
  readonly outlook: Pick<Outlook, 'waiting' | 'cause' | 'lasting'>;
  readonly leader: ServerId | null;
}

/** The whole answer: what has not happened, and why. A leader that no majority follows is not enough. */
export function answerText(finding: Finding, scene: Speaker): string {
  const {
    question,
    happened,
    leader,
    outlook: { waiting },
  } = finding;
  const asks = question.kind === 'anyLeader' && happened;
  if (asks && waiting !== null) return outlookText(finding, scene);
  if (happened && !asks) return questionText(question, true, scene);
  const { leadsAlone } = scene.texts.whyNotTexts;
  const head = asks ? fill(leadsAlone, { server: scene.name(leader ?? 0) }) : questionText(question, false, scene);
  return head + scene.texts.betweenSentences + outlookText(finding, scene);
}

/** In a sentence or two: what comes by itself, or what keeps it from happening however long everybody waits. */
function outlookText({ outlook, question, conditions, leader }: Finding, scene: Speaker): string {
  const { waiting, cause, lasting } = outlook;
  if (waiting === null) return cause === null ? lastingText(lasting, scene) : causeText(cause, scene);
  const { futures } = scene.texts.whyNotTexts;
  const time = ms(waiting.atUs);
  const values = { server: scene.name(waiting.server ?? 0), time };
  switch (question.kind) {
    case 'commit':
    case 'store':
    case 'apply':
      return fill(futures[question.kind], values);
    case 'answer':
      return fill(futures[waiting.outcome ?? 'ok'], { client: scene.name(question.client), time });
    default: {
      const stopped = conditions.find(({ claim, holds }) => claim.key === 'running' && !holds);
      const state = stopped === undefined ? '' : claimText(stopped.claim, false, scene) + scene.texts.betweenSentences;
      if (waiting.server !== leader) return state + fill(futures.leader, values);
      if (question.kind !== 'lead' || stopped !== undefined) return state + fill(futures.leads, values);
      return fill(futures.keepsLeading, { leader: values.server, server: scene.name(question.server) });
    }
  }
}

/** The first thing that is missing, and what it comes down to. */
function lastingText(lasting: readonly Condition[], scene: Speaker): string {
  const [first] = lasting;
  if (first === undefined) return '';
  let last = first;
  for (let inner = missingOf(last.parts)[0]; inner !== undefined; inner = missingOf(inner.parts)[0]) last = inner;
  const said = [first, ...(last === first ? [] : [last])];
  return said.map(({ claim, holds }) => claimText(claim, holds, scene)).join(' ');
}

/** Who leads, and whether that is of any use. */
export function leadershipText({ leaders, candidates, cause }: LeadershipNow, scene: Speaker): string {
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

export function causeText(cause: StandstillCause, scene: Speaker): string {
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
      const said = cause.reach.map(({ server, others }) =>
        others.length === 0
          ? fill(causes.reachesNobody, { server: scene.name(server) })
          : fill(causes.reaches, { server: scene.name(server), others: names(others) }),
      );
      return [fill(causes.split, {}), ...said].join(scene.texts.betweenSentences);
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
    case 'timersStopped':
      return fill(causes.timersStopped, { names: names(cause.servers), count: cause.servers.length });
    case 'unsteady':
      return fill(causes.unsteady, { slowest: ms(cause.slowestUs), timeout: ms(cause.electionTimeoutUs) });
  }
}

/** What a repair is called on its button. Both directions of a connection are one thing to mend. */
export function repairText(actions: readonly ClusterAction[], scene: Speaker): string {
  return actions
    .flatMap((action, place) => {
      const [before, after] = [actions[place - 1], actions[place + 1]];
      if (isBack(action, before)) return [];
      return isBack(action, after) ? [connectionText(action, scene)] : [oneText(action, scene)];
    })
    .join(scene.texts.betweenNames);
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
    case 'setSwitches':
      return fill(repairs[action.do], { server: name(action.server) });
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
