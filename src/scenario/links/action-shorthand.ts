import { findClosestName } from '#base/closest-name.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { parseDurationMs, US_PER_MS } from '#base/time.ts';
import type { ScheduledActionJson } from '../types.ts';

/**
 * The shorthand for actions in hand-written links: `crash-S1@300ms,cut-off-S2@1s` (docs/reference/links.md). Only the
 * syntax is parsed here. Whether the named servers exist is checked by the normal scenario validation.
 */

const MAX_TIME_MS = 3_600_000;
/** An action without a time follows the previous one after this delay, which leaves room for an election. */
const DEFAULT_GAP_MS = 500;

/** Parses a time in a link into milliseconds, rounded to the microsecond. Accepts a decimal comma. Null if invalid. */
export function parseLinkTimeMs(written: string): number | null {
  const ms = parseDurationMs(written.replace(',', '.'));
  return ms === null || ms > MAX_TIME_MS ? null : Math.round(ms * US_PER_MS) / US_PER_MS;
}

type Members = { readonly [member: string]: unknown };
type FormParser = (parts: readonly string[], servers: readonly string[]) => Members;

const SERVER = '(s\\d|leader)';
const SERVERS = '((?:s\\d|leader)(?: (?:s\\d|leader))*)';
const MESSAGE = '([sc]\\d) ([sc]\\d) (\\d+(?:\\.\\d+)?)';
const normalizeName = (word = ''): string => (word.toLowerCase() === 'leader' ? 'leader' : word.toUpperCase());
const normalizeNames = (words = ''): string[] => words.trim().split(' ').map(normalizeName);
const nameMessage = ([from, to, number = '']: readonly string[]): string =>
  `${normalizeName(from)}>${normalizeName(to)}#${number}`;

/** The keyword of each action on a single server. */
const SERVER_ACTIONS: { readonly [word: string]: Members } = {
  crash: { do: 'crash' },
  restart: { do: 'restart' },
  freeze: { do: 'pause' },
  resume: { do: 'resume' },
  wipe: { do: 'wipe' },
  'time-out': { do: 'fireTimer', timer: 'election' },
  heartbeat: { do: 'fireTimer', timer: 'heartbeat' },
  snapshot: { do: 'snapshot' },
};
const MESSAGE_ACTIONS = ['drop', 'hold', 'release', 'deliver', 'duplicate'];
const COMMANDS = ['set', 'get', 'add', 'delete', 'cas'];
const FIRST_WORDS = [
  ...Object.keys(SERVER_ACTIONS),
  'cut',
  'restore',
  'partition',
  'shorten',
  'remove',
  'retry',
  ...MESSAGE_ACTIONS,
  ...COMMANDS,
];

/** The words that scripts and the page have for an action, and its keyword in a link. */
const SYNONYMS: readonly (readonly [RegExp, string])[] = [
  [/^(?:heal|restore|reconnect)\b(?!.*\bs\d s\d)/, 'restore-all'],
  [/^(?:isolate|disconnect)\b/, 'cut-off'],
  [/^(?:kill|stop)\b/, 'crash'],
  [/^pause\b/, 'freeze'],
];

/** The pattern and parser of each action form. Words are separated by single spaces. */
const FORMS: readonly (readonly [string, FormParser])[] = [
  ...Object.entries(SERVER_ACTIONS).map(([word, action]): [string, FormParser] => [
    `${word.replace('-', ' ?')} ${SERVER}`,
    ([server]) => ({ ...action, server: normalizeName(server) }),
  ]),
  ['time ?out (c\\d)', ([client]) => ({ do: 'timeOut', client: normalizeName(client) })],
  [
    `retry (c\\d)(?: at ${SERVER})?`,
    ([client, server]) => ({
      do: 'retry',
      client: normalizeName(client),
      ...(server && { server: normalizeName(server) }),
    }),
  ],
  [
    `(?:cut ?off|partition) ${SERVERS}`,
    ([some], servers) => {
      const group = normalizeNames(some);
      return { do: 'partition', groups: [group, servers.filter((server) => !group.includes(server))] };
    },
  ],
  [
    'partition ([^/]+(?:/[^/]+)+)',
    ([groups = '']) => ({ do: 'partition', groups: groups.split('/').map(normalizeNames) }),
  ],
  ['(?:restore|heal)(?: ?all)?', () => ({ do: 'healAll' })],
  [
    `(cut|restore|heal) ${SERVER}( to)? ${SERVER}`,
    ([word = '', from, oneWay, to]) => ({
      do: word.toLowerCase() === 'cut' ? 'cut' : 'heal',
      from: normalizeName(from),
      to: normalizeName(to),
      ...(oneWay === undefined && { both: true }),
    }),
  ],
  [
    `(${MESSAGE_ACTIONS.join('|')}) ${MESSAGE}`,
    ([word = '', ...message]) => ({ do: word.toLowerCase(), message: nameMessage(message) }),
  ],
  [`shorten ${MESSAGE} to (\\d+)`, (parts) => ({ do: 'shorten', message: nameMessage(parts), keep: Number(parts[3]) })],
  [
    `(add|remove) server (s\\d)(?: at ${SERVER})?`,
    ([word = '', member, leader = 'leader']) => {
      const verb = word.toLowerCase();
      return { do: `${verb}Server`, server: normalizeName(leader), [verb]: normalizeName(member) };
    },
  ],
  [
    `(${COMMANDS.join('|')}) (.+?)(?: at (s\\d|leader|any))?(?: by (c\\d))?`,
    ([word = '', rest = '', server, client = 'C1']) => ({
      do: 'submit',
      client: normalizeName(client),
      command: `${word.toLowerCase()} ${rest}`,
      ...(server?.toLowerCase() !== 'any' && { server: normalizeName(server ?? 'leader') }),
    }),
  ],
];

