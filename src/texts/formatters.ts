import type { BrokenRuleName } from '../engine/broken-rules/broken-rules.ts';
import type { EditProblem, ServerEdit } from '../engine/cluster/edit.ts';
import type { CommandResult } from '../engine/cluster/sessions.ts';
import type { ClusterAction, FinishedOperation, TraceEvent, WireMessage } from '../engine/cluster/types.ts';
import type { ProcessMessage, ProcessNote, ProcessValues as Remembered } from '../engine/protocols/process.ts';
import type { Violation } from '../engine/safety/invariants.ts';
import type { Address } from '../engine/simulation/types.ts';
import type { ClaimVerdict } from '../run/query/scan.ts';
import type { QueryProblem } from '../run/query/syntax.ts';
import type { SceneProblem } from '../run/questions/check.ts';
import type { LinkParamWarning } from '../run/scenario/handwritten-link.ts';
import type { UnusedInput } from '../run/scenario/unused-input.ts';
import type { LapsedAction } from '../run/timeline/lapsed-actions.ts';
import type { RaftGuaranteeCaveats } from '../run/why-not/deviations.ts';
import type { LeadershipStatus } from '../run/why-not/stall.ts';
import { describeLapsedAction, describeUserAction, getShortActionLabel } from './describe/actions.ts';
import { describeStepPreview } from './describe/choices.ts';
import { describeEditProblem } from './describe/edits.ts';
import { formatHostList } from './describe/event-context.ts';
import { describeEvent } from './describe/events.ts';
import { describeLeadership } from './describe/leadership.ts';
import { getLessonFormatters } from './describe/lesson-formatters.ts';
import { describeWireMessage, formatCommandResult } from './describe/message.ts';
import { describeClockRate, getMessageNoun } from './describe/phrases.ts';
import {
  describeClaimVerdict,
  describeLinkMistakes,
  describeQueryError,
  describeSceneProblem,
  summarizeUnusedInput,
} from './describe/problems.ts';
import { describeBrokenRuleCost, describeViolationDetails } from './describe/violations.ts';
import type { TextTemplates } from './texts.ts';
import type { EventText, HostNamer } from './types.ts';

/**
 * Binds the formatters for events, messages and actions to a language's texts. The selection logic is shared by all
 * languages.
 */
export function createTextFormatters(texts: TextTemplates) {
  return {
    describe: (
      event: Pick<TraceEvent, 'server' | 'fact'>,
      name: HostNamer,
      doubts: RaftGuaranteeCaveats | null = null,
    ): EventText => describeEvent(event, name, texts, doubts),
    thingOf: (message: WireMessage) => describeWireMessage(message, texts),
    nounOf: (message: WireMessage) => getMessageNoun(message, texts),
    resultOf: (result: CommandResult) => formatCommandResult(result, texts),
    reasonOf: (reason: FinishedOperation['reason']) => texts.reasons[reason],
    clockRate: (ratePpm: number) => describeClockRate(ratePpm, texts),
    actionText: (action: ClusterAction, name: HostNamer, wire?: WireMessage) =>
      describeUserAction(action, name, texts, wire),
    actionLabel: (action: ClusterAction, name: HostNamer) => getShortActionLabel(action, name, texts),
    lapsedText: (lapsed: LapsedAction, name: HostNamer) => describeLapsedAction(lapsed, name, texts),
    outcomeText: (events: readonly TraceEvent[], name: HostNamer) => describeStepPreview(events, name, texts),
    findingOf: (violation: Violation, name: HostNamer) => describeViolationDetails(violation, name, texts),
    leadershipText: (leadership: LeadershipStatus, name: HostNamer) => describeLeadership(leadership, { name, texts }),
    verdictText: (verdict: ClaimVerdict) => describeClaimVerdict(verdict, texts),
    queryRoundsDown: texts.queryTexts.roundsDown,
    queryProblem: (problem: QueryProblem) => describeQueryError(problem, texts),
    sceneProblem: (problem: SceneProblem) => describeSceneProblem(problem, texts),
    slipsText: (slips: readonly LinkParamWarning[]) => describeLinkMistakes(slips, texts),
    unusedInputText: (unused: readonly UnusedInput[]) => summarizeUnusedInput(unused, texts),
    namesText: (ids: readonly Address[], name: HostNamer) => formatHostList(ids, { name, texts }),
    costOf: (broken: BrokenRuleName) => describeBrokenRuleCost(broken, texts),
    editProblem: (edit: ServerEdit, problem: EditProblem, who: string, name: HostNamer) =>
      describeEditProblem(edit, problem, { who, name, texts }),
    actText: (what: string, to: string | null) => getLessonFormatters().getLessonActionLabel(what, to, texts),
    headlineOf: (values: Remembered, leads: boolean, name: HostNamer) =>
      getLessonFormatters().summarizeProcessState(values, leads, { name, texts }),
    fieldsOf: (values: Remembered, name: HostNamer) =>
      getLessonFormatters().formatProcessFields(values, { name, texts }),
    payloadOf: (message: ProcessMessage, name: HostNamer) =>
      getLessonFormatters().describePayload(message, { name, texts }),
    labelOf: (note: ProcessNote) => getLessonFormatters().labelLessonEvent(note, texts),
    chosenText: (values: readonly string[]) => getLessonFormatters().describePaxosChosenValues(values, texts),
    moneyText: (balances: number, onTheWay: number, writtenDown: number | null) =>
      getLessonFormatters().describeMoneyTotals(balances, onTheWay, writtenDown, texts),
  };
}
