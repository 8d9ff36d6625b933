import { BROKEN_RULE_GROUPS, BROKEN_RULE_NAMES, getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { checkTraceLines } from '../test/own-raft/trace-writer.ts';
import { createRandomTrace, runBrokenRuleTraceTrial } from '../test/own-raft/trials.ts';

// npm run more -- own-raft [RUNS] [FIRST SEED]
// Writes random runs of the engine as traces and checks them: RUNS runs without a broken rule, and RUNS runs in which a
// broken rule visibly changes the trace.

const [runs = 100, firstSeed = 1] = process.argv.slice(2).map(Number);
const { reads, clients } = BROKEN_RULE_GROUPS;
const rules = BROKEN_RULE_NAMES.filter((rule) => !(rule in reads || rule in clients));

let alarms = 0;
for (let seed = firstSeed; seed < firstSeed + runs; seed++) {
  const { spec, lines } = createRandomTrace(seed);
  const { dangers, mistakes, stalls } = await checkTraceLines(lines);
  // A server that the run has frozen does hang, so it is right to report it.
  const frozen = spec.actions.flatMap(({ action }) =>
    action.do === 'pause' || action.do === 'freezeTimer' ? [action.server] : [],
  );
  const claims = stalls.filter(({ kind, server }) => !(kind.startsWith('silent') && frozen.includes(server)));
  const [alarm] = [...dangers, ...mistakes, ...claims];
  if (alarm === undefined) continue;
  alarms++;
  console.log(`seed ${seed}: ${alarm.kind} ${'call' in alarm ? alarm.call : ''} at line ${alarm.place.line}`);
}
console.log(`${alarms} alarms in ${runs} runs without a broken rule`);

const outcomes = new Map<string, string[]>();
for (let seed = firstSeed, done = 0; done < runs; seed++) {
  const rule = new RandomStream(seed, 99).pick(rules);
  const result = await runBrokenRuleTraceTrial(seed, rule);
  if (result === null) continue;
  done++;
  const key = `${getBrokenRule(rule).falls === undefined ? 'costs time' : 'breaks safety'}: ${result.outcome}`;
  outcomes.set(key, [...(outcomes.get(key) ?? []), `${rule} ${seed} ${result.said}`.trim()]);
  if (result.outcome === 'too early') alarms++;
}
for (const key of [...outcomes.keys()].sort()) {
  const all = outcomes.get(key)?.sort() ?? [];
  console.log(`${key}: ${all.length}${key.endsWith('at its event') ? '' : ` (${all.join(', ')})`}`);
}
if (alarms > 0) process.exitCode = 3;
