import type { EntryReference } from '#analysis/questions/instructions.ts';
import { assert } from '#base/assert.ts';
import { isValidKey } from '#engine/cluster/parse-command.ts';
import { LEADER_PLACEHOLDER } from '#engine/simulation/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import { LIMITS } from '#scenario/schema/schema.ts';
import type { Spelling, SpellingPart } from '../spelling.ts';
import { type Captures, MARKERS, NO_CAPTURES } from './captures.ts';
import { type Reading, readEntry } from './entry-syntax.ts';
import { parseCount, type Token } from './tokens.ts';
import { FOLLOWER_VARIABLES, readVariable, VARIABLES } from './variables.ts';
import { findServer, isKeyword, isUnreservedWord } from './vocabulary.ts';

type Match = Reading<Captures>;
type SlotReading = Reading<Partial<Captures>>;

const ROLES = ['follower', 'candidate', 'leader'];
const TITLES = ['server', 'node', 'peer', ...ROLES];

/** Matches spellings against the clause that begins at one token of a line. It finds all readings, not the first. */
export class ClauseMatcher {
  /** The position of the first token that the latest spelling has not got past. */
  furthest: number;
  private readonly tokens: readonly Token[];
  private readonly names: readonly string[];
  private readonly start: number;
  private readonly previousTopic: readonly ServerId[];
  private readonly slots = new Map<string, readonly SlotReading[]>();

  constructor(tokens: readonly Token[], names: readonly string[], start: number, previousTopic: readonly ServerId[]) {
    this.tokens = tokens;
    this.names = names;
    this.start = start;
    this.previousTopic = previousTopic;
    this.furthest = start;
  }

  match(spelling: Spelling): Match[] {
    const matches: Match[] = [];
    this.furthest = this.start;
    this.matchFrom(spelling, 0, { value: NO_CAPTURES, end: this.start }, (match) => matches.push(match));
    return matches;
  }

  private matchFrom(spelling: Spelling, index: number, before: Match, onMatch: (match: Match) => void): void {
    this.furthest = Math.max(this.furthest, before.end);
    const part = spelling[index];
    // Nearly every spelling fails at a word, so this saves most allocations.
    if (part?.type === 'word' && !this.isWord(before.end, part.name)) return;

    if (part === undefined) onMatch(before);
    else this.matchPart(part, before, (match) => this.matchFrom(spelling, index + 1, match, onMatch));
  }

  private matchPart(part: SpellingPart, before: Match, onMatch: (match: Match) => void): void {
    const { value, end } = before;
    switch (part.type) {
      case 'word': {
        const isName = !part.isReserved && findServer(this.names, this.tokens[end]?.word ?? '') !== null;
        return onMatch({ value: isName ? { ...value, shadowsName: true } : value, end: end + 1 });
      }
      case 'marker':
        assert(part.name in MARKERS, 'a spelling has only known markers');
        return onMatch({ value: { ...value, ...MARKERS[part.name] }, end });
      case 'choice':
        for (const option of part.options) this.matchFrom(option, 0, before, onMatch);
        return;
      case 'slot': {
        const key = `${part.name} ${end}`;
        const readings = this.slots.get(key) ?? this.readSlot(part.name, end);
        this.slots.set(key, readings);
        for (const reading of readings) onMatch({ value: { ...value, ...reading.value }, end: reading.end });
      }
    }
  }

  private isWord(position: number, word: string): boolean {
    return this.tokens[position]?.stems.includes(word) === true;
  }

  private skip(position: number, word: string): number {
    return this.isWord(position, word) ? position + 1 : position;
  }

