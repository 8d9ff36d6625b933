import { openClusterRun } from '#engine/cluster/cluster.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { WireMessage } from '#engine/cluster/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { en } from '#texts/en/index.ts';
import { fact, type MessageFact } from '../facts.ts';
import { History } from '../history.ts';
import type { Answer } from './answer.ts';

/** What why-not answers say about a client's request. */

const { conditions, notHappened } = en.whyNotTexts;

const isWaiting = ({ client, request }: Answer, address?: number): boolean =>
  client !== undefined &&
  client.address === address &&
  [...client.pending, ...client.queued].some((call) => call.request === request);

const isAbout = (at: Answer, message: WireMessage): boolean => 'request' in message && message.request === at.request;

/** The request is in flight to the server, or a redirect to that server is in flight to the client. */
function isOnItsWay(at: Answer, client: number, server: number): boolean {
  return messagesInFlight(at.world).some(({ from, to, message }) => {
    if (!isAbout(at, message)) return false;
    if (message.type !== 'ClientResponse') return from === client && to === server;
    return to === client && message.status === 'redirect' && message.leaderHint === server;
  });
}

/** Plays on with no messages in flight. Returns the server that the client asks next, or null if it gives up. */
function findNextAsked(at: Answer, client: number): number | null {
  const links = at.world.links.map((link) => ({ ...link, cut: true }));
  const run = openClusterRun({ ...at.spec, actions: [] }, { ...at.world, links, queue: [] });
  while (run.advance(at.client?.pending.get(at.request)?.deadlineUs ?? 0)) {
    const request = run.record.sent.find(({ from, message }) => from === client && isAbout(at, message));
    if (request !== undefined) return request.to;
  }
  return null;
}

function hasLostReply(at: Answer, client: number, index: number, server: number, atUs: number): boolean {
  const isReply = ({ to, message }: { readonly to: number; readonly message: WireMessage }): boolean =>
    to === client && isAbout(at, message) && 'index' in message && message.index === index;
  const { steps } = new History(at.spec).advanceTo(at.world.step);
  const hasReplied = steps.some(
    (step) => step.atUs === atUs && step.is?.id === server && step.is.commitIndex >= index && step.sent.some(isReply),
  );
  const pending = [...messagesInFlight(at.world), ...(at.host(server)?.writes.flatMap(({ sends }) => sends) ?? [])];
  return hasReplied && !pending.some(isReply) && !steps.some(({ received }) => received !== null && isReply(received));
}

/** Whether the cell "in fact" fits the logs and the network. The rows of requests have a reference model of their own. */
function fitsRequest(at: Answer, phrase: string): boolean {
  const { facts } = en.requests;
  const { operation } = at.client?.pending.get(at.request) ?? {};
  const holders = listRaftStates(at.world).filter(({ log }) =>
    log.toArray().some(({ command }) => command.kind === 'client' && command.operation === operation),
  );
  const count = /^on (\d+) of/.exec(phrase)?.[1];

  if (count !== undefined) return holders.length > 0 && Number(count) <= holders.length;
  if (phrase === facts.inFlight) return messagesInFlight(at.world).some(({ message }) => isAbout(at, message));
  if (phrase === facts.unsent) return operation === undefined;
  const isInNoLog = [facts.unappended, facts.overwritten, facts.erased].some((words) => phrase.startsWith(words));
  // The requests of a repeated action share their operation, so a log may have another one's.
  const isRepeated = at.spec.actions.some(({ place }) => 'repeat' in place);
  return isInNoLog ? holders.length === 0 || isRepeated : operation !== undefined;
}

export const CLIENT_FACTS: readonly MessageFact<Answer>[] = [
  fact([en.requests.sentence, en.requests.unsent.waiting], (at, { client }) => isWaiting(at, client)),
  fact(en.requests.inFact, (at, _, words) => fitsRequest(at, words.fact)),
  fact(notHappened.answer, (at, { client, request }) => isWaiting(at, client) && request === at.request),
  fact([conditions.waiting, conditions.again, conditions.never], (at, { client }) => isWaiting(at, client)),

  fact(conditions.underWay, (at, { client, server }) => isOnItsWay(at, client, server)),
  fact(conditions.again, (at, { server }) => findNextAsked(at, at.client?.address ?? 0) === server),
  fact(conditions.never, (at, { client }) => findNextAsked(at, client) === null),
  fact(conditions.replyLost, (at, { client, index, server, atUs }) => hasLostReply(at, client, index, server, atUs)),
  fact(
    conditions.replied,
    (at, { server, client }) =>
      isWaiting(at, client) &&
      (at.servers[server - 1]?.role === 'leader' ||
        server === at.candidate ||
        messagesInFlight(at.world).some(({ from, message }) => from === server && isAbout(at, message))),
  ),
  fact(conditions.unserved, (at, { server, client }) =>
    messagesInFlight(at.world).some(
      ({ from, to, message }) =>
        from === server && to === client && isAbout(at, message) && 'status' in message && message.status !== 'ok',
    ),
  ),
  fact(conditions.takesCommands, (at, { server: id }) =>
    at.servers.some((s) => s.id === id && s.role === 'leader' && s.transfer === null),
  ),
  fact(conditions.knowsLeader, (at, { server: id, leader }) => at.servers[id - 1]?.leaderId === leader),
  fact(
    conditions.leaderUnknown,
    (at, { server: id, leader }) => at.servers[id - 1]?.leaderId !== leader || at.termOf(id) < at.termOf(leader),
  ),
  fact(conditions.otherLeaderKnown, (at, { server: id, known }) => at.servers[id - 1]?.leaderId === known),
];
