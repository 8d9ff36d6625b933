import { getOrCreate, type LogObservation, type ParsedClusterLogs, type ServerKey } from '../recording.ts';
import type { ServerClusterIndex } from './clusters.ts';
import {
  createLoggedViolation,
  type LoggedViolation,
  wasLoggedAfter,
  wasLoggedAfterOrInSameLine,
} from './violations.ts';

/** A log index and the line that reports it. */
interface IndexLine {
  readonly index: number;
  readonly by: LogObservation;
}

/** Checks Log Matching: entries with the same index and term are equal, and so are all entries before them. */
export function* checkLogMatchingInLogs(
  { observations }: ParsedClusterLogs,
  clusters: ServerClusterIndex,
): Generator<LoggedViolation> {
  const entries = new Map<
    string,
    { content: string | undefined; termBefore: number | undefined; by: LogObservation }
  >();

  for (const by of observations) {
    const appended = by.fact.type === 'appended' ? by.fact.entries : [];
    for (const [position, { index, term, content }] of appended.entries()) {
      const key = clusters.getTermKey(by.server, term ?? 0);
      const before = appended[position - 1];
      if (key === null || term === null) continue;
      const termBefore = before?.index === index - 1 ? (before.term ?? undefined) : undefined;
      const known = getOrCreate(entries, `${key} ${index}`, () => ({ content, termBefore, by }));
      if (differ(known.content, content) || differ(known.termBefore, termBefore))
        yield createLoggedViolation({ type: 'entriesDiffer', index, term }, known.by, by);
      else if (known.termBefore === undefined && termBefore !== undefined)
        Object.assign(known, { content: content ?? known.content, termBefore, by });
    }
  }
}

/**
 * Checks that no server truncates a committed entry. Followers only remove conflicting entries, and every leader has
 * the committed ones.
 */
export function* checkCommittedEntriesKept(
  { observations }: ParsedClusterLogs,
  clusters: ServerClusterIndex,
): Generator<LoggedViolation> {
  const commits = new Map<ServerKey, IndexLine>();
  for (const by of observations) {
    const { server, fact, own } = by;
    const index = fact.type === 'committed' ? fact.index : (own?.commitIndex ?? 0);
    if (fact.type === 'stateRead') commits.delete(server);
    if (index > (commits.get(server)?.index ?? 0)) commits.set(server, { index, by });
    const commit = commits.get(server);
    if (fact.type !== 'truncated' || commit === undefined || fact.fromIndex > commit.index) continue;
    if (wasLoggedAfter(by, commit.by) && clusters.getMaxReusedTerm(clusters.getCluster(server) ?? -1) === 0)
      yield createLoggedViolation({ type: 'committedRemoved', server, index: fact.fromIndex }, commit.by, by);
  }
}

function differ<T>(a: T | undefined, b: T | undefined): boolean {
  return a !== undefined && b !== undefined && a !== b;
}

/**
 * Groups the lines by cluster. Clusters with a wiped disk are skipped, because they may have lost committed entries
 * that way.
 */
function groupByCluster({ observations }: ParsedClusterLogs, clusters: ServerClusterIndex): LogObservation[][] {
  const lines = new Map<number, LogObservation[]>();
  for (const by of observations) {
    const cluster = clusters.getCluster(by.server);
    if (cluster !== null && clusters.getMaxReusedTerm(cluster) === 0) getOrCreate(lines, cluster, () => []).push(by);
  }
  return [...lines.values()];
}

/** Checks State Machine Safety: only one entry is committed at each index, and no client is told of a different one. */
export function* checkOneCommitPerIndex(
  recording: ParsedClusterLogs,
  clusters: ServerClusterIndex,
): Generator<LoggedViolation> {
  for (const lines of groupByCluster(recording, clusters)) {
    const committed = new Map<number, { readonly term: number; readonly by: LogObservation }>();
    for (const by of lines) {
      if (by.fact.type !== 'committed' || by.fact.term === undefined) continue;
      const { index, term } = by.fact;
      const known = getOrCreate(committed, index, () => ({ term, by }));
      if (known.term !== term)
        yield createLoggedViolation({ type: 'twoCommitted', index, terms: [known.term, term] }, known.by, by);
    }

    for (const by of lines) {
      if (by.fact.type !== 'answered') continue;
      const { index, term } = by.fact;
      const known = committed.get(index);
      if (known && known.term !== term)
        yield createLoggedViolation({ type: 'answerLost', server: by.server, index, term }, by, known.by);
    }
  }
}

/** The end of the log with which a server requested votes in a term. */
type CandidateLog = NonNullable<ReturnType<typeof extractCandidateLog>>;

/**
 * Checks Leader Completeness: the leader of a later term has every committed entry. Also checks the rule behind it: a
 * leader commits entries of older terms only together with one of its own.
 */