  /** A slot in the singular takes one server, and in the plural a list. */
  private readSlot(slot: string, start: number): SlotReading[] {
    const { text = '', word = '' } = this.tokens[start] ?? {};
    const fitsNumber = ({ value }: Reading<readonly ServerId[]>): boolean => slot.endsWith('s') || value.length === 1;

    switch (slot) {
      case 'subject':
      case 'subjects':
        return this.readTopic(start)
          .filter(fitsNumber)
          .flatMap((topic) => this.readAttempt(topic));
      // The grammatical subject is the other party, as in "B receives x from A".
      case 'actor':
      case 'actors':
        return this.readTopic(start)
          .filter(fitsNumber)
          .map(({ value, end }) => ({ value: { others: value, topic: value }, end }));
      // In "B and C replicate x", only the plural tells the recipients from the sender of "B replicates x".
      case 'pluralActors':
        return this.readSlot('actors', start).filter(
          ({ value, end }) => (value.others?.length ?? 0) > 1 && this.tokens[end]?.stems.length === 1,
        );
      case 'server':
      case 'servers':
        return capture('subjects', this.readServers(start).filter(fitsNumber));
      case 'other':
      case 'others':
        return capture('others', this.readServers(start).filter(fitsNumber));
      case 'groups':
        return capture(
          'groups',
          this.readGroups(start).filter(({ value }) => value.length > 1),
        );
      case 'groupsWithAnd':
        return capture('groups', this.readGroupsWithAnd(start));
      case 'exceptions':
        return capture('except', this.readServers(start));
      case 'entry':
        return readEntry(this.tokens, start, this.names).map(({ value, end }) => captureEntries([value], start, end));
      case 'entries':
        return this.readEntries(start).map(({ value, end }) => captureEntries(value, start, end));
      case 'newEntries':
        return capture('entries', this.readNewEntries(start));
      // Tells the order "add D" from the end of "A wins and adds D".
      case 'noSubject':
        if (this.previousTopic.length > 0) return [];
        return [{ value: {}, end: start }];
      case 'term':
        if (!/^[1-9]\d*$/.test(word) || Number(word) > LIMITS.term) return [];
        return [{ value: { term: Number(word) }, end: start + 1 }];
      case 'variable':
        return capture('variable', readVariable(this.tokens, start, VARIABLES));
      case 'followerVariable':
        return capture('variable', readVariable(this.tokens, start, FOLLOWER_VARIABLES));
      case 'key':
        if (!isValidKey(text)) return [];
        return [{ value: { key: text, isKeyReserved: isKeyword(word) }, end: start + 1 }];
      // In "what is x?", only a word without another meaning is a key.
      case 'plainKey': {
        const isVariable = readVariable(this.tokens, start, VARIABLES).length > 0;
        const isTaken =
          isVariable || isKeyword(word) || isUnreservedWord(word) || findServer(this.names, word) !== null;
        return isTaken ? [] : this.readSlot('key', start);
      }
      default:
        throw new Error(`a spelling has the unknown slot {${slot}}`);
    }
  }

  private readTopic(start: number): Reading<readonly ServerId[]>[] {
    const readings: Reading<readonly ServerId[]>[] = this.readServers(start);
    if (this.previousTopic.length > 0) readings.push({ value: this.previousTopic, end: start });
    if (this.isWord(start, 'all') || this.isWord(start, 'everyone')) {
      const end = this.skip(this.skip(start + 1, 'servers'), 'nodes');
      readings.push({ value: this.names.map((_, index) => index + 1), end });
    }
    return readings;
  }

  private readAttempt({ value: topic, end }: Reading<readonly ServerId[]>): SlotReading {
    const verb = this.skip(end, 'then');
    const isAttempt = (this.isWord(verb, 'try') || this.isWord(verb, 'attempt')) && this.isWord(verb + 1, 'to');
    return { value: { subjects: topic, topic, isAttempt }, end: isAttempt ? verb + 2 : verb };
  }

  /** In "A sends a heartbeat" and "is B a candidate?", the word "a" is not the server A. */
  private isArticle(position: number): boolean {
    if (this.tokens[position]?.text !== 'a') return false;

    const noun = this.tokens[position + 1]?.word ?? '';
    const followsServer = findServer(this.names, this.tokens[position - 1]?.word ?? '') !== null;
    return noun === 'heartbeat' || (followsServer && ROLES.includes(noun));
  }

