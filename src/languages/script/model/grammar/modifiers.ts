import { type MessageRole, NETWORK_FAULTS, type NetworkFault, toFate } from '#analysis/questions/message-fates.ts';

/** The spellings of the modifiers that end a line, such as `, reply lost`. */

const VERBS: Record<NetworkFault, string> = { delayed: 'delayed', lost: '(lost|dropped)', duplicated: '~duplicated' };

const LINK = '[,] [but|and|with]';
const REQUEST = '(message|request|rpc|appendentries|heartbeat)';
const REPLY = '[its|their] (reply|response|ack|acknowledgement|acknowledgment|answer)';
const CLIENT_REPLY = "((~client's|client) (reply|response|answer)|(reply|response|answer) to [a] client)";

function spellFaults(role: MessageRole, faults: readonly NetworkFault[] = NETWORK_FAULTS): string {
  return `[be|get] (${faults.map((fault) => `${VERBS[fault]} <${toFate(role, fault)}>`).join('|')})`;
}

/** A modifier must follow a comma or name its message, so that "but lost" is not read as a lost message. */
function spellModifier(noun: string, role: MessageRole, faults?: readonly NetworkFault[]): string {
  return `(,|${LINK} ${noun}) ${spellFaults(role, faults)}`;
}

const OF_CLIENT = `${LINK} ${CLIENT_REPLY} ${spellFaults('clientReply')}`;
const OF_REPLY = `${LINK} ${REPLY} ${spellFaults('reply')}`;
const OF_DUPLICATES = [
  spellModifier(REQUEST, 'request', ['duplicated']),
  `${LINK} ${REPLY} ${spellFaults('reply', ['duplicated'])}`,
].join('|');

/** For entries, snapshots and heartbeats. */
export const TRANSFER_FATE = `[${[
  `${LINK} [${REQUEST}|it] ${spellFaults('request', ['delayed', 'lost'])}`,
  spellModifier(`(${REQUEST}|it)`, 'request', ['duplicated']),
  OF_REPLY,
  OF_CLIENT,
].join('|')}]`;

export const REQUEST_FATE = `[${spellModifier(REQUEST, 'request')}]`;
export const CAMPAIGN_FATE = `[${spellModifier(`[vote] ${REQUEST}`, 'request')}|${OF_REPLY}]`;
/** The voter is the subject, so "B votes for A, lost" is about its reply. */
export const VOTE_FATE = `[${spellModifier(`(${REPLY}|[its|their] vote)`, 'reply')}]`;
export const ARRIVAL_FATE = `[${spellModifier(REQUEST, 'request', ['duplicated'])}|${OF_REPLY}|${OF_CLIENT}]`;
export const CLIENT_FATE = `[${OF_CLIENT}]`;

/** An election and a commit need their messages, so those can only be duplicated. */
export const ELECTION_FATE = `[${OF_DUPLICATES}]`;
export const COMMIT_FATE = `[${OF_DUPLICATES}|${OF_CLIENT}]`;
