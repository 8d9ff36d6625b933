import type { RunStop } from '#analysis/questions/answer.ts';
import {
  findHiddenValues,
  type HiddenValues,
  hidesServerState,
  NOTHING_HIDDEN,
} from '#analysis/questions/hidden-values.ts';
import { groupBy } from '#base/arrays.ts';
import { hasUnchangedRules } from '#engine/cluster/run-traits.ts';
import { type ClusterEnvelope, ELECTION_TIMER } from '#engine/cluster/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { listNotRaftReasons } from '#picture/not-raft.ts';
import { DEFAULT_SWITCHES, SWITCH_NAMES } from '#raft/switches.ts';
import { interpreterPort } from '#scenario/code.ts';
import { isClaimChoice, type Scenario } from '#scenario/types.ts';
import { findPremises } from '#story/moment/premises.ts';
import { findPartition } from '#story/network.ts';
import { formatHostList } from '#texts/describe/events/event-context.ts';
import { describeWireMessage } from '#texts/describe/events/message.ts';
import { describeCuts } from '#texts/describe/premises.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { buildPremiseTable } from './premise-table.ts';
import type { QuizContext } from './quiz-context.ts';
import type { Premise, QuizItem } from './quiz-item.ts';

/** Says what the reader of an exported question would have seen on the page. */

interface AskedQuestion {
  readonly scenario: Scenario;
  readonly timeline: Timeline;
  readonly stop: RunStop;
  readonly earlierStops: readonly RunStop[];
  readonly askedStep: number;
  readonly revealStep: number;
}

export function buildPremises(question: AskedQuestion, context: QuizContext): Pick<QuizItem, 'premises' | 'caveat'> {
  const { scenario, timeline, stop, askedStep } = question;
  const labels = context.texts.premises;
  const steps = describeSteps(question, context);
  const remark = toParagraph(context.localize(stop.parts === undefined ? stop.text : { en: stop.parts.said }));
  // A small protocol has no table of servers.
  if (scenario.lesson !== undefined) {
    const protocol = toParagraph(labels.otherProtocol(scenario.lesson.protocol));
    return { premises: [...protocol, ...steps, ...remark], caveat: labels.caveats.picture };
  }

  const view = new ClusterView(timeline.spec, timeline.worldAt(askedStep));
  const hidden = findHiddenValues(stop, view.world);
  const columns = [...(scenario.view?.columns ?? []), ...(stop.focus?.columns ?? [])];
  const now = buildPremiseTable(labels.now, { ...context, view, hidden, columns });
  const hasActed = [...question.earlierStops, stop].some(({ parts }) => Boolean(parts?.action));
  const start = buildStartingTable(hasActed ? labels.atStart : labels.now, question, context);

  const premises = [describeRules(question, view, context)];
  if (start !== null) premises.push(start);
  premises.push(...steps);
  if (start === null || hasActed) premises.push(now.table);
  premises.push(...toParagraph(describeCuts(findPremises(view, hidden), context)));
  if (!hidesServerState(hidden)) premises.push(...describeMessages(view, stop, context));
  premises.push(...toParagraph(describeAssumptions(view, stop, hidden, context)), ...remark);

  if (!now.isComplete) return { premises, caveat: labels.caveats.picture };
  return { premises, caveat: dependsOnTiming(question, hidesServerState(hidden)) ? labels.caveats.timing : null };
}

function toParagraph(text: string): Premise[] {
  return text === '' ? [] : [{ kind: 'paragraph', text }];
}

/**
 * Builds the table of the state that a script begins with. That is given, so none of it is hidden. Null if all servers
 * begin empty.
 */
function buildStartingTable(heading: string, { timeline, stop }: AskedQuestion, context: QuizContext): Premise | null {
  const view = new ClusterView(timeline.spec, timeline.worldAt(0));
  const isEmpty = view.serverIds.every((id) => view.server(id)?.currentTerm === 0);
  if (stop.parts === undefined || isEmpty) return null;

  return buildPremiseTable(heading, { ...context, view, hidden: NOTHING_HIDDEN, columns: [] }).table;
}

function describeRules(
  { scenario, timeline, askedStep }: AskedQuestion,
  view: ClusterView,
  context: QuizContext,
): Premise {
  const { premises, topbar, common } = context.texts;
  const broken = listNotRaftReasons(scenario, timeline, askedStep, context.texts, true);
  const items = [
    ...describeSwitches(view, context),
    ...broken.map((rule) => topbar.notRaft + common.signs.colon + rule),
  ];

  if (view.spec.code?.isOwn === true) {
    items.push(...view.spec.code.text.split('\n').filter((row) => row.trim() !== ''));
  } else if (view.spec.code !== undefined) {
    // The page that prints questions is preloaded, and must not bring the listing along.
    items.push(...interpreterPort.get().listChangedLines(view.spec));
  }

  return items.length === 0
    ? { kind: 'paragraph', text: premises.basicRaft }
    : { kind: 'list', text: premises.settings, items };
}

/**
 * Describes the switches that differ from the defaults, by server, since an action can change those of single servers
 * during a run.
 */
