import { expandNumber } from './vocabulary.ts';

const ADDED_SERVER =
  /\badd(?:s|ed|ing)? +(?:the +)?(?:(?:server|node) +)?["“'‘`]?([\p{L}\p{N}_-]+)["”'’`]?(?= *(?:$|[,.;]|and\b|then\b|as +(?:a +)?learner|to +(?:the +)?c))/giu;
const JOINING_SERVER = /(?<![\p{L}\p{N}_-])([\p{L}\p{N}_-]+) +(?:join(?:s|ed)?|(?:is|was|be|gets) +added)\b/giu;

/** Lists the names that a line adds to the cluster. It need not be readable otherwise. */
export function listAddedServers(text: string): string[] {
  const matches = [...text.matchAll(ADDED_SERVER), ...text.matchAll(JOINING_SERVER)];
  return matches.map(([, written = '']) => expandNumber(written));
}
