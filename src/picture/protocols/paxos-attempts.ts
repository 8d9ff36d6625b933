import type { TraceEvent, World } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { FigureInput } from '../figure-input.ts';
import { listPastEvents } from './recent-events.ts';

/** Reads the attempts of Paxos from the trace, because a server remembers only the latest. */

type Moment = Pick<FigureInput, 'timeline' | 'step'>;
type Proposal = readonly [number: number, value: string];

interface PaxosAttempt {
  readonly number: number;
  readonly proposer: Address;
  readonly wish: string;
  /** The servers that have promised, each with the proposal that it has reported. */
  readonly reports: Map<Address, Proposal | null>;
  /** The promises that have reached the proposer, and the acceptances, which count wherever they are. */
  readonly counted: Record<PaxosPhase, Set<Address>>;
  /** The servers that have refused, each with the higher number that it had promised. */
  readonly refused: Record<PaxosPhase, Map<Address, number>>;
  /** The value that the proposer asks for, once a majority has promised. */
  value?: string;
  /** The number of the attempt from which it has adopted that value. */
  adoptedFrom?: number;
}

type PaxosPhase = 'promises' | 'acceptances';

export function isPaxos({ hosts }: World): boolean {
  return hosts.some(({ state }) => state.kind === 'process' && 'promised' in state.values);
}

function startAttempt(proposer: Address, number: number, wish: string, before: World): PaxosAttempt {
  const state = before.hosts.find(({ address }) => address === proposer)?.state;
  const accepted = state?.kind === 'process' ? (state.values['accepted'] as Proposal | null) : null;
  return {
    number,
    proposer,
    wish,
    reports: new Map([[proposer, accepted]]),
    counted: { promises: new Set([proposer]), acceptances: new Set() },
    refused: { promises: new Map(), acceptances: new Map() },
  };
}

/** An acceptor's messages say all that it has done. `request` names the message that it is handling. */
function recordMessage({ fact }: TraceEvent, request: string, attempts: readonly PaxosAttempt[]): void {
  if (fact.type !== 'MessageSent' && fact.type !== 'MessageReceived') return;
  const { from, message } = fact.envelope;
  if (message.type !== 'Telling') return;
  const attempt = attempts.find(({ number }) => number === message.values['number']);
  if (attempt === undefined) return;

  const [kind] = message.name.split(' ');
  if (fact.type === 'MessageReceived') {
    if (kind === 'PROMISE') attempt.counted.promises.add(from);
    return;
  }

  if (kind === 'PROMISE') attempt.reports.set(from, message.values['accepted'] as Proposal | null);
  if (kind === 'ACCEPTED') attempt.counted.acceptances.add(from);
  if (kind === 'REFUSED') {
    const phase = request.startsWith('PREPARE') ? 'promises' : 'acceptances';
    attempt.refused[phase].set(from, Number(message.values['promised']));
  }
}

/** Lists the recent attempts in the order in which they began. */
function listAttempts(moment: Moment): PaxosAttempt[] {
  const attempts: PaxosAttempt[] = [];
  let request = '';

  for (const event of listPastEvents(moment)) {
    const { fact, server, step } = event;
    if (fact.type === 'MessageReceived' && fact.envelope.message.type === 'Telling')
      request = fact.envelope.message.name;
    recordMessage(event, request, attempts);
    if (fact.type !== 'Did' || server === null) continue;

    const { number, value, earlier } = fact.values;
    if (fact.deed === 'prepares')
      attempts.push(startAttempt(server, Number(number), String(value), moment.timeline.worldAt(step - 1)));

    const own = attempts.findLast(({ proposer }) => proposer === server);
    if (own === undefined || (fact.deed !== 'adopts' && fact.deed !== 'asksForOwn')) continue;
    own.value = String(value);
    own.counted.acceptances.add(server);
    if (fact.deed === 'adopts') own.adoptedFrom = Number(earlier);
  }
  return attempts;
}

export interface PaxosTally {
  readonly attempt: PaxosAttempt;
  readonly phase: PaxosPhase;
}

/** A server that has accepted in the first tally, and promised in the second. */
export interface SharedServer {
  readonly address: Address;
  readonly reported: string | null;
  readonly hasForgotten: boolean;
}

export interface PaxosMajorities {
  readonly majority: number;
  readonly tallies: readonly PaxosTally[];
  readonly shared: readonly SharedServer[];
}

/** So many failed attempts in a row show that proposers outbid each other. */
const MAX_FAILED_ATTEMPTS = 3;

/**
 * Returns the tallies of the latest attempt. Before them stand the acceptances of the attempt that it has to respect,
 * or else those of the latest attempts that have failed.
 */
export function findPaxosMajorities(moment: Moment): PaxosMajorities {
  const majority = Math.floor(moment.timeline.worldAt(moment.step).hosts.length / 2) + 1;
  const attempts = listAttempts(moment);
  const latest = attempts.at(-1);
  if (latest === undefined) return { majority, tallies: [], shared: [] };

  const toAcceptances = (attempt: PaxosAttempt): PaxosTally => ({ attempt, phase: 'acceptances' });
  const own: PaxosTally[] = [{ attempt: latest, phase: 'promises' }];
  if (latest.value !== undefined) own.push(toAcceptances(latest));

  const earlier = attempts.filter(({ number, value }) => number < latest.number && value !== undefined);
  const chosen = earlier.findLast(({ counted }) => counted.acceptances.size >= majority);
  // Once a proposer's own value is the first to be chosen, the attempts before it have made no difference.
  const hasOwnChosen = latest.value === latest.wish && latest.counted.acceptances.size >= majority;
  if (hasOwnChosen && chosen === undefined) return { majority, tallies: own, shared: [] };

  const respected = chosen ?? earlier.find(({ number }) => number === latest.adoptedFrom);
  if (respected === undefined) {
    const tallies = [...earlier.map(toAcceptances), ...own].slice(-MAX_FAILED_ATTEMPTS - 1);
    return { majority, tallies, shared: [] };
  }

  const shared = [...latest.reports]
    .filter(([address]) => respected.counted.acceptances.has(address))
    .map(([address, report]) => ({
      address,
      reported: report?.[1] ?? null,
      hasForgotten: (report?.[0] ?? 0) < respected.number,
    }));
  return { majority, tallies: [toAcceptances(respected), ...own], shared };
}
