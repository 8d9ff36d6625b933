import { diffArrays } from 'diff';
import { at } from '#base/assert.ts';
import { hash64 } from '#base/hash.ts';
import { weakMemoize } from '#base/memoize.ts';
import type { Change, Line } from './language/lines.ts';
import type { SourceLine } from './language/source-text.ts';
import { tokenize } from './language/tokens.ts';

/**
 * Returns a program's lines as a diff against Raft's. An unchanged line keeps its ID and annotations, a changed one takes
 * the ID of the line that it replaces, and Raft's missing lines stand in between as removed. None of this affects a run.
 */
export function alignLines(raft: readonly Line[], own: readonly SourceLine[]): Line[] {
  const ownKeys = listKeys(own);
  const lines: Line[] = [];
  let raftIndex = 0;
  let ownIndex = 0;
  let change: Change = { kind: 'edit' };
  let replaceable: Line[] = [];

  for (const { added, removed, value: keys } of diffArrays(getRaftKeys(raft), ownKeys)) {
    for (const key of keys) {
      if (removed) {
        const line = at(raft, raftIndex++);
        replaceable.push(line);
        lines.push({ ...line, removedBy: change });
      } else if (added) {
        const occurrence = ownKeys.slice(0, ownIndex).filter((other) => other === key).length;
        const line = at(own, ownIndex++);
        const replaced = findReplaced(line, replaceable);
        replaceable = replaceable.filter((other) => other !== replaced);

        const id = replaced?.id ?? `own.${hash64(`${occurrence} ${key}`)}`;
        const { rule } = replaced ?? lines.at(-1) ?? at(raft, 0);
        lines.push({ ...line, id, rule, holdsFor: null, isOutcome: replaced?.isOutcome ?? false, addedBy: change });
      } else {
        lines.push({ ...at(raft, raftIndex++), ...at(own, ownIndex++) });
        change = { kind: 'edit' };
        replaceable = [];
      }
    }
  }
  return lines;
}

type PlainLine = Pick<Line, 'depth' | 'code' | 'statement'>;

/** A key ignores spacing and spelling. It includes the function, because lines such as `persist()` stand in many. */
function listKeys(lines: readonly PlainLine[]): string[] {
  let owner = '';

  return lines.map(({ depth, code }) => {
    const words = tokenize(code, 1).map(({ text }) => text);
    if (depth === 0) owner = words[1] ?? '';
    return `${owner} ${depth} ${words.join(' ')}`;
  });
}

const getRaftKeys = weakMemoize(listKeys);

/** Prefers the same code at another depth, and then a line that begins with the same name or keyword. */
function findReplaced(line: PlainLine, candidates: readonly Line[]): Line | undefined {
  const getStart = ({ code }: PlainLine): string | undefined => /^(?:on |def |declare )?[\w.]*/.exec(code)?.[0];
  return (
    candidates.find(({ code }) => code === line.code) ?? candidates.find((each) => getStart(each) === getStart(line))
  );
}
