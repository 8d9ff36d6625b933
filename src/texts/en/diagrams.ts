/** The diagrams beside the cluster, and the labels of exported figures. */

/** Texts for the space-time diagram. */
export const spacetime = {
  /** Text alternative of the drawing for screen readers. */
  range: (from: string, to: string) => `${from} to ${to} ms, `,
  about: (messages: number) =>
    `${messages} messages. Left and Right move between events, Up and Down move between lanes, and Plus and Minus zoom.`,
  lane: (server: string, role: string, term: number) => `${server}’s lane: ${role}, term ${term}`,
  /** The accessible name of the lane of a client or process. */
  hostLane: (host: string, state = '') => (state === '' ? `${host}’s lane` : `${host}’s lane: ${state}`),
  axis: 'Time axis: drag to move the cursor',
  tick: (ms: string, isFirst: boolean) => (isFirst ? `${ms} ms` : ms),
  now: (ms: string) => `${ms} ms`,
  legend: 'Each line is a server, and its colour is the term. The leader’s line is thick.',
  protocolLegend: 'Each line is a process, and each dot an event. The coordinator’s line is thick.',
  causes: 'Causes and effects',
  clocks: 'Logical clocks',
  known: 'Shaded: what may have caused this event.',
  reached: 'Shaded: what may have caused this event. Dashed: what it may affect.',
  stamps: (stamps: string) => `Logical clocks in Space and time: ${stamps}`,
  stampNames: { none: 'No clocks', lamport: 'Lamport clocks', vector: 'Vector clocks' },
  cut: 'cut',
  down: 'crashed',
  paused: 'frozen',
  tooMany: (steps: string) => `The bars summarise ${steps} events. Zoom in to see messages.`,
  zoomIn: 'Zoom in',
  zoomOut: 'Zoom out',
  wholeRun: 'Whole run',
};

/** Labels of the bars in the space-time diagram. */
export const bars = {
  kinds: { lease: 'lease', promise: 'will not vote', write: 'disk write', timeout: 'election timeout' },
  noHeartbeat: (ms: string) => `no heartbeat for ${ms} ms`,
  shortKinds: { lease: 'lease', promise: 'no vote', write: 'disk', timeout: 'timeout' },
  until: (bar: string, ms: string) => `${bar} until ${ms} ms`,
  lasts: (bar: string, ms: string) => `${bar}, ${ms} ms`,
  overlap: (leader: string) => `a lease while ${leader} leads`,
  clock: (rate: string) => `clock ×${rate}`,
};

/** Texts inside exported figures. */
export const figureLabels = {
  bars: (events: number) =>
    `There are too many events (${events}) to draw individually. The bars show the number of events per server.`,
  duplicate: (message: string) => `${message} (duplicate)`,
  /** Column headers of the exported event table. */
  who: 'Who',
  what: 'What',
};
