import { formatCommandLabel, formatConfigurationLabel } from '#engine/cluster/command-text.ts';
import { getFactFields } from '#engine/cluster/fact-fields.ts';
import { ELECTION_TIMER, type FactType } from '#engine/cluster/types.ts';
import { traceEventToJson } from '#scenario/json/trace-json.ts';
import { formatAnswerKey, getAnswerKeys } from './answer-keys.ts';
import { linearizabilityVerdict, type SimulatedScene } from './support.ts';

/**
 * The queries that stories.txt can make about a scene. The name of any event type is also a query, which lists those
 * events with their times and values.
 */
const QUERIES: { readonly [word: string]: (scene: SimulatedScene, about: string) => readonly string[] } = {
  /** Each server's role, term, log terms and commitIndex, after all events at a given time. */
  at: (scene, ms) => scene.at(Number(ms)),
  /** The voters according to each server at a given time. */
  voters: (scene, ms) =>
    serversAt(scene, ms).map(({ raft }) => formatConfigurationLabel(raft.configuration).slice(2) || 'none'),
  /** Each server's log entries with their terms at a given time. */
  entries: (scene, ms) =>
    serversAt(scene, ms).map(({ raft }) => {
      const entries = raft.log.toArray().map(({ term, command }) => `${term}:${formatCommandLabel(command)}`);
      return entries.join(' ') || 'none';
    }),
  /** The contents of each server's state machine at a given time. */
  machines: (scene, ms) =>
    serversAt(scene, ms).map(({ machine }) => {
      return [...machine.contents].map(([key, value]) => `${key}=${value}`).join(' ') || 'empty';
    }),
  /** Every election that was won, with the votes that were counted. */
  leaders: (scene) => scene.leaders(),
  /** The votes given or refused in a term. */
  votes: (scene, term) => scene.votes(Number(term)),
  /** The time and index of each commit by a leader. */
  commits: (scene) =>
    scene
      .facts('CommitDecided')
      .filter(({ fact }) => fact.decision.rule === 'commitRule' && fact.to > fact.from)
      .map(({ server, atUs, fact }) => `${atUs / 1000} S${server} ${fact.to}`),
  /** How often each follower rejected entries. */
  refusals: (scene) => {
    const { servers } = scene.timeline.spec;
    return Array.from({ length: servers }, (_, position) => `S${position + 1} ${scene.rejectionsOf(position + 1)}`);
  },
  outcomes: (scene) => scene.outcomes(),
  /** The correct answer to a stop's question, as computed from the run. */
  answer: ({ scenario }, stop) => {
    const key = getAnswerKeys(scenario).find((key) => key.stopIndex === Number(stop));
    return key === undefined ? [] : [formatAnswerKey(scenario, key)];
  },
  /** The values that clients read, with the read mode. */
  reads: (scene) =>
    scene.facts('OperationFinished').flatMap(({ server, fact }) => {
      const { operation, result, read } = fact.operation;
      if (operation.kind !== 'get') return [];
      return [`C${(server ?? 0) - 100} ${operation.key}=${result?.ok === true ? result.value : 'none'} by ${read}`];
    }),
  /** The linearizability verdict on everything that the clients saw. */
  clients: (scene) => [linearizabilityVerdict(scene)],
  /** The indexes that each server applied, in their order. */
  applied: (scene) => {
    const { servers } = scene.timeline.spec;
    return Array.from({ length: servers }, (_, position) => {
      const indexes = scene.facts('Applied').filter(({ server }) => server === position + 1);
      return `S${position + 1} ${indexes.map(({ fact }) => fact.index).join(' ')}`;
    });
  },
  /** The send time and first index of each request with entries to a server. */
  sent: (scene, server) =>
    scene.facts('MessageSent').flatMap(({ atUs, fact: { envelope } }) => {
      const { message, to } = envelope;
      if (`S${to}` !== server || message.type !== 'AppendEntriesRequest' || message.entries.count === 0) return [];
      return [`${atUs / 1000} ${message.entries.first}`];
    }),
  /** The violated invariants, each with the time of its first violation. */
  broken: (scene) => {
    const { violations } = scene.timeline;
    const first = violations.filter(({ invariant }, position) => {
      return violations.findIndex((other) => other.invariant === invariant) === position;
    });
    return first.map(({ invariant, atUs, index, term }) => {
      const where = [index === undefined ? '' : ` at index ${index}`, term === undefined ? '' : ` in term ${term}`];
      return `${atUs / 1000} ${invariant}${where.join('')}`;
    });
  },
  /** The decisions made at a given time, with the values that each rule compared. */
  decisions: (scene, ms) =>
    scene.all().flatMap(({ atUs, server, fact }) => {
      if (atUs !== Number(ms) * 1000 || !('decision' in fact)) return [];
      const { rule, outcome, values } = fact.decision;
      const compared = Object.entries(values).map(([name, value]) => `${name}=${value}`);
      return [[`S${server}`, rule, outcome ? 'yes' : 'no', ...compared].join(' ')];
    }),
  /** Every role transition, named after the arrows of figure 3.3 of the dissertation. */
  roles: (scene) =>
    scene.facts('RoleChanged').map(({ atUs, server, fact }) => `${atUs / 1000} S${server} ${fact.edge}`),
  /** The due times of the election timers that were set at a given time. */
  timers: (scene, ms) =>
    scene
      .facts('TimerSet')
      .filter(({ atUs, fact }) => atUs === Number(ms) * 1000 && fact.timer === ELECTION_TIMER)
      .map(({ server, fact }) => `S${server} ${fact.dueAtUs / 1000}`),
};

