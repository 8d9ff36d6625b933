import { findRaftState } from '#engine/cluster/hosts.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { toLabel } from '#languages/script/model/transcription/entry-namer.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { Timeline } from '#timeline/timeline.ts';

/** Holds a written script against its run by their trace events. The writer compares states instead. */

interface KnownAndTold {
  /** Each entry that a leader's commit covers. */
  readonly commits: Set<string>;
  /** What the clients were told. */
  readonly answers: Set<string>;
  /** The attempts that ended without an outcome, by a timeout or before a retry. */
  readonly abandoned: Set<string>;
}

function readTrace(timeline: Timeline): KnownAndTold {
  const found: KnownAndTold = { commits: new Set(), answers: new Set(), abandoned: new Set() };
  const operations = new Map<string, string>();
  const commits: { step: number; server: number | null; upTo: number }[] = [];

  timeline.visitEvents(1, timeline.steps, (step, events) => {
    for (const { server, fact } of events) {
      if (fact.type === 'CommitDecided' && fact.decision.rule === 'commitRule' && fact.to > fact.from)
        commits.push({ step, server, upTo: fact.to });
      if (fact.type === 'OperationStarted') operations.set(`${server} ${fact.request}`, toLabel(fact.operation));
      if (fact.type === 'OperationRetried' || (fact.type === 'OperationRests' && fact.reason === 'leadershipLost'))
        found.abandoned.add(`${operations.get(`${server} ${fact.request}`)} is unknown`);
      if (fact.type !== 'OperationFinished') continue;

      const { operation, outcome, reason, result } = fact.operation;
      const answer = `${toLabel(operation)} is ${outcome}`;
      const value = operation.kind === 'get' ? JSON.stringify(result) : '';
      (reason === 'timeout' ? found.abandoned : found.answers).add(answer + value);
    }
  });

  for (const { step, server, upTo } of commits) {
    const term = findRaftState(timeline.worldAt(step), server)?.currentTerm;
    for (let index = 1; index <= upTo; index++) found.commits.add(`S${server} commits ${index} in term ${term}`);
  }
  return found;
}

/** Lists the commits and answers that only the script has, and those that only the run has. */
export function compareKnownAndTold(timeline: Timeline, text: string) {
  const compiled = compileScript(text);
  if (!compiled.ok) throw new Error(`This script has a mistake:\n${text}`);
  const replay = Timeline.of(scenarioToSpec(compiled.value.scenario));
  replay.extendTo({ steps: compiled.value.world.step });

  const run = readTrace(timeline);
  const script = readTrace(replay);
  const real = new Set([...run.commits, ...run.answers, ...run.abandoned]);
  return {
    invented: [...script.commits, ...script.answers].filter((each) => !real.has(each)),
    missingCommits: [...run.commits].filter((commit) => !script.commits.has(commit)),
    missingAnswers: [...run.answers].filter((answer) => !script.answers.has(answer)),
  };
}
