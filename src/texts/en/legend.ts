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
