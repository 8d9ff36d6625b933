import { formatCommandLabel, formatConfigurationLabel } from '../../src/engine/cluster/command-text.ts';
import { ELECTION_TIMER, type FactType } from '../../src/engine/cluster/types.ts';
import { getFactFields } from '../../src/run/scenario/facts.ts';
import { traceEventToJson } from '../../src/run/scenario/trace-json.ts';
import { formatAnswerKey, getAnswerKeys } from './answer-keys.ts';
import { linearizabilityVerdict, type SimulatedScene } from './support.ts';

/**
 * What stories.txt says of a scene, in the words below. Besides them, the name of any type of event is a word: it lists
 * these events with their times and values.
 */
const QUERIES: { readonly [word: string]: (scene: SimulatedScene, about: string) => readonly string[] } = {
  /** By server: role, term, terms of the log, commitIndex, after everything that happens at a time. */
  at: (scene, ms) => scene.at(Number(ms)),
  /** By server, whom it takes for the voters at a time. */
  voters: (scene, ms) =>
    serversAt(scene, ms).map(({ raft }) => formatConfigurationLabel(raft.configuration).slice(2) || 'none'),
  /** By server, the entries of its log at a time, each with its term. */
  entries: (scene, ms) =>
    serversAt(scene, ms).map(({ raft }) => {
      const entries = raft.log.toArray().map(({ term, command }) => `${term}:${formatCommandLabel(command)}`);
      return entries.join(' ') || 'none';
    }),
  /** By server, what the commands have left in its state machine at a time. */
  machines: (scene, ms) =>
    serversAt(scene, ms).map(({ machine }) => {
      return [...machine.contents].map(([key, value]) => `${key}=${value}`).join(' ') || 'empty';
    }),
  /** Every election that was won, with the votes that were counted. */
  leaders: (scene) => scene.leaders(),
  /** What the others answered to the candidates of a term. */
  votes: (scene, term) => scene.votes(Number(term)),
  /** How far a leader committed, and when. */
  commits: (scene) =>
    scene
      .facts('CommitDecided')
      .filter(({ fact }) => fact.decision.rule === 'commitRule' && fact.to > fact.from)
      .map(({ server, atUs, fact }) => `${atUs / 1000} S${server} ${fact.to}`),
  /** How often each follower refused entries. */
  refusals: (scene) => {
    const { servers } = scene.timeline.spec;
    return Array.from({ length: servers }, (_, position) => `S${position + 1} ${scene.rejectionsOf(position + 1)}`);
  },
  outcomes: (scene) => scene.outcomes(),
  /** What is right about the question of a stop, as the run has it. */
  answer: ({ scenario }, beat) => {
    const key = getAnswerKeys(scenario).find((key) => key.beat === Number(beat));
    return key === undefined ? [] : [formatAnswerKey(scenario, key)];
  },
  /** What clients read, and how. */
  reads: (scene) =>
    scene.facts('OperationFinished').flatMap(({ server, fact }) => {
      const { operation, result, read } = fact.operation;
      if (operation.kind !== 'get') return [];
      return [`C${(server ?? 0) - 100} ${operation.key}=${result?.ok === true ? result.value : 'none'} by ${read}`];
    }),
  /** Whether some order of the commands explains all that the clients saw. */
  clients: (scene) => [linearizabilityVerdict(scene)],
  /** The indexes that each server applied, in their order. */
  applied: (scene) => {
    const { servers } = scene.timeline.spec;
    return Array.from({ length: servers }, (_, position) => {
      const indexes = scene.facts('Applied').filter(({ server }) => server === position + 1);
      return `S${position + 1} ${indexes.map(({ fact }) => fact.index).join(' ')}`;
    });
  },
  /** When requests with entries left for a server, each with the index of its first entry. */
  sent: (scene, server) =>
    scene.facts('MessageSent').flatMap(({ atUs, fact: { envelope } }) => {
      const { message, to } = envelope;
      if (`S${to}` !== server || message.type !== 'AppendEntriesRequest' || message.entries.count === 0) return [];
      return [`${atUs / 1000} ${message.entries.first}`];
    }),
  /** The safety rules that were broken, each with the time when it was first. */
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
  /** What was decided at a time, with the values that the rule compared. */
  decisions: (scene, ms) =>
    scene.all().flatMap(({ atUs, server, fact }) => {
      if (atUs !== Number(ms) * 1000 || !('decision' in fact)) return [];
      const { rule, outcome, values } = fact.decision;
      const compared = Object.entries(values).map(([name, value]) => `${name}=${value}`);
      return [[`S${server}`, rule, outcome ? 'yes' : 'no', ...compared].join(' ')];
    }),
  /** How the role of each server changed: the arrows of figure 3.3 of the dissertation. */
  roles: (scene) =>
    scene.facts('RoleChanged').map(({ atUs, server, fact }) => `${atUs / 1000} S${server} ${fact.edge}`),
  /** When the election timers that were set at a time run out. */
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

/** What happened, as a line of the story says it: `votes 2`, `at 300`, `LogTruncated`. */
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

/** The same several times in a row is said once. */
function collapseRepeats(items: readonly string[]): string[] {
  const short: string[] = [];
  for (let first = 0, next = 0; first < items.length; first = next) {
    while (next < items.length && items[next] === items[first]) next++;
    short.push(next - first > 1 ? `${next - first} × ${items[first]}` : (items[first] ?? ''));
  }
  return short;
}

/** What is expected of a scene, by what is asked. */
interface Story {
  readonly name: string;
  /** What the scene is there for, in a sentence. */
  readonly says: string;
  readonly lines: readonly (readonly [line: string, expected: string])[];
}

/** Stories stand one after the other, with an empty line between them. */
export function readStories(text: string): readonly Story[] {
  return text
    .trim()
    .split('\n\n')
    .map((block) => {
      const [[name, says] = ['', ''], ...lines] = block.split('\n').map((line) => {
        const end = line.indexOf(': ');
        return [line.slice(0, end).trim(), line.slice(end + 2)] as const;
      });
      return { name, says, lines };
    });
}
