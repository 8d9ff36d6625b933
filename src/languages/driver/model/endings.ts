import { type EntryId, isStoredIn } from '#analysis/logs/entry-copies.ts';
import { isInPrefix, type LogSurvey } from '#analysis/logs/entry-verdict.ts';
import { countSharedEntries } from '#analysis/logs/log-prefix.ts';
import type { Job } from '#base/job.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { Server } from '#raft/server.ts';
import type { ScriptDriver } from './driver.ts';
import { type EndingGoal, listEndingPlans, MAX_NEW_ENTRIES } from './ending-plans.ts';
import type { Ending, EntryEndings } from './fate-types.ts';
import { playsAll } from './procedures/advice.ts';

/**
 * How many plans are tried to reach an entry's ending. Under Raft the first nearly always works. With a broken rule,
 * each server may need a try.
 */
const MAX_PLAYED_PLANS = 20;

/** Finds the shortest lines after which an entry is committed, and those after which another takes its place. */
export function* findEndings(driver: ScriptDriver, survey: LogSurvey, entry: EntryId): Job<EntryEndings> {
  if (survey.moment.spec.recorded !== undefined) return { kept: null, lost: null };

  const keeping = { entry, keeps: true };
  const losing = { entry, keeps: false };
  if (isReached(driver, survey, keeping))
    return { kept: null, lost: yield* findEnding(driver, survey, losing), reached: 'kept' };

  const kept = yield* findEnding(driver, survey, keeping);
  if (isReached(driver, survey, losing)) return { kept, lost: null, reached: 'lost' };
  return { kept, lost: yield* findEnding(driver, survey, losing) };
}

function* findEnding(driver: ScriptDriver, survey: LogSurvey, goal: EndingGoal): Job<Ending | null> {
  const leaders = survey.found.filter(({ log }) => isInPrefix(survey, log, goal.entry) === goal.keeps);

  for (const plan of listEndingPlans(driver, survey, leaders, goal).slice(0, MAX_PLAYED_PLANS)) {
    const trial = driver.copy();
    if ((yield* playPlan(trial, plan)) && isReached(trial, survey, goal)) return plan;
  }
  return null;
}

function* playPlan(trial: ScriptDriver, plan: Ending): Job<boolean> {
  for (const line of plan) {
    yield;
    if (!playsAll(trial, line)) return false;
  }
  return true;
}

/** Asks the leader of the newest term, because under a broken rule an older one may have committed something else. */
function isReached(trial: ScriptDriver, { moment }: LogSurvey, { entry, keeps }: EndingGoal): boolean {
  const leaders = listRaftStates(trial.run.world()).filter(({ id }) => trial.serverAt(id)?.role === 'leader');
  const leader = leaders.reduce<Server | null>(
    (best, other) => (other.currentTerm > (best?.currentTerm ?? 0) ? other : best),
    null,
  );

  // A leader steps down when it commits a configuration without itself.
  const witness = leader ?? listRaftStates(trial.run.world()).find(({ commitIndex }) => commitIndex >= entry.index);
  if (witness === undefined) return false;

  const { log, commitIndex } = witness;
  if (commitIndex >= entry.index) return isStoredIn(trial.moment(), log, entry) === keeps;

  // If no line could commit so many entries, an earlier conflict that is committed has to do.
  if (keeps || entry.index - commitIndex < MAX_NEW_ENTRIES) return false;
  const holder = listRaftStates(moment.world).find((server) => isStoredIn(moment, server.log, entry));
  return holder !== undefined && countSharedEntries(holder.log, log, commitIndex) !== commitIndex;
}
