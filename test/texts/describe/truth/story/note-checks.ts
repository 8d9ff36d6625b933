import { inspect } from 'node:util';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { World } from '#engine/cluster/types.ts';
import type { StoryNote } from '#story/facts/notes.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { History } from '../history.ts';
import { withRaftRules } from '../moment.ts';
import { isServerStep, readStep, type Step, wins } from '../step.ts';
import { isTrueDifference } from './difference-checks.ts';
import { agrees, findServer, holds, isCommitted, isTrueObjection, loses } from './evidence.ts';

/** What a step leaves behind: the server with its state machine, its messages and its timers. */
const summarize = ({ after, sent, facts }: Step): string =>
  JSON.stringify([
    inspect(after?.state, { depth: null, maxArrayLength: null, sorted: true }),
    sent.map(({ to, message }) => [to, message]),
    facts.filter(({ type }) => type === 'TimerSet' || type === 'MessagesHeldBack'),
  ]);

/** Checks what a note says that Raft would do, by taking its step again with Raft's rules. */
export function isTrueNote(note: StoryNote, step: Step, timeline: Timeline, history: History): boolean {
  // truth.slow.test.ts checks the findings of violations.
  if (note.kind === 'violation') return note.violation.step === step.number;
  if (!isServerStep(step)) return false;
  if (note.kind === 'wrongMatch') {
    const term = step.is.log.termAt(note.index);
    return term === undefined || term !== findServer(step, note.follower)?.log.termAt(note.index);
  }
  // repeated-commands.slow.test.ts checks which commands run again.
  if (note.kind === 'repeatsCommand') return step.is.lastApplied >= note.repeat.index;

  const run = openClusterRun(withRaftRules(timeline.spec), timeline.worldAt(step.number - 1), true);
  run.advance();
  const raft = readStep(run);
  if (!isServerStep(raft)) return false;

  switch (note.kind) {
    case 'raftAgrees':
      return !agrees(step) && agrees(raft);
    case 'raftRefuses':
      return agrees(step) && !agrees(raft) && isTrueObjection(note.objection, step);
    case 'raftWaits':
      return wins(step) && !wins(raft) && step.is.configuration.voters.length === note.voters;
    case 'raftWins':
      return !wins(step) && wins(raft) && step.is.configuration.voters.length === note.voters;
    case 'raftKeeps':
      return loses(step, note.entries) && holds(raft.is, note.entries);
    case 'raftCommit': {
      const [own, correct] = [step, raft].map(({ is }) => is.commitIndex >= note.entries.last);
      return correct === note.commits && own !== correct && step.is.currentTerm === note.currentTerm;
    }
    case 'raftCommitIndex':
      return step.is.commitIndex === note.index && raft.is.commitIndex === note.allowed;
    case 'losesCommitted':
      return loses(step, note.entries) && isCommitted(history, step.number, note.entries.last, step.was);
    case 'breaksPaper':
      return note.deviation.step === step.number && note.deviation.server === step.is.id;
    case 'differs': {
      const isRunning =
        ({ timerDueUs, timerParkedUs }: World) =>
        (timer: number) => {
          const index = run.timerIndex(step.is.id, timer);
          return timerDueUs[index] !== Infinity || timerParkedUs[index] !== -1;
        };
      const own = { ...step, isRunning: isRunning(timeline.worldAt(step.number)) };
      return isTrueDifference(note.difference, own, { ...raft, isRunning: isRunning(run.world()) });
    }
    case 'brokenRule': {
      // A broken rule can make a decision that Raft would make as well, for another reason.
      const decides = step.facts.some((fact) => 'decision' in fact && fact.decision.brokenBy === note.rule);
      return timeline.spec.broken.includes(note.rule) && (decides || summarize(step) !== summarize(raft));
    }
    default:
      return summarize(step) !== summarize(raft);
  }
}
