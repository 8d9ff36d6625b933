import { US_PER_SECOND } from '../../../../base/time.ts';
import { type Count, type Fact, kept, sumOf } from '../recording.ts';
import { type Draft, type LogStream, serverOf } from './log-stream.ts';

/**
 * Keeps what very long logs say within a fixed amount of memory. Time is cut into pieces, the same for all servers. The
 * pieces that tell most stay whole: the first and the last, those in which a server says something for the first time, and
 * those in which its longest searches for a leader begin and end. Of the others only a count stays.
 */

/** Logs that say no more things about Raft are kept whole. */
export const MOST_FACTS = 400_000;
/** Of longer ones so many stay, and of one server no more than a tenth of that in a piece. */
const KEPT_FACTS = 100_000;
const PIECE_US = 300 * US_PER_SECOND;

interface Piece {
  readonly nth: number;
  drafts: Draft[];
  readonly sizes: Map<LogStream, number>;
  /** The longest search that begins or ends in it; Infinity if it tells something for the first time. */
  weightUs: number;
  isGivenUp: boolean;
  counted: Counted | null;
}

interface Counted {
  first: Draft;
  toUs: number;
  count: Count;
  /** Who the voters are holds on after the piece. */
  readonly voters: Map<LogStream, Draft>;
}

/** What is known of one log so far. */
interface Course {
  readonly said: Set<string>;
  lastUs: number;
  searchesSinceUs: number | null;
}

export class Repeats {
  private readonly pieces = new Map<number, Piece>();
  private whole: Piece[] = [];
  private size = 0;
  private readonly courses = new Map<LogStream, Course>();
  /** What has no time, or was said for the first time in a piece that is only counted. */
  private readonly single: Draft[] = [];
  private readonly searchesUs = new WeakMap<Draft, number>();

  take(drafts: readonly Draft[]): void {
    for (const draft of drafts) {
      if (draft.atUs === null) this.single.push(draft);
      else this.place(draft, draft.atUs);
    }
    if (this.size > 1.2 * KEPT_FACTS) this.giveUpSome();
  }

  private place(draft: Draft, us: number): void {
    const { stream, fact } = draft;
    const course = kept(this.courses, stream, () => ({ said: new Set<string>(), lastUs: us, searchesSinceUs: null }));
    const piece = this.pieceAt(us);
    const isNew = course.said.size < course.said.add(kindOf(fact)).size;
    if (isNew) piece.weightUs = Infinity;
    this.followSearch(course, draft, us);
    const size = piece.isGivenUp ? Infinity : (piece.sizes.get(stream) ?? 0);
    if (size < KEPT_FACTS / 10) {
      piece.drafts.push(draft);
      piece.sizes.set(stream, size + 1);
      this.size++;
    } else if (isNew) this.single.push(draft);
    else this.count(piece, draft);
  }

  private pieceAt(us: number): Piece {
    const nth = Math.floor(us / PIECE_US);
    return kept(this.pieces, nth, () => {
      const piece = { nth, drafts: [], sizes: new Map(), weightUs: 0, isGivenUp: false, counted: null };
      this.whole.push(piece);
      return piece;
    });
  }

  /** In a log with the newest line first, this measures nothing, and only what is new has weight. */
  private followSearch(course: Course, draft: Draft, us: number): void {
    const { fact } = draft;
    if (fact.type === 'started') course.searchesSinceUs ??= course.lastUs;
    else if (SEARCHING.includes(fact.type)) course.searchesSinceUs ??= us;
    course.lastUs = us;
    if (course.searchesSinceUs === null) return;
    const lengthUs = us - course.searchesSinceUs;
    const weigh = (piece: Piece): void => {
      piece.weightUs = Math.max(piece.weightUs, lengthUs);
    };
    weigh(this.pieceAt(course.searchesSinceUs));
    if (!endsSearch(fact)) return;
    weigh(this.pieceAt(us));
    this.searchesUs.set(draft, lengthUs);
    course.searchesSinceUs = null;
  }

