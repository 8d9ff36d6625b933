import { fail, type Result } from '#base/result.ts';
import { fillTemplate } from '#texts/template.ts';
import {
  type CustomLogFormat,
  type LogFormatError,
  type LogLineRuleError,
  parseCustomLogFormat,
} from '../model/formats/custom-format.ts';
import { LOG_PATTERN_PLACEHOLDERS } from '../model/formats/line-pattern.ts';
import type { DiagnoseTexts } from '../texts/index.ts';

/** Parses a custom log format from JSON. Each error has a path and a localised message. */
export function parseLogFormatWithMessages(
  json: unknown,
  texts: DiagnoseTexts,
): Result<CustomLogFormat, readonly { readonly path: string; readonly message: string }[]> {
  const read = parseCustomLogFormat(json);
  if (read.ok) return read;
  return fail(read.error.map((problem) => ({ path: problem.path, message: describeFormatError(problem, texts) })));
}

function describeFormatError(problem: LogFormatError, texts: DiagnoseTexts): string {
  const { problems } = texts.logFormat;
  switch (problem.kind) {
    case 'notOneOf': {
      const found = problem.found === '' ? problems.nothing : problem.found;
      const text = fillTemplate(problems.notOneOf, { known: problem.known.join(', '), found });
      return appendSuggestion(text, problem.near, texts);
    }
    case 'unknownMember':
      return fillTemplate(problems.unknownMember, { name: problem.name, known: problem.known.join(', ') });
    case 'noVersion':
    case 'noLines':
    case 'noObject':
    case 'noLine':
      return problems[problem.kind];
    default:
      return describeLineRuleError(problem, texts);
  }
}

/** Describes what is wrong with one line rule. */
export function describeLineRuleError(problem: LogLineRuleError, texts: DiagnoseTexts): string {
  const { problems } = texts.logFormat;
  switch (problem.kind) {
    case 'unknownPart': {
      const text = fillTemplate(problems.unknownPart, {
        name: toPlaceholder(problem.name),
        known: LOG_PATTERN_PLACEHOLDERS.map(toPlaceholder).join(' '),
      });
      return appendSuggestion(text, problem.near === null ? null : toPlaceholder(problem.near), texts);
    }
    case 'noTextBetween':
      return fillTemplate(problems.noTextBetween, {
        name: toPlaceholder(problem.name),
        next: toPlaceholder(problem.next),
      });
    case 'tooLong':
      return fillTemplate(problems.tooLong, { most: problem.most });
    case 'noText':
      return problems.noText;
    default:
      return fillTemplate(problems[problem.kind], { name: toPlaceholder(problem.name) });
  }
}

function appendSuggestion(text: string, near: string | null, texts: DiagnoseTexts): string {
  return near === null ? text : text + texts.betweenSentences + fillTemplate(texts.logFormat.problems.near, { near });
}

function toPlaceholder(name: string): string {
  return `{${name}}`;
}
