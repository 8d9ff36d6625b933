import { parseActionShorthand } from '#scenario/links/action-shorthand.ts';

/** Finds Raftlight links in text as people, mail programs and learning platforms write it. */

/** Stands for a link while the text around it is split into cells. */
export const PLACEHOLDER = '\0';

/** A word that may hold a link. HTML writes `&` as `&amp;`. Which of its commas separate cells is decided later. */
const WORD = /[^\s"“”;|<>()[\]\0]+(?:(?<=&amp);[^\s"“”;|<>()[\]\0]*)*/g;
/** Mail programs may have encoded the `#/`. */
const LINK_PATH = /(?:#|%(?:25)?23)(?:\/|%(?:25)?2F)?(?:run|scene|list|task|build|search)\b/i;
const SCHEME = /(?:https?|file):\/\//i;
/** Within `do=`, a comma is followed by an action such as `crash-S1@1s`. */
const ACTION = /^[a-z]+-[\w/-]+(?:@e?[\d.]+\w*)?(?:&|$)/;

export interface MaskedText {
  /** The text with a placeholder for each link. */
  readonly masked: string;
  /** The links as they are written, in order. */
  readonly links: readonly string[];
}

export function maskLinks(text: string): MaskedText {
  const links: string[] = [];
  const plain = joinWrappedLinks(text.replace(/\r\n?/g, '\n').replaceAll(PLACEHOLDER, ''));
  const masked = plain.replace(WORD, (word: string, start: number) => {
    const isQuoted = plain[start - 1] === '"' && plain[start + word.length] === '"';
    return maskWord(word, isQuoted, links);
  });
  return { masked, links };
}

/** Returns the different links among those of one submission, without the markup and the words that touch them. */
export function cleanLinks(written: readonly string[]): string[] {
  // Moodle drops a line break without a space, so "Thanks" can follow a link's last time.
  const cleaned = written.map((link) => link.replaceAll('&amp;', '&').replace(/(@[\d.]+m?s)\p{Lu}\p{L}*$/u, '$1'));
  return [...new Set(cleaned)];
}

/** Replaces each link in a word by the placeholder, and appends it to `links`. */
function maskWord(word: string, isQuoted: boolean, links: string[]): string {
  if (!LINK_PATH.test(word)) return word;

  const masked: string[] = [];
  const parts = word.split(',');
  for (let part = parts.shift(); part !== undefined; part = parts.shift()) {
    if (!LINK_PATH.test(part)) {
      masked.push(part);
      continue;
    }

    let text = part;
    while (parts[0] !== undefined && continuesLink(text, parts[0], isQuoted)) text += `,${parts.shift()}`;

    // Without a space, a label can touch the address, as in `Ada:https://`.
    const start = Math.max(0, text.search(SCHEME));
    const found = splitTouchingLinks(text.slice(start));
    masked.push(text.slice(0, start) + PLACEHOLDER.repeat(found.length));
    links.push(...found);
  }
  return masked.join(',');
}

/** Only a handwritten link has commas of its own, and only a spreadsheet puts it in quotes for that. */
function continuesLink(link: string, next: string, isQuoted: boolean): boolean {
  if (!link.includes('?') || LINK_PATH.test(next)) return false;
  return isQuoted || /&\w+=/.test(next) || (/[?&]do=[^&]*$/.test(link) && isAction(next));
}

/** Without a time, an action looks like the name of a task, which follows the link in a grade book. */
function isAction(text: string): boolean {
  return ACTION.test(text) && (text.includes('@') || /-S\d/i.test(text) || parseActionShorthand(text, 1).ok);
}

/** An address before the first `#` is a redirect, such as a mail filter's, and belongs to the link. */
function splitTouchingLinks(text: string): string[] {
  const links: string[] = [];
  for (const part of text.split(new RegExp(`(?=${SCHEME.source})`, 'i'))) {
    const previous = links.at(-1);
    const startsLink = previous === undefined || (LINK_PATH.test(previous) && LINK_PATH.test(part));
    if (startsLink) links.push(part);
    else links[links.length - 1] = previous + part;
  }
  return links;
}

/** A generated link that reaches the end of its line. */
const LINK_AT_LINE_END = /#\/run\/v[\w.?&=-]*$/;
/** Such a link ends with the checksum of its run, or with that of a further part. */
const WHOLE_LINK = /^#\/run\/v\d+\.[\w-]+\.[0-9a-f]{8}(?:[?&]\w+=[\w-]+[0-9a-f]{8})*$/;
/** A mail program may have quoted the line. */
const CONTINUATION = /^[> ]*([\w.?&=-]+)(.*)$/;

/**
 * Moves the rest of a wrapped link up to its first line, and leaves the following lines empty. Lines are joined only if
 * that completes the link, so that a name below a link that is cut off keeps its row.
 */
function joinWrappedLinks(text: string): string {
  const lines = text.split('\n');
  for (const [first, line] of lines.entries()) {
    const start = line.trimEnd();
    let link = LINK_AT_LINE_END.exec(start)?.[0];
    let appended = '';

    for (let next = first + 1; link !== undefined; next++) {
      const [, fragment, rest = ''] = CONTINUATION.exec(lines[next]?.trimEnd() ?? '') ?? [];
      if (fragment === undefined || (WHOLE_LINK.test(link) && !/^[?&]/.test(fragment))) break;

      link += fragment;
      appended += fragment;
      if (WHOLE_LINK.test(link)) {
        lines[first] = start + appended + rest;
        lines.fill('', first + 1, next + 1);
      }
      if (rest !== '') break;
    }
  }
  return lines.join('\n');
}
