import { formatAddress } from '#engine/cluster/names.ts';
import { INVARIANTS } from '#engine/safety/invariants.ts';
import { describeDeviation } from '#languages/code/describe/deviation.ts';
import { describeCodeProblem } from '#texts/describe/edits.ts';
import { formatListWithAnd } from '#texts/describe/events/event-context.ts';
import { getHostNamer } from '#texts/host-namer.ts';
import { type CodeFinding, isSingleServerStall } from '../model/code/finding.ts';
import { listSuggestedSwitches } from '../model/code/implemented-switches.ts';
import type { Judgement } from '../model/code/judge.ts';
import { findMissingName } from '../model/code/missing-name.ts';
import type { ObservedDeviation } from '../model/code/observations.ts';
import type { CodeSubject } from '../model/code/subject.ts';
import type { SearchTexts } from '../texts/index.ts';

/** Explains the worst finding of a judgement. `isFinal` says that the search has found nothing worse. */
export function describeWorstFinding(finding: CodeFinding, isFinal: boolean, texts: SearchTexts): string {
  const sentence = describeFinding(finding, texts);
  const isOnlyFailure = isFinal && isSingleServerStall(finding);
  return isOnlyFailure ? sentence + texts.betweenSentences + texts.codeVerdict.onlySingleServer : sentence;
}

/** Says what was tried on code that has done no harm, with the remarks on it. */
export function describePass({ subject, tests, events, observations }: Judgement, texts: SearchTexts): string {
  const words = texts.codeVerdict;
  if (subject.suite?.isComplete === false) return words.passesSuite;

  const sentences = [words.tried(tests.length, events)];

  const [unreached, ...others] = observations.unreachedRows;
  if (unreached !== undefined) sentences.push(words.neverRan(unreached, others.length));

  const slowerCount = tests.filter(({ finding }) => finding?.kind === 'slower').length;
  if (slowerCount > 0) sentences.push(words.slowerIn(slowerCount));

  return sentences.join(texts.betweenSentences);
}

/** Advises to turn on the switches that the code seems to implement. Returns null if none of them is off. */
export function describeSuggestedSwitches(subject: CodeSubject, texts: SearchTexts): string | null {
  const names = listSuggestedSwitches(subject);
  if (names.length === 0) return null;

  const settings = names.map((name) => `${name}=on`);
  return texts.codeVerdict.suggestSwitches(formatListWithAnd(names, texts), formatListWithAnd(settings, texts));
}

export function describeObservedDeviation(deviation: ObservedDeviation, texts: SearchTexts): string {
  return describeDeviation(deviation, getHostNamer(deviation.scenario), texts);
}

/** Says what harm edited code does. A finding of a test begins with the test's name, since its figures are of that run. */
export function describeFinding(finding: CodeFinding, texts: SearchTexts): string {
  const { inTest, tests, declare } = texts.codeVerdict;
  const missingName = findMissingName(finding);
  if (missingName !== undefined) return declare(missingName);

  const harm = describeHarm(finding, texts);
  return finding.test === undefined ? harm : inTest(tests[finding.test], harm);
}

function describeHarm(finding: CodeFinding, texts: SearchTexts): string {
  const words = texts.codeVerdict;

  switch (finding.kind) {
    case 'unsafe': {
      const { invariant, servers } = finding.violation;
      if (invariant === 'electionSafety' && new Set(servers).size === 1) return words.winsTwice;

      const harms: Readonly<Record<string, string | undefined>> = words.harms;
      return harms[invariant] ?? INVARIANTS[invariant].title;
    }
    case 'crashes':
      return words.crashes(finding.line, describeCodeProblem(finding.failure, texts));
    case 'stuck': {
      if (finding.symptom === 'flood') return words.flood;
      if (finding.symptom !== 'notApplied') return words.stalls[finding.symptom](finding.waitedSeconds);

      const { servers, waitedSeconds } = finding;
      return words.notApplied(formatListWithAnd(servers.map(formatAddress), texts), servers.length, waitedSeconds);
    }
    case 'slower':
      return words.costs[finding.measure](finding.own, finding.raft);
  }
}
