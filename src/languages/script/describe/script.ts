import type { Tally } from '#analysis/tallies/tally.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { describeCondition } from '#languages/driver/describe/why-not.ts';
import type { Remark } from '#languages/driver/model/remarks.ts';
import { findVoteObjection } from '#raft/rules/votes.ts';
import type { ScenarioWithWarnings } from '#scenario/parse.ts';
import type { ScenarioProblem } from '#scenario/problem.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { explainEvent } from '#texts/describe/events/decisions.ts';
import { isDecisionOverruled } from '#texts/describe/events/deviations.ts';
import { formatHostList } from '#texts/describe/events/event-context.ts';
import { describeQueryError } from '#texts/describe/query-problems.ts';
import { describeRequest } from '#texts/describe/story/requests.ts';
import { getTallyValues } from '#texts/describe/tally.ts';
import { getNamerAt } from '#texts/host-namer.ts';
import { fillTemplate, fillTemplateUnchecked } from '#texts/template.ts';
import { type CompiledScript, compileScript, type PlayedLine } from '../model/compile.ts';
import { castServers } from '../model/example-cast.ts';
import type { ScriptProblem } from '../model/problems.ts';
import { formatLine } from '../model/writing/format-instructions.ts';
import type { ScriptTextContext, ScriptTexts } from '../texts/types.ts';
import { describeCommitment, describeEntryFate } from './entry-fate.ts';
import { describeCommittedEntries, describeTableVerdicts } from './log-table.ts';
import { searchRuleLines } from './rule-search.ts';

export interface DescribedLine extends PlayedLine {
  /** The reason or the answer. Empty if the line has simply happened. */
  readonly verdict: string;
}

export interface DescribedScript extends ScenarioWithWarnings {
  readonly lines: readonly DescribedLine[];
  readonly compiled: CompiledScript;
}

export const VERDICT_MARKS: Record<PlayedLine['status'], string> = {
  done: '✓',
  answered: '→',
  tried: '(✗)',
  refused: '✗',
};

/** Compiles a script, and puts its verdicts and mistakes into words. */
export function readScript(
  text: string,
  texts: ScriptTexts,
  code?: string,
): Result<DescribedScript, readonly ScenarioProblem[]> {
  const compiled = compileScript(text, code);
  return compiled.ok ? ok(describeScript(compiled.value, texts)) : fail(describeScriptProblems(compiled.error, texts));
}

export function describeScript(compiled: CompiledScript, texts: ScriptTexts): DescribedScript {
  const { scenario, warnings, notes } = compiled;
  const context: ScriptTextContext = { name: getNamerAt(scenario, scenarioToSpec(scenario), 0), texts };
  const lines = compiled.lines.map((line) => {
    const sentences = line.remarks.map((remark) => describeRemark(remark, context));
    return { ...line, verdict: sentences.join(texts.betweenSentences) };
  });

  return {
    scenario,
    lines,
    compiled,
    warnings: describeScriptProblems(warnings, texts),
    notes: describeScriptProblems(notes, texts),
  };
}

export function describeScriptProblems(problems: readonly ScriptProblem[], texts: ScriptTexts): ScenarioProblem[] {
  return problems.map((problem) => {
    return { path: '', message: describeProblem(problem, texts), line: problem.line, column: problem.column };
  });
}

const DEFAULT_CAST = castServers('', ['S1', 'S2', 'S3']);
const MAX_MATCHING_RULES = 4;

