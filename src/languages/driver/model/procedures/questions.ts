import { findEntryCopies, findTermAt, isCommitted, type LogMoment } from '#analysis/logs/entry-copies.ts';
import {
  findMembershipAssumption,
  judgeCommitment,
  judgeEntry,
  type LogSurvey,
  mayArrive,
} from '#analysis/logs/entry-verdict.ts';
import type { Instruction, QuestionArguments } from '#analysis/questions/instructions.ts';
import type { Job } from '#base/job.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { hasUnchangedRules } from '#engine/cluster/run-traits.ts';
import type { ScriptDriver } from '../driver.ts';
import { formatEntry, type KnownEntry } from '../entries.ts';
import { buildLogTable, findEntryFate } from '../entry-fate.ts';
import { type EntryFate, isEndingReachable } from '../fate-types.ts';
import { type Answer, Refusal, type Remark } from '../remarks.ts';
import { answerClientQuestion, answerIfLinearizable } from './answers.ts';
import * as checks from './checks.ts';
import { explainUncommitted } from './commands.ts';
import { answerIfLogsArePossible } from './possible-logs.ts';
import { answerValue } from './values.ts';
import { answerVariable, checkCondition } from './variables.ts';
import { answerCanWin, explainMissingLeader, explainWhoCanWin } from './winners.ts';

/** Answers a question or a check in `driver.remarks`. Returns why a check is false, or else null. */
export function* answerQuestion(
  driver: ScriptDriver,
  instruction: Instruction<keyof QuestionArguments>,
): Job<readonly Remark[] | null> {
  try {
    if (instruction.kind === 'isCommitted') yield* checkCommitted(driver, instruction);
    else if (instruction.kind === 'canBeLost') yield* answerFate(driver, instruction);
    else if (instruction.kind === 'listCommitted') yield* answerCommittedEntries(driver);
    else if (instruction.kind === 'areLogsPossible') yield* answerIfLogsArePossible(driver);
    else if (instruction.kind === 'listSafe') {
      const survey = yield* driver.survey();
      driver.remarks.push({ key: 'safeEntries', table: yield* buildLogTable(driver, survey) });
    } else answerAtOnce(driver, instruction);
    return null;
  } catch (error) {
    if (error instanceof Refusal) return error.remarks;
    throw error;
  }
}

type QuickKind = Exclude<
  keyof QuestionArguments,
  'isCommitted' | 'canBeLost' | 'listCommitted' | 'listSafe' | 'areLogsPossible'
>;

const QUICK_ANSWERS: {
  readonly [Kind in QuickKind]: (driver: ScriptDriver, instruction: QuestionArguments[Kind]) => void;
} = {
  hasEntry: checks.checkHasEntry,
  isLost: checks.checkWhoHasEntry,
  hasRole: checks.checkRole,
  whoLeads: (driver, question) => {
    checks.answerWhoLeads(driver, question);
    const isLeaderless = findCurrentLeader(driver.run) === null;
    if (question.asksWhy === true && isLeaderless) driver.remarks.push(...explainMissingLeader(driver));
  },
  hasTerm: checks.checkTerm,
  showLog: checks.answerLog,
  showVariable: answerVariable,
  showValue: answerValue,
  showAnswer: answerClientQuestion,
  isLinearizable: answerIfLinearizable,
  expect: checkCondition,
  whoCanWin: (driver) => driver.remarks.push(...explainWhoCanWin(driver)),
  canWin: answerCanWin,
};

function answerAtOnce<Kind extends QuickKind>(
  driver: ScriptDriver,
  instruction: { readonly kind: Kind } & QuestionArguments[Kind],
): void {
  QUICK_ANSWERS[instruction.kind](driver, instruction);
}

function* checkCommitted(driver: ScriptDriver, { entries, claim }: QuestionArguments['isCommitted']): Job {
  const moment = driver.moment();
  const start = yield* driver.trials.surveyStart(driver.engine.spec);
  const meant = entries.flatMap((reference) => {
    const mayMeanSeveral = claim === null || (claim && reference.by === 'configuration');
    return mayMeanSeveral ? driver.entries.resolveAll(reference) : driver.entries.resolve(reference, null);
  });

  const answers: Answer[] = [];
  for (const entry of meant) {
    const answer = findCommitment(driver, moment, start, entry);
    const label = entry.command.kind === 'client' ? formatEntry(entry) : null;
    const remarks: Remark[] = [{ key: 'commitment', entry: { ...findEntryCopies(moment, entry), label }, answer }];
    if (answer !== 'no' || claim !== false) remarks.push(...(yield* explainCommitment(driver, entry, answer)));

    const differsFromRaft = answer === 'no' && isCommittedUnderRaft(driver, entry);
    if (differsFromRaft) remarks.push({ key: 'onlyKnownCommits' });

    if (claim === null || answer === 'unknown' || (differsFromRaft && !claim)) driver.remarks.push(...remarks);
    else if (claim !== (answer === 'yes')) throw new Refusal(...remarks);
    answers.push(answer);
  }

  // "Entry 3" can mean several entries, of which one is enough. A joint change needs both of its entries.
  const isAmbiguous = answers.length > entries.length && entries.every(({ by }) => by !== 'configuration');
  if (!isAmbiguous) driver.answers.push(...answers);
  else if (answers.includes('yes')) driver.answers.push('yes');
  else driver.answers.push(answers.includes('unknown') ? 'unknown' : 'no');
}

/** Whether the copies on the disks would commit the entry if no rule were broken or replaced. */
function isCommittedUnderRaft(driver: ScriptDriver, entry: KnownEntry): boolean {
  const { rules: _, code: __, ...spec } = driver.engine.spec;
  const committed = driver.commitments.getActualCommitPoint({ ...spec, broken: [] }, driver.run);
  return committed?.isUnknown === true && entry.index <= committed.index && driver.entries.isIn(committed.log, entry);
}

