import {
  BROKEN_RULE_NAMES,
  type BrokenRuleName,
  getBrokenRule,
  preservesLiveness,
} from '#engine/broken-rules/broken-rules.ts';
import type { FoundRun } from '#features/find-run/model/moves.ts';
import { createRandomSearch } from '#features/find-run/model/random.ts';
import { listStartPointsForBrokenRule } from '#features/find-run/model/starts.ts';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { createRandomHarmSearch, crossCheckFoundStall } from '../../test/features/find-run/model/harm.ts';

// npm run more -- broken-rules
// Finds a harmful run for each broken rule, and none for rules from which a cluster always recovers. Each stall is
// replayed with other commands, and with the same faults under correct Raft.
//
// npm run more -- broken-rules 60 voteTwice
// Spends at most 60 seconds of CPU time per rule, and checks only the listed rules.
//
// SEED=2 npm run more -- broken-rules
// Uses different random runs.
//
// npm run more -- broken-rules kept 10000000
// Simulates that many random events with no broken rule. None may violate an invariant.

const [first = '60', ...rest] = process.argv.slice(2);
/** The cluster from which the search on the page also starts. */
const defaultSpec = scenarioToSpec(emptyClusterScenario(3));

/** Returns a function that gives the elapsed CPU seconds, which do not depend on other load on the machine. */
function startCpuTimer(): () => number {
  const start = process.cpuUsage();
  return () => process.cpuUsage(start).user / 1e6;
}

function find(name: BrokenRuleName, limit: number): void {
  const seconds = startCpuTimer();
  const search = createRandomHarmSearch(name, Number(process.env['SEED'] ?? 1));
  while (search.progress.foundRun === null && seconds() < limit) search.advance(1);
  const foundAfter = seconds().toFixed(1);
  while (search.progress.foundRun !== null && !search.progress.isComplete && seconds() < limit) search.advance(1000);
  const { foundRun, events } = search.progress;
  if (foundRun === null) {
    console.log(`${name} | nothing in ${events} events | ${foundAfter}`);
    // A rule that violates no invariant may only cost time, so finding nothing is not a failure for it.
    if (getBrokenRule(name).falls !== undefined) process.exitCode = 1;
    return;
  }
  report(name, foundRun, `${foundAfter} | ${seconds().toFixed(1)}`);
}

function report(name: BrokenRuleName, foundRun: FoundRun, times: string): void {
  const { broken, harm, moves, spec } = foundRun;
  const names = broken.map(({ invariant }) => invariant).join(' ');
  const doubts = harm?.kind === 'standstill' || harm?.kind === 'leftOut' ? crossCheckFoundStall(foundRun, 60) : [];
  if (preservesLiveness(name) || doubts.length > 0) process.exitCode = 1;
  console.log([name, names, harm?.kind ?? '', times, moves.length, spec.servers, ...doubts.slice(0, 2)].join(' | '));
}

function checkCorrectRaft(events: number): void {
  const starts = listStartPointsForBrokenRule('voteTwice', defaultSpec).map(({ spec }) => ({ ...spec, broken: [] }));
  for (const [index, spec] of starts.entries()) {
    const seconds = startCpuTimer();
    const search = createRandomSearch({ spec, step: 0 }, (_, { length }) => length > 0, index);
    const share = events / starts.length;
    while (search.progress.foundRun === null && search.progress.events < share) search.advance(10_000);
    const { foundRun, events: played, states } = search.progress;
    console.log(`${spec.servers} servers | ${played} events | ${states} states | ${seconds().toFixed(1)} s`);
    if (foundRun === null) continue;
    console.log(JSON.stringify(foundRun.broken));
    process.exitCode = 3;
  }
}

if (first === 'kept') checkCorrectRaft(Number(rest[0] ?? 10_000_000));
else {
  console.log('rule | breaks | harm | seconds until a run was found | seconds in all | events | servers');
  const names = BROKEN_RULE_NAMES.filter((name) => rest.length === 0 || rest.includes(name));
  const violatesInvariant = (name: BrokenRuleName): boolean => getBrokenRule(name).falls !== undefined;
  for (const name of [...names.filter(violatesInvariant), ...names.filter((other) => !violatesInvariant(other))])
    find(name, Number(first));
}
