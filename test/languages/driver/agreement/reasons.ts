import { openClusterRun } from '#engine/cluster/cluster.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterSpec, TraceEvent } from '#engine/cluster/types.ts';
import type { Remark } from '#languages/driver/model/remarks.ts';
import { describeRemark } from '#languages/script/describe/script.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { en } from '#languages/script/texts/english.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { describeViolationDetails } from '#texts/describe/violations.ts';
import { Timeline } from '#timeline/timeline.ts';
import { History } from '../../../texts/describe/truth/history.ts';
import { checkFinding } from '../../../texts/describe/truth/violation-facts.ts';
import { type Findings, LAST_LINE } from './claims.ts';
import { Evidence } from './evidence.ts';
import { ANSWER, REMARK_CHECKS } from './remark-checks.ts';
import { formatScript, type RandomScript } from './scripts.ts';

/** Holds every sentence of a script's verdicts, and the finding of every violation, against a replay on the engine. */

/** The reasons that follow one of these are about a copy of the run. The same code gives those of a line that is played. */
const TRIAL_OPENINGS: readonly Remark['key'][] = [
  'trialWorks',
  'trialFails',
  'changeStaysUncommitted',
  'cannotWin',
  'forced',
];
const FAULT_REMARKS = ['haveCrashed', 'areFrozen', 'cannotReach', 'cannotReply', 'condition linked'];

function getKind(remark: Remark): string {
  return remark.key === 'condition' ? `condition ${remark.condition.claim.key}` : remark.key;
}

function replay(spec: ClusterSpec, steps: number): TraceEvent[] {
  const run = openClusterRun(spec, null, true);
  const trace: TraceEvent[] = [];
  while (run.step < steps && run.advance()) trace.push(...run.events);
  return trace;
}

export function judgeReasons(script: RandomScript): Findings {
  const findings: Findings = { disagreements: [], answers: [] };
  const compiled = compileScript(formatScript(script, [LAST_LINE, LAST_LINE]));
  if (!compiled.ok) return findings;

  const { scenario, lines, initialWorld, world } = compiled.value;
  const spec = scenarioToSpec(scenario);
  const trace = replay(spec, world.step);

  for (const [index, played] of lines.slice(0, -1).entries()) {
    const playInstead = (...others: string[]) => {
      // Later lines turn switches on, and bring in servers. The false check keeps them from being played.
      const rest = [LAST_LINE, 'expect 1 == 2', ...script.steps.slice(index)];
      const other = compileScript(
        formatScript({ ...script, steps: script.steps.slice(0, index) }, [...others, ...rest]),
      );
      return other.ok ? other.value.lines.slice(index, index + others.length) : [];
    };
    const before = lines[index - 1]?.world ?? initialWorld;
    const past = trace.filter(({ step }) => step <= played.lastStep);
    judgeLine(new Evidence({ spec, played, before, trace: past, playInstead }), findings);
  }

  judgeViolations(spec, world.step, findings);
  return findings;
}

function judgeLine(run: Evidence, { answers, disagreements }: Findings): void {
  const { remarks, text } = run.line.played;

  for (const remark of remarks) {
    const check = REMARK_CHECKS[remark.key];
    if (check !== ANSWER) {
      const kind = getKind(remark);
      const sentence = describeRemark(remark, { name: formatAddress, texts: en });
      const quoted = /“(.*)”/.exec(sentence)?.[1]?.split('; ') ?? [];
      answers.push({ kind, answer: 'checked' });
      if (!check(run, { server: 0, others: [], value: '', ...remark, remark, sentence, quoted }))
        disagreements.push({ kind, detail: `${text}: ${sentence}` });
    }
    if (TRIAL_OPENINGS.includes(remark.key)) return;
  }

  if (!remarks.some((remark) => FAULT_REMARKS.includes(getKind(remark)))) return;
  answers.push({ kind: 'no obstacle left out', answer: 'checked' });
  for (const { server, fact } of run.events.filter((event) => isLeftOut(run, event)))
    disagreements.push({ kind: 'no obstacle left out', detail: `${text}: ${fact.type} at S${server}` });
}

/** Whether the event is an obstacle that a verdict which blames a fault has to name too. */
function isLeftOut(run: Evidence, { server, fact }: TraceEvent): boolean {
  const { remarks } = run.line.played;
  if (fact.type === 'LeaseChecked')
    return !fact.decision.outcome && !remarks.some((remark) => /lease|termCommitted/i.test(getKind(remark)));

  const lastVote = run.facts(server ?? 0, 'VoteDecided').at(-1);
  if (fact !== lastVote || lastVote.granted) return false;
  return !remarks.some(
    (remark) => (remark.key === 'event' ? remark.event.server : 'server' in remark && remark.server) === server,
  );
}

function judgeViolations(spec: ClusterSpec, steps: number, { answers, disagreements }: Findings): void {
  const timeline = Timeline.of(spec);
  timeline.extendTo({ steps });

  // The first violation can make the evidence for later ones ambiguous, as when two entries share index and term.
  const [violation] = timeline.violations;
  if (violation === undefined || violation.step === 0) return;

  const kind = `violation ${violation.invariant}`;
  const finding = describeViolationDetails(violation, formatAddress, en);
  const { wrong, unchecked } = checkFinding(
    violation.invariant,
    finding,
    new History(spec).advanceTo(steps),
    violation.step,
  );
  answers.push({ kind, answer: 'checked' });
  if (wrong.length + unchecked.length > 0) disagreements.push({ kind, detail: finding });
}
