import type { Server } from '#raft/server.ts';
import type { Evidence } from './evidence.ts';

/** Reads the counts out of a sentence, and counts again from the servers' state. Shares no code with the tallies. */

function findConfiguration({ line }: Evidence, server: Server) {
  if (!line.spec.broken.includes('useCommittedConfiguration')) return server.configuration;
  const committed = server.log.toArray().slice(0, server.commitIndex - server.log.baseIndex);
  const configurations = committed.flatMap(({ command }) => ('configuration' in command ? command.configuration : []));
  return configurations.at(-1) ?? server.baseConfiguration;
}

/** Returns the counted and the voters of each half. A script has at most one broken rule. */
function count(run: Evidence, server: Server, supporters: readonly number[]): [number, number][] {
  const [broken] = run.line.spec.broken;
  const { voters, old, learners } = findConfiguration(run, server);
  const halves = old === null || broken === 'jointDecidesAlone' ? [voters] : [old, voters];

  const counts = (id: number, half: readonly number[]): boolean => {
    if (id === server.id && broken === 'leaderCountsItself') return true;
    if (id === server.id && broken === 'forgetOwnOldVote' && half === old && server.role === 'candidate') return false;
    return half.includes(id) || (broken === 'countLearners' && learners.includes(id));
  };
  return halves.map((half) => [supporters.filter((id) => counts(id, half)).length, half.length]);
}

function saysCounts(sentence: string, halves: readonly [number, number][]): boolean {
  return sentence.match(/\d+ of \d+/g)?.join() === halves.map((half) => half.join(' of ')).join();
}

export function countsVotes(run: Evidence, id: number, sentence: string): boolean {
  const server = run.is(id);
  if (server.role === 'follower' || server.role === 'leader') return false;
  const granted = server.role === 'candidate' ? server.votesGranted : server.preVotesGranted;
  return saysCounts(sentence, count(run, server, granted));
}

/** The sentence must give the copies that the leader knows of, and the majorities, of which one is not reached. */
export function countsCopies(run: Evidence, id: number, index: number, sentence: string): boolean {
  const leader = run.is(id);
  if (leader.role !== 'leader') return false;

  const holders = run.ids.filter(
    (other) => (other === id ? leader.durableIndex : (leader.matchIndex[other] ?? 0)) >= index,
  );
  const halves = count(run, leader, holders);
  const needed = halves.map(([, voters]) => Math.floor(voters / 2) + 1);
  return (
    saysCounts(sentence, halves) &&
    sentence.includes(halves.length > 1 ? ` needs ${needed.join(' and ')}.` : ` ${needed[0]} are needed`) &&
    halves.some(([counted, voters]) => 2 * counted <= voters)
  );
}
