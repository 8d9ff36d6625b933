import { US_PER_SECOND } from '#base/time.ts';
import { type ElectionLineCounts, getOrCreate, type LogFact, sumElectionLineCounts } from '../recording.ts';
import { getProcessServer, type LogStream, type PendingObservation } from './log-stream.ts';

/**
 * Bounds the memory used for very long logs. Time is divided into buckets shared by all servers. The most informative
 * buckets are kept in full: the first and last, those where a server logs a new kind of fact, and those where its
 * longest leader searches (times in which it knows no leader) begin and end. The others are reduced to counts.
 */

export interface LogFactLimits {
  /** Logs with up to this many Raft facts are kept in full. */
  readonly maxUnsampled: number;
  /** The number of facts kept from longer logs. One server may have at most a tenth of them in one bucket. */
  readonly maxRetained: number;
}

export const DEFAULT_LOG_FACT_LIMITS: LogFactLimits = { maxUnsampled: 400_000, maxRetained: 100_000 };

const BUCKET_US = 300 * US_PER_SECOND;

interface Bucket {
  readonly bucketIndex: number;
  drafts: PendingObservation[];
  readonly sizes: Map<LogStream, number>;
  /**
   * The bucket's priority for being kept in full: the length of the longest leader search that begins or ends in it, or
   * Infinity if it has a new kind of fact.
   */
  weightUs: number;
  isGivenUp: boolean;
  counted: BucketSummary | null;
}

interface BucketSummary {
  first: PendingObservation;
  toUs: number;
  count: ElectionLineCounts;
  /** The last configuration of each stream, which stays valid after the bucket. */
  readonly voters: Map<LogStream, PendingObservation>;
}

/** The state tracked for one log stream. */
interface StreamState {
  readonly said: Set<string>;
  lastUs: number;
  searchesSinceUs: number | null;
}

export class LongLogSampler {
  private readonly buckets = new Map<number, Bucket>();
  private retained: Bucket[] = [];
  private size = 0;
  private readonly streamStates = new Map<LogStream, StreamState>();
  /**
   * Facts kept outside the buckets: those without a time, and the first of each kind if its bucket is full or reduced
   * to counts.
   */
  private readonly single: PendingObservation[] = [];
  private readonly searchesUs = new WeakMap<PendingObservation, number>();
  private readonly maxRetained: number;

  constructor(maxRetained: number) {
    this.maxRetained = maxRetained;
  }

  add(drafts: readonly PendingObservation[]): void {
    for (const draft of drafts) {
      if (draft.atUs === null) this.single.push(draft);
      else this.addToBucket(draft, draft.atUs);
    }
    if (this.size > 1.2 * this.maxRetained) this.evictBuckets();
  }

  private addToBucket(draft: PendingObservation, us: number): void {
    const { stream, fact } = draft;
    const streamState = getOrCreate(this.streamStates, stream, () => ({
      said: new Set<string>(),
      lastUs: us,
      searchesSinceUs: null,
    }));
    const bucket = this.getBucket(us);
    const isNew = streamState.said.size < streamState.said.add(getFactKind(fact)).size;
    if (isNew) bucket.weightUs = Infinity;
    this.trackLeaderSearch(streamState, draft, us);
    const size = bucket.isGivenUp ? Infinity : (bucket.sizes.get(stream) ?? 0);
    if (size < this.maxRetained / 10) {
      bucket.drafts.push(draft);
      bucket.sizes.set(stream, size + 1);
      this.size++;
    } else if (isNew) this.single.push(draft);
    else this.count(bucket, draft);
  }

  private getBucket(us: number): Bucket {
    const bucketIndex = Math.floor(us / BUCKET_US);
    return getOrCreate(this.buckets, bucketIndex, () => {
      const bucket = { bucketIndex, drafts: [], sizes: new Map(), weightUs: 0, isGivenUp: false, counted: null };
      this.retained.push(bucket);
      return bucket;
    });
  }

