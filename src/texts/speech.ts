import type { BrokenRuleName } from '../engine/broken-rules/broken-rules.ts';
import type { EditProblem, ServerEdit } from '../engine/cluster/edit.ts';
import type { CommandResult } from '../engine/cluster/sessions.ts';
import type { ClusterAction, FinishedOperation, TraceEvent, WireMessage } from '../engine/cluster/types.ts';
import type { ProcessValues as Remembered } from '../engine/protocols/process.ts';
import type { Violation } from '../engine/safety/invariants.ts';
import type { Address } from '../engine/simulation/types.ts';
import type { ClaimVerdict } from '../run/query/scan.ts';
import type { QueryProblem } from '../run/query/syntax.ts';
import type { SceneProblem } from '../run/questions/check.ts';
import type { LinkParamWarning } from '../run/scenario/handwritten-link.ts';
import type { ConditionClaim } from '../run/why-not/condition.ts';
import type { RaftGuaranteeCaveats } from '../run/why-not/deviations.ts';
import type { LeadershipStatus } from '../run/why-not/stall.ts';
import type { WhyNotQuestion } from '../run/why-not/why-not.ts';
import { actionText } from './say/actions.ts';
import { outcomeText } from './say/choices.ts';
import { editProblemText } from './say/edits.ts';
import { describe } from './say/events.ts';
import { lessonSpeech } from './say/lesson-speech.ts';
import { resultOf, thingOf } from './say/message.ts';
import { answerText, type Finding, leadershipText, repairText } from './say/outlook.ts';
import { queryProblemText, sceneProblemText, slipsText, verdictText } from './say/problems.ts';
import { namesText } from './say/scene.ts';
import { costText, findingOf } from './say/violations.ts';
import { claimText, questionText } from './say/why-not.ts';
import { clockRate, nounOf } from './say/words.ts';
import type { Texts } from './texts.ts';
import type { EventText, NameOf } from './types.ts';

/** What a language can say about things of a run: the case is chosen once for all of them. */
export function speechOf(texts: Texts) {
  return {
    describe: (
      event: Pick<TraceEvent, 'server' | 'fact'>,
      name: NameOf,
      doubts: RaftGuaranteeCaveats | null = null,
    ): EventText => describe(event, name, texts, doubts),
    thingOf: (message: WireMessage) => thingOf(message, texts),
    nounOf: (message: WireMessage) => nounOf(message, texts),
    resultOf: (result: CommandResult) => resultOf(result, texts),
    reasonOf: (reason: FinishedOperation['reason']) => texts.reasons[reason],
    clockRate: (ratePpm: number) => clockRate(ratePpm, texts),
    actionText: (action: ClusterAction, name: NameOf, wire?: WireMessage) => actionText(action, name, texts, wire),
    outcomeText: (events: readonly TraceEvent[], name: NameOf) => outcomeText(events, name, texts),
    findingOf: (violation: Violation, name: NameOf) => findingOf(violation, name, texts),
    questionText: (question: WhyNotQuestion, hasHappened: boolean, name: NameOf) =>
      questionText(question, hasHappened, { name, texts }),
    claimText: (claim: ConditionClaim, holds: boolean, name: NameOf) => claimText(claim, holds, { name, texts }),
    answerText: (finding: Finding, name: NameOf) => answerText(finding, { name, texts }),
    leadershipText: (leadership: LeadershipStatus, name: NameOf) => leadershipText(leadership, { name, texts }),
    repairText: (actions: readonly ClusterAction[], name: NameOf) => repairText(actions, { name, texts }),
    verdictText: (verdict: ClaimVerdict) => verdictText(verdict, texts),
    queryProblem: (problem: QueryProblem) => queryProblemText(problem, texts),
    sceneProblem: (problem: SceneProblem) => sceneProblemText(problem, texts),
    slipsText: (slips: readonly LinkParamWarning[]) => slipsText(slips, texts),
    namesText: (ids: readonly Address[], name: NameOf) => namesText(ids, { name, texts }),
    costOf: (broken: BrokenRuleName) => costText(broken, texts),
    editProblem: (edit: ServerEdit, problem: EditProblem, who: string, name: NameOf) =>
      editProblemText(edit, problem, { who, name, texts }),
    actText: (what: string, to: string | null) => lessonSpeech().actText(what, to, texts),
    headlineOf: (values: Remembered, leads: boolean, name: NameOf) =>
      lessonSpeech().headlineOf(values, leads, { name, texts }),
    fieldsOf: (values: Remembered, name: NameOf) => lessonSpeech().fieldsOf(values, { name, texts }),
    chosenText: (values: readonly string[]) => lessonSpeech().chosenText(values, texts),
    moneyText: (balances: number, onTheWay: number, writtenDown: number | null) =>
      lessonSpeech().moneyText(balances, onTheWay, writtenDown, texts),
  };
}
