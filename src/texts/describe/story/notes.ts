import { groupBy } from '#base/arrays.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { deviationNotesPort } from '#story/deviations.ts';
import type { StoryNote } from '#story/facts/notes.ts';
import type { Story } from '#story/story.ts';
import { relabelHost } from '../../host-namer.ts';
import { fillTemplate, fillTemplateUnchecked, type TemplateValues } from '../../template.ts';
import { formatListWithAnd } from '../events/event-context.ts';
import { describeRepeatedCommand, describeViolationDetails } from '../violations.ts';
import {
  addObjection,
  countEntries,
  nameEntries,
  nameHosts,
  nameRemovedEntries,
  type StoryTextContext,
  type Subjects,
  withLogsOf,
} from './context.ts';
import { describeCodeAtStart, describeDifference } from './differences.ts';

/** Words the notes of a row, and says once what holds for several servers. */
export function describeNotes(notes: readonly StoryNote[], textContext: StoryTextContext): string[] {
  const steps = notes.map(({ step }) => step);
  const context = withLogsOf(steps, textContext);
  const groups = groupBy(notes, (note) => describeNote(note, { who: '', count: 1 }, context));
  return groups.flatMap((group) => {
    const hosts = group.map(({ step }) => step.host);
    return describeNote(group[0], nameHosts(hosts, context), context) ?? [];
  });
}

/** Returns the notes on the run's initial state, if the story begins there. */
export function describeInitialNotes({ firstStep, initialViolations }: Story, context: StoryTextContext): string[] {
  const violations = describeViolations(initialViolations, context);
  return firstStep > 1 ? violations : [...describeCodeAtStart(context), ...violations];
}

/** Describes the first violation of each invariant. */
export function describeViolations(violations: readonly Violation[], { name, texts }: StoryTextContext): string[] {
  return groupBy(violations, ({ invariant }) => invariant).map(([violation]) => {
    // A story has no event numbers to refer to.
    const { askedStep: _, ...values } = violation.values;
    const finding = describeViolationDetails({ ...violation, values }, name, texts);
    if (violation.allowedBy !== undefined)
      return finding + texts.betweenSentences + texts.allowances[violation.allowedBy];
    return fillTemplate(texts.story.deviations.violation, {
      title: texts.invariants[violation.invariant].title,
      finding,
    });
  });
}

/** Names every rule that is violated, in one sentence. */
export function nameViolations(violations: readonly Violation[], texts: StoryTextContext['texts']): string {
  const { quotedRule, violates } = texts.story.deviations;
  const titles = violations.map(({ invariant }) => fillTemplate(quotedRule, texts.invariants[invariant]));
  return fillTemplate(violates, { rules: formatListWithAnd([...new Set(titles)], texts) });
}

function describeNote(note: StoryNote, subjects: Subjects, context: StoryTextContext): string | undefined {
  const { texts } = context;
  const { deviations, logs } = texts.story;

  switch (note.kind) {
    case 'raftAgrees':
      return fillTemplate(note.hasRival ? deviations.refusesOneOfRivals : deviations.refuses, subjects);
    case 'raftRefuses': {
      const statement = fillTemplate(note.isVote ? deviations.votes : deviations.accepts, subjects);
      const sender = nameHosts([note.sender], context).who;
      return addObjection(statement, note.objection, { sender, count: subjects.count }, context);
    }
    case 'raftWaits':
      return fillTemplate(deviations.winsWithCount, { votes: note.votes, voters: note.voters });
    case 'raftWins':
      return fillTemplate(deviations.missesWin, { ...subjects, votes: note.votes, voters: note.voters });
    case 'raftKeeps':
      return fillTemplate(deviations.keeps, { ...subjects, entries: nameRemovedEntries(note.entries, context) });
    case 'raftCommit': {
      const { entryTerm, currentTerm, count } = note;
      const objection = entryTerm === currentTerm ? deviations.fewCopies : deviations.oldTerm;
      const values = {
        ...count,
        entryTerm,
        currentTerm,
        leader: subjects.who,
        entries: nameEntries(note.entries, context),
      };
      return fillTemplate(note.commits ? deviations.commits : objection, values);
    }
    case 'raftCommitIndex':
      return fillTemplate(deviations.followerCommit, { ...subjects, index: note.index, allowed: note.allowed });
    case 'customAnswer':
    case 'raftAnswer':
      return describeCustomRule(note, subjects, context);
    case 'differs':
      return describeDifference(note.difference, nameHosts([note.step.host], context).who, context);
    case 'breaksPaper':
      return deviationNotesPort.get().describe(note.deviation, context.name);
    case 'brokenRule':
      return fillTemplate(deviations.brokenRule, { ...subjects, rule: texts.brokenRules[note.rule] });
    case 'deviates':
      if (note.rule === null) return fillTemplate(deviations.other, subjects);
      return fillTemplate(deviations.rule, { ...subjects, rule: texts.ruleTitle(note.rule) });
    case 'losesCommitted': {
      const entries = nameRemovedEntries(note.entries, context);
      return fillTemplate(logs.committedErased, { ...subjects, entries, size: countEntries(note.entries) });
    }
    case 'wrongMatch':
      return fillTemplate(texts.findings.matchIndexIsTrue, {
        first: nameHosts([note.step.host], context).who,
        second: context.name(note.follower),
        index: note.index,
      });
    case 'repeatsCommand':
      return describeRepeatedCommand(note.repeat, context.name, texts);
    case 'violation':
      if (note.isRestated) return nameViolations([note.violation], texts);
      return describeViolations([note.violation], context)[0];
  }
}

/** Words the answer of a custom rule, or Raft's in its place. Undefined for an answer of Raft that has no sentence. */
function describeCustomRule(
  { kind, deviation }: Extract<StoryNote, { kind: 'customAnswer' | 'raftAnswer' }>,
  subjects: Subjects,
  { texts, name: nameHost }: StoryTextContext,
): string | undefined {
  const { name, inputs, answer, tests } = deviation;
  const { customRules } = texts.story;
  const listed = tests.map(({ withValues, fails }) => {
    const test = withValues.replace(/\w+/g, (word) => relabelHost(word, nameHost));
    return fails ? fillTemplate(customRules.fails, { test }) : test;
  });
  const values = { ...inputs, ...subjects, tests: listed.join(customRules.between) } as TemplateValues;

  if (kind === 'customAnswer') {
    const verdict = answer === true ? customRules.yes : customRules.no;
    return fillTemplateUnchecked(typeof answer === 'boolean' ? verdict : customRules.gives, values);
  }
  const templates: Readonly<Record<string, string | undefined>> = customRules.instead;
  const template = templates[`${name}${answer === true ? 'Yes' : 'No'}`];
  return template === undefined ? undefined : fillTemplateUnchecked(template, values);
}