function serversAt(scene: SimulatedScene, ms: string) {
  const { hosts } = scene.timeline.worldAt(scene.timeline.index.stepAt(Number(ms) * 1000));
  return hosts.flatMap(({ state }) => (state.kind === 'server' ? [state] : []));
}

/** Evaluates one query of a story, such as `votes 2`, `at 300` or `LogTruncated`. */
export function evaluateStoryLine(scene: SimulatedScene, line: string): string {
  const [word = '', about = ''] = line.split(' ');
  const items = QUERIES[word]?.(scene, about) ?? listEvents(scene, word);
  return items.length === 0 ? 'none' : collapseRepeats(items).join(', ');
}

function listEvents(scene: SimulatedScene, type: string): string[] {
  const kinds = getFactFields(type);
  if (kinds === null) throw new Error(`a story has no word "${type}"`);
  return scene.facts(type as FactType).map((event) => {
    const line = traceEventToJson(event);
    const values = Object.keys(kinds).map((field) => `${field}=${line[field] as string}`);
    return [event.atUs / 1000, line['server'] as string, ...values].join(' ');
  });
}

/** Collapses consecutive equal items into `n × item`. */
function collapseRepeats(items: readonly string[]): string[] {
  const short: string[] = [];
  for (let first = 0, next = 0; first < items.length; first = next) {
    while (next < items.length && items[next] === items[first]) next++;
    short.push(next - first > 1 ? `${next - first} × ${items[first]}` : (items[first] ?? ''));
  }
  return short;
}

/** The expected results of a scene's queries. */
interface Story {
  readonly name: string;
  /** The purpose of the scene, in one sentence. */
  readonly says: string;
  readonly lines: readonly (readonly [line: string, expected: string])[];
}

/** Parses stories.txt, in which stories are separated by empty lines. */
export function readStories(text: string): readonly Story[] {
  return text
    .trim()
    .split('\n\n')
    .map((block) => {
      const [[name, says] = ['', ''], ...lines] = block.split('\n').map((line) => {
        // A new query has no value yet, so its line ends with the colon.
        const end = line.search(/:( |$)/);
        return [line.slice(0, end).trim(), line.slice(end + 2)] as const;
      });
      return { name, says, lines };
    });
}
