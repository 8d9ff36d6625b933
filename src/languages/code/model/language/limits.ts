/** The limits of a program. They are part of the released format: a run changes if one that it reaches is changed. */
export const LIMITS = {
  lines: 1000,
  lineLength: 300,
  /** In one statement. This bounds the cost of a step, and the depth of the interpreter's own stack. */
  tokens: 100,
  /** Of blocks within a function, and of brackets and signs within a line. */
  nesting: 12,
  variables: 60,
  callDepth: 30,

  /** An event may take this many steps, and `stepsPerEntry` more for each entry in the log and in the message. */
  steps: 5000,
  stepsPerEntry: 100,
  maxSteps: 2_000_000,
  /** In one event, besides one response for each waiting client. */
  messages: 100,
  /** In one event. On an instant disk, `written()` belongs to the event that wrote. */
  writes: 10,
  /** By how much one event may lengthen the log, besides the entries that it received. */
  newEntries: 100,

  number: 1e15,
  term: 2_000_000_000,
  logLength: 200_000,
  /** How far beyond the end of its log a server may move an index. */
  indexBeyondLog: 10_000,
  /** The size of a collection, besides one item for each entry in the log. */
  items: 10_000,
  /** The items, at all depths, of a collection that is stored in another. */
  nestedItems: 20,
  minTimerMs: 1,
  maxTimerMs: 1e9,
} as const;
