import { omit } from '#base/omit.ts';
import type { Line } from './language/lines.ts';

/** Tells an edit of Raft's listing from a program of the author's own, which is shown without any comparison. */

/** A comment that overrides the guess. As part of the text, it holds in links, in files and in the terminal. */
const CHOICE_COMMENT = /^# raftlight: (own program|edit)[ \t]*$\r?\n?/m;

/** An edit keeps at least this share of the listing's statements. */
const MIN_KEPT_SHARE = 0.5;

/** `aligned` is the program as a diff against the listing. */
export function isOwnProgram(text: string, aligned: readonly Line[]): boolean {
  const choice = CHOICE_COMMENT.exec(text)?.[1];
  if (choice !== undefined) return choice === 'own program';

  const listed = aligned.filter(
    ({ addedBy, statement }) => addedBy?.kind !== 'edit' && statement.kind !== 'declaration',
  );
  const kept = listed.filter(({ removedBy }) => removedBy === undefined);
  return kept.length < MIN_KEPT_SHARE * listed.length;
}

/** The comment goes last, so that all lines keep their numbers. */
export function withAuthorship(text: string, isOwn: boolean): string {
  return `${text.replace(CHOICE_COMMENT, '').trimEnd()}\n\n# raftlight: ${isOwn ? 'own program' : 'edit'}\n`;
}

/** Drops all that refers to the listing, except for the IDs, which stored breakpoints name. */
export function toOwnLines(aligned: readonly Line[]): Line[] {
  return aligned
    .filter(({ removedBy }) => removedBy === undefined)
    .map((line) => ({ ...omit(line, 'addedBy'), isOutcome: false, isOwn: true }));
}
