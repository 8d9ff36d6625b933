import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';

/** What Raft allows but a lab's tests do not, each with the scene that shows it. */
export const DESIGN_CHOICES = [
  { name: 'slowBackup', scene: { id: 'repairing-logs', variant: null } },
  { name: 'noSnapshots', scene: { id: 'growing-log', variant: 'off' } },
  { name: 'noOp', scene: { id: 'lagging-commit', variant: 'no-op' } },
] as const;

export type DesignChoice = (typeof DESIGN_CHOICES)[number];

/** Why a lab's test may fail. */
export type CauseName = BrokenRuleName | DesignChoice['name'];
