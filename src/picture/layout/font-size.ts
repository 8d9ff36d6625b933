/** The font sizes that all pictures share, in pixels. */
export const FontSize = {
  /** Headings, ticks and other secondary text. Text that scales with its picture stops shrinking here. */
  caption: 12,
  /** Text attached to a server, a message or an event. */
  label: 13,
  /** Sentences and table cells. */
  body: 14,
  /** The name of a lane or a row. */
  name: 15,
  /** What has decided a moment, in a ring that has the space. */
  note: 16,
} as const;