  /**
   * Tracks how long a server has been without a leader, and raises the weight of the buckets in which that time begins
   * and ends to its length, so that the longest outages are kept in full. In a log sorted newest first the lengths are
   * negative and change nothing, so there only new kinds of fact add weight.
   */
  private trackLeaderSearch(streamState: StreamState, draft: PendingObservation, us: number): void {
    const { fact } = draft;
    if (fact.type === 'started') streamState.searchesSinceUs ??= streamState.lastUs;
    else if (SEARCH_START_TYPES.includes(fact.type)) streamState.searchesSinceUs ??= us;
    streamState.lastUs = us;
    if (streamState.searchesSinceUs === null) return;
    const lengthUs = us - streamState.searchesSinceUs;
    const weigh = (bucket: Bucket): void => {
      bucket.weightUs = Math.max(bucket.weightUs, lengthUs);
    };
    weigh(this.getBucket(streamState.searchesSinceUs));
    if (!endsSearch(fact)) return;
    weigh(this.getBucket(us));
    this.searchesUs.set(draft, lengthUs);
    streamState.searchesSinceUs = null;
  }

  private count(bucket: Bucket, draft: PendingObservation): void {
    const { fact, stream } = draft;
    const us = draft.atUs ?? 0;
    bucket.counted ??= { first: draft, toUs: us, count: sumElectionLineCounts([]), voters: new Map() };
    const { counted } = bucket;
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

  private evictBuckets(): void {
    const sorted = this.retained.sort((a, b) => a.bucketIndex - b.bucketIndex);
    const ends = [
      sorted[0],
      ...sorted.slice(-3),
      ...[...this.streamStates.values()].map(({ lastUs }) => this.getBucket(lastUs)),
    ];

    // Rank each bucket by the highest weight among itself and its two neighbours, so that the lines before and after a
    // failure are kept too.
    const ranked = sorted.map((bucket) => {
      const weights = [-1, 0, 1].map((by) => this.buckets.get(bucket.bucketIndex + by)?.weightUs ?? 0);
      return {
        piece: bucket,
        weightUs: ends.includes(bucket) ? Infinity : Math.min(Number.MAX_VALUE, Math.max(...weights)),
      };
    });

    this.size = 0;
    for (const { piece: bucket } of ranked.sort(
      (a, b) => b.weightUs - a.weightUs || b.piece.bucketIndex - a.piece.bucketIndex,
    )) {
      bucket.isGivenUp = this.size >= this.maxRetained;
      if (bucket.isGivenUp) for (const draft of bucket.drafts.splice(0)) this.count(bucket, draft);
      this.size += bucket.drafts.length;
    }
    this.retained = sorted.filter(({ isGivenUp }) => !isGivenUp);
  }

  /** Returns the retained facts in file order, plus one summary fact for each run of counted buckets. */
  finish(): PendingObservation[] {
    const rows: BucketSummary[][] = [[]];
    const buckets = [...this.buckets.values()].sort((a, b) => a.bucketIndex - b.bucketIndex);
    for (const { drafts, counted } of buckets) {
      if (drafts.length > 0) rows.push([]);
      if (counted !== null) rows.at(-1)?.push(counted);
    }
    const all = [...buckets.flatMap(({ drafts }) => drafts), ...this.single, ...rows.flatMap(summarizeBuckets)];
    return all.sort((a, b) => a.file - b.file || a.line - b.line);
  }
}

function summarizeBuckets(row: readonly BucketSummary[]): PendingObservation[] {
  const first = row[0]?.first;
  if (first === undefined) return [];
  const lengthUs = (row.at(-1)?.toUs ?? 0) - (first.atUs ?? 0);
  const fact = { type: 'counted', lengthUs, ...sumElectionLineCounts(row.map(({ count }) => count)) } as const;
  const signature = { server: first.signature.server ?? getProcessServer(first.process) };
  const voters = new Map(row.flatMap((counted) => [...counted.voters]));
  return [{ ...first, fact, own: undefined, signature, isImplied: false }, ...voters.values()];
}

const SEARCH_START_TYPES: readonly LogFact['type'][] = ['electionTimeout', 'leaderLost', 'quorumLost', 'stopped'];

/**
 * Whether the fact shows that a leader was found. A hashicorp/raft server only logs becoming a follower, without a
 * term.
 */
function endsSearch(fact: LogFact): boolean {
  if (fact.type !== 'role') return fact.type === 'leaderKnown';
  return fact.role === 'leader' || (fact.role === 'follower' && fact.term === null);
}

/** Returns a key for the kind of fact, ignoring numbers and, except for membership changes, the peer. */
function getFactKind(fact: LogFact): string {
  if (fact.type === 'memberChanged') return `${fact.change} ${fact.peer}`;
  if (fact.type === 'role') return fact.role;
  const detail = 'what' in fact ? fact.what : 'why' in fact ? fact.why : 'reason' in fact ? fact.reason : null;
  return detail ? `${fact.type} ${detail}` : fact.type;
}