/**
 * Why an action could not be parsed: an invalid time, or invalid words. `meant` is the keyword closest to the first
 * word.
 */
export type ActionShorthandError = { readonly kind: 'time' } | { readonly kind: 'act'; readonly meant: string | null };

/** Parses one action for a cluster of this many servers. `afterMs` is the time of the previous action. */
export function parseActionShorthand(
  written: string,
  servers: number,
  afterMs = 0,
): Result<ScheduledActionJson, ActionShorthandError> {
  const [what = '', when, ...more] = written.split('@');
  const event = /^\s*e(?:vent)?-?(\d{1,9})\s*$/i.exec(when ?? '')?.[1];
  const at = when === undefined ? afterMs + DEFAULT_GAP_MS : parseLinkTimeMs(when);
  if (more.length > 0 || (event === undefined && at === null)) return fail({ kind: 'time' });
  const trigger: object = event === undefined ? { at } : { afterStep: Number(event) };
  const words = what.replace(/[-\s_+:=]+/g, ' ').trim();
  const names = Array.from({ length: servers }, (_, index) => `S${index + 1}`);
  for (const [form, read] of FORMS) {
    const parts = new RegExp(`^${form}$`, 'i').exec(words)?.slice(1);
    if (parts !== undefined) return ok({ ...trigger, ...read(parts, names) } as ScheduledActionJson);
  }
  return fail({ kind: 'act', meant: suggestKeyword(words.toLowerCase()) });
}

function suggestKeyword(words: string): string | null {
  const synonym = SYNONYMS.find(([pattern]) => pattern.test(words));
  if (synonym !== undefined) return synonym[1];

  const [first = ''] = words.split(' ');
  return FIRST_WORDS.includes(first) ? null : findClosestName(first, FIRST_WORDS);
}

/**
 * Formats actions as a comma-separated list that `parseActionShorthand` can read. Null if any action has no shorthand.
 */
export function formatActionsShorthand(actions: readonly ScheduledActionJson[], servers: number): string | null {
  const texts: string[] = [];
  for (const action of actions) {
    const text = `${formatActionWords(action)}@${action.at === undefined ? `e${action.afterStep ?? ''}` : `${action.at}ms`}`;
    const read = parseActionShorthand(text, servers);
    const shorter = text.replace(/^partition-([^/]+)\/[^/@]+@/, 'cut-off-$1@');
    if (!read.ok || !isSame(read.value, action)) return null;
    const short = parseActionShorthand(shorter, servers);
    texts.push(short.ok && isSame(short.value, action) ? shorter : text);
  }
  // The page cuts and restores a link as two one-way actions, so merge such pairs.
  return texts.join(',').replace(/\b(cut|restore)-(S\d)-to-(S\d)(@[^,]+),\1-\3-to-\2\4(?=,|$)/g, '$1-$2-$3$4');
}

function isSame(first: object, second: object): boolean {
  const sorted = (members: object): string =>
    JSON.stringify(Object.entries(members).sort(([a], [b]) => (a < b ? -1 : 1)));
  return sorted(first) === sorted(second);
}

function formatActionWords(action: ScheduledActionJson): string {
  switch (action.do) {
    case 'partition':
      return `partition-${action.groups.map((group) => group.join('-')).join('/')}`;
    case 'healAll':
      return 'restore-all';
    case 'cut':
    case 'heal': {
      const verb = action.do === 'cut' ? 'cut' : 'restore';
      const direction = action.both === true ? '' : '-to';
      return `${verb}-${action.from}${direction}-${action.to}`;
    }
    case 'submit': {
      const at = action.server === 'leader' ? '' : `-at-${action.server ?? 'any'}`;
      const by = action.client === 'C1' ? '' : `-by-${action.client}`;
      return `${action.command.replaceAll(' ', '-')}${at}${by}`;
    }
    case 'addServer':
    case 'removeServer': {
      const change = action.do === 'addServer' ? `add-server-${action.add}` : `remove-server-${action.remove}`;
      return action.server === 'leader' ? change : `${change}-at-${action.server}`;
    }
    default: {
      if ('message' in action) {
        const message = action.message.replace(/[>#]/g, '-');
        const kept = 'keep' in action ? `-to-${action.keep}` : '';
        return `${action.do}-${message}${kept}`;
      }

      const members: Members = action;
      const matches = ([, { do: what, timer }]: [string, Members]): boolean =>
        what === action.do && timer === members['timer'];
      const verb = Object.entries(SERVER_ACTIONS).find(matches)?.[0] ?? '';
      return `${verb}-${String(members['server'])}`;
    }
  }
}
