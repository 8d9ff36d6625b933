import type { ServerMember, World } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';

interface DisplayedServer {
  readonly member: ServerMember;
  readonly isUp: boolean;
  readonly isFrozen: boolean;
}

/**
 * A kind of statement about a server that the picture can confirm directly. `WHO` matches one name or several: `S1 and
 * S4 both`.
 */
interface Claim {
  readonly says: string;
  readonly holds: (server: DisplayedServer, numbers: readonly number[]) => boolean;
}

const isIn = ({ member }: DisplayedServer, [term]: readonly number[]): boolean =>
  term === undefined || member.raft.currentTerm === term;
const leads: Claim['holds'] = (server, numbers) =>
  server.isUp && server.member.raft.role === 'leader' && isIn(server, numbers);

const CLAIMS: readonly Claim[] = [
  { says: 'WHO leads?(?: once more| again)?(?: term (\\d+))?', holds: leads },
  { says: 'the new leader, WHO,', holds: leads },
  { says: 'WHO (?:is|are) (?:still |now |already )?the (?:new |only )?leader(?: of term (\\d+))?', holds: leads },
  { says: 'WHO (?:wins|has won|won)(?: the (?:next |first )?election)?(?: of| for)? term (\\d+)', holds: leads },
  {
    says: 'WHO starts? (?:an|another|a new) election(?: for term (\\d+))?',
    holds: (server, numbers) => server.isUp && server.member.raft.role === 'candidate' && isIn(server, numbers),
  },
  { says: 'WHO (?:(?:has|have) )?crash(?:es|ed)?\\b(?!.*restarted)', holds: ({ isUp }) => !isUp },
  { says: 'WHO (?:has|have) been shut down', holds: ({ isUp }) => !isUp },
  { says: 'WHO (?:steps|has stepped) down', holds: (server) => !leads(server, []) },
  { says: 'WHO (?:(?:has|have) )?restart(?:s|ed)?', holds: ({ isUp }) => isUp },
  { says: 'WHO (?:is frozen|freezes)', holds: ({ isFrozen }) => isFrozen },
  {
    says: 'WHO (?:has committed|commits) entr(?:y|ies) (\\d+)(?: (?:and|to) (\\d+))?',
    holds: ({ member }, numbers) => member.raft.commitIndex >= Math.max(...numbers),
  },
];

/** The statement that an election is about to start, which must not have happened yet. */
const UPCOMING_ELECTION: Claim = {
  says: 'WHO (?:is|are) about to start an election',
  holds: ({ member }) => member.raft.role !== 'candidate',
};

/** Words that mark a clause as future, past or hypothetical, which the picture cannot confirm. */
const NOT_PRESENT_TENSE =
  /\b(?:will|would|could|can|may|might|must|if|whether|when|once|until|before|next|then|about to|is told|are told|needs?|was|were|had|after|never|not|no)\b/i;

/** Statements about the network, and whether each requires a cut link between servers. */
const NETWORK: readonly (readonly [says: RegExp, isCut: boolean])[] = [
  [/(?:network|connections?)[^.;:]* (?:is|are) about to be restored/, true],
  [/(?:network|connections?) (?:is|are|has been|have been) restored/, false],
  [/(?:network|connections?)[^.;:]* (?:is|are) cut\b/, true],
  [/network (?:splits|is split)/, true],
];

function wrongNetworkClaims({ links, hosts }: World, text: string): string[] {
  const isServer = hosts.map(({ state }) => state.kind !== 'client');
  const hasCut = links.some(
    ({ cut }, index) => cut && isServer[Math.floor(index / hosts.length)] && isServer[index % hosts.length],
  );
  return NETWORK.flatMap(([says, isCut]) =>
    says.test(text) && isCut !== hasCut ? [String(says.exec(text)?.[0])] : [],
  );
}

/** The picture has only the word "crashed" for a server that is down, and marks an election that is going on. */
function unexplainedLooks(servers: readonly DisplayedServer[], text: string): string[] {
  const shutDown = /(?:has|have) been (?:removed and )?shut down/.exec(text);
  const lasting = /leader, which (?:therefore )?stays/.exec(text);
  const isElecting = servers.some(({ isUp, member }) => isUp && member.raft.role === 'candidate');
  return [
    ...(shutDown !== null && !text.includes('crash') ? [shutDown[0]] : []),
    ...(lasting !== null && isElecting ? [lasting[0]] : []),
  ];
}

/** Checks statements about small protocol processes, for which the picture shows at least whether they are running. */
function wrongProcessClaims({ hosts }: World, name: (address: Address) => string, text: string): string[] {
  return hosts.flatMap(({ address, state, up }) => {
    const verb = up ? '(?:has (?:just )?crashed|crashes)' : '(?:has restarted|restarts)';
    const mention = state.kind === 'process' ? new RegExp(`\\b${name(address)} ${verb}[.,]`).exec(text) : null;
    return mention === null ? [] : [mention[0]];
  });
}

/** Returns the statements in a text that the world contradicts. */
export function findContradictedClaims(world: World, name: (address: Address) => string, text: string): string[] {
  const servers = new Map<string, DisplayedServer>();
  for (const { address, state, up, paused } of world.hosts)
    if (state.kind === 'server') servers.set(name(address), { member: state, isUp: up, isFrozen: paused });
  const anyServer = [...servers.keys()].join('|');
  const who = `\\b((?:${anyServer})(?:(?:, | and |, and )(?:${anyServer}))*)(?: (?:already|still|now|again|also|both|each|itself))*`;
  const clauses = text.split(/[.;:]\s|, (?:and|but|so|because|although) |, which | and (?=now )/);
  const wrong = clauses.flatMap((clause) =>
    (NOT_PRESENT_TENSE.test(clause) ? [UPCOMING_ELECTION] : CLAIMS).flatMap(({ says, holds }) => {
      const match = new RegExp(says.replace('WHO', who)).exec(clause);
      if (match === null) return [];
      const numbers = match
        .slice(2)
        .flatMap((found: string | undefined) => (found === undefined ? [] : [Number(found)]));
      const named = (match[1] ?? '').split(/, and |, | and /);
      return named.every((server) => {
        const shown = servers.get(server);
        return shown === undefined || holds(shown, numbers);
      })
        ? []
        : [match[0]];
    }),
  );
  return [
    ...wrong,
    ...unexplainedLooks([...servers.values()], text),
    ...wrongProcessClaims(world, name, text),
    ...wrongNetworkClaims(world, text),
  ];
}
