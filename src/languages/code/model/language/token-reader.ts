import { at } from '#base/assert.ts';
import { TOKEN_ADVICE } from './advice.ts';
import { CodeError, type Position, type ProblemKind } from './problems.ts';
import type { Identifier } from './syntax.ts';
import { isName, isString, type Token } from './tokens.ts';

/** A cursor over the tokens of one statement. */
export class TokenReader {
  /** The mistakes after which parsing could go on. Any other is thrown. */
  readonly errors: CodeError[] = [];
  protected readonly tokens: readonly Token[];
  protected index = 0;

  constructor(tokens: readonly Token[]) {
    this.tokens = tokens;
  }

  protected parseList<Item>(closing: string, parseItem: () => Item): Item[] {
    const items: Item[] = [];
    while (this.next !== closing && this.next !== '') {
      items.push(parseItem());
      if (!this.accept(',')) break;
    }
    this.expect(closing);
    return items;
  }

  protected parseName(): Identifier {
    const identifier = { name: this.next, at: this.position };
    if (!isName(identifier.name)) this.failAtNext('expectedName', {});
    this.index++;
    return identifier;
  }

  /** The text of the next token, or an empty string at the end. */
  protected get next(): string {
    return this.tokens[this.index]?.text ?? '';
  }

  protected get afterNext(): string {
    return this.tokens[this.index + 1]?.text ?? '';
  }

  protected get position(): Position {
    const last = at(this.tokens, this.tokens.length - 1);
    return this.tokens[this.index] ?? { line: last.line, column: last.column + last.text.length };
  }

  /** Consumes these tokens if all of them come next. */
  protected accept(...texts: readonly string[]): boolean {
    const areNext = texts.every((text, offset) => this.tokens[this.index + offset]?.text === text);
    if (areNext) this.index += texts.length;
    return areNext;
  }

  protected acceptOneOf<Text extends string>(texts: readonly Text[]): Text | undefined {
    const { next } = this;
    const found = texts.find((text) => text === next);
    if (found !== undefined) this.index++;
    return found;
  }

  protected expect(expected: string): void {
    if (!this.accept(expected)) this.failAtNext('expected', { expected });
  }

  protected failAtNext(kind: ProblemKind, values: Readonly<Record<string, string>>): never {
    const advice = TOKEN_ADVICE.get(this.next);
    if (advice !== undefined) throw new CodeError(advice.kind, advice.values, this.position);
    throw new CodeError(isString(this.next) ? 'string' : kind, values, this.position);
  }
}
