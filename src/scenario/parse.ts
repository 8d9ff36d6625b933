import { fail, ok, type Result } from '#base/result.ts';
import { findScenarioNotes } from './checks/notes.ts';
import { findScenarioWarnings } from './checks/warnings.ts';
import { type DecodedFile, decodeFileText, parseLenientJson } from './json/json-text.ts';
import type { ScenarioProblem } from './problem.ts';
import { scenarioSchema } from './schema/schema.ts';
import { normalizeSpelling } from './schema/schema-walk.ts';
import type { Scenario } from './types.ts';
import { type ParsedScenario, validateScenario } from './validate.ts';

/** In practice, longer than the largest scenario that the other limits allow. */
const MAX_TEXT_LENGTH = 8_000_000;

/** A valid scenario, with warnings about things that probably do not do what the author intended. */
export interface ScenarioWithWarnings {
  readonly scenario: Scenario;
  readonly warnings: readonly ScenarioProblem[];
  /** Harmless members that have no effect. */
  readonly notes: readonly ScenarioProblem[];
}

/**
 * Parses a scenario from the text of a file or from already parsed JSON. Properties are returned in canonical order.
 * All problems are reported together, up to 20.
 */
export function parseScenario(input: unknown): ParsedScenario {
  if (typeof input !== 'string') return validateScenario(input);
  const read = parseScenarioText(input);
  return read.ok ? ok(read.value.scenario) : read;
}

/** Parses the text of a scenario file. Problems and warnings include their line and column. */
export function parseScenarioText(text: string): Result<ScenarioWithWarnings, readonly ScenarioProblem[]> {
  if (text.length > MAX_TEXT_LENGTH) {
    return fail([{ path: '', message: `the text has ${text.length} characters; the limit is ${MAX_TEXT_LENGTH}` }]);
  }
  // Node's `readFile` keeps a byte order mark in the text.
  const json = parseLenientJson(stripMarkdownFence(text.replace(/^\ufeff/, '')));
  if (!json.ok) return json;
  const { value, repeated, locate } = json.value;

  const warnings = [...repeated];
  let parsed = validateScenario(value);
  if (!parsed.ok) {
    const respelled = normalizeSpelling(scenarioSchema, value);
    if (respelled.notes.length > 0) parsed = validateScenario(respelled.value);
    warnings.push(...locate(respelled.notes));
  }
  if (!parsed.ok) return fail(locate(parsed.error));

  const scenario = parsed.value;
  warnings.push(...locate(findScenarioWarnings(scenario)));
  return ok({ scenario, warnings, notes: locate(findScenarioNotes(scenario)) });
}

/** In Slack, the fences share a line with the contents, so a word after the first one need not name a language. */
const OPENING_FENCE =
  /^[ \t]*(`{3,}|~{3,})(?:(?:json\w?|raft\w*|te?xt|plain\w*|ya?ml|js|sh|bash|md)\b|\w+(?=[ \t]*(?:$|[{#/])))?/im;

/**
 * Extracts the contents of a Markdown code block, as copied from a chat or wiki. The text before it becomes spaces, so
 * that positions stay correct.
 */
export function stripMarkdownFence(text: string): string {
  const opening = /^\s*[{/]/.test(text) ? null : OPENING_FENCE.exec(text);
  if (opening === null) return text;

  const from = opening.index + opening[0].length;
  const rest = text.slice(from);
  let closing = rest.search(new RegExp(`^[ \\t]*${opening[1]}`, 'm'));
  if (closing < 0) closing = rest.search(new RegExp(`(?<![\`~])${opening[1]}[ \\t]*$`, 'm'));
  return text.slice(0, from).replace(/[^\r\n]/g, ' ') + (closing < 0 ? rest : rest.slice(0, closing));
}

/** Parses a scenario file, detecting its encoding. */
export function parseScenarioFile(bytes: Uint8Array): Result<ScenarioWithWarnings, readonly ScenarioProblem[]> {
  const file = decodeFileText(bytes);
  return reportGuessedEncoding(parseScenarioText(file.text), file, 'warnings');
}

/** Adds to what was read from a file that its encoding is a guess, if it is. That may be the cause of its problems. */
export function reportGuessedEncoding<Read extends ScenarioWithWarnings>(
  read: Result<Read, readonly ScenarioProblem[]>,
  file: DecodedFile,
  severity: 'warnings' | 'notes',
): Result<Read, readonly ScenarioProblem[]> {
  if (file.guessed === null) return read;

  const problem = describeGuessedEncoding(file);
  if (!read.ok) return fail([problem, ...read.error]);
  return ok({ ...read.value, [severity]: [problem, ...read.value[severity]] });
}

function describeGuessedEncoding({ text, guessed }: DecodedFile): ScenarioProblem {
  const offset = text.search(/[^\0-\x7f]/);
  const lines = text.slice(0, offset).split('\n');
  const message = `this file is not in UTF-8 and was read as ${guessed}; if "${text[offset]}" is wrong here, save it as UTF-8`;
  return { path: '', message, line: lines.length, column: (lines.at(-1) ?? '').length + 1 };
}
