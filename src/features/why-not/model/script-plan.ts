import { hasEntry } from '#analysis/logs/entry-copies.ts';
import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import type { Job } from '#base/job.ts';
import type { ScriptDriver } from '#languages/driver/model/driver.ts';
import { playsAll } from '#languages/driver/model/procedures/advice.ts';
import { startDriver } from '#languages/driver/model/start.ts';
import { getWantedCandidate } from './moves.ts';
import type { PlanStep } from './plan.ts';
import type { TrialStartState } from './trial-start.ts';
import { answerWhyNotQuestion } from './why-not.ts';

const MAX_LINES = 5;
const MAX_TRIALS = 400;

interface Node {
  readonly driver: ScriptDriver;
  readonly lines: readonly PlannedInstruction[];
}

/**
 * Searches for the fewest lines after which the event in question has happened. A line is no timed action: it decides
 * which messages arrive. So the plan for a script is tried as lines.
 */
export function* findScriptPlan(start: TrialStartState, question: WhyNotQuestion): Job<readonly PlanStep[] | null> {
  const queue: Node[] = [{ driver: startDriver(start), lines: [] }];
  let trials = 0;

  for (const node of queue) {
    const used = node.lines.map((line) => JSON.stringify(line));
    for (const line of listLines(node.driver, question)) {
      if (used.includes(JSON.stringify(line))) continue;
      if (trials++ === MAX_TRIALS) return null;
      yield;

      const driver = node.driver.copy();
      if (!playsAll(driver, [line])) continue;

      const lines = [...node.lines, line];
      if (answerWhyNotQuestion(driver.engine.spec, driver.run.world(), question).happened)
        return lines.map((instruction) => ({ kind: 'line', instruction }));
      if (lines.length < MAX_LINES) queue.push({ driver, lines });
    }
  }
  return null;
}

function listLines(driver: ScriptDriver, question: WhyNotQuestion): PlannedInstruction[] {
  const { servers } = driver;
  const lines = listRepairs(driver);

  const wanted = getWantedCandidate(question);
  const holders = 'index' in question ? servers.filter((id) => hasEntry(driver.state(id).log, question)) : [];
  for (const server of (wanted === null ? holders : [wanted]).filter((id) => driver.isRunning(id))) {
    const { role, currentTerm, log } = driver.state(server);
    if (question.kind === 'stand') lines.push({ kind: 'campaign', server, term: null, stage: 'timeout' });
    if (role !== 'leader') lines.push({ kind: 'elect', server, others: [], term: null });
    else if (log.lastTerm < currentTerm) lines.push({ kind: 'append', server, entries: [{ by: 'new' }], term: null });
  }
  return [...lines, { kind: 'settle' }];
}

function listRepairs(driver: ScriptDriver): PlannedInstruction[] {
  const { servers } = driver;
  const view = driver.view();
  const stopped = servers.filter((server) => !driver.isRunning(server) && view.wasStarted(server));
  const isCut = servers.some((from) => servers.some((to) => from !== to && !driver.isOpen(from, to)));

  const returns = stopped.map(
    (server): PlannedInstruction =>
      view.host(server)?.up === true ? { kind: 'resume', server } : { kind: 'restart', server, crashesFirst: false },
  );
  return isCut ? [...returns, { kind: 'heal' }] : returns;
}
