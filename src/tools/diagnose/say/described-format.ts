import { fail, type Result } from '../../../base/result.ts';
import { fillTemplate } from '../../../texts/text.ts';
import type { TextTemplates } from '../../../texts/texts.ts';
import {
  type FormatProblem,
  type LineProblem,
  type LogFormat,
  readLogFormat,
} from '../model/formats/described-format.ts';
import { LINE_PARTS } from '../model/formats/line-pattern.ts';

/** Reads a description of log lines from JSON. Each problem has its place in it and a sentence. */
export function readFormatJson(
  json: unknown,
  texts: TextTemplates,
): Result<LogFormat, readonly { readonly path: string; readonly message: string }[]> {
  const read = readLogFormat(json);
  if (read.ok) return read;
  return fail(read.error.map((problem) => ({ path: problem.path, message: formatProblemText(problem, texts) })));
}

function formatProblemText(problem: FormatProblem, texts: TextTemplates): string {
  const { problems } = texts.logFormat;
  switch (problem.kind) {
    case 'notOneOf': {
      const found = problem.found === '' ? problems.nothing : problem.found;
      const text = fillTemplate(problems.notOneOf, { known: problem.known.join(', '), found });
      return withNear(text, problem.near, texts);
    }
    case 'unknownMember':
      return fillTemplate(problems.unknownMember, { name: problem.name, known: problem.known.join(', ') });
    case 'noVersion':
    case 'noLines':
    case 'noObject':
    case 'noLine':
      return problems[problem.kind];
    default:
      return lineProblemText(problem, texts);
  }
}

/** What is wrong with one sample line. */
export function lineProblemText(problem: LineProblem, texts: TextTemplates): string {
  const { problems } = texts.logFormat;
  switch (problem.kind) {
    case 'unknownPart': {
      const text = fillTemplate(problems.unknownPart, {
        name: mark(problem.name),
        known: LINE_PARTS.map(mark).join(' '),
      });
      return withNear(text, problem.near === null ? null : mark(problem.near), texts);
    }
    case 'noTextBetween':
      return fillTemplate(problems.noTextBetween, { name: mark(problem.name), next: mark(problem.next) });
    case 'tooLong':
      return fillTemplate(problems.tooLong, { most: problem.most });
    case 'noText':
      return problems.noText;
    default:
      return fillTemplate(problems[problem.kind], { name: mark(problem.name) });
  }
}

function withNear(text: string, near: string | null, texts: TextTemplates): string {
  return near === null ? text : text + texts.betweenSentences + fillTemplate(texts.logFormat.problems.near, { near });
}

function mark(name: string): string {
  return `{${name}}`;
}