export function* checkLeaderCompletenessInLogs(
  recording: ParsedClusterLogs,
  clusters: ServerClusterIndex,
): Generator<LoggedViolation> {
  for (const lines of groupByCluster(recording, clusters)) {
    const { highest, candidates, leaders } = summarizeTerms(lines);
    const elected = [...candidates].flatMap(([key, log]) => (leaders.has(key) ? [log] : []));
    for (const { server, term, lastIndex } of elected) {
      const { first, rise } = leaders.get(`${term} ${server}`) ?? {};
      if (first && rise && rise.index <= lastIndex)
        yield createLoggedViolation({ type: 'olderTermCommitted', server, term, index: rise.index }, first.by, rise.by);
    }
    yield* findMissingCommits(elected, highest);
  }
}

/** Collects the commit indexes, candidates and leaders of each term from a cluster's lines. */
function summarizeTerms(lines: readonly LogObservation[]) {
  // For each term, the highest commit index that a server reported in it.
  const highest = new Map<number, IndexLine>();
  const candidates = new Map<string, CandidateLog>();
  // For each term and leader, its first commit index and the line where that first rose.
  const leaders = new Map<string, { first?: IndexLine; rise?: IndexLine }>();
  for (const by of lines) {
    const log = extractCandidateLog(by);
    const { term, role, commitIndex: index } = by.own ?? {};
    if (log !== null) getOrCreate(candidates, `${log.term} ${log.server}`, () => log);
    const led = role === 'leader' ? getOrCreate(leaders, `${term} ${by.server}`, () => ({})) : {};
    if (term === undefined || index === undefined) continue;
    if (index > (highest.get(term)?.index ?? 0)) highest.set(term, { index, by });
    led.first ??= { index, by };
    if (index > led.first.index && wasLoggedAfterOrInSameLine(by, led.first.by)) led.rise ??= { index, by };
  }
  return { highest, candidates, leaders };
}

/** Compares each leader's log with the entries committed in earlier terms. */
function* findMissingCommits(
  elected: CandidateLog[],
  byTerm: ReadonlyMap<number, IndexLine>,
): Generator<LoggedViolation> {
  const lastIndexes = new Map(elected.map(({ term, lastIndex }) => [term, lastIndex]));
  const commits = [...byTerm].sort(([a], [b]) => a - b);
  let highest: IndexLine | null = null;
  /** The last term in which a leader committed an entry of its own term. */
  let own: { readonly term: number; readonly commit: IndexLine } | null = null;
  let next = 0;

  for (const { server, term, lastIndex, lastTerm, by } of elected.toSorted((a, b) => a.term - b.term)) {
    for (let at = commits[next]; at !== undefined && at[0] < term; at = commits[++next]) {
      const [earlier, commit] = at;
      if (highest === null || commit.index > highest.index) highest = commit;
      if (commit.index > (lastIndexes.get(earlier) ?? Infinity)) own = { term: earlier, commit };
    }

    // Terms never decrease along a log, so a log that contains the entry committed in `own.term` must end in at least
    // that term.
    const isBehind = own !== null && lastTerm !== null && lastTerm < own.term;
    const missing = highest !== null && highest.index > lastIndex ? highest : isBehind ? own?.commit : null;
    if (missing)
      yield createLoggedViolation({ type: 'committedMissing', server, term, index: missing.index }, missing.by, by);
  }
}

/** Returns the candidate's log end from a vote request. Null if the line is no vote request or omits the log. */
function extractCandidateLog(by: LogObservation) {
  const { server, fact, own } = by;
  if (fact.type === 'voteAsked' && !fact.isPre && fact.term !== null && own?.lastIndex !== undefined)
    return { server, term: fact.term, lastIndex: own.lastIndex, lastTerm: own.lastTerm ?? null, by };
  if (!('message' in fact) || fact.message.kind !== 'voteRequest') return null;
  const { from, term, index: lastIndex, logTerm: lastTerm = null } = fact.message;
  return term === null || lastIndex === undefined ? null : { server: from, term, lastIndex, lastTerm, by };
}

/** Checks that a leader appends a configuration only after the previous one is committed. */
export function* checkOneConfigChangeAtATime({ observations }: ParsedClusterLogs): Generator<LoggedViolation> {
  // For each term and leader, the configurations it appended, the latest first.
  const appended = new Map<string, IndexLine[]>();
  for (const by of observations) {
    const { server, own } = by;
    if (own?.role !== 'leader' || own.term === undefined) continue;
    const index = getAppendedConfigurationIndex(by);
    const known = getOrCreate(appended, `${own.term} ${server}`, () => []);
    if (index !== null && index !== known[0]?.index) known.unshift({ index, by });

    const [last, before] = known;
    // The previous configuration is still uncommitted, and the commit index never decreases, so it was also uncommitted
    // when the last one was appended.
    if (last && before && (own.commitIndex ?? Infinity) < before.index && before.index < last.index)
      yield createLoggedViolation(
        { type: 'twoChanges', server, index: before.index, next: last.index },
        before.by,
        last.by,
      );
  }
}

/** Returns the index of the configuration entry appended in this line, or null if there is none. */
function getAppendedConfigurationIndex({ fact }: LogObservation): number | null {
  if (fact.type === 'configuration') return fact.index ?? null;
  if (fact.type !== 'appended') return null;
  return fact.entries.find(({ isConfiguration }) => isConfiguration)?.index ?? null;
}
