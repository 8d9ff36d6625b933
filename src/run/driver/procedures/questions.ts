import type { Work } from '../../../base/work.ts';
import { findCurrentLeader } from '../../../engine/cluster/leader.ts';
import { findEntryCopies, findTermAt, isCommitted } from '../../logs/entry-copies.ts';
import { createCommitOracle, judgeEntry, surveyLogs } from '../../logs/entry-verdict.ts';
import type { ScriptDriver } from '../driver.ts';
import { formatEntry, type KnownEntry } from '../entries.ts';
import { buildLogTable, findEntryFate } from '../entry-fate.ts';
import type { EntryFate } from '../fate-types.ts';
import { Refusal, type Remark } from '../remarks.ts';
import type { QuestionArguments, Step } from '../steps.ts';
import * as checks from './checks.ts';
import { explainUncommitted } from './commands.ts';
import { explainCanWin, explainWhoCanWin } from './winners.ts';

/** Answers a question or a check in `driver.remarks`. Returns why a check is false, or else null. */
export function* answerQuestion(
  driver: ScriptDriver,
  step: Step<keyof QuestionArguments>,
): Work<readonly Remark[] | null> {
  try {
    if (step.kind === 'isCommitted') yield* checkCommitted(driver, step);
    else if (step.kind === 'canBeLost') yield* answerFate(driver, step);
    else if (step.kind === 'listCommitted') yield* answerCommittedEntries(driver);
    else if (step.kind === 'listSafe') {
      const survey = yield* surveyLogs(driver.moment(), driver.hasLeftRaft);
      driver.remarks.push({ key: 'safeEntries', table: yield* buildLogTable(driver, survey) });
    } else answerAtOnce(driver, step);
    return null;
  } catch (error) {
    if (error instanceof Refusal) return error.remarks;
    throw error;
  }
}

type QuickKind = Exclude<keyof QuestionArguments, 'isCommitted' | 'canBeLost' | 'listCommitted' | 'listSafe'>;

const QUICK_ANSWERS: { readonly [Kind in QuickKind]: (driver: ScriptDriver, step: QuestionArguments[Kind]) => void } = {
  hasEntry: checks.checkHasEntry,
  isLost: checks.checkWhoHasEntry,
  hasRole: checks.checkRole,
  whoLeads: checks.answerWhoLeads,
  hasTerm: checks.checkTerm,
  showLog: checks.answerLog,
  showCommitIndex: checks.answerCommitIndex,
  expect: checks.checkCondition,
  whoCanWin: (driver) => driver.remarks.push(...explainWhoCanWin(driver)),
  canWin: (driver, { server }) => driver.remarks.push(...explainCanWin(driver, server)),
};

function answerAtOnce<Kind extends QuickKind>(
  driver: ScriptDriver,
  step: { readonly kind: Kind } & QuestionArguments[Kind],
): void {
  QUICK_ANSWERS[step.kind](driver, step);
}

function* checkCommitted(driver: ScriptDriver, { entries, claim }: QuestionArguments['isCommitted']): Work {
  const moment = driver.moment();
  const findAnswer = yield* createCommitOracle(moment);
  const leader = findCurrentLeader(driver.run)?.raft;
  const meant = entries.flatMap((reference) =>
    claim === null ? driver.entries.resolveAll(reference) : driver.entries.resolve(reference, null),
  );

  for (const entry of meant) {
    // Under a broken rule, the committed entry with this index and term may have another command.
    const isNamesake = moment.committed !== null && !driver.entries.isIn(moment.committed.log, entry);
    const found = findAnswer(entry);
    const answer = found === 'yes' && isNamesake ? 'no' : found;
    const copies = {
      ...findEntryCopies(moment, entry),
      label: entry.command.kind === 'client' ? formatEntry(entry) : null,
    };

    const remarks: Remark[] = [{ key: 'commitment', entry: copies, answer }];
    if (answer === 'no' && claim !== false) {
      if (leader !== undefined) remarks.push(...explainUncommitted(driver, leader, entry));
      if (judgeEntry(yield* surveyLogs(moment, driver.hasLeftRaft), entry) === 'safe')
        remarks.push({ key: 'safeAnyway' });
    }

    if (claim === null || answer === 'unknown') driver.remarks.push(...remarks);
    else if (claim !== (answer === 'yes')) throw new Refusal(...remarks);
  }
}

function* answerCommittedEntries(driver: ScriptDriver): Work {
  const moment = driver.moment();
  const findAnswer = yield* createCommitOracle(moment);
  const committedIndex = moment.committed?.index ?? 0;

  let possibleIndex = committedIndex;
  const mayBeCommitted = (index: number): boolean =>
    driver.servers.some((server) => {
      const term = findTermAt(moment, driver.state(server).log, index);
      return term !== undefined && findAnswer({ index, term }) === 'unknown';
    });
  while (mayBeCommitted(possibleIndex + 1)) possibleIndex++;
  driver.remarks.push({ key: 'committedEntries', committedIndex, possibleIndex });
}

/** The search for endings tells entries apart by index and term, so it cannot judge this one. */
function getNamesakeFate(driver: ScriptDriver, known: KnownEntry): EntryFate {
  const holders = driver.servers.filter((server) => driver.entries.isStoredOn(driver.state(server), known));
  const entry = { ...findEntryCopies(driver.moment(), known), label: formatEntry(known), holders };
  if (holders.length === 0) return { verdict: 'lost', entry };
  return { verdict: 'unknown', entry, endings: { kept: null, lost: null }, isUntried: true };
}

function* answerFate(driver: ScriptDriver, { entries, asksIfLost }: QuestionArguments['canBeLost']): Work {
  const survey = yield* surveyLogs(driver.moment(), driver.hasLeftRaft);

  for (const entry of entries.flatMap((reference) => driver.entries.resolveAll(reference))) {
    const hasNamesake = driver.entries.hasNamesake(entry);
    const fate = hasNamesake ? getNamesakeFate(driver, entry) : yield* findEntryFate(driver, survey, entry);
    if (asksIfLost) driver.remarks.push({ key: fate.verdict === 'lost' ? 'lost' : 'notLost' });
    driver.remarks.push({ key: 'fate', fate });
    const isAtRisk = fate.verdict !== 'safe' && fate.verdict !== 'unknown';
    if (hasNamesake) driver.remarks.push({ key: 'hasNamesake' });
    else if (isAtRisk && isCommitted(survey.moment, entry)) driver.remarks.push({ key: 'wasCommitted' });
    driver.requireTrialBudget();
  }
}