  private count(piece: Piece, draft: Draft): void {
    const { fact, stream } = draft;
    const us = draft.atUs ?? 0;
    piece.counted ??= { first: draft, toUs: us, count: sumOf([]), voters: new Map() };
    const { counted } = piece;
    if (us < (counted.first.atUs ?? 0)) counted.first = draft;
    counted.toUs = Math.max(counted.toUs, us);
    const { count } = counted;
    if (fact.type === 'electionTimeout' || fact.type === 'transferReceived') count.elections++;
    else if (fact.type === 'started') count.starts++;
    else if (fact.type === 'configuration') counted.voters.set(stream, draft);
    if (!endsSearch(fact)) return;
    count.leadersFound++;
    if (fact.type === 'role' && fact.role === 'leader') count.won++;
    count.longestUs = Math.max(count.longestUs, this.searchesUs.get(draft) ?? 0);
  }

  private giveUpSome(): void {
    const inTime = this.whole.sort((a, b) => a.nth - b.nth);
    const ends = [
      inTime[0],
      ...inTime.slice(-3),
      ...[...this.courses.values()].map(({ lastUs }) => this.pieceAt(lastUs)),
    ];
    // A failure is understood only with what comes before and after it.
    const ranked = inTime.map((piece) => {
      const weights = [-1, 0, 1].map((by) => this.pieces.get(piece.nth + by)?.weightUs ?? 0);
      return { piece, weightUs: ends.includes(piece) ? Infinity : Math.min(Number.MAX_VALUE, Math.max(...weights)) };
    });
    this.size = 0;
    for (const { piece } of ranked.sort((a, b) => b.weightUs - a.weightUs || b.piece.nth - a.piece.nth)) {
      piece.isGivenUp = this.size >= KEPT_FACTS;
      if (piece.isGivenUp) for (const draft of piece.drafts.splice(0)) this.count(piece, draft);
      this.size += piece.drafts.length;
    }
    this.whole = inTime.filter(({ isGivenUp }) => !isGivenUp);
  }

  /** What has stayed, in the order of the files, with one fact for each row of pieces that were counted. */
  finish(): Draft[] {
    const rows: Counted[][] = [[]];
    const pieces = [...this.pieces.values()].sort((a, b) => a.nth - b.nth);
    for (const { drafts, counted } of pieces) {
      if (drafts.length > 0) rows.push([]);
      if (counted !== null) rows.at(-1)?.push(counted);
    }
    const all = [...pieces.flatMap(({ drafts }) => drafts), ...this.single, ...rows.flatMap(draftsOf)];
    return all.sort((a, b) => a.file - b.file || a.line - b.line);
  }
}

function draftsOf(row: readonly Counted[]): Draft[] {
  const first = row[0]?.first;
  if (first === undefined) return [];
  const lengthUs = (row.at(-1)?.toUs ?? 0) - (first.atUs ?? 0);
  const fact = { type: 'counted', lengthUs, ...sumOf(row.map(({ count }) => count)) } as const;
  const signature = { server: first.signature.server ?? serverOf(first.process) };
  const voters = new Map(row.flatMap((counted) => [...counted.voters]));
  return [{ ...first, fact, own: undefined, signature, isImplied: false }, ...voters.values()];
}

const SEARCHING: readonly Fact['type'][] = ['electionTimeout', 'leaderLost', 'quorumLost', 'stopped'];

/** A server of hashicorp/raft that finds a leader only writes that it follows, without a term. */
function endsSearch(fact: Fact): boolean {
  if (fact.type !== 'role') return fact.type === 'leaderKnown';
  return fact.role === 'leader' || (fact.role === 'follower' && fact.term === null);
}

/** What a fact says, without its numbers and, unless members change, without the other server. */
function kindOf(fact: Fact): string {
  if (fact.type === 'memberChanged') return `${fact.change} ${fact.peer}`;
  if (fact.type === 'role') return fact.role;
  const detail = 'what' in fact ? fact.what : 'why' in fact ? fact.why : 'reason' in fact ? fact.reason : null;
  return detail ? `${fact.type} ${detail}` : fact.type;
}