  private readServer(start: number): Reading<ServerId> | null {
    const token = this.tokens[start];
    if (token === undefined) return null;

    if (this.isArticle(start)) return null;

    // If a server is called "leader", as in Figure 7, only "the leader" is whoever leads.
    const namesake = findServer(this.names, 'leader');
    if (namesake !== null && token.word === 'leader')
      return { value: token.isDefinite ? LEADER_PLACEHOLDER : namesake, end: start + 1 };

    const hasTitle = TITLES.some((title) => this.isWord(start, title));
    const position = hasTitle ? start + 1 : start;
    const word = this.tokens[position]?.word ?? '';
    const isNumbered = hasTitle && this.names.includes(`S${word}`);
    const server = findServer(this.names, isNumbered ? `S${word}` : word);
    if (server !== null) return { value: server, end: position + 1 };
    return token.word === 'leader' ? { value: LEADER_PLACEHOLDER, end: start + 1 } : null;
  }

  private skipConjunction(position: number): number {
    return this.skip(this.skip(position, ','), 'and');
  }

  /** Returns every prefix of a list of servers, because its rest may be the subject of the next clause. */
  private readServers(start: number): Reading<ServerId[]>[] {
    const readings: Reading<ServerId[]>[] = [];
    let servers: ServerId[] = [];
    let next = this.readServer(start);
    while (next !== null && !servers.includes(next.value)) {
      servers = [...servers, next.value];
      // "A (the leader)" is one server.
      const isApposition = this.readServer(next.end)?.value === LEADER_PLACEHOLDER;
      readings.push({ value: servers, end: next.end });
      if (isApposition) readings.push({ value: servers, end: next.end + 1 });
      next = this.readServer(this.skipConjunction(isApposition ? next.end + 1 : next.end));
    }
    return readings;
  }

  private readGroups(start: number): Reading<ServerId[][]>[] {
    return this.readServers(start).flatMap(({ value: group, end }) => {
      if (!this.isWord(end, '|')) return [{ value: [group], end }];
      this.furthest = Math.max(this.furthest, end + 1);
      return this.readGroups(end + 1).map((rest) => ({ value: [group, ...rest.value], end: rest.end }));
    });
  }

  /** Reads "A B and C D E". In "A, B and C", the "and" may only end a list, so that is no reading. */
  private readGroupsWithAnd(start: number): Reading<ServerId[][]>[] {
    let group: ServerId[] = [];
    const groups = [group];
    let end = start;
    let hasComma = false;

    for (let next = this.readServer(start); next !== null; next = this.readServer(this.skipConjunction(end))) {
      if (end > start && this.isWord(this.skip(end, ','), 'and')) {
        group = [];
        groups.push(group);
      }
      hasComma ||= this.isWord(end, ',');
      group.push(next.value);
      end = next.end;
    }

    const mayBeList = group.length === 1 && (hasComma || groups.length > 2);
    if (groups.length < 2 || mayBeList) return [];
    return [{ value: groups, end }];
  }

  /** Reads "3 entries" or "two more commands". */
  private readNewEntries(start: number): Reading<EntryReference[]>[] {
    const { word = '', column = 1 } = this.tokens[start] ?? {};
    const length = parseCount(word);
    const noun = this.skip(this.skip(start + 1, 'more'), 'new');
    if (length === null || !(this.isWord(noun, 'entry') || this.isWord(noun, 'command'))) return [];

    const entry: EntryReference = { by: 'new', source: { text: word, column } };
    return [{ value: Array.from({ length }, () => entry), end: noun + 1 }];
  }

  /** Takes no ordinary words, or "A appends x and sleeps" would append two entries. */
  private readEntries(start: number): Reading<EntryReference[]>[] {
    return readEntry(this.tokens, start, this.names).flatMap(({ value: entry, end }) => {
      if (entry.by === 'command' && entry.isOrdinaryWord === true) return [];
      const next = this.skipConjunction(end);
      const readings: Reading<EntryReference[]>[] = [{ value: [entry], end }];
      if (next === end) return readings;

      for (const rest of this.readEntries(next)) readings.push({ value: [entry, ...rest.value], end: rest.end });
      return readings;
    });
  }
}

function captureEntries(entries: readonly EntryReference[], start: number, end: number): SlotReading {
  return { value: { entries, entriesSpan: { start, end } }, end };
}

function capture<Name extends keyof Captures>(name: Name, readings: readonly Reading<Captures[Name]>[]): SlotReading[] {
  return readings.map(({ value, end }) => ({ value: { [name]: value }, end }));
}
