/**
 * A problem in a scenario: where it is (a path such as `actions[3].server`, empty for the root) and what was expected.
 */
export interface ScenarioProblem {
  readonly path: string;
  readonly message: string;
  /** The position in the source text, if the scenario was parsed from text. Line and column start at 1. */
  readonly line?: number;
  readonly column?: number;
}

/** Further problems are not reported, because the first ones usually explain the rest. */
export const MAX_PROBLEMS = 20;

export type JsonPath = readonly (string | number)[];

/** `['actions', 3, 'server']` becomes `actions[3].server`. */
export function formatJsonPath(path: JsonPath): string {
  let text = '';
  for (const part of path) {
    if (typeof part === 'number') text += `[${part}]`;
    else if (/^[A-Za-z_][A-Za-z0-9_]*$/.test(part)) text += text === '' ? part : `.${part}`;
    else text += `[${JSON.stringify(part.slice(0, 40))}]`;
  }
  return text;
}

/** Formats a problem as one line, starting with its position. */
export function formatScenarioProblem({ path, message, line, column }: ScenarioProblem): string {
  const position = line === undefined ? '' : `line ${line}, column ${column}: `;
  return path === '' ? position + message : `${position}${path}: ${message}`;
}

/** Collects problems, up to `MAX_PROBLEMS`. */
export class ProblemCollector {
  readonly list: ScenarioProblem[] = [];

  add(path: JsonPath, message: string): void {
    if (this.list.length < MAX_PROBLEMS) this.list.push({ path: formatJsonPath(path), message });
  }
}
