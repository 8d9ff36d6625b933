/** Texts for reading a link's notes. */
export const reader = {
  back: 'Back',
  next: 'Next',
  reply: 'Reply',
  replyHere: 'Reply at this moment',
  toNote: (number: number) => `Go to note ${number}`,
  previousNote: 'Previous note',
  nextNote: 'Next note',
  position: (number: number, count: number) => `${number} of ${count}`,
  headings: {
    sender: (position: string) => `Sender’s note ${position}`,
    reply: (position: string) => `Reply: note ${position}`,
    earlier: (position: string) => `Earlier note ${position}`,
    own: (position: string) => `Your note ${position}`,
  },
  groups: { sender: 'From the sender', reply: 'Reply', earlier: 'Earlier in the conversation', own: 'From you' },
  onRun: (name: string) => `run “${name}”`,
  before: 'So far, in short: ',
  since: (number: number) => `Since note ${number}, in short: `,
  changed: (changes: string) => `The run was changed. ${changes}`,
};