type Commitment = ReturnType<typeof judgeCommitment>;

function findCommitment(
  driver: ScriptDriver,
  moment: LogMoment,
  start: LogSurvey | null,
  entry: KnownEntry,
): Commitment {
  if (driver.hasCommitted(entry)) return 'yes';

  // Under a broken rule, the committed entry with this index and term may have another command.
  const isNamesake = moment.committed !== null && !driver.entries.isIn(moment.committed.log, entry);
  const found = judgeCommitment(moment, start, entry);
  return found === 'yes' && isNamesake ? 'no' : found;
}

function* explainCommitment(driver: ScriptDriver, entry: KnownEntry, answer: Commitment): Job<Remark[]> {
  if (answer === 'yes') {
    const aboutRival = explainCommittedRival(driver, entry);
    if (aboutRival.length > 0) return aboutRival;
    return isCommitUnnoticed(driver, entry) ? [{ key: 'commitIsUnknown', value: entry.index }] : [];
  }

  const survey = yield* driver.survey();
  if (answer === 'unknown') return explainMembershipAssumption(survey, entry);

  const leader = findCurrentLeader(driver.run)?.raft;
  const remarks = leader === undefined ? [] : explainUncommitted(driver, leader, entry);
  if (judgeEntry(survey, entry) === 'safe')
    remarks.push({ key: 'safeAnyway' }, ...explainMembershipAssumption(survey, entry));
  return remarks;
}

function explainMembershipAssumption(survey: LogSurvey, entry: KnownEntry): Remark[] {
  return findMembershipAssumption(survey, entry) === null ? [] : [{ key: 'assumesFixedMembers' }];
}

/** Whether no server has known that a committed entry is committed. Starting logs do not say what was known before. */
function isCommitUnnoticed(driver: ScriptDriver, entry: KnownEntry): boolean {
  return !entry.isInitial && !driver.hasKnownCommit(entry);
}

function explainCommittedRival(driver: ScriptDriver, entry: KnownEntry): Remark[] {
  const atIndex = driver.entries.list({ by: 'index', index: entry.index, term: null });
  const differs = (other: KnownEntry): boolean =>
    other.term !== entry.term || formatEntry(other) !== formatEntry(entry);
  const rival = atIndex.find((other) => differs(other) && driver.hasCommitted(other));
  if (rival === undefined) return [];

  const remarks: Remark[] = [{ key: 'committedTwice', value: entry.index }];
  const unnoticed = [entry, rival].find((each) => isCommitUnnoticed(driver, each));
  if (unnoticed !== undefined) remarks.push({ key: 'unnoticedCommit', value: formatEntry(unnoticed) });
  return remarks;
}

function* answerCommittedEntries(driver: ScriptDriver): Job {
  const moment = driver.moment();
  const start = yield* driver.trials.surveyStart(driver.engine.spec);
  const committedIndex = moment.committed?.index ?? 0;

  let possibleIndex = committedIndex;
  const mayBeCommitted = (index: number): boolean =>
    driver.servers.some((server) => {
      const term = findTermAt(moment, driver.state(server).log, index);
      return term !== undefined && judgeCommitment(moment, start, { index, term }) === 'unknown';
    });
  while (mayBeCommitted(possibleIndex + 1)) possibleIndex++;
  driver.remarks.push({ key: 'committedEntries', committedIndex, possibleIndex });
}

/**
 * Returns the fate of an entry that shares its index and term with another. The search for endings tells entries apart
 * by those, so it cannot judge this one.
 */
function getNamesakeFate(driver: ScriptDriver, survey: LogSurvey, known: KnownEntry): EntryFate {
  const holders = driver.servers.filter((server) => driver.entries.isStoredOn(driver.state(server), known));
  const entry = { ...findEntryCopies(driver.moment(), known), label: formatEntry(known), holders };
  if (holders.length === 0 && !mayArrive(survey, known)) return { verdict: 'lost', entry };
  return { verdict: 'unknown', entry, endings: { kept: null, lost: null }, isUntried: true };
}

function* answerFate(driver: ScriptDriver, { entries, asksIfLost }: QuestionArguments['canBeLost']): Job {
  const survey = yield* driver.survey();

  for (const entry of entries.flatMap((reference) => driver.entries.resolveAll(reference))) {
    const hasNamesake = driver.entries.hasNamesake(entry);
    const found = hasNamesake ? getNamesakeFate(driver, survey, entry) : yield* findEntryFate(driver, survey, entry);
    // Only the script knows the command of an entry that no log has.
    const label = entry.command.kind === 'client' ? formatEntry(entry) : null;
    const fate = { ...found, entry: { ...found.entry, label } };
    if (asksIfLost) driver.remarks.push({ key: fate.verdict === 'lost' ? 'lost' : 'notLost' });
    driver.remarks.push({ key: 'fate', fate });
    const isAtRisk = fate.verdict === 'unknown' ? isEndingReachable(fate.endings, 'lost') : fate.verdict !== 'safe';
    if (hasNamesake) driver.remarks.push({ key: 'hasNamesake' });
    else if (isAtRisk && (isCommitted(survey.moment, entry) || driver.hasCommitted(entry)))
      driver.remarks.push({ key: areSettingsToBlame(driver) ? 'settingsRiskCommit' : 'wasCommitted' });
  }
}

/** Whether single-server changes are all that can lose a committed entry in this run. */
function areSettingsToBlame({ engine: { spec }, hasTampered }: ScriptDriver): boolean {
  const { membership, commitBeforeChange } = spec.raft;
  return membership === 'single' && !commitBeforeChange && hasUnchangedRules(spec) && !hasTampered;
}