function describeProblem(problem: ScriptProblem, texts: ScriptTexts): string {
  if (problem.key === 'query') return describeQueryError(problem.problem, texts);

  const { scriptTexts } = texts;
  const { key, found = '', expected = '', nearest = null, cast = DEFAULT_CAST } = problem;
  const sentences = [fillTemplateUnchecked(scriptTexts.problems[key], { ...cast, found, expected })];

  if (nearest !== null) sentences.push(fillTemplate(scriptTexts.nearest, { nearest }));
  else if ('similar' in problem) sentences.push(fillTemplate(scriptTexts.similar, { similar: problem.similar }));
  else if ('expects' in problem)
    sentences.push(fillTemplateUnchecked(scriptTexts.expects[problem.expects], { ...cast }));
  else if (key === 'unknownRule') {
    const matches = searchRuleLines(String(found), texts).slice(0, MAX_MATCHING_RULES);
    const lines = matches.map(({ line, description }) => `“${line}” (${description})`).join(texts.betweenNames);
    sentences.push(matches.length === 0 ? scriptTexts.allRules : fillTemplate(scriptTexts.matchingRules, { lines }));
  }
  return sentences.join(texts.betweenSentences);
}

export function describeRemark(remark: Remark, context: ScriptTextContext): string {
  const { name, texts } = context;
  if (remark.key === 'condition') return describeCondition(remark.condition, context);
  if (remark.key === 'jointVotes') return describeJointVotes(remark.tally, context);
  if (remark.key === 'request') return describeRequest(remark.outcome, context).join(texts.betweenSentences);
  if (remark.key === 'fate') return describeEntryFate(remark.fate, context).join(texts.betweenSentences);
  if (remark.key === 'commitment') return describeCommitment(remark.entry, remark.answer, context);
  if (remark.key === 'safeEntries') return describeTableVerdicts(remark.table, context).join(texts.betweenSentences);
  if (remark.key === 'committedEntries')
    return describeCommittedEntries(remark.committedIndex, remark.possibleIndex, context).join(texts.betweenSentences);
  if (remark.key === 'event') return describeRefusal(remark.event, context) ?? describeDecision(remark.event, context);
  if (remark.key === 'variable') {
    const values = { expression: remark.expression, value: String(remark.actual ?? 'none') };
    return fillTemplate(texts.scriptTexts.remarks.variable, values);
  }
  if (remark.key === 'advice') {
    const lines = remark.lines.map((instruction) => formatLine([instruction], name));
    return fillTemplate(texts.scriptTexts.remarks.advice, { lines: lines.join('; ') });
  }

  const { key, server = 0, others = [], value = '' } = remark;
  return fillTemplateUnchecked(texts.scriptTexts.remarks[key], {
    server: name(server),
    others: formatHostList(others, context),
    count: others.length,
    value,
  });
}

function describeJointVotes(tally: Tally, { name, texts }: ScriptTextContext): string {
  const votes = texts.whyNotTexts.votes[tally.of === 'preVotes' ? 'preVotes' : 'votes'];
  const values = { ...getTallyValues(tally), server: name(tally.server), votes };
  return fillTemplateUnchecked(texts.scriptTexts.remarks.jointVotes, values);
}

function describeDecision(event: TraceEvent, { name, texts }: ScriptTextContext): string {
  const { title, sentence, ruling } = explainEvent(event, name, texts, null);
  return ruling === null ? sentence : title + texts.fullStop + texts.betweenSentences + ruling.why;
}

/** Returns a short sentence for the usual reasons to refuse a request, and null for any other event. */
function describeRefusal({ server, fact }: TraceEvent, { name, texts }: ScriptTextContext): string | null {
  const isVote = fact.type === 'VoteDecided' || fact.type === 'PreVoteDecided';
  if (!isVote && fact.type !== 'StaleRequestRefused') return null;
  if ((isVote && fact.granted) || isDecisionOverruled(fact.decision)) return null;

  const { refusals } = texts.scriptTexts;
  const { currentTerm } = fact.decision.values;
  const votedFor = isVote ? fact.decision.values.votedFor : null;
  const values = { server: name(server ?? 0), other: name(votedFor ?? 0), term: currentTerm };

  switch (isVote ? findVoteObjection(fact.decision.values) : 'olderTerm') {
    case 'olderTerm':
      return fillTemplate(refusals.newerTerm, values);
    case 'voted':
      return fillTemplate(votedFor === server ? refusals.votedForItself : refusals.voted, values);
    case 'olderLog':
    case 'shorterLog':
      return fillTemplate(refusals.newerLog, values);
    case null:
      return null;
  }
}
