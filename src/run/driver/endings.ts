import type { Work } from '../../base/work.ts';
import { listRaftStates } from '../../engine/cluster/hosts.ts';
import type { Server } from '../../raft/server.ts';
import { type EntryId, isStoredIn } from '../logs/entry-copies.ts';
import { isInPrefix, type LogSurvey } from '../logs/entry-verdict.ts';
import { countSharedEntries } from '../logs/log-prefix.ts';
import type { ScriptDriver } from './driver.ts';
import { type EndingGoal, listEndingPlans, MAX_NEW_ENTRIES } from './ending-plans.ts';
import type { Ending, EntryEndings } from './fate-types.ts';
import { InstructionError } from './instruction-error.ts';
import { playAction } from './procedures/actions.ts';

/** Under Raft the first plan nearly always works. With a broken rule, each server may need a try. */
const MAX_PLAYED_PLANS = 20;

/** Finds the shortest lines after which an entry is committed, and those after which another takes its place. */
export function* findEndings(driver: ScriptDriver, survey: LogSurvey, entry: EntryId): Work<EntryEndings> {
  if (survey.moment.spec.recorded !== undefined) return { kept: null, lost: null };

  const kept = yield* findEnding(driver, survey, { entry, keeps: true });
  const lost = yield* findEnding(driver, survey, { entry, keeps: false });
  return { kept, lost };
}

function* findEnding(driver: ScriptDriver, survey: LogSurvey, goal: EndingGoal): Work<Ending | null> {
  const leaders = survey.found.filter(({ log }) => isInPrefix(survey, log, goal.entry) === goal.keeps);

  for (const plan of listEndingPlans(driver, survey, leaders, goal).slice(0, MAX_PLAYED_PLANS)) {
    const trial = driver.copy();
    if ((yield* playPlan(trial, plan)) && isReached(trial, survey, goal)) return plan;
  }
  return null;
}

function* playPlan(trial: ScriptDriver, plan: Ending): Work<boolean> {
  try {
    for (const instruction of plan.flat()) {
      yield;
      if (playAction(trial, instruction) !== null) return false;
    }
    return true;
  } catch (error) {
    if (error instanceof InstructionError) return false;
    throw error;
  }
}

/** Asks the leader of the newest term, because under a broken rule an older one may have committed something else. */
function isReached(trial: ScriptDriver, { moment }: LogSurvey, { entry, keeps }: EndingGoal): boolean {
  const leaders = listRaftStates(trial.run.world()).filter(({ id }) => trial.serverAt(id)?.role === 'leader');
  const leader = leaders.reduce<Server | null>(
    (best, other) => (other.currentTerm > (best?.currentTerm ?? 0) ? other : best),
    null,
  );
  if (leader === null) return false;

  const { log, commitIndex } = leader;
  if (commitIndex >= entry.index) return isStoredIn(trial.moment(), log, entry) === keeps;

  // If no line could commit so many entries, an earlier conflict that is committed has to do.
  if (keeps || entry.index - commitIndex < MAX_NEW_ENTRIES) return false;
  const holder = listRaftStates(moment.world).find((server) => isStoredIn(moment, server.log, entry));
  return holder !== undefined && countSharedEntries(holder.log, log, commitIndex) !== commitIndex;
}
