import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { Log } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import { en } from '#texts/en/index.ts';
import { isMajorityOfVoters, listRunningLeaders } from '../../../features/why-not/model/observed.ts';
import { placeholder } from '../../../text-patterns.ts';
import { checkFacts, type FactCheck, fact, type MessageFact } from './facts.ts';
import { type History, type IndexedEntry, listEntries, stores } from './history.ts';
import { Moment } from './moment.ts';
import { PRESENT_FACTS } from './present-facts.ts';
import { parseHosts } from './reading.ts';

/** Checks what the headline says about entries in free play. Each command of the run must set x to another value. */

const { situation } = en.narration;

const hasIndex = (index?: number) => (entry: IndexedEntry) => entry.index === index;
const hasValue =
  (value?: number) =>
  ({ command }: IndexedEntry) =>
    command.kind === 'client' && command.operation.kind === 'set' && command.operation.value === value;

type IsNamed = (entry: IndexedEntry) => boolean;

const LEADER = placeholder('leader');

const isConfiguration = () => (entry: IndexedEntry) => entry.command.kind === 'configuration';

/** An entry is named by its command, by its index, or by its index and term. */
function aboutEntry(
  describe: (entry: string) => string,
  isTrue: (history: History, isNamed: IsNamed, id: number) => boolean,
): MessageFact<History>[] {
  const toFact = (entry: string, named: typeof hasIndex): MessageFact<History> =>
    fact(describe(entry), (history, { leader = 0, number }) => isTrue(history, named(number), leader));
  const withTerm: MessageFact<History> = fact(
    describe('entry {number} from term {term}'),
    (history, { leader = 0, number, term }) =>
      isTrue(history, (entry) => entry.index === number && entry.term === term, leader),
  );
  return [
    toFact('x={number}', hasValue),
    toFact(en.entryNames.newConfiguration, isConfiguration),
    toFact('entry {number}', hasIndex),
    withTerm,
  ];
}

const isNewer = (a: Log, b: Log): boolean => (a.lastTerm - b.lastTerm || a.lastIndex - b.lastIndex) > 0;

/** A server has committed the entry, or else it is on disk and no server without it can win an election by Raft's rule. */
function isCommitted({ committed, servers, world }: History, entry: IndexedEntry): boolean {
  if (committed.some(({ index, term }) => index === entry.index && term === entry.term)) return true;
  const disks = world.hosts.flatMap(({ address, disk }) => (disk === null ? [] : { id: address, log: disk.log }));
  const canWin = (server: Server, log: Log): boolean =>
    isMajorityOfVoters(
      server,
      disks.filter((voter) => !isNewer(voter.log, log)).map(({ id }) => id),
    );
  return servers.every((server) => {
    const disk = disks.find(({ id }) => id === server.id);
    return disk !== undefined && (stores(disk, entry) || !canWin(server, disk.log));
  });
}

const findLeader = ({ world }: History, id: number): Server | undefined =>
  listRunningLeaders(world).find((leader) => leader.id === id);

function listPending(history: History, id: number): IndexedEntry[] {
  const leader = findLeader(history, id);
  return leader === undefined ? [] : listEntries(leader).filter(({ index }) => index > leader.commitIndex);
}

const TRIAL_US = 400_000;

/** Plays on without further actions, to see whether the leader commits the entry without one of its own term. */
function needsOwnEntry(history: History, id: number, entry: IndexedEntry): boolean {
  const { spec, world } = history;
  const term = findLeader(history, id)?.currentTerm;
  const run = openClusterRun({ ...spec, actions: [] }, world);
  do {
    const leader = listRunningLeaders(run).find((other) => other.id === id && other.currentTerm === term);
    if (leader === undefined || leader.log.lastTerm === term) return run.step > world.step;
    if (leader.commitIndex >= entry.index) return false;
  } while (run.advance(world.nowUs + TRIAL_US));
  return true;
}

const IDLE = situation.idle(LEADER, placeholder('term'));
const UNHEARD_BUT = situation.unheardBut(LEADER, placeholder('answers'));

const listReplying = (history: History, id: number) => new Moment(history).listReplyingMembers(id);

const SITUATION_FACTS: readonly MessageFact<History>[] = [
  ...aboutEntry(situation.nobodyKnows, (history, isNamed) => {
    const running = history.servers.filter(({ id }) => history.world.hosts[id - 1]?.up);
    return [...history.committed, ...history.servers.flatMap(listEntries)]
      .filter(isNamed)
      .some((entry) => isCommitted(history, entry) && running.every(({ commitIndex }) => commitIndex < entry.index));
  }),
  ...aboutEntry(
    (entry) => situation.cannotKnow(LEADER, entry),
    (history, isNamed, id) =>
      listPending(history, id)
        .filter(isNamed)
        .some((entry) => isCommitted(history, entry) && needsOwnEntry(history, id, entry)),
  ),
  ...aboutEntry(
    (entry) => situation.needsOwnEntry(LEADER, entry),
    (history, isNamed, id) =>
      listPending(history, id)
        .filter(isNamed)
        .some((entry) => needsOwnEntry(history, id, entry)),
  ),
  ...aboutEntry(
    (entry) => situation.copies(LEADER, entry),
    (history, isNamed, id) => listPending(history, id).some(isNamed),
  ),
  ...aboutEntry(situation.isOnMajority, (history, isNamed) =>
    history.servers.some((server) =>
      listEntries(server)
        .filter(isNamed)
        .some((entry) => {
          const holders = history.servers.filter((other) => stores(other, entry)).map(({ id }) => id);
          return isMajorityOfVoters(server, holders) && isCommitted(history, entry);
        }),
    ),
  ),
  fact(
    [situation.awaitsReplies(LEADER), situation.unheard(LEADER), UNHEARD_BUT],
    (history, { leader = 0 }) => listPending(history, leader).length > 0,
  ),
  fact(situation.unheard(LEADER), (history, { leader = 0 }) => listReplying(history, leader).length === 0),
  fact(
    UNHEARD_BUT,
    (history, { leader = 0 }, { answers = '' }) => parseHosts(answers).join() === listReplying(history, leader).join(),
  ),
  fact(
    situation.copies(LEADER, situation.entries(placeholder('count'))),
    (history, { leader = 0, count }) => listPending(history, leader).length === count,
  ),
  fact(
    [IDLE, en.narration.leads(LEADER, placeholder('term'))],
    (history, { leader = 0, term }) => findLeader(history, leader)?.currentTerm === term,
  ),
  fact(
    IDLE,
    ({ world }, { leader = 0 }) =>
      world.hosts[leader - 1]?.paused === false && world.timerDueUs[2 * leader - 1] !== Infinity,
  ),
];

const HEADLINE_FACTS: readonly MessageFact<History>[] = [
  ...SITUATION_FACTS,
  ...PRESENT_FACTS.map(
    ({ messages, isTrue }): MessageFact<History> => ({
      messages,
      isTrue: (history, reading) => isTrue(new Moment(history), reading),
    }),
  ),
];

export function checkSituation(text: string, history: History): FactCheck {
  return checkFacts(text, history, HEADLINE_FACTS);
}
