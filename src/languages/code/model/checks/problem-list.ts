import {
  type CodeProblem,
  createProblem,
  type Position,
  type ProblemKind,
  type ProblemValues,
} from '../language/problems.ts';

/** Bounds the work and the output for a text that is no program at all. */
const MAX_PROBLEMS = 100;

/** Collects errors or warnings, one for each place. */
export class ProblemList {
  private readonly problems: CodeProblem[] = [];
  private readonly uncertainNames: ReadonlySet<string>;

  /** Nothing is reported about `uncertainNames`, which a line with a syntax error may define. */
  constructor(uncertainNames: ReadonlySet<string>, known: readonly CodeProblem[] = []) {
    this.uncertainNames = uncertainNames;
    for (const problem of known) this.add(problem);
  }

  /** Whether a problem with this name would be kept. */
  accepts(name: string): boolean {
    return this.problems.length < MAX_PROBLEMS && !this.uncertainNames.has(name);
  }

  report(kind: ProblemKind, values: ProblemValues, at: Position): void {
    const { name = '' } = values;
    if (this.accepts(String(name))) this.add(createProblem(kind, values, at));
  }

  toSorted(): CodeProblem[] {
    return this.problems.toSorted((a, b) => a.line - b.line || a.column - b.column);
  }

  private add(problem: CodeProblem): void {
    const isRepeated = this.problems.some(({ line, column }) => line === problem.line && column === problem.column);
    if (!isRepeated && this.problems.length < MAX_PROBLEMS) this.problems.push(problem);
  }
}
