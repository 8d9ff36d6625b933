/** The modifiers of a line, such as `, reply lost`. */

/** The last request to each recipient, the reply to it, or the replies to the client. */
export type MessageRole = 'request' | 'reply' | 'clientReply';

/** A duplicated message arrives, and its copy is delayed. */
export type NetworkFault = 'delayed' | 'lost' | 'duplicated';

const FATES = {
  request: { delayed: 'delayed', lost: 'lost', duplicated: 'duplicated' },
  reply: { delayed: 'replyDelayed', lost: 'replyLost', duplicated: 'replyDuplicated' },
  clientReply: { delayed: 'clientDelayed', lost: 'clientLost', duplicated: 'clientDuplicated' },
} as const;
export const NETWORK_FAULTS: readonly NetworkFault[] = ['delayed', 'lost', 'duplicated'];

export type MessageFate = (typeof FATES)[MessageRole][NetworkFault];

export function toFate(role: MessageRole, fault: NetworkFault): MessageFate {
  return FATES[role][fault];
}

/** Returns what a fate does to the messages in this role, or null if it is about others. */
export function findFault(fate: MessageFate | null | undefined, role: MessageRole): NetworkFault | null {
  return NETWORK_FAULTS.find((fault) => FATES[role][fault] === fate) ?? null;
}

/** Whether the messages in this role do not arrive in the line. */
export function withholds(fate: MessageFate | null | undefined, role: MessageRole): boolean {
  const fault = findFault(fate, role);
  return fault === 'delayed' || fault === 'lost';
}

export function getFate(instruction: {
  readonly kind: string;
  readonly fate?: MessageFate | null;
}): MessageFate | null {
  return instruction.fate ?? null;
}
