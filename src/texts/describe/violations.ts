import { formatWholeMs } from '#base/time.ts';
import { BROKEN_RULES, type BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { parseOperation } from '#engine/cluster/parse-command.ts';
import type { RepeatedCommand } from '#engine/safety/facts/settings.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import type { SettingsCause } from '#engine/safety/unsafe-settings.ts';
import { fillTemplate, fillTemplateUnchecked, type TemplateValues } from '../template.ts';
import type { Texts } from '../texts.ts';
import type { HostNamer } from '../types.ts';
import { formatListWithAnd } from './events/event-context.ts';
import { nameOperation } from './phrases.ts';
import { formatLineOf, toTemplateValues } from './template-values.ts';

/** Describes an invariant violation, with the order of its events where their times are equal, and its cause. */
export function describeViolationDetails(violation: Violation, name: HostNamer, texts: Texts): string {
  const sentences = [describeViolationFinding(violation, name, texts)];
  if ('askedStep' in violation.values && name.script === undefined)
    sentences.push(fillTemplateUnchecked(texts.findings.sameTime, getValues(violation, name, texts)));
  if (violation.cause !== undefined) sentences.push(describeSettingsCause(violation.cause, name, texts));
  return sentences.join(texts.betweenSentences);
}

/** Says how the settings have led to a violation, and which switch prevents it. */
function describeSettingsCause(cause: SettingsCause, name: HostNamer, { settingsCauses }: Texts): string {
  if (cause.kind === 'scanLogAfterSnapshot') return settingsCauses.scanLogAfterSnapshot;
  return fillTemplate(settingsCauses.changeBeforeCommit, { server: name(cause.server), term: cause.term });
}

/** Says that a command has run again, and which setting allows that. */
export function describeRepeatedCommand(repeat: RepeatedCommand, name: HostNamer, texts: Texts): string {
  const { client, operation, firstIndex, index, allowedBy } = repeat;
  const values = { client: name(client), command: nameOperation(operation), firstIndex, index };
  return fillTemplate(texts.repeatedCommand, values) + texts.betweenSentences + texts.allowances[allowedBy];
}

/** Describes what violates the invariant. */
export function describeViolationFinding(violation: Violation, name: HostNamer, texts: Texts): string {
  const found = fillTemplateUnchecked(texts.findings[getFindingKey(violation)], getValues(violation, name, texts));
  return violation.isSearchIncomplete ? found + texts.betweenSentences + texts.findings.searchIncomplete : found;
}

function getValues(violation: Violation, name: HostNamer, texts: Texts): TemplateValues {
  const { servers, index = 0, term = 0, values, step, otherStep = step } = violation;
  const [first = 0, second = first] = servers;
  const line = formatLineOf(step, name);
  // A violation after the script's end has only its time.
  const namer = line === '' ? (address: number): string => name(address) : name;
  return {
    ...toTemplateValues(values, namer),
    ...{ line, otherLine: formatLineOf(otherStep, name) },
    ...formatClientAnswers(values, texts),
    ...formatClientRequests(values),
    ...{ index, term, first: name(first), second: name(second) },
  };
}

/** Formats the responses that clients received. A key that does not exist has no value. */
function formatClientAnswers(
  { failure, answer, otherAnswer }: Violation['values'],
  { results }: Texts,
): TemplateValues {
  const { nothing } = results;
  const isFailure = typeof failure === 'string' && failure in results;
  return {
    answer: isFailure ? results[failure as keyof typeof results] : String(answer ?? nothing),
    otherAnswer: String(otherAnswer ?? nothing),
  };
}

/** Names requests and their times as the story does. A violation has them as files spell them, for `--json`. */
function formatClientRequests(values: Violation['values']): TemplateValues {
  const texts = Object.entries(values).flatMap(([field, value]) => {
    if (field.endsWith('AtUs')) return [[field, `${formatWholeMs(Number(value))} ms`] as const];
    const parsed = field === 'operation' || field === 'otherOperation' ? parseOperation(String(value)) : null;
    return parsed?.ok === true ? [[field, nameOperation(parsed.value)] as const] : [];
  });
  return Object.fromEntries(texts);
}

/** Selects the text for a violation. Most invariants can be violated in only one way. */
function getFindingKey({
  invariant,
  clause,
  servers: [first, second = first],
  values,
}: Violation): keyof Texts['findings'] {
  if (clause === 'snapshotsDiffer' && first === second) return 'ownSnapshotDiffers';
  if (clause !== undefined) return clause;

  switch (invariant) {
    case 'electionSafety':
      return first === second ? 'electedTwice' : 'electionSafety';
    case 'stateMachineSafety':
      return first === second ? 'appliedOther' : 'stateMachineSafety';
    // Found by a late commit or answer, when the leader of the newer term may have stepped down.
    case 'leaderCompleteness':
      return first === second ? 'leaderCompleteness' : 'committedAfterElection';
    case 'acknowledgedStays':
      return first === second ? 'acknowledgedStays' : 'acknowledgedAfterElection';
    case 'logMatching':
      return first === second ? 'ownLogDiffers' : 'logMatching';
    case 'termsAndVotes':
      return 'votedTwice';
    case 'exactlyOnce':
      if (typeof values['client'] === 'number') return 'exactlyOnce';
      // The state machine consists of data and sessions, so if the data is right, the sessions differ.
      return values['contents'] === values['contentsByLog'] ? 'sessionsDiffer' : 'machineDiffers';
    case 'linearizability': {
      if (values['otherClient'] === undefined) return 'answerOfNoOrder';
      const isRead = (operation: unknown): boolean => String(operation).startsWith('get ');
      if (!isRead(values['operation'])) return 'answersDisagree';
      return isRead(values['otherOperation']) ? 'readGoesBack' : 'staleRead';
    }
    default:
      return invariant;
  }
}

/** The rules that can be broken without violating an invariant. */
type SafeBrokenRule = {
  [N in BrokenRuleName]: (typeof BROKEN_RULES)[N] extends { readonly falls: unknown } ? never : N;
}[BrokenRuleName];

/** Describes the cost of breaking a rule: the invariants that no longer hold, or else what goes wrong. */
export function describeBrokenRuleCost(
  broken: BrokenRuleName,
  { invariants, brokenFalls, brokenCosts, ...texts }: Texts,
): string {
  const rule = BROKEN_RULES[broken];
  const costs: Readonly<Record<SafeBrokenRule, string>> = brokenCosts;
  if (!('falls' in rule)) return costs[broken as SafeBrokenRule];
  const names = formatListWithAnd(
    rule.falls.map((invariant) => `“${invariants[invariant].title}”`),
    texts,
  );
  return fillTemplate(brokenFalls, { names, count: rule.falls.length });
}