function describeSwitches(view: ClusterView, { texts, name }: QuizContext): string[] {
  const { switches, options } = texts.dialogs.settings;
  const settings: string[] = [];

  for (const key of SWITCH_NAMES) {
    for (const servers of groupBy(view.serverIds, (id) => String(view.config(id)[key]))) {
      const value = view.config(servers[0])[key];
      if (value === DEFAULT_SWITCHES[key]) continue;

      let setting = switches[key];
      if (typeof value !== 'boolean') setting += texts.common.signs.colon + (options[value] ?? String(value));
      if (servers.length < view.serverIds.length)
        setting = texts.premises.onlyOn(setting, formatHostList(servers, { name, texts }));
      settings.push(setting);
    }
  }
  return settings;
}

function describeSteps({ earlierStops, stop }: AskedQuestion, context: QuizContext): Premise[] {
  const { steps, scriptSteps } = context.texts.premises;
  const told = earlierStops.map((earlier) => describeStep(earlier, context));
  // One line can act and then ask.
  if (stop.parts !== undefined) told.push(describeStep(stop, context));

  const items = told.filter((step) => step !== '');
  return items.length === 0 ? [] : [{ kind: 'steps', text: stop.parts === undefined ? steps : scriptSteps, items }];
}

/** Leaves out a script's checks and verdicts, which state what a question may ask. */
function describeStep(stop: RunStop, { texts, localize }: QuizContext): string {
  if (stop.parts === undefined) return localize(stop.text);

  const { action, said, question } = stop.parts;
  const comment = question === '' ? localize({ en: said }) : '';
  const isRepeated = stop.isAttempt !== true && [' ', '.', ','].some((sign) => comment.startsWith(action + sign));

  const sentences: string[] = [];
  // A script's lines are English in every language.
  if (action !== '' && !isRepeated) sentences.push(/[.?!。]$/.test(action) ? action : `${action}.`);
  if (action !== '' && stop.isAttempt === true) sentences.push(texts.premises.refused);
  if (comment !== '') sentences.push(comment);
  return sentences.join(' ');
}

/**
 * Lists the messages in flight in a script, whose steps do not say which are left over. A timed scene's own texts name
 * those that matter.
 */
function describeMessages(view: ClusterView, { parts }: RunStop, { texts, name }: QuizContext): Premise[] {
  if (parts === undefined) return [];

  // A reply to a client would tell what is committed.
  const pending = messagesInFlight(view.world).filter(
    ({ message, doomed }) => !doomed && message.type !== 'ClientResponse',
  );
  const describe = ({ message }: ClusterEnvelope): string => describeWireMessage(message, texts);
  const items = groupBy(pending, (envelope) => `${envelope.from} ${describe(envelope)}`).map((alike) => {
    const recipients = formatHostList([...new Set(alike.map(({ to }) => to))], { name, texts });
    return texts.cluster.message(name(alike[0].from), recipients, describe(alike[0]), false);
  });
  return items.length === 0 ? [] : [{ kind: 'list', text: texts.premises.inFlight, items }];
}

/** Says what a script's key takes for granted, which its question does not. */
function describeAssumptions(
  view: ClusterView,
  { parts }: RunStop,
  hidden: HiddenValues,
  { texts }: QuizContext,
): string {
  if (parts === undefined) return '';

  const { premises } = texts;
  const isHealthy = view.serverIds.every((id) => view.isRunning(id)) && findPartition(view.world)?.length === 1;
  // Under an unsafe rule, only what a server has committed counts.
  const hasRaftRules = hasUnchangedRules(view.spec);
  const asksAboutCommitment = parts.asked.some(({ kind }) => kind === 'isCommitted' || kind === 'listCommitted');
  const asksWhoCanWin = parts.asked.some(
    (asked) => asked.kind === 'whoCanWin' || (asked.kind === 'canWin' && asked.meansOpenElection !== true),
  );

  const sentences: string[] = [];
  if (hidesServerState(hidden)) sentences.push(premises.whoTakesPart);
  if (hidden.role.length > 0) sentences.push(premises.ownRole);
  if (asksAboutCommitment && hasRaftRules) sentences.push(premises.commitment);
  if (asksWhoCanWin) sentences.push(premises.winning);
  if (parts.future === 'any') sentences.push(premises.faultsChange, premises.fates);
  if (parts.future === 'sameFaults' && !isHealthy) sentences.push(premises.faultsStay);
  return sentences.join(texts.betweenSentences);
}

const TIME_IN_CONDITION = /\b(?:time|leaseUntil|TimerFired|\w+[a-z][MU]s)\b/;

function dependsOnTiming(
  { timeline, stop, earlierStops, askedStep, revealStep }: AskedQuestion,
  isStateHidden: boolean,
): boolean {
  if (stop.parts !== undefined) {
    // Whether a lease or a promise not to vote has run out is in no table.
    const { reads, stickiness, checkQuorum } = timeline.spec.raft;
    const usesClocks = reads === 'lease' || stickiness || checkQuorum;
    if (usesClocks && stop.parts.future === 'sameFaults') return true;
    return isStateHidden && [...earlierStops, stop].some(({ parts }) => parts?.letsTimePass === true);
  }

  const conditions = (stop.choices ?? []).filter(isClaimChoice).map(({ holds }) => holds);
  if (conditions.some((condition) => TIME_IN_CONDITION.test(condition))) return true;

  let timesOut = false;
  timeline.visitEvents(askedStep + 1, revealStep, (_, events) => {
    timesOut ||= events.some(({ fact }) => fact.type === 'TimerFired' && fact.timer === ELECTION_TIMER && !fact.byHand);
  });
  return timesOut;
}
