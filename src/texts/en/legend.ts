/** Texts for the card of a message in flight. */
export const messageCard = {
  title: (message: string, from: string, to: string) => `${message}, ${from} to ${to}`,
  arrivesIn: (ms: string) => `arrives in ${ms} ms`,
  position: (nth: number, count: number) => `message ${nth} of ${count}`,
  previous: 'Previous message',
  next: 'Next message',
  fewer: 'Less',
  toSending: (sender: string) => `← Sent by ${sender}`,
  toArrival: (receiver: string) => `Arrives at ${receiver} →`,
  toLoss: 'Go to its loss →',
  noArrival: 'This message does not arrive in the part of the run that follows.',
};

/** Texts for the card of a mark, besides those of its kind. */
export const markCard = {
  anyServer: 'the server',
  timeLeft: (timer: string, ms: number) => `${timer}: ${ms} ms left`,
  start: 'start',
  earlier: 'Earlier…',
  searching: 'Searching the run…',
  unchanged: 'It has not changed since the start of the run.',
  initialEntry: 'The run begins with this entry.',
  locked: 'That makes a majority: the entry is committed, but no server knows it yet.',
  forgotten: 'It forgets that the entry is committed.',
  counted: (servers: string) => `It counts ${servers}.`,
  pauseOnChange: 'Pause when it changes',
  stopPausing: 'Remove the breakpoint',
  willPause: (value: string) => `The run will pause when ${value} changes.`,
  watch: 'Watch',
};

export const legend = {
  hint: 'Choose a mark to see what it means.',
  close: 'Close the legend',
};
