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
