import {
  type EntryCopies,
  type EntryId,
  findEntryCopies,
  findTermAt,
  isCommitted,
  isStoredIn,
  type LogMoment,
} from '#analysis/logs/entry-copies.ts';
import {
  type EntryVerdict,
  findMembershipAssumption,
  findRefusals,
  judgeEntry,
  type LogSurvey,
  surveyLogs,
} from '#analysis/logs/entry-verdict.ts';
import type { Job } from '#base/job.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { getActionPlan, listTakenActionsUnexpanded } from '#engine/simulation/plan.ts';
import type { ScriptDriver } from './driver.ts';
import { findEndings } from './endings.ts';
import { type EntryFate, isEndingReachable, type LogTable, type LogTableRow } from './fate-types.ts';
import { needsRepairs } from './procedures/faults.ts';
import { findOutlook } from './procedures/winners.ts';
import { startDriver } from './start.ts';

/** Adds evidence to the verdicts of `src/analysis/logs`, and settles by playing what reasoning has left unknown. */

export function* findEntryFateAt(moment: LogMoment, id: EntryId, isViolated: boolean): Job<EntryFate> {
  return yield* findEntryFate(startDriver(moment), yield* surveyLogs(moment, isViolated || hasLostDisk(moment)), id);
}

export function* buildLogTableAt(moment: LogMoment, isViolated: boolean): Job<LogTable> {
  return yield* buildLogTable(startDriver(moment), yield* surveyLogs(moment, isViolated || hasLostDisk(moment)));
}

function hasLostDisk({ spec, world }: LogMoment): boolean {
  const taken = listTakenActionsUnexpanded(getActionPlan(spec.actions), world.actionsDone);
  return taken.some(({ action }) => action.do === 'wipe');
}

/** Finds what can become of an entry. `driver` is at the moment of the survey. Only its copies are played. */
export function* findEntryFate(driver: ScriptDriver, survey: LogSurvey, id: EntryId): Job<EntryFate> {
  const { moment, view } = survey;
  const entry = findEntryCopies(moment, id);
  const verdict = judgeEntry(survey, id);
  const assumption = findMembershipAssumption(survey, id);

  switch (verdict) {
    case 'lost':
      return { verdict, entry };
    case 'safe': {
      const lacking = view.serverIds.filter((server) => !entry.holders.includes(server));
      return { verdict, entry, assumption, isCommitted: isCommitted(moment, id), ...findRefusals(survey, lacking) };
    }
    case 'doomed': {
      const rival = findRival(survey, entry);
      const isRivalCommitted = rival !== null && isCommitted(moment, rival);
      return { verdict, entry, assumption, rival, isRivalCommitted, ...findRefusals(survey, entry.holders) };
    }
    case 'open':
    case 'unknown': {
      const endings = yield* findEndings(driver, survey, id);
      const isOpen = verdict === 'open' || (isEndingReachable(endings, 'kept') && isEndingReachable(endings, 'lost'));
      if (isOpen) return { verdict: 'open', entry, endings };
      return { verdict: 'unknown', entry, endings, isUnprovable: !survey.followsRaft };
    }
  }
}

/** Returns the last safe entry, at its index or before, that the logs with this entry lack. */
function findRival(survey: LogSurvey, { index, holders: [holder = 0] }: EntryCopies): EntryCopies | null {
  const { moment, view, found } = survey;
  const own = view.server(holder)?.log;
  const winner = found[0]?.log;
  if (own === undefined || winner === undefined) return null;

  for (let earlier = Math.min(index, winner.lastIndex); earlier > 0; earlier--) {
    const rival = { index: earlier, term: findTermAt(moment, winner.source.log, earlier) ?? 0 };
    if (isStoredIn(moment, own, rival)) return null;
    if (judgeEntry(survey, rival) === 'safe') return findEntryCopies(moment, rival);
  }
  return null;
}

export function* buildLogTable(driver: ScriptDriver, survey: LogSurvey): Job<LogTable> {
  const { moment, view } = survey;
  const servers = listRaftStates(moment.world);
  const verdicts = new Map<string, EntryVerdict>();

  function* getVerdict(id: EntryId): Job<EntryVerdict> {
    const reasoned = judgeEntry(survey, id);
    if (reasoned !== 'unknown') return reasoned;

    // Entries of one term with the same holders share their fate, so their endings are played once.
    const key = `${id.term} ${findEntryCopies(moment, id).holders.join()} ${isCommitted(moment, id)}`;
    const verdict = verdicts.get(key) ?? (yield* findEntryFate(driver, survey, id)).verdict;
    verdicts.set(key, verdict);
    return verdict;
  }

  const rows: LogTableRow[] = [];
  let safeIndex = 0;
  let assumesFixedMembers = false;
  for (const server of servers) {
    yield;
    const { baseIndex, baseTerm } = server.log;
    if (baseIndex > safeIndex && judgeEntry(survey, { index: baseIndex, term: baseTerm }) === 'safe')
      safeIndex = baseIndex;

    const cells: LogTableRow['cells'][number][] = [];
    for (const [offset, { term, command }] of server.log.toArray().entries()) {
      const index = baseIndex + offset + 1;
      const verdict = yield* getVerdict({ index, term });
      if (verdict === 'safe') safeIndex = Math.max(safeIndex, index);
      if (verdict === 'safe' || verdict === 'doomed')
        assumesFixedMembers ||= findMembershipAssumption(survey, { index, term }) !== null;
      cells.push({ index, term, label: command.kind === 'client' ? formatCommandLabel(command) : null, verdict });
    }
    rows.push({ ...findOutlook(driver, view, server.id), isRunning: view.isRunning(server.id), baseIndex, cells });
  }
  return { rows, safeIndex, assumesRepairs: needsRepairs(driver), assumesFixedMembers };
}
